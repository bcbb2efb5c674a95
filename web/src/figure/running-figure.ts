/** A figure that has its engine: what its controls do, and how its time passes. It needs no browser. */

import type { Controlled } from './controls';
import type { Attributes, InputControl, Quorum } from './data';
import type { Playback } from './playback';

/** After a longer gap between two frames, time goes on as though only this had passed. */
const FRAME_MS_MAX = 100;
/** How long the last moment stays before the figure starts again. */
const END_REST_MS = 2_500;
const IN_FLIGHT_US = 10_000;
/** The effect of a cut or restored link takes a few election timeouts to show. */
const LINK_OUTCOME_US = 750_000;
/** With `autoplay`: how long a step stays, and when the buttons are pressed and the figure starts again. */
const AUTOPLAY_MS = { step: 2_500, write: 3_000, fault: 4_000, again: 10_000 };

export interface Surroundings {
  /** Opens the tag, with the `timeout` slider at a position, and with the attributes that other sliders have set. */
  readonly open: (timeoutMs?: number, changed?: Attributes) => Playback;
  readonly playground: string;
  readonly prefersStill: boolean;
  /** A talk shows every step, even an empty first one. */
  readonly isOnSlide?: boolean;
  /** Called after each change by the reader. */
  readonly onChange: () => void;
}

function isEmpty({ outline: { view }, moment }: Playback): boolean {
  return moment.pictures.every(({ servers, arrows, turns }) =>
    view === 'logs'
      ? servers.every(({ log, snapshot }) => log.length + snapshot === 0)
      : view === 'sequence' && arrows.length + turns.length === 0,
  );
}

export class RunningFigure implements Controlled {
  playback: Playback;
  isPlaying: boolean;
  hasInput = false;
  private restedMs = 0;
  private changed: Attributes = {};
  private copy: Playback | undefined;

  constructor(private readonly around: Surroundings) {
    this.playback = around.open();
    const { moves, first_step } = this.playback.outline;
    this.isPlaying = moves && !around.prefersStill && first_step === null;
    this.goToStart();
  }

  /** Empty without a Playground, or if the Playground cannot show this run. */
  get link(): string {
    const { playground } = this.around;
    const fragment = playground && this.playback.fragment;
    return fragment && playground + fragment;
  }

  /** The present step, unless the figure has no steps or plays them by itself. */
  get waitingStep(): number | undefined {
    return this.playback.outline.controls.steps && !this.isPlaying ? this.playback.step : undefined;
  }

  /** A copy at the telling moment. A layout that is chosen for it stays the same while the figure moves. */
  get sample(): Playback {
    if (!this.copy) {
      this.copy = this.around.open();
      this.copy.goToTellingMoment();
    }
    return this.copy;
  }

  free(): void {
    this.playback.free();
    this.copy?.free();
  }

  /** Its slide appears. Like a deck's fragments, the steps are all done for a speaker who goes back to it. */
  enter(isBackwards: boolean): void {
    const { steps, first_step } = this.playback.outline;
    if (this.waitingStep !== undefined) this.playback.goToStep(isBackwards ? steps.length - 1 : (first_step ?? 0));
  }

  /** Lets real time pass. Returns whether there is something new to draw. */
  pass(ms: number): boolean {
    const { playback } = this;
    const passedMs = Math.min(ms, FRAME_MS_MAX);
    if (playback.outline.controls.steps) return this.passSteps(passedMs);
    if (playback.outline.autoplay && !this.hasInput) this.pressButtons(passedMs);
    if (playback.moment.at_us < this.loopEndUs) {
      playback.goTo(playback.moment.at_us + Math.max(1, passedMs * 1_000 * playback.speed));
      return true;
    }
    this.restedMs += passedMs;
    if (this.restedMs < END_REST_MS) return false;
    this.restart();
    return true;
  }

  goToStep(step: number): void {
    this.isPlaying = false;
    this.playback.goToStep(step);
    this.around.onChange();
  }

  goToTime(us: number): void {
    this.isPlaying = false;
    this.playback.goTo(us);
    this.around.onChange();
  }

  setQuorum(quorum: Quorum, size: number): void {
    this.changed = { ...this.changed, [`${quorum}-quorum`]: String(size) };
    this.setTimeout(this.playback.outline.controls.timeout?.ms);
  }

