/**
 * A run is narrated if it has the title of a built-in scene, up to the first difference between their scenarios.
 * Narration therefore also works in links and restored runs.
 */

import { html, nothing, type TemplateResult } from 'lit';
import { findItem, itemAfter, TOUR_SCENE } from '../../catalogue/catalogue';
import { offeredCatalogue } from '../../catalogue/offered';
import { hasRoomForFrame, type Level, type Narrator } from '../../controller/guide';
import { after, Pacer } from '../../controller/pacer';
import { navigate } from '../../controller/place';
import type { UiController } from '../../controller/ui-controller';
import { SCENE_CONTROLS } from '../../i18n/en/scene-controls';
import { WORDS } from '../../i18n/format';
import { marks } from '../../storage/progress/marks';
import { focusPlay } from '../../controller/focus';
import { type FrameButton, guideFrame } from '../../views/guide/frame';
import { adoptHandsOn, takeOver } from '../../views/guide/hands-on';
import { backToLearn, relatedLinks } from '../../views/guide/related';
import { type BuiltInScene, completeAtUs, divergesAtUs, paceAt, type Step, stepIndexAt, stepText } from './scene-steps';

interface Library {
  readonly scenes: readonly BuiltInScene[];
  again(): void;
  leave(): void;
}

/** Narrates a built-in scene while the run matches it: provides the caption, sets the pace, and pauses at the last step. */
export class SceneGuide implements Narrator {
  /** Whether the user has opened a scene. Until then, an embedded element narrates only with the attribute `story`. */
  requested = false;
  scene: BuiltInScene | undefined;
  /** The step that describes the current moment. */
  private step: Step | undefined;
  private divergesUs = 0;
  private comparedRun = '';
  private readonly pacer: Pacer;

  constructor(
    private readonly ui: UiController,
    private readonly library: Library,
  ) {
    this.pacer = new Pacer(ui);
    adoptHandsOn(ui.renderRoot);
    // The next run may have another guide, whose clock must not be reset later.
    ui.subscribe({ runReplaced: () => this.pacer.release() });
  }

  /** Finds the scene of the run and the time at which the two diverge, whenever that may have changed. */
  findScene(): void {
    const { ui } = this;
    const live = ui.running();
    const narrates = !ui.recording && (this.requested || ui.tellsScene);
    const scene = narrates ? this.library.scenes.find(({ scenario }) => scenario.title === ui.sceneTitle) : undefined;
    const run = scene ? [live.generation, live.simulation.inputCount].join() : '';
    if (run === this.comparedRun) return;
    this.comparedRun = run;
    this.scene = scene;
    this.divergesUs = scene ? divergesAtUs(scene.normalised, ui.scenario()) : 0;
    if (scene) ui.activity.enter('narrator', this);
    else ui.activity.leave('narrator', this);
    this.frame();
    ui.invalidate(true);
  }

  frame(): void {
    const { ui, pacer, timeUs } = this;
    const steps = this.scene?.steps ?? [];
    const endUs = steps.at(-1)?.at_us ?? 0;
    const step = timeUs < this.divergesUs && timeUs <= endUs ? steps[stepIndexAt(steps, timeUs)] : undefined;
    const pace = (us: number): number => (ui.element.hasAttribute('speed') ? 1 : paceAt(steps, us));
    if (!step) pacer.release();
    else if (timeUs < endUs) pacer.aimAt(endUs, pace, () => ui.playing && ui.pause());
    pacer.frame();
    if (step === this.step) return;
    this.step = step;
    if (this.requested && this.scene && step === steps.at(-1)) marks.finished({ kind: 'scene', name: this.scene.name });
    ui.invalidate();
    queueMicrotask(() => this.scrollToStep());
  }

  caption(): ReturnType<Narrator['caption']> {
    const { scene, step } = this;
    return scene && step && { ...stepText(scene, step), us: step.at_us };
  }

  render(caption: unknown): TemplateResult | undefined {
    const { ui, scene, library } = this;
    if (!scene || !ui.sceneTitle || !hasRoomForFrame(ui)) return undefined;
    const title = WORDS.scenes.title(ui.sceneTitle);
    const { previous } = this;
    // An action after the last step, such as the tour's task, takes no step back.
    const index = this.isInterrupted ? this.index : stepIndexAt(scene.steps, this.timeUs);
    const isEditable = !ui.live?.bounds.readonly;
    const again = html`<button type="button" data-part="scene-again" @click=${() => library.again()}>${WORDS.scenes.again}</button>`;
    // The tour ends with a task, and leads on to all of Learn.
    const related = this.upcoming || scene.name === TOUR_SCENE ? nothing : relatedLinks(ui, 'scene', scene.name);
    const frame = guideFrame({
      name: 'scene',
      title,
      list: backToLearn(ui, 'scene', scene.name),
      leave: isEditable ? () => library.leave() : undefined,
      text: [caption, related, this.steps(), isEditable ? again : nothing],
      position: { step: Math.max(0, index), count: scene.steps.length },
      back: { press: previous !== undefined && (() => this.goTo(previous)) },
      next: { ...this.next(scene), part: 'next-step' },
      takeOver: isEditable ? () => ui.attempt(() => takeOver(ui)) && focusPlay(ui) : undefined,
    });
    return html`<section class="guide hands-on scene-guide" part="scene" ?data-tour=${scene.name === TOUR_SCENE} aria-label=${title}>${frame}</section>`;
  }

