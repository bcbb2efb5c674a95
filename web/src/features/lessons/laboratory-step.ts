/** Shows the timeout laboratory in place of the stage during the steps that name ranges. */

import { html, nothing } from 'lit';
import type { UiController } from '../../controller/ui-controller';
import { Lazy } from '../../ui/lazy';
import type { Range } from './engine/types';
import type { Laboratory } from './laboratory/laboratory';
import type { OpenLesson } from './open-lesson';
import type { StepPlayer } from './step-player';

/** `LESSON_RUNS` in raft-sim. The learner sees the same runs that the engine judges. */
const RUNS = 300;

export class LaboratoryStep {
  private readonly laboratory: Lazy<Laboratory>;
  private step:
    { readonly player: StepPlayer; readonly lesson: OpenLesson; readonly ranges: readonly Range[] } | undefined;
  /** The step whose ranges are on display, and the solution that was last handled. */
  private shown: { readonly player: StepPlayer; solution?: unknown } | undefined;

  constructor(private readonly ui: UiController) {
    const load = async (): Promise<Laboratory> =>
      (await import('./laboratory/laboratory')).Laboratory.load(ui, {
        runs: RUNS,
        measured: (range) => this.step?.player.measured(range),
      });
    this.laboratory = new Lazy(
      load,
      () => this.show(),
      (error) => ui.showError(error),
    );
  }

  /** Call it after each change of the step or its phase. */
  follow(player: StepPlayer | undefined, lesson: OpenLesson | undefined): void {
    const ranges = (player && lesson?.step(player.index).laboratory) ?? [];
    this.step = player && lesson && ranges.length > 0 && !player.ownWay ? { player, lesson, ranges } : undefined;
    if (this.step) return this.show();
    if (this.shown) this.laboratory.part?.stop();
    this.shown = undefined;
  }

  render(): unknown {
    const { part } = this.laboratory;
    return this.step && part ? html`<div class="laboratory-place">${part.root}</div>` : nothing;
  }

  private show(): void {
    const laboratory = this.laboratory.get();
    if (!laboratory || !this.step) return;
    const { player, ranges } = this.step;
    const { solution, plan, phase } = player;
    // With a goal, the last range is its solution.
    const answer = plan.mode === 'measure' ? ranges.at(-1) : undefined;
    if (this.shown?.player !== player) {
      this.shown = { player };
      laboratory.show(answer ? ranges.slice(0, -1) : ranges);
    }
    if (answer && solution && solution !== this.shown.solution && !solution.work.range) laboratory.request(answer);
    this.shown.solution = solution;
    laboratory.resultsOnly = !answer || phase === 'arriving' || phase === 'question';
    laboratory.update();
    this.ui.invalidate();
  }
}
