/** The short names of the timeline's marks. */

import type { Mark } from '../../engine/timeline-marks';
import type { Input } from '../../engine/types';
import { PAST } from '../../i18n/en/timeline';
import { shorten } from '../../stage/entry-values';

const VALUE_LENGTH_MAX = 10;
const FAULTS = new Set<Input['kind']>(['crash', 'pause', 'cut', 'partition', 'wall', 'flap', 'drop', 'edit_disk']);

/** Where names compete for room, the higher rank wins. */
export const RANK = { request: 0, action: 1, fault: 2, failure: 3 } as const;

type ServerAction = keyof typeof PAST.several;

export interface Name {
  readonly text: string;
  readonly rank: number;
  /** Set for an action on servers. */
  readonly target?: { readonly action: ServerAction; readonly servers: readonly number[] };
}

const isServerAction = (kind: string): kind is ServerAction => kind in PAST.several;

function inputName(input: Input): Name | undefined {
  const { kind } = input;
  // Most moves only arrange the picture.
  if (kind === 'move') return undefined;
  if (kind === 'propose') return { text: shorten(input.value, VALUE_LENGTH_MAX), rank: RANK.request };
  if (kind === 'read') return { text: PAST.names.read, rank: RANK.request };
  const rank = FAULTS.has(kind) ? RANK.fault : RANK.action;
  if (!isServerAction(kind)) return { text: PAST.names[kind], rank };
  const { server } = input as { server: number };
  return { text: PAST.names[kind](server), rank, target: { action: kind, servers: [server] } };
}

export function nameOf({ kind, input }: Mark): Name | undefined {
  if (kind === 'violation' || kind === 'harm') return { text: PAST.names[kind], rank: RANK.failure };
  return input && inputName(input);
}

/** One name for two equal inputs, such as a cut for each link, or for the same action on several servers. */
export function sharedName(first: Name, second: Name): Name | undefined {
  if (first.text === second.text) return first;
  if (!first.target || first.target.action !== second.target?.action) return undefined;
  const { action } = first.target;
  const servers = [...new Set([...first.target.servers, ...second.target.servers])];
  return { text: PAST.several[action](servers.length), rank: first.rank, target: { action, servers } };
}
