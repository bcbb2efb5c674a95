/** Chooses the questions of a round. The same seed and progress give the same questions. */

import { type Chance, chance as chanceOf } from '../../engine/chance';
import type { State } from '../../storage/progress/progress';
import { ROUND_LENGTH } from '../../storage/progress/rounds';

export interface Candidate<Question> {
  readonly question: Question;
  readonly state: State;
  /** The right answer, if all questions of its pool offer the same choices. */
  readonly answer?: string | undefined;
  /** Whether it is about an extension of Raft whose lesson the learner has not begun. */
  readonly isAhead?: boolean;
}

/** The questions of one kind of exercise. */
export interface Pool<Question> {
  /** Its share of a round, relative to the other pools. */
  readonly weight: number;
  readonly candidates: readonly Candidate<Question>[];
}

/** Missed questions come first, then unanswered ones. */
const URGENCY: Readonly<Record<State, number>> = { wrong: 0, new: 1, started: 1, done: 1, right: 2 };

function shuffled<Value>(values: readonly Value[], chance: Chance): Value[] {
  const left = [...values];
  return values.flatMap(() => left.splice(chance.below(left.length), 1));
}

/** Most changes are unsafe. With more of one answer in a round, always giving it would score well. */
const SAME_ANSWER_MAX = 3;

/** The questions of a pool, the most urgent first. Of equally urgent ones, those that are ahead or repeat an answer wait. */
function ranked<Question>({ weight, candidates }: Pool<Question>, chance: Chance): Ranked<Question>[] {
  const byUrgency = (a: Candidate<Question>, b: Candidate<Question>): number =>
    URGENCY[a.state] - URGENCY[b.state] || Number(a.isAhead ?? false) - Number(b.isAhead ?? false);
  const counts = new Map<string, number>();
  const surplusOf = (answer: string | undefined): number => {
    if (answer === undefined) return 0;
    const earlier = counts.get(answer) ?? 0;
    counts.set(answer, earlier + 1);
    return Math.floor(earlier / SAME_ANSWER_MAX);
  };
  return shuffled(candidates, chance)
    .sort(byUrgency)
    .map((candidate) => ({ ...candidate, surplus: surplusOf(candidate.answer) }))
    .sort((a, b) => byUrgency(a, b) || a.surplus - b.surplus)
    .map(({ question, state }, at) => ({ question, state, position: (at + 0.5) / weight }));
}

interface Ranked<Question> extends Candidate<Question> {
  /** A pool's questions are `1 / weight` apart, so sorting by this interleaves the pools by their shares. */
  readonly position: number;
}

/**
 * Every missed question is taken while there is room. The pools share the other places: a pool that never runs out
 * of new questions must not displace one that has been answered in full.
 */
export function chooseQuestions<Question>(pools: readonly Pool<Question>[], seed: number): Question[] {
  const chance = chanceOf(seed);
  const interleaved = pools.flatMap((pool) => ranked(pool, chance)).sort((a, b) => a.position - b.position);
  const missed = interleaved.filter(({ state }) => state === 'wrong');
  const others = interleaved.filter(({ state }) => state !== 'wrong');
  return [...missed, ...others]
    .slice(0, ROUND_LENGTH)
    .sort((a, b) => URGENCY[a.state] - URGENCY[b.state])
    .map(({ question }) => question);
}