  followClicker(forward: boolean): void {
    const step = forward ? this.upcoming : this.previous;
    this.ui.pause();
    if (step) this.goTo(step);
    // A second click may come before the next frame.
    this.frame();
  }

  /** The position and Next, for the strip. */
  nextButton(): TemplateResult | undefined {
    const { ui, scene } = this;
    if (!scene || ui.layoutMode === 'none') return undefined;
    const { press, label = SCENE_CONTROLS.next } = this.next(scene);
    const position = this.step && `${scene.steps.indexOf(this.step) + 1} / ${scene.steps.length}`;
    return html`<span class="scene-position quiet">${position}</span><button type="button" data-part="next-step" aria-disabled=${!press} @click=${press || (() => this.goToNext())}>${label}</button>`;
  }

  steps(): TemplateResult | typeof nothing {
    const { scene } = this;
    if (!scene) return nothing;
    const { title = '', text = '' } = scene.scenario;
    const interrupted = this.isInterrupted;
    const line = (step: Step): TemplateResult =>
      html`<li><button type="button" aria-current=${step === this.step ? 'step' : 'false'} @click=${() => this.goTo(step)}>${stepText(scene, step).text}</button></li>`;
    return html`<section class="scene-steps" aria-label=${SCENE_CONTROLS.steps} tabindex=${interrupted ? 0 : nothing}>
      ${interrupted ? html`<p>${SCENE_CONTROLS.changed}</p><p class="quiet">${WORDS.scenes.text(title, text)}</p>` : html`<ol>${scene.steps.map(line)}</ol>`}
    </section>`;
  }

  /** The tour needs the selection bar at its last step, and as soon as the user acts. */
  level(): Level | undefined {
    const { ui, scene, step } = this;
    if (!scene) return undefined;
    // A link or a file may be about any panel.
    if (scene.name !== TOUR_SCENE) return this.requested ? 'stage' : undefined;
    const narrates = step && step !== scene.steps.at(-1);
    return narrates && ui.targets.length === 0 && ui.wallChosen === 0 ? 'watch' : 'stage';
  }

  private get timeUs(): number {
    return this.ui.live?.cluster.timeUs ?? 0;
  }

  private get isInterrupted(): boolean {
    const endUs = this.scene?.steps.at(-1)?.at_us ?? 0;
    return this.divergesUs <= this.timeUs && this.divergesUs < endUs;
  }

  /** After the user's change, it is that of the last step that still applies. Back then leads there. */
  private get index(): number {
    return stepIndexAt(this.scene?.steps ?? [], Math.min(this.timeUs, this.divergesUs - 1));
  }

  private get previous(): Step | undefined {
    return this.scene?.steps[this.step ? this.index - 1 : this.index];
  }

  private get upcoming(): Step | undefined {
    return this.scene?.steps.find((step) => step.at_us > this.timeUs);
  }

  /** The next step, or after the last one the next scene of the catalogue, or else Learn. */
  private next(scene: BuiltInScene): FrameButton {
    const { ui, upcoming } = this;
    if (upcoming) return { press: upcoming.at_us < this.divergesUs && (() => this.goToNext()) };
    const hasList = ui.layoutMode === 'full' && !ui.presenting;
    const offersMore = hasList && !ui.live?.bounds.readonly && (ui.ownsPage || this.requested);
    if (!offersMore) return { press: false };
    const catalogue = offeredCatalogue();
    const item = scene.name === TOUR_SCENE ? undefined : findItem(catalogue, 'scene', scene.name);
    const following = item?.kind === 'scene' && itemAfter(catalogue, item);
    if (following) return { press: () => navigate(ui, following.address), label: SCENE_CONTROLS.nextScene };
    return { press: backToLearn(ui, 'scene', scene.name).press, label: SCENE_CONTROLS.afterTour };
  }

  /** Time may have passed a step since the button was drawn. */
  private goToNext(): void {
    if (this.upcoming) this.goTo(this.upcoming);
  }

  /** A playing run goes to the step's start, and a paused one shows the result of its events. */
  private goTo(step: Step): void {
    const { ui, scene } = this;
    if (!scene) return;
    if (step.at_us >= this.divergesUs) return ui.tell(SCENE_CONTROLS.changed);
    ui.attempt(() => {
      if (step === scene.steps.at(-1)) ui.pause();
      const timeUs = ui.playing ? step.at_us : Math.min(completeAtUs(scene, step), this.divergesUs - 1);
      this.pacer.goTo(after(ui.running().within(timeUs)));
    });
  }

  /** Scrolls only the list: on a phone, `scrollIntoView` would move the stage out of sight. */
  private scrollToStep(): void {
    const list = this.ui.renderRoot.querySelector('.scene-steps');
    const current = list?.querySelector<HTMLElement>('[aria-current="step"]');
    if (list && current) list.scrollTop = current.offsetTop;
  }
}
