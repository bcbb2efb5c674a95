/** The help below a task: how to start, or what is missing, why, and what to do about it. */

import { ACTION_NAMES } from '../../../i18n/en/actions';
import type { Advice, Cause, Step } from '../engine/types';
import type { StepPlayer } from '../step-player';
import { ADVICE } from '../texts/en/advice';
import { LABORATORY } from '../texts/en/laboratory';
import { LESSONS } from '../texts/en/lessons';
import { causeText, measuredText, missingText, sentences, targetOf, wrongPickText } from './sentences';

export interface Help {
  readonly text: string;
  /** Whether it answers something that the learner has done or omitted. Otherwise it only says how to begin. */
  readonly corrects: boolean;
  /** Whether it reports a success. */
  readonly praises?: boolean;
}

const correction = (text: string): Help => ({ text, corrects: true });
const direction = (...clauses: Parameters<typeof sentences>): Help => ({
  text: sentences(...clauses),
  corrects: false,
});

export function helpOf(player: StepPlayer, step: Step): Help | undefined {
  const { phase, plan, advice } = player;
  if (player.turnedBack) return correction(ADVICE.turnedBack);
  if (player.heldBack) return correction(phase === 'question' ? ADVICE.answerFirst : ADVICE.selectFirst);
  if (phase !== 'task') return undefined;
  if (plan.mode === 'pick') return pickHelp(player, step);
  if (player.missedRange) return correction(sentences(measuredText(player.missedRange), ADVICE.anotherRange));
  if (plan.mode === 'measure') return direction(ADVICE.how.measure(LABORATORY.measure));
  if (player.awaitsPlay) return direction(ADVICE.how.play(ACTION_NAMES.play, ACTION_NAMES.step));
  if (!advice) return undefined;

  const isNamed = (server: number | null): boolean => new RegExp(`S${server}(?!\\d)`).test(step.task ?? '');
  if (player.touched) return correction(diagnosis(player, advice, isNamed));
  const how = step.puzzle ? ADVICE.how.useTools : advice.next[0]?.kind === 'wall' && ADVICE.how.orDrag;
  if (player.idle && advice.timers_held) return correction(sentences(ADVICE.causes.idle, how));
  return how ? direction(how) : undefined;
}

function diagnosis(player: StepPlayer, advice: Advice, isNamed: (server: number | null) => boolean): string {
  const { missing, cause, next, timers_held } = advice;
  const { latestAction } = player;
  const state = missing && missingText(missing);
  // The button of the next input is marked, so it needs no sentence.
  const remedy = next.length > 0 ? isRetry(advice) && ADVICE.how.again : wayBack(player);
  const choice = otherCandidate(player, advice, isNamed);
  if (!cause) {
    const progress = latestAction?.kind === 'restart' && ADVICE.causes.restarted(`S${latestAction.server}`);
    const needsElection = timers_held && next[0]?.kind === 'time_out';
    const reason = needsElection ? ADVICE.causes.timersHeld : !latestAction && ADVICE.causes.waiting;
    return sentences(progress || state, reason, remedy);
  }
  const reason = causeText(cause, isNamed);
  // Who refused the wrong candidate is beside the point.
  if (choice) return sentences(causeText(choice, isNamed), cause.kind === 'no_majority' && reason, remedy);
  // A wall shows its fault only in the links that it leaves open. Elsewhere, the mistake says more than the goal.
  if (cause.kind === 'idle_wall') return sentences(reason, state, remedy);
  return sentences(cause.kind === 'too_late' && state, reason, remedy);
}

/** The mistake of a learner whose candidate has lost, if the task names another one. */
function otherCandidate(
  { plan, latestAction: input }: StepPlayer,
  { cause }: Advice,
  isNamed: (server: number | null) => boolean,
): Cause | undefined {
  const hasLost = cause?.kind === 'votes_refused' || cause?.kind === 'no_majority';
  if (!hasLost || input?.kind !== 'time_out' || isNamed(input.server)) return undefined;
  const asked = plan.inputs.find((timed) => timed.input.kind === 'time_out' && isNamed(timed.input.server));
  return asked && { kind: 'other_action', input, instead: targetOf(asked.input) };
}

/** Whether the candidate that has just lost needs another try. */
const isRetry = ({ cause, next: [next] }: Advice): boolean =>
  cause?.kind === 'votes_refused' && next?.kind === 'time_out' && next.server === cause.candidate;

/** On a detour, the button that leads back stands next to the help. */
function wayBack({ ownWay, latestAction }: StepPlayer): string {
  if (ownWay) return ADVICE.how.goBack;
  return (latestAction?.kind === 'wall' ? ADVICE.how.moveWall : ADVICE.how.press)(LESSONS.startOver);
}

function pickHelp({ picked }: StepPlayer, { pick }: Step): Help | undefined {
  const { picks } = ADVICE;
  const wrong = picked?.extra.at(-1);
  if (!picked) return undefined;
  if (!wrong) return direction(picks.more(picked.missing));
  return correction(wrongPickText(wrong, picked.reason, pick?.all ?? false));
}
