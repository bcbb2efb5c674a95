import type { UiController } from '../controller/ui-controller';
import type { Run } from '../engine/run';
import type { Input } from '../engine/types';
import { SPLIT_VOTE } from '../i18n/en/split-vote';

/** Servers that are further behind would need too many elections to reach the newest term. */
const TERMS_BEHIND_MAX = 20;

/**
 * Makes all running voters candidates of one term at the same moment. Each votes for itself, so the vote splits whatever the
 * message delays are. Returns the text for a notice.
 */
export function splitVote(run: Run, leaseReads: boolean, apply: (input: Input) => void): string {
  const voters = (): ReturnType<Run['standing']>['servers'] =>
    run
      .standing()
      .servers.filter(({ id, up, paused, configuration }) => up && !paused && configuration?.voters.includes(id));
  const before = voters();
  const term = Math.max(...before.map(({ current_term }) => current_term)) + 1;
  if (before.length < 2) return SPLIT_VOTE.tooFew;
  if (leaseReads) return SPLIT_VOTE.leases;
  if (before.some(({ current_term }) => term - current_term > TERMS_BEHIND_MAX)) return SPLIT_VOTE.notNow;
  // A leader has no election timer, and its vote could decide the election.
  const leaders = before.filter(({ role }) => role === 'leader');
  for (const { id } of leaders) for (const kind of ['crash', 'restart'] as const) apply({ kind, server: id });
  for (const { id, current_term } of voters()) {
    for (let next = current_term; next < term; next += 1) apply({ kind: 'time_out', server: id });
  }
  // With Pre-Vote, the first to finish its round would win. Delivering all rounds at once keeps the servers level.
  for (const name of ['PreVote', 'PreVote reply']) {
    for (const { id, from, to } of run
      .standing()
      .messages_in_flight.filter((message) => message.name === name && !message.held)) {
      if (!run.look().isCut(from - 1, to - 1)) apply({ kind: 'deliver', message: id });
    }
  }
  if (voters().some(({ role, current_term }) => role !== 'candidate' || current_term !== term))
    return SPLIT_VOTE.notAll;
  return leaders.length > 0 ? SPLIT_VOTE.restarted : SPLIT_VOTE.timedOut;
}

export function runSplitVote(ui: UiController): void {
  ui.attempt(() =>
    ui.tell(
      splitVote(ui.running().cluster, ui.options.lease_reads ?? false, (input) => ui.dispatch(input)),
      true,
    ),
  );
}
