/** Which actions and inputs apply to a real cluster. */

import { type Capabilities, type Operation, refusalOf } from '../../../engine/recording/capabilities';
import type { Input } from '../../../engine/types';
import { CLUSTER } from '../texts/en';

/** The input that an action sends, where the names differ. */
const INPUT_OF: Partial<Record<Operation, Input['kind']>> = {
  'crash-leader': 'crash',
  'heal-all': 'heal',
  part: 'wall',
  'remove-wall': 'remove_wall',
  snapshot: 'compact',
  timeout: 'time_out',
  'add-server': 'new_server',
  join: 'set_members',
  leave: 'set_members',
};

/** A real message has arrived long before the user has chosen what to do with it. */
const ON_MESSAGES: readonly Operation[] = ['hold', 'release', 'drop', 'duplicate', 'deliver', 'set_delay'];

export function clusterCapabilities(): Capabilities {
  const { simulation, sharing } = CLUSTER.refusals;
  const inputs = { inputs: true, restarts: true, snapshots: true, requests: true, hardware: true } as const;
  return { ...inputs, scenario: simulation, reruns: simulation, sharing };
}

/** A run without inputs lacks exactly the features that change the cluster. */
function changesCluster(what: Operation): boolean {
  const none = { inputs: '', restarts: '', snapshots: '', requests: '', hardware: '' };
  return what === 'move' || refusalOf(what, { ...none, scenario: true, reruns: true, sharing: true }) !== null;
}

/** `accepted` are the cluster's kinds of inputs. `obstacle` is the reason why none can be sent now, if there is one. */
export function clusterRefusal(what: Operation, accepted: readonly string[], obstacle: string | null): string | null {
  const words = CLUSTER.refusals;
  if (what === 'copy-link') return words.sharing;
  if (what === 'undo') return words.undo;
  if (what === 'read') return words.read;
  if (ON_MESSAGES.includes(what)) return words.message;
  if (what === 'faults' || what === 'menu') return null;
  if (!changesCluster(what)) return refusalOf(what, clusterCapabilities());
  return accepted.includes(INPUT_OF[what] ?? what) ? obstacle : words.unsupported;
}
