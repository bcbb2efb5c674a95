/** raft-core reports a new configuration before the step that brings it. The card tells the cause first. */

import type { Decision, ReceiverStep } from '../../engine-data';

/** The kind of the step behind each reason for a new configuration. */
const CAUSES = {
  appended: 'appended',
  truncated: 'removed',
  snapshot: 'snapshot_installed',
  committed: 'follower_commits',
} as const;

export const decisionOf = (step: ReceiverStep): Decision | undefined =>
  'record' in step ? (step.record['event'] as Decision | undefined) : undefined;

export const kindOf = (step: ReceiverStep): string =>
  'reason' in step ? step.reason.kind : (decisionOf(step)?.kind ?? step.record.kind);

export function causesFirst(steps: readonly ReceiverStep[]): ReceiverStep[] {
  const kinds = steps.map(kindOf);
  const rank = (step: ReceiverStep): number => {
    const [at, decision] = [steps.indexOf(step), decisionOf(step)];
    if (decision?.kind !== 'configuration_in_force') return at;
    const justAfterCause = kinds.indexOf(CAUSES[decision.reason]) + 0.5;
    return Math.max(at, justAfterCause);
  };
  return [...steps].sort((one, other) => rank(one) - rank(other));
}
