/** The page's run of Go servers. */

import { OWN } from '../../i18n/en/own-raft';
import { type RunSource, StreamedRun } from '../hosted/streamed-run';
import type { Cluster, Schedule } from '../hosted/types';
import type { Capabilities } from '../recording/capabilities';
import type { RecordingGlue } from '../recording/instance';
import type { Abilities } from './protocol';
import { scheduleOf } from './saved-run';

function capabilitiesOf({ saves, snapshots }: Abilities): Capabilities {
  const words = OWN.refusals;
  return {
    inputs: true,
    restarts: saves || words.restart,
    snapshots: snapshots || words.snapshot,
    requests: words.notInLab,
    hardware: words.notModelled,
    scenario: words.simulation,
    reruns: words.inTab,
    sharing: words.inTab,
  };
}

export function newGoRun(
  { glue, memory }: { glue: RecordingGlue; memory: { readonly buffer: ArrayBuffer } },
  { abilities, cluster }: { abilities: Abilities; cluster: Cluster },
  given: Schedule,
  source: Omit<RunSource, 'capabilities'>,
): StreamedRun {
  const schedule = scheduleOf(given);
  const wiring = new glue.HostedWiring(JSON.stringify(cluster), schedule);
  const capabilities = (): Capabilities => capabilitiesOf(abilities);
  return new StreamedRun(new glue.Recording({ mode: 'growing' }), memory, wiring, schedule, {
    ...source,
    capabilities,
  });
}
