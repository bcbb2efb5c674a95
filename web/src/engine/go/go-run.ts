/** The page's run of Go servers. */

import { OWN } from '../../i18n/en/own-raft';
import { type RunSource, StreamedRun } from '../hosted/streamed-run';
import type { Cluster, Schedule } from '../hosted/types';
import type { Capabilities } from '../recording/capabilities';
import type { RecordingGlue } from '../recording/instance';
import type { Build } from './protocol';
import { scheduleOf } from './saved-run';

function capabilitiesOf({ abilities: { saves, snapshots }, layout }: Build): Capabilities {
  const words = OWN.refusals;
  return {
    inputs: true,
    restarts: saves || (layout ? words.restart : words.unread),
    snapshots: snapshots || (layout ? words.snapshot : words.unread),
    requests: words.notInLab,
    hardware: words.notModelled,
    scenario: words.simulation,
    reruns: words.inTab,
    sharing: words.inTab,
  };
}

export function newGoRun(
  { glue, memory }: { glue: RecordingGlue; memory: { readonly buffer: ArrayBuffer } },
  { build, cluster }: { build: Build; cluster: Cluster },
  given: Schedule,
  source: Omit<RunSource, 'capabilities' | 'knowsLogs'>,
): StreamedRun {
  const schedule = scheduleOf(given);
  const wiring = new glue.HostedWiring(JSON.stringify(cluster), schedule);
  const capabilities = (): Capabilities => capabilitiesOf(build);
  return new StreamedRun(new glue.Recording({ mode: 'growing' }), memory, wiring, schedule, {
    ...source,
    capabilities,
    knowsLogs: build.layout !== undefined,
  });
}
