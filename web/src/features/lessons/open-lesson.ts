import { Refusal } from '../../engine/refusal';
import { spokenLanguage } from '../../i18n/languages';
import { type ShownAnswer, shownAnswers } from './answer-order';
import { lessonInstance } from './engine/instance';
import type { Lesson, LessonGlue, Outline, Step, Work } from './engine/types';
import { type LessonProgress, NO_PROGRESS, lessonStore } from '../../storage/progress/lessons';
import { CURRENT_IDS } from '../../storage/progress/former-ids';
import { markLessonAnswer } from '../../storage/progress/lines';
import { marks } from '../../storage/progress/marks';
import type { LessonSource } from './storage/library';

function progressKey(source: LessonSource, selection: string, engine: Lesson, id: string): string {
  const steps = Array.from(engine.select(selection));
  const isSelection = steps.length < engine.select('').length;
  return [source.name, ...(source.kind === 'file' ? [id] : []), ...(isSelection ? steps : [])].join('.');
}

/** A teacher's file that the learner began in an earlier release stays on the Raft of that release, with its progress. */
function asBegun(source: LessonSource, selection: string, engine: Lesson): Lesson {
  const id = source.kind === 'file' ? engine.former_id() : undefined;
  const { step, answers, work } = id ? lessonStore.get(progressKey(source, selection, engine, id)) : NO_PROGRESS;
  const wasBegun = step > 0 || work.length > 0 || Object.keys(answers).length > 0;
  const former = wasBegun ? engine.former() : undefined;
  if (former) engine.free();
  return former ?? engine;
}

/** A checked lesson, with its sentences in the page's language and the learner's progress in it. */
export class OpenLesson {
  /** The selected steps, from 0. */
  readonly steps: readonly number[];
  /** The name of its progress. A selection of steps and a user's file each have their own. */
  readonly key: string;
  readonly finishedSteps: Set<number>;
  /** Whether it was already finished when it was opened. */
  readonly isRepeated: boolean;
  outline: Outline;

  static async load(source: LessonSource, selection: string): Promise<OpenLesson> {
    const [{ glue }, translation] = await Promise.all([
      lessonInstance<LessonGlue>(),
      source.translation(spokenLanguage().tag),
    ]);
    const scenes = glue.Lesson.scene_files(source.text).map((name) => source.scenes[name] ?? null);
    const engine = asBegun(source, selection, new glue.Lesson(source.text, scenes));
    return new OpenLesson(source, selection, engine, translation);
  }

  private constructor(
    readonly source: LessonSource,
    readonly selection: string,
    readonly engine: Lesson,
    translation: string | undefined,
  ) {
    const id = engine.id();
    this.outline = engine.outline(translation);
    this.steps = Array.from(engine.select(selection));
    this.key = progressKey(source, selection, engine, id);
    if (CURRENT_IDS.get(this.progress.id) === id) lessonStore.update(this.key, { id });
    if (!this.fitsProgress(id)) lessonStore.update(this.key, { ...NO_PROGRESS, id });
    this.isRepeated = this.progress.done;
    this.finishedSteps = new Set(this.progress.work.map(({ step }) => step));
  }

  get progress(): LessonProgress {
    return lessonStore.get(this.key);
  }

  /** The challenge refers to the run of the last step, which a selection may lack. */
  get challenge(): string | null {
    return this.steps.includes(this.outline.steps.length - 1) ? this.outline.challenge : null;
  }

  step(index: number): Step {
    return this.outline.steps[index] as Step;
  }

  shownAnswers(step: number): ShownAnswer[] {
    return shownAnswers(this.source, this.step(step).answers);
  }

  /** Records the first answer to a question in one pass through the lesson. */
  attempted(step: number, isRight: boolean): void {
    const { kind, name } = this.source;
    lessonStore.attempted(this.key, step, isRight);
    if (kind !== 'file') markLessonAnswer(name, step, this.progress.missed);
  }

  /** The position in `steps` at which the learner stopped. A question always starts again. */
  resumeAt(): number {
    return this.source.kind === 'question' ? 0 : Math.max(0, this.steps.indexOf(this.progress.step));
  }

  /** The catalogue calls a question an answer. */
  get itemKind(): 'lesson' | 'answer' {
    return this.source.kind === 'question' ? 'answer' : 'lesson';
  }

  /** Records the step at which to continue. A teacher's file or selection of steps is no item of the catalogue. */
  savePlace(step: number): void {
    const { name } = this.source;
    lessonStore.update(this.key, { step });
    if (this.key === name) marks.opened({ kind: this.itemKind, name });
  }

  finish(work: Work): void {
    this.finishedSteps.add(work.step);
    lessonStore.finished(this.key, work);
    // Its last step has given a short answer, so many readers leave before the closing card.
    if (this.source.kind === 'question' && work.step === this.steps.at(-1))
      lessonStore.update(this.key, { done: true });
  }

  code(): string {
    return this.engine.code(this.progress.work);
  }

  async translate(): Promise<void> {
    const { tag } = spokenLanguage();
    const translation = await this.source.translation(tag);
    if (tag === spokenLanguage().tag) this.outline = this.engine.outline(translation);
  }

  /** False if the stored progress is damaged, or belongs to another version of the lesson. */
  private fitsProgress(id: string): boolean {
    const { answers, missed, id: storedId } = this.progress;
    const exists = (step: number, answer = 0): boolean => this.outline.steps[step]?.answers[answer] !== undefined;
    try {
      return (
        storedId === id &&
        missed.every((step) => exists(step)) &&
        Object.entries(answers).every(([step, answer]) => exists(Number(step), answer)) &&
        this.code() !== ''
      );
    } catch (error) {
      if (error instanceof Refusal) return false;
      throw error;
    }
  }
}