  setTimeout(ms?: number): void {
    const { run, step, outline } = this.playback;
    const next = this.around.open(ms, this.changed);
    this.playback.free();
    this.playback = next;
    next.run = run;
    this.hasInput = false;
    if (outline.controls.steps && step !== undefined) next.goToStep(Math.min(step, next.outline.steps.length - 1));
    else this.goToStart();
    this.around.onChange();
  }

  switchRule(): void {
    this.playback.run = 1 - this.playback.run;
    this.around.onChange();
  }

  /** A paused figure jumps to the input's outcome. */
  act(control: InputControl, number?: number, other?: number): void {
    const { playback } = this;
    const needsLeader = control === 'crash-leader' || control === 'write';
    const { destroy } = playback.outline.controls;
    const isDestroyed = destroy && !playback.moment.pictures[0].servers[0]?.role;
    if (isDestroyed || playback.moment.at_us >= playback.outline.last_us) this.restart();
    if (!this.isPlaying && needsLeader) playback.settle();
    playback.act(control, number, other);
    // A write stops in flight, so that there is something to destroy.
    if (!this.isPlaying && destroy && control === 'write') playback.goTo(playback.moment.at_us + IN_FLIGHT_US);
    else if (!this.isPlaying && control === 'cut') playback.goTo(playback.moment.at_us + LINK_OUTCOME_US);
    else if (!this.isPlaying) playback.settle();
    this.hasInput = true;
    this.around.onChange();
  }

  togglePlaying(): void {
    this.isPlaying = !this.isPlaying;
    if (this.isPlaying && this.playback.moment.at_us >= this.loopEndUs) this.restart();
    this.around.onChange();
  }

  again(): void {
    this.restart();
    this.around.onChange();
  }

  /** Returns to the moment at which the figure opened. */
  reopen(): void {
    this.restart();
    this.goToStart();
  }

  /** A script repeats until the reader takes over its links. */
  private get loopEndUs(): number {
    const { controls, steps, last_us } = this.playback.outline;
    const lastStep = controls.cut && !this.hasInput && steps.length > 1 && steps.at(-1);
    return lastStep ? lastStep.at_us : last_us;
  }

  /** The last step stays twice as long. */
  private passSteps(ms: number): boolean {
    const { outline, step = 0 } = this.playback;
    const next = (step + 1) % outline.steps.length;
    this.restedMs += ms;
    if (this.restedMs < AUTOPLAY_MS.step * (next ? 1 : 2)) return false;
    this.restedMs = 0;
    this.playback.goToStep(next);
    return true;
  }

  private pressButtons(ms: number): void {
    const { playback, restedMs } = this;
    const { write, destroy, crash_leader } = playback.outline.controls;
    const isDue = (dueMs: number): boolean => restedMs < dueMs && dueMs <= restedMs + ms;
    this.restedMs += ms;
    if (write && isDue(AUTOPLAY_MS.write)) playback.act('write');
    if ((destroy || crash_leader) && isDue(AUTOPLAY_MS.fault)) playback.act(destroy ? 'destroy' : 'crash-leader');
    if (isDue(AUTOPLAY_MS.again)) this.restart();
  }

  private restart(): void {
    this.playback.restart();
    if (this.playback.outline.controls.steps) this.playback.goToStep(0);
    this.hasInput = false;
    this.restedMs = 0;
  }

  private goToStart(): void {
    const { playback } = this;
    const { controls, first_step, autoplay } = playback.outline;
    if (controls.steps && (this.isPlaying || !autoplay)) playback.goToStep(first_step ?? 0);
    else if (!this.isPlaying) playback.goToTellingMoment();
    if (controls.steps && !autoplay && first_step === null && !this.around.isOnSlide) this.skipEmptySteps();
  }

  /** A figure that opens with nothing but names looks broken. If all steps are empty, it opens at the first. */
  private skipEmptySteps(): void {
    const { playback } = this;
    for (const step of playback.outline.steps.keys()) {
      playback.goToStep(step);
      if (!isEmpty(playback)) return;
    }
    playback.goToStep(0);
  }
}
