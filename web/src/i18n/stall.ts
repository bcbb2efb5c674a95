/** The data from which each language words a lack of progress (raft-sim/src/hosted/progress.rs). */

/** The first thing that a connected majority did not achieve. */
export type Stall =
  { kind: 'no_leader' | 'no_commit' } | { kind: 'behind'; server: number; applied: number; committed: number };

/** What repeats instead. */
export type Pattern =
  | { kind: 'silence' }
  | { kind: 'refusals'; server: number; index: number; count: number }
  | { kind: 'leaders_replaced'; leaders: number }
  | { kind: 'terms_without_winner'; terms: number }
  | { kind: 'nothing_sent_to'; leader: number; server: number }
  | { kind: 'not_applied'; server: number; commit: number }
  | { kind: 'copies_not_counted'; leader: number; index: number };
