import { html, nothing, type TemplateResult } from 'lit';
import type { UiController } from '../../controller/ui-controller';
import type { Session } from '../../engine/session';
import { SCENE_CONTROLS } from '../../i18n/en/scene-controls';
import { WORDS } from '../../i18n/format';
import { depthOf, type Level } from '../depth';
import { type BuiltInScene, divergesAtUs, paceAt, type Step, stepIndexAt, stepText } from './story-steps';

const TOUR = 'introduction';

/** Narrates a built-in scene while the run matches it: provides the caption, sets the pace, and pauses at the last step. */
export class Story {
  /** Whether the user has opened a scene. Until then, an embedded element narrates only with the attribute `story`. */
  requested = false;
  scene: BuiltInScene | undefined;
  /** The step that describes the current moment. */
  private step: Step | undefined;
  private divergesUs = 0;
  private comparedRun = '';
  private timeUs = 0;
  private halts = false;

  constructor(
    private readonly ui: UiController,
    private readonly scenes: readonly BuiltInScene[],
  ) {
    ui.narration = () => this.scene && this.step && { ...stepText(this.scene, this.step), us: this.step.at_us };
    depthOf(ui).tour = () => this.level();
  }

  frame(): void {
    const { ui } = this;
    const live = ui.running();
    this.compare(live);
    const steps = this.scene?.steps ?? [];
    const { timeUs } = live.cluster;
    const endUs = steps.at(-1)?.at_us ?? 0;
    const step = timeUs < this.divergesUs && timeUs <= endUs ? steps[stepIndexAt(steps, timeUs)] : undefined;
    live.player.pace = step && !ui.element.hasAttribute('speed') ? paceAt(steps, timeUs) : 1;
    if (step || this.halts) live.haltUs = step ? endUs : Infinity;
    this.halts = step !== undefined;
    if (step && ui.playing && timeUs === endUs && this.timeUs < endUs) ui.pause();
    this.timeUs = timeUs;
    if (step === this.step) return;
    this.step = step;
    ui.invalidate();
    queueMicrotask(() => this.scrollToStep());
  }

  /** "Next step", or after the last one the way to the other questions. */
  nextButton(): TemplateResult | undefined {
    const { ui, scene } = this;
    if (!scene || ui.layoutMode === 'none') return undefined;
    const next = (): Step | undefined => scene.steps.find((step) => step.at_us > ui.running().cluster.timeUs);
    const hasList = ui.layoutMode === 'full' && !ui.presenting;
    const offersMore = hasList && !ui.live?.bounds.readonly && (ui.ownsPage || this.requested);
    const upcoming = scene.steps.find((step) => step.at_us > this.timeUs);
    const press = (): void => {
      const step = next();
      if (step) this.goTo(step);
      else if (offersMore) ui.renderRoot.querySelector<HTMLElement>('header [data-part="scenes"]')?.click();
    };
    const enabled = upcoming ? upcoming.at_us < this.divergesUs : offersMore;
    const last = scene.name === TOUR ? SCENE_CONTROLS.afterTour : SCENE_CONTROLS.more;
    const position = this.step && `${scene.steps.indexOf(this.step) + 1} / ${scene.steps.length}`;
    return html`<span class="scene-position quiet">${position}</span><button type="button" data-part="next-step" aria-disabled=${enabled ? 'false' : 'true'} @click=${press}>${upcoming || !offersMore ? SCENE_CONTROLS.next : last}</button>`;
  }

  steps(): TemplateResult | typeof nothing {
    const { scene } = this;
    if (!scene) return nothing;
    const { title = '', text = '' } = scene.scenario;
    const interrupted = this.divergesUs <= this.timeUs && scene.steps.some((step) => step.at_us > this.divergesUs);
    const line = (step: Step): TemplateResult =>
      html`<li><button type="button" aria-current=${step === this.step ? 'step' : 'false'} @click=${() => this.goTo(step)}>${stepText(scene, step).text}</button></li>`;
    return html`<section class="scene-steps" aria-label=${SCENE_CONTROLS.steps} tabindex=${interrupted ? 0 : nothing}>
      ${interrupted ? html`<p>${SCENE_CONTROLS.changed}</p><p class="quiet">${WORDS.scenes.text(title, text)}</p>` : html`<ol>${scene.steps.map(line)}</ol>`}
    </section>`;
  }

  /** The tour needs the selection bar at its last step, and as soon as the user acts. */
  private level(): Level | undefined {
    const { ui, scene, step } = this;
    if (scene?.name !== TOUR) return undefined;
    const narrates = step && step !== scene.steps.at(-1);
    return narrates && ui.targets.length === 0 && ui.wallChosen === 0 ? 'watch' : 'stage';
  }

  /** Finds the scene of the run and the time at which the two diverge, whenever that may have changed. */
  private compare(live: Session): void {
    const { ui } = this;
    const narrates = !ui.recording && (this.requested || ui.ownsPage || ui.element.hasAttribute('story'));
    const scene = narrates ? this.scenes.find(({ scenario }) => scenario.title === ui.sceneTitle) : undefined;
    const run = scene ? [live.generation, live.simulation.inputCount].join() : '';
    if (run === this.comparedRun) return;
    this.comparedRun = run;
    this.scene = scene;
    this.divergesUs = scene ? divergesAtUs(scene.normalised, ui.scenario()) : 0;
  }

  private goTo(step: Step): void {
    const { ui } = this;
    if (step.at_us >= this.divergesUs) return ui.tell(SCENE_CONTROLS.changed);
    ui.attempt(() => {
      const live = ui.running();
      const us = live.within(step.at_us);
      if (step === this.scene?.steps.at(-1)) ui.pause();
      if (us > live.cluster.livedUs) live.pass(us - live.cluster.timeUs);
      else live.seek(us);
    });
  }

  /** Scrolls only the list: on a phone, `scrollIntoView` would move the stage out of sight. */
  private scrollToStep(): void {
    const list = this.ui.renderRoot.querySelector('.scene-steps');
    const current = list?.querySelector<HTMLElement>('[aria-current="step"]');
    if (list && current) list.scrollTop = current.offsetTop;
  }
}
