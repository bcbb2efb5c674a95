/** Runs the code after each change: first the test on the stage, then all others. */

import type { UiController } from '../../controller/ui-controller';
import { cancel, soon, type Timer } from '../../engine/scheduler';
import type { StreamedRun } from '../../programs/hosted/streamed-run';
import type { HarmSearch } from '../../programs/hosted/types';
import { WorkerError } from '../../engine/worker';
import { WorkshopClient } from '../../programs/interpreters/client';
import { CodeError } from '../../programs/interpreters/interpreter';
import type { Code, CodeProblem, PassNote, StageOutline, Test, TestResult } from '../../programs/interpreters/types';
import { isExpected, messageOf } from '../../ui/errors';
import { Grader, type Row } from './grader';

/** Half-typed code rarely loads, so its problem is shown only after a pause. */
const PROBLEM_DELAY_MS = 500;
/** A link's moment is reached only up to this time after its test's end. */
const BEYOND_TEST_US_MAX = 60_000_000;
const AFTER_TYPICAL_STEP_US = 1_000_000;
/** A stall without a marked step is shown whole if it is this short. */
const SHOWN_WAIT_US_MAX = 10_000_000;

export interface Shown {
  readonly code: Code;
  readonly result: TestResult;
  readonly run: StreamedRun;
  /** Whether the test is a schedule of the learner's own inputs. */
  readonly own: boolean;
  /** Set if the run goes on from the violation to this harm. */
  readonly harm?: HarmSearch | undefined;
}

/** A test to show. Without a time, a failure opens at its cause, and a pass plays from the start. */
export interface Target {
  readonly test: Test;
  readonly own?: boolean;
  readonly us?: number | undefined;
  /** The simulator may refuse the test of a link. */
  readonly fromLink?: boolean;
  readonly harm?: HarmSearch;
}

export interface TrialListener {
  /** Puts a run on the stage. Without a target, it is the previous test with new code. */
  show(shown: Shown, previous: Shown | undefined, target: Target | undefined): void;
  problemChanged(): void;
  passed(): void;
  refusedLink(): void;
}

/** Whether the learner has given inputs of their own up to the current moment. */
export const isTakenOver = ({ run, result }: Shown): boolean =>
  run.branch > 0 || run.inputCount > result.schedule.inputs.length;

/** The time up to which a run is computed before it is shown. A stall repeats itself, so its start is enough. */
function lengthToLoad({ schedule: { time_us: endUs }, failure, marks: [first] }: TestResult, momentUs: number): number {
  if (!failure) return Math.max(endUs, Math.min(momentUs, endUs + BEYOND_TEST_US_MAX));
  if (failure.symptom.kind !== 'stall' || !first) return endUs;
  if (first.kind === 'failure' && failure.symptom.waited_us <= SHOWN_WAIT_US_MAX) return endUs;
  const repeatsFromUs = Math.max(endUs - failure.symptom.waited_us, first.kind === 'cause' ? first.time_us : 0);
  return Math.min(endUs, Math.max(momentUs, repeatsFromUs + AFTER_TYPICAL_STEP_US));
}

export class Trial {
  outline: readonly StageOutline[] = [];
  shown: Shown | undefined;
  problem: CodeProblem | null = null;
  /** Why the tests could not run, such as a failed download; otherwise empty. */
  obstacle = '';
  /** The notes on code that has passed. */
  notes: readonly PassNote[] = [];
  private readonly player = new WorkshopClient();
  private readonly tester = new WorkshopClient();
  readonly grader = new Grader(this.tester, (row) => this.graded(row));
  private stage = 1;
  /** It stays until its run is on the stage. */
  private target: Target | undefined;
  /** The latest test that was not the learner's own. */
  private given: Test | undefined;
  /** Until the learner edits or chooses a test, the stage turns to the first failure. */
  private seeksFailure = false;
  private isDue = false;
  private isGradingDue = false;
  private busy = false;
  private ended = false;
  private problemDelay: Timer | undefined;
  private editedAtMs = -Infinity;

  constructor(
    readonly ui: UiController,
    private code: Code,
    private readonly listener: TrialListener,
  ) {}

  /** Starts a stage, by default with its first test. */
  start(code: Code, stage: number, target?: Target): void {
    this.stage = stage;
    this.given = undefined;
    this.seeksFailure = !target;
    this.takeCode(code);
    this.target = target ?? this.firstTest;
    this.request();
  }

  retry(): void {
    this.takeCode(this.code);
    this.request();
  }

  /** Discards the learner's inputs. */
  backToTest(): void {
    const target = this.given ? { test: this.given } : this.firstTest;
    if (target) this.choose(target);
  }

  edit(code: Code): void {
    this.seeksFailure = false;
    this.editedAtMs = performance.now();
    this.takeCode(code);
    this.request();
  }

  choose(target: Target): void {
    this.ui.clearNotice();
    this.turnTo(target);
  }

  /** Passes the result to `keep`, or null if the search could not run. */
  async searchHarm({ code, result }: Shown, keep: (search: HarmSearch | null) => void): Promise<void> {
    this.ui.invalidate();
    keep(await this.player.harm(code, result).catch((error: unknown) => (this.fail(code, error), null)));
    this.ui.invalidate();
  }

  /** The test on the stage, with the learner's inputs if there are any. */
  get current(): Target | undefined {
    const { shown } = this;
    if (!shown) return undefined;
    const { test } = shown.result;
    if (!isTakenOver(shown)) return { test, own: shown.own };
    return { test: { stage: test.stage, schedule: shown.run.schedule }, own: true };
  }

