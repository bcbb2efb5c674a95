/** The class `Lesson` of raft-wasm and its data. Steps and answers count from 0. */

import type { Moment, Scenario, TimedInput } from '../../raft-playground';
import type { AnyGlue } from '../instance';

export type Point =
  | { readonly kind: 'server'; readonly server: number }
  | { readonly kind: 'entry'; readonly server: number; readonly index: number }
  | { readonly kind: 'index'; readonly index: number }
  | { readonly kind: 'link'; readonly from: number; readonly to: number }
  | { readonly kind: 'vote' | 'timer' | 'term' | 'commit'; readonly server: number | null };

/** A range of election timeouts. */
export interface Range {
  readonly min_ms: number;
  readonly max_ms: number;
}

/** The sentences of a lesson in one language. */
export interface Outline {
  readonly title: string;
  readonly text: string | null;
  readonly minutes: number | null;
  readonly closing: string | null;
  readonly challenge: string | null;
  readonly next: string | null;
  readonly steps: readonly Step[];
}

export interface Step {
  readonly heading: string;
  readonly text: string | null;
  readonly question: string | null;
  readonly answers: readonly { readonly text: string; readonly reveal: string | null }[];
  readonly task: string | null;
  readonly hint: string | null;
  readonly after: string | null;
  readonly view: 'stage' | 'logs' | 'diagram' | 'events' | 'server' | 'checks' | 'clients' | 'faults' | null;
  /** Highlighted at the start of the step. */
  readonly points: readonly Point[];
  /** Highlighted at its end. */
  readonly marks: readonly Point[];
  readonly pick: { readonly kind: 'server' | 'entry' | 'index'; readonly all: boolean } | null;
  readonly laboratory: readonly Range[];
}

/** A part of a run. The scenario has no inputs after `to`. */
export interface Clip {
  readonly scenario: Scenario;
  readonly from: Moment;
  readonly to: Moment;
}

export interface Plan {
  readonly mode: 'read' | 'watch' | 'run' | 'act' | 'pick' | 'measure';
  /** The scene up to `start`, and the inputs that it performs during the task. */
  readonly scenario: Scenario;
  readonly start: Moment;
  /** The end of the previous step; null after a change of scene or a jump back in time. */
  readonly continues: Moment | null;
  /** The step as the scene performs it. */
  readonly script: Clip;
  /** The inputs that are left to the learner. */
  readonly inputs: readonly TimedInput[];
  readonly answer: number | null;
  /** Whether the answers are about the end of the step. */
  readonly reveal_later: boolean;
  /** For each answer about a possible log, the engine's reason for refusing that log. */
  readonly reasons: readonly (string | null)[];
  readonly picks: readonly Point[];
}

/** The rest of a step after its goal. */
export interface Ending {
  readonly clip: Clip;
  /** The learner's run, that run with the scene's remaining inputs, or the scene's own run. */
  readonly source: 'same' | 'extended' | 'script';
  readonly marks: readonly Point[];
  /** Whether it ends with the roles, terms and logs of the scene's run. */
  readonly like_script: boolean;
}

export interface Verdict {
  readonly way: 'on_way' | 'own_way' | 'left';
  /** The learner's inputs, including refused ones. */
  readonly inputs: readonly TimedInput[];
  /** The first moment at which the goal holds if the learner does nothing more. */
  readonly goal: Moment | null;
  /** Without a goal in sight, the moment at which to wait for the next input. */
  readonly pause: Moment | null;
  /** A violation stops the run before the goal. */
  readonly stuck: boolean;
  readonly ending: Ending | null;
}

/** A finished step, as the completion code contains it. */
export interface Work {
  readonly step: number;
  /** The first answer. */
  readonly answer?: number | null;
  readonly shown?: boolean;
  readonly inputs?: readonly TimedInput[];
  readonly until_us?: number;
  readonly picks?: readonly Point[];
  readonly range?: Range | null;
}

export interface Lesson {
  outline(translation?: string): Outline;
  /** Turns "3 5" or "3-5", counted from 1, into indexes. */
  select(steps: string): ArrayLike<number>;
  /** A hash of everything but the sentences. */
  id(): string;
  plan(step: number): Plan;
  judge(step: number, scenario: Scenario, refused: readonly TimedInput[], nowUs: number): Verdict;
  pick(
    step: number,
    picks: readonly Point[],
  ): { readonly done: boolean; readonly extra: readonly Point[]; readonly missing: number };
  measure(step: number, minMs: number, maxMs: number): boolean;
  code(work: readonly Work[]): string;
  scene(step: number): Scenario;
  free(): void;
}

export interface LessonGlue extends AnyGlue {
  readonly Lesson: {
    /** `scenes` has the texts of `scene_files`, with null for a missing one. */
    new (text: string, scenes: readonly (string | null)[]): Lesson;
    scene_files(text: string): string[];
    draft(scenario: Scenario, endUs: number): string;
  };
}
