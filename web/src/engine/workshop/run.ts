/** The page's run of the user's class. */

import { OWN } from '../../i18n/en/own-raft';
import { type RunSource, StreamedRun } from '../hosted/streamed-run';
import type { Cluster, Schedule } from '../hosted/types';
import type { Capabilities } from '../recording/capabilities';
import type { RecordingGlue } from '../recording/instance';
import type { Input } from '../types';

const FIRST_STAGE_WITH_SNAPSHOTS = 11;
const FULL_RATE_PPM = 1_000_000;

function capabilitiesOf(stage: number, { checks_disks }: Cluster): Capabilities {
  const words = OWN.stageRefusals;
  return {
    inputs: true,
    restarts: checks_disks || words.restart,
    snapshots: stage >= FIRST_STAGE_WITH_SNAPSHOTS || words.snapshot,
    requests: words.noMethod,
    hardware: words.onlyTests,
    scenario: OWN.refusals.simulation,
    reruns: words.rerun,
    sharing: true,
  };
}

export class WorkshopRun extends StreamedRun {
  /** Each edit discards the run, and waits for the work that is under way. */
  protected override readonly aheadUs = 2_000_000;

  constructor(
    { glue, memory }: { glue: RecordingGlue; memory: { readonly buffer: ArrayBuffer } },
    stage: number,
    cluster: Cluster,
    schedule: Schedule,
    source: Omit<RunSource, 'capabilities' | 'knowsLogs'>,
  ) {
    const wiring = new glue.HostedWiring(JSON.stringify(cluster), schedule);
    const capabilities = (): Capabilities => capabilitiesOf(stage, cluster);
    const origin = { ...source, capabilities, knowsLogs: true };
    super(new glue.Recording({ mode: 'growing' }), memory, wiring, schedule, origin);
  }

  /** A situation stops clocks. Somebody who takes over expects them to run. */
  protected override before(): Input[] {
    const rates = new Map<number, number>();
    for (const { input } of this.schedule.inputs) {
      if (input.kind === 'set_clock') rates.set(input.server, input.rate_ppm);
      if (input.kind === 'end_faults') for (const server of input.among ?? [...rates.keys()]) rates.delete(server);
    }
    const stopped = [...rates].filter(([, rate]) => rate === 0);
    return stopped.map(([server]) => ({ kind: 'set_clock', server, rate_ppm: FULL_RATE_PPM, ahead_us: 0 }));
  }
}