  /** Whether the stage still shows earlier code, or another test than the chosen one. */
  get isBehind(): boolean {
    const { shown, problem, obstacle } = this;
    return shown !== undefined && !problem && !obstacle && (shown.code !== this.code || this.target !== undefined);
  }

  end(): void {
    this.ended = true;
    cancel(this.problemDelay);
    this.grader.cancel();
    this.shown?.run.dispose();
    for (const client of [this.player, this.tester]) client.end();
  }

  /** Undefined until the stages are known. */
  private get firstTest(): Target | undefined {
    const test = this.grader.rows[0]?.tests[0];
    return test && { test };
  }

  private takeCode(code: Code): void {
    cancel(this.problemDelay);
    this.code = code;
    this.obstacle = '';
    this.notes = [];
    this.isGradingDue = true;
    this.grader.reset(this.outline, this.stage);
    this.ui.clearNotice();
    this.ui.invalidate();
  }

  /** Unlike a choice by the learner, this leaves the notice. */
  private turnTo(target: Target): void {
    this.seeksFailure = false;
    this.target = target;
    this.ui.invalidate();
    this.request();
  }

  private request(): void {
    this.isDue = true;
    if (!this.busy) void this.serve();
  }

  /** One replay runs at a time, so that quick typing queues no work. */
  private async serve(): Promise<void> {
    this.busy = true;
    while (this.isDue && !this.ended) {
      this.isDue = false;
      const { code } = this;
      try {
        await this.replay(code);
        if (code === this.code && this.isGradingDue && !this.isDue) void this.grade(code);
      } catch (error) {
        this.fail(code, error);
      }
    }
    this.busy = false;
  }

  private async replay(code: Code): Promise<void> {
    if (this.outline.length === 0) {
      this.outline = await this.player.outline();
      this.grader.reset(this.outline, this.stage);
      this.ui.invalidate();
    }
    if (!this.shown) this.target ??= this.firstTest;
    const { target, stage } = this;
    const { test, own = false } = target ?? (this.current as Target);
    const judged = await this.player.test(code, test);
    const harmful = code === this.shown?.code ? target?.harm?.found : undefined;
    const result = harmful ? { ...judged, schedule: harmful.schedule } : judged;
    if (code !== this.code || this.isDue || this.ended) return;
    const momentUs = (target ? target.us : this.shown?.run.timeUs) ?? 0;
    const run = await this.open(code, result, lengthToLoad(result, momentUs));
    if (this.ended) return run.dispose();
    if (target === this.target && stage === this.stage) this.target = undefined;
    if (!own && stage === this.stage) this.given = test;
    const previous = this.shown;
    this.shown = { code, result, run, own, harm: harmful ? target?.harm : undefined };
    this.listener.show(this.shown, previous, target);
    previous?.run.dispose();
    if (code !== this.code) return;
    this.grader.remember(code, judged);
    if (this.isGradingDue) this.setProblem(null);
    if (!target) this.measure();
  }

  private open(code: Code, result: TestResult, untilUs: number): Promise<StreamedRun> {
    const { ui } = this;
    return this.player.open(code, result, untilUs, {
      grown: (atPosition) => {
        if (atPosition) ui.running().pass(0);
        ui.invalidate();
      },
      reachedProblem: () => ui.pause(),
      failed: (error) => this.fail(code, error),
      disposed: () => undefined,
    });
  }

  /** The render loop has asked for its frame already, so this callback runs after the drawing. */
  private measure(): void {
    const start = this.editedAtMs;
    if (start >= 0 && this.ui.element.hasAttribute('measure'))
      requestAnimationFrame(() => performance.measure('raft-edit', { start }));
  }

  private async grade(code: Code): Promise<void> {
    this.isGradingDue = false;
    await this.grader.run(code).catch((error: unknown) => this.fail(code, error));
    this.ui.invalidate();
    if (code === this.code && this.grader.passed) await this.findNotes(code, this.stage);
  }

  /** A pass stands without its notes. */
  private async findNotes(code: Code, stage: number): Promise<void> {
    const notes = await this.tester.notes(code, stage).catch(() => []);
    if (code !== this.code || stage !== this.stage || this.ended) return;
    this.notes = notes;
    this.ui.invalidate();
  }

  private graded(row: Row): void {
    const { failed } = row;
    const shownTest = this.shown?.result.test;
    const isShownLonger = row.longer && JSON.stringify(row.longer.test) === JSON.stringify(shownTest);
    const isFirstFailure = this.seeksFailure && !this.shown?.result.failure;
    if (failed && !row.shortening && (isFirstFailure || isShownLonger)) this.turnTo({ test: failed.test });
    if (this.grader.passed) this.listener.passed();
    this.ui.invalidate(true);
  }

  private fail(code: Code, error: unknown): void {
    if (this.ended || code !== this.code) return;
    this.grader.cancel();
    if (!(error instanceof CodeError)) return this.obstruct(error);
    cancel(this.problemDelay);
    const delayMs = Math.max(0, this.editedAtMs + PROBLEM_DELAY_MS - performance.now());
    this.problemDelay = soon(() => this.setProblem(error.problem), delayMs);
  }

  private obstruct(error: unknown): void {
    const { ui } = this;
    if (isExpected(error) || error instanceof WorkerError) this.obstacle = messageOf(error);
    else if (this.target?.fromLink) {
      this.start(this.code, this.stage);
      this.listener.refusedLink();
    } else {
      this.obstacle = messageOf(error);
      ui.reportBug(error);
    }
    ui.invalidate();
  }

  private setProblem(problem: CodeProblem | null): void {
    this.problem = problem;
    this.listener.problemChanged();
  }
}
