/** Divides the solution of a task into moves. One button makes one move. */

import type { Input, TimedInput } from '../../../raft-playground';

export type Move = readonly Input[];

/** Inputs of one family and one moment are one move, such as the cuts of a partition. */
const FAMILIES: readonly (readonly Input['kind'][])[] = [
  ['wall', 'cut', 'partition'],
  ['heal', 'uncut', 'remove_wall'],
  ['hold', 'hold_latest'],
  ['release', 'release_all'],
  ['drop'],
];

function belongTogether(earlier: TimedInput, later: TimedInput): boolean {
  // A dragged server only prepares the next input.
  if (earlier.input.kind === 'move') return true;
  const isSameMoment = earlier.at_us === later.at_us && earlier.after_events === later.after_events;
  return (
    isSameMoment && FAMILIES.some((kinds) => kinds.includes(earlier.input.kind) && kinds.includes(later.input.kind))
  );
}

export function movesOf(solution: readonly TimedInput[]): Move[] {
  const moves: Input[][] = [];
  for (const [at, timed] of solution.entries()) {
    const earlier = solution[at - 1];
    if (earlier && belongTogether(earlier, timed)) moves.at(-1)?.push(timed.input);
    else moves.push([timed.input]);
  }
  return moves;
}

/** The move that contains `next`, and its inputs from there on. The learner may have made the others manually. */
export function moveWith(moves: readonly Move[], next: Input): { move: Move; rest: Move } | undefined {
  const wanted = JSON.stringify(next);
  for (const move of moves) {
    const from = move.findIndex((input) => JSON.stringify(input) === wanted);
    if (from >= 0) return { move, rest: move.filter(({ kind }, at) => at >= from || kind === 'move') };
  }
  return undefined;
}
