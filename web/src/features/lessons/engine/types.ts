/** The class `Lesson` of raft-wasm and its data. Steps and answers count from 0. */

import type {
  Advice,
  LessonVerdict as Verdict,
  Outline,
  PickVerdict,
  Plan,
  Point,
  TimeoutRange as Range,
  Unmet,
} from '../../../engine-data';
import type { Scenario, TimedInput } from '../../../raft-playground';
import type { AnyGlue } from '../../../engine/instance';

export type { AdviceCause as Cause, Clip, Ending, Reading, Step } from '../../../engine-data';
export type { Advice, Outline, PickVerdict, Plan, Point, Range, Unmet, Verdict };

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
  /** The same lesson on the Raft of releases before 0.2.0, and its id, if those differ. */
  former(): Lesson | undefined;
  former_id(): string | undefined;
  plan(step: number): Plan;
  judge(step: number, scenario: Scenario, refused: readonly TimedInput[], nowUs: number): Verdict;
  advise(step: number, inputs: readonly TimedInput[], nowUs: number, events: number): Advice;
  advise_on_range(step: number, minMs: number, maxMs: number): Unmet | null;
  /** `before` is the run with which the lesson ended. */
  meets_challenge(part: number, before: Scenario, run: Scenario, nowUs: number): boolean;
  pick(step: number, picks: readonly Point[]): PickVerdict;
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
