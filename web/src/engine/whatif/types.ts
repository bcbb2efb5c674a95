/** The data of "Change Raft" (raft-sim/src/hosted/whatif/, docs/whatif.md). */

import type { Harm, Pattern, Stall, StoryStep } from '../../engine-data';
import type { Cluster, Schedule } from '../hosted/types';
import type { ErrorDetail, StepNote } from '../interpreters/types';

/** Replaces whole lines in a method of the base Raft. The lines are without the indentation of the first. */
export interface Edit {
  readonly method: string;
  readonly old: readonly string[];
  readonly new: readonly string[];
}

/** A changed Raft: edits of the base Raft, or a whole source. `base` is the source that it is compared with. */
export type Variant = { readonly edits: readonly Edit[] } | { readonly source: string; readonly base?: string };

/** The votes that elect a leader, and the copies that commit an entry. Both count the leader itself. */
export interface Quorums {
  readonly servers: number;
  readonly votes: number;
  readonly copies: number;
}

/** The `nth` message of this kind that was sent in an earlier step. Steps count from 1, and `nth` from 0. */
export interface MessageKey {
  readonly step: number;
  readonly from: number;
  readonly to: number;
  readonly type: string;
  readonly reply?: boolean;
  readonly nth?: number;
}

/** One trigger at one server, and the servers that hear of it. docs/whatif.md describes the fields. */
export interface Step {
  readonly do: 'timer' | 'propose' | 'restart' | 'compact' | 'late';
  readonly server: number;
  readonly name?: string;
  readonly times?: number;
  readonly random?: number;
  readonly message?: MessageKey;
  readonly reach?: readonly number[];
  readonly deaf?: readonly number[];
  readonly rounds?: number;
  readonly tear?: { readonly server: number; readonly saves: number };
}

/** The wait that is timed: for a commit, until every running server has applied, or for a new leader. */
export type Measure = 'commit' | 'catch_up' | 'failover';

/** Steps that run on any Raft. They hold no result. */
export interface Story {
  readonly version: 1;
  readonly servers: number;
  readonly seed?: number;
  readonly steps: readonly Step[];
  /** After the steps, the servers of `down` crash. The network is then reliable, and all timers run. */
  readonly quiet?: { readonly down?: readonly number[]; readonly measure?: Measure };
}

export type Verdict = 'unsafe' | 'stalls' | 'throws' | 'slower' | 'no_harm_found';

export type Ending =
  | { readonly kind: 'harm'; readonly harm: Harm }
  | { readonly kind: 'stall'; readonly stall: Stall; readonly pattern: Pattern | null; readonly waited_us: number }
  /** The verdict is `unsafe` for the kinds `apply`, `restore_back` and `restore_data`, and otherwise `throws`. */
  | { readonly kind: 'error'; readonly server: number; readonly text: string; readonly detail: ErrorDetail | null }
  /** The quiet period has ended in progress. */
  | { readonly kind: 'progress'; readonly measure: Measure; readonly waited_us: number }
  | { readonly kind: 'no_harm' };

export type SideName = 'changed' | 'unchanged';

/** A story on one Raft. */
export interface Side {
  readonly schedule: Schedule;
  /** Both sides have the same number of sentences. Their times rise strictly. */
  readonly steps: readonly StoryStep[];
  readonly ending: Ending;
  /** What repeats in a quiet period that still makes progress. */
  readonly pattern?: Pattern;
}

/** A line of one of the two sources, as it ran in a call. */
export interface RanLine {
  readonly line: number;
  readonly text: string;
  /** The operands of its comparisons and the arguments of its calls, each with its latest value. */
  readonly values: readonly (readonly [expression: string, value: string])[];
  /** The latest result of its condition, if it has one. */
  readonly result: boolean | null;
  /** The fields that it has changed. */
  readonly changes: readonly (readonly [name: string, before: string, after: string])[];
}

/** The first call of a handler in which the two Rafts differ. */
export interface Difference {
  /** An index into the `steps` of both sides. */
  readonly step: number;
  readonly server: number;
  /** The new and the old line. One is null if a line was only added or removed, or did not run. */
  readonly changed: RanLine | null;
  readonly unchanged: RanLine | null;
  /** The whole call in the changed Raft. */
  readonly note: StepNote | null;
}

/** A story as Rust has replayed and judged it. */
export interface Comparison {
  readonly verdict: Verdict;
  readonly story: Story;
  readonly cluster: Cluster;
  readonly changed: Side;
  readonly unchanged: Side;
  readonly difference: Difference | null;
}

/** Something that a search could not check. */
export type Doubt =
  | { readonly kind: 'refuted_harm' | 'cut_short'; readonly runs: number }
  | { readonly kind: 'stalls_abandoned' | 'errors_abandoned' };

/** What a search has found so far. */
export interface Findings {
  readonly verdict: Verdict;
  readonly runs: number;
  /** Whether smaller clusters are left out, because the code is written for five servers. */
  readonly assumes_five?: boolean;
  /** The evidence. With `no_harm_found` it is null, or a run that violates a property and harms nobody. */
  readonly comparison: Comparison | null;
  /** Whether further runs cannot change the verdict. */
  readonly is_final: boolean;
  /** What may hide a graver verdict. It is never empty. */
  readonly doubts?: readonly Doubt[];
}

export interface SearchOptions {
  /** The sizes of the clusters, each from 2 to 9. The default is 3 and 5. */
  readonly servers?: readonly number[];
  readonly seed?: number;
  /** By default, the search goes on until its verdict is final or it is stopped. */
  readonly runsMax?: number;
}
