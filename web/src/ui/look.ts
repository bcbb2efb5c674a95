/** The signs that the stage, the figures, the table of logs and the solver share. Colours are in `theme.ts`. */

import type { Role } from '../engine/types';

/** The opacity of a term's colour on a follower and on an uncommitted entry. Leaders and committed entries are solid. */
export const TINT = 0.32;

/** A line, in pixels. */
export interface Stroke {
  readonly width: number;
  readonly dash: readonly number[];
  readonly opacity: number;
}

/** A cut link has the warning colour, and a rim that of its server's term. The others are drawn in ink. */
export const STROKES = {
  link: { width: 1.25, dash: [], opacity: 0.2 },
  cutLink: { width: 1.5, dash: [3, 5], opacity: 0.8 },
  timer: { width: 2, dash: [], opacity: 0.6 },
  uncommitted: { width: 1, dash: [3, 2], opacity: 0.6 },
  crashed: { width: 1.25, dash: [], opacity: 0.5 },
  candidate: { width: 3, dash: [], opacity: 1 },
  preCandidate: { width: 3, dash: [2, 3], opacity: 1 },
  learner: { width: 2, dash: [7, 4], opacity: 1 },
} as const satisfies Record<string, Stroke>;

/** The rim of a server's disc. A crashed server has no role. Leaders and voting followers have no rim. */
export function rimOf(role: Role | null, isLearner: boolean): Stroke | undefined {
  if (!role) return STROKES.crashed;
  if (role === 'candidate') return STROKES.candidate;
  if (role === 'pre_candidate') return STROKES.preCandidate;
  return isLearner && role !== 'leader' ? STROKES.learner : undefined;
}

/** The corners of the leader's crown, from the middle of its base, in half widths and in heights. */
export const CROWN = [
  [-1, 0],
  [-1, -1],
  [-0.5, -0.5],
  [0, -1],
  [0.5, -0.5],
  [1, -1],
  [1, 0],
] as const;

/** Stands in place of a no-op's value. */
export const NO_OP = '–';
export const ENTRY_RADIUS = 4;
