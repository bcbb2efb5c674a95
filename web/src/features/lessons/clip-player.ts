import { openPlain } from '../../controller/open-plain';
import { Pacer } from '../../controller/pacer';
import type { UiController } from '../../controller/ui-controller';
import { Refusal } from '../../engine/refusal';
import type { Moment, Scenario } from '../../engine/types';

/** At this speed a message of 20 ms takes half a second. */
const SPEED_MIN = 0.04;
/** Half of the engine's limit. With more, going back reloads the run, so that the learner can always act. */
const BRANCHES_MAX = 32;

export type Playback = Pick<UiController, 'live' | 'running' | 'open' | 'play' | 'pause' | 'beforeScene' | 'started'>;

/** Loads the runs of a lesson into the page, and plays them to exact moments within a limited real time. */
export class ClipPlayer {
  /** True while a run is replaced by the lesson and not by the user. */
  loading = false;
  private target: { readonly moment: Moment; readonly arrived: () => void } | undefined;
  private readonly pacer: Pacer;
  private loaded: { readonly scenario: Scenario; readonly run: number } | undefined;
  private foreseen = { run: '', violationUs: Infinity };

  constructor(
    private readonly ui: Playback,
    private readonly reducedMotion: () => boolean,
  ) {
    this.pacer = new Pacer(ui);
  }

  get now(): Moment {
    const { cluster } = this.ui.running();
    return { time_us: cluster.timeUs, events: cluster.eventsOfNow };
  }

  get hasTarget(): boolean {
    return this.target !== undefined;
  }

  /** The time of the run's violation up to `untilUs`, or Infinity. It simulates a copy, so the timeline shows no future. */
  violationUs(untilUs: number): number {
    const { simulation, runs } = this.ui.running();
    const run = [runs, simulation.branch, simulation.inputCount, untilUs].join();
    if (run !== this.foreseen.run) {
      const copy = simulation.copy();
      copy.pass(untilUs);
      this.foreseen = { run, violationUs: copy.state().violation ? copy.timeUs : Infinity };
      copy.dispose();
    }
    return this.foreseen.violationUs;
  }

  /** Omits the scene's title, text, bookmarks and expectations, which may give the outcome away. */
  load(scenario: Scenario, at: Moment): void {
    const { ui } = this;
    this.cancel();
    this.loading = true;
    try {
      openPlain(ui, scenario);
    } finally {
      this.loading = false;
    }
    this.loaded = { scenario, run: ui.running().runs };
    this.goTo(at);
  }

  /** Goes to a moment on the first branch of `scenario`. The learner's branches are kept if it is still loaded. */
  returnTo(scenario: Scenario, at: Moment): void {
    const live = this.ui.running();
    this.cancel();
    const intact =
      this.loaded?.scenario === scenario &&
      this.loaded.run === live.runs &&
      live.cluster.branches().length < BRANCHES_MAX;
    if (intact) live.switchBranch(0);
    if (intact && live.marks.all.every(({ number }) => number === undefined)) this.goTo(at);
    else this.load(scenario, at);
  }

  /** Makes the next `returnTo` load its run again. */
  discardBranches(): void {
    this.loaded = undefined;
  }

  /** Repeats the run with its inputs as manual ones. Unlike a scene's inputs, these can be undone, and a new branch drops them. */
  makeInputsManual(): void {
    const live = this.ui.running();
    const { now } = this;
    const { inputs = [], ...scenario } = live.simulation.scenario();
    const manual = inputs.filter(({ at_us }) => at_us > 0 && at_us <= now.time_us);
    // An input between two events of one microsecond starts a branch.
    if (manual.length > BRANCHES_MAX) return;
    this.load({ ...scenario, inputs: inputs.filter(({ at_us }) => at_us === 0) }, { time_us: 0, events: Infinity });
    for (const { at_us, after_events = 0, input } of manual) {
      if (at_us > this.now.time_us || after_events > this.now.events)
        this.goTo({ time_us: at_us, events: after_events });
      try {
        live.input(input);
      } catch (error) {
        // The original run has refused it too.
        if (!(error instanceof Refusal)) throw error;
      }
    }
    this.goTo(now);
  }

  protectBranch(): void {
    this.pacer.protectBranch();
  }

  /** Stops time at `moment` once it gets there. Playing there takes at most `seconds`. */
  stopAt(moment: Moment, seconds: number, arrived: () => void): void {
    const { player, cluster } = this.ui.running();
    const speed = Math.max(SPEED_MIN, (moment.time_us - cluster.timeUs) / seconds / 1e6);
    const pace = Math.max(1, speed / player.speed);
    this.target = { moment, arrived };
    this.pacer.aimAt(
      moment.time_us,
      () => pace,
      () => this.skip(),
    );
  }

  /** Plays to the target, if there is one. */
  play(): void {
    if (!this.target) return;
    if (this.reducedMotion() || this.target.moment.time_us <= this.now.time_us) this.skip();
    else this.ui.play();
  }

  playTo(moment: Moment, seconds: number, arrived: () => void): void {
    this.stopAt(moment, seconds, arrived);
    this.play();
  }

  skip(): void {
    const { target } = this;
    if (!target) return;
    this.cancel();
    this.goTo(target.moment);
    target.arrived();
  }

  cancel(): void {
    this.target = undefined;
    this.pacer.release();
  }

  frame(): void {
    this.pacer.frame();
  }

  private goTo(moment: Moment): void {
    this.ui.pause();
    this.pacer.goTo(moment);
  }
}
