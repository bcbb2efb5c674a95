/** Replays the inputs of a run with other options, and shows the run with the previous options on a second stage. */

import type { UiController } from '../../controller/ui-controller';
import { propertyName } from '../../engine/properties';
import type { Options } from '../../engine/raft-options';
import { later, type Timer } from '../../engine/scheduler';
import type { Session } from '../../engine/session';
import type { Scenario } from '../../engine/types';
import { TWIN } from '../../i18n/en/compare';
import { timeText } from '../../i18n/format';
import type { Scene } from '../../stage/scene';
import { arrive } from '../../storage/open-link';
import type { Colours } from '../../ui/theme';
import { optionDiff } from './option-diff';
import { type Caption, leads, SecondStage } from './second-stage';
import { pageOptions } from '../logs/page-options';

/** New inputs restart the second run, so they are copied at most this often. A drag makes one in every frame. */
const SYNC_MS = 250;

interface Replay {
  readonly time_us: number;
  readonly playing: boolean;
}

export class OptionComparison {
  /** The options before the first of consecutive changes. */
  private before: Options | undefined;
  /** The replay in progress. A further change takes over its target. */
  private replay: Replay | undefined;
  private twin: SecondStage | undefined;
  /** The inputs of the second run, as JSON. */
  private inputs = '';
  private syncTimer: Timer | undefined;

  constructor(private readonly ui: UiController) {
    ui.subscribe({
      runReplaced: () => {
        this.before = this.replay = undefined;
        this.close();
      },
    });
  }

  /** Restarts the run with changed options and the same inputs, and simulates it up to the current moment. */
  change(changed: Options): void {
    const { ui } = this;
    ui.attempt(() => {
      const session = ui.running();
      const before = this.before ?? ui.options;
      const replay = { time_us: session.cluster.timeUs, playing: ui.playing, ...this.replay };
      const { inputs = [] } = ui.started;
      const { version, inputs: applied = [] } = ui.scenario();
      ui.reset({ ...(version && { version }), options: { ...ui.options, ...changed }, inputs: applied });
      // Reset returns to a scene's own inputs.
      ui.recordStart({ ...ui.started, inputs });
      this.before = before;
      this.runTo(session, replay).catch((error: unknown) => ui.showError(error));
    });
  }

  /** Why there is nothing to compare, or null. */
  refusal(): string | null {
    return this.before && optionDiff(this.before, this.ui.options) ? null : TWIN.options.unchanged;
  }

  /** Opens the second stage. */
  run(): void {
    this.open().catch((error: unknown) => this.ui.showError(error));
  }

  close(): void {
    this.twin?.dispose();
    this.twin = undefined;
  }

  /** Draws the second stage at the moment of the first. Called in every frame. */
  follow(colours: Colours): void {
    const { ui, twin, before } = this;
    if (!twin || !before) return;
    this.syncTimer ??= later(() => this.closeOnError(() => this.copyInputs()), SYNC_MS);
    if (ui.live?.cluster.playsOn && !twin.cluster.playsOn) this.closeOnError(() => twin.cluster.playOn());
    this.closeOnError(() =>
      twin.follow(ui.running().cluster.timeUs, colours, (there, violated) => ({
        captions: [
          caption(TWIN.options.now(optionDiff(ui.options, before)), ui.scene, ui.violation?.property),
          caption(
            TWIN.options.before(optionDiff(before, ui.options)),
            there,
            violated ? twin.cluster.standing().violation?.property : undefined,
          ),
        ],
      })),
    );
  }

  private async runTo(session: Session, replay: Replay): Promise<void> {
    const { ui } = this;
    this.replay = replay;
    const problem = await arrive(session, replay, ui);
    if (this.replay !== replay) return;
    this.replay = undefined;
    // An empty text means that the user has interrupted the replay.
    if (problem === '') return;
    if (replay.time_us > 0) ui.tell(TWIN.options.replayed(timeText(session.cluster.timeUs)), true);
    if (replay.playing) ui.play();
  }

  private async open(): Promise<void> {
    const { ui } = this;
    const stage = ui.renderRoot.querySelector<HTMLElement>('.picture');
    if (!stage) return;
    const { runs } = ui.running();
    const scenario = this.previousScenario();
    const twin = await SecondStage.open(
      {
        stage,
        tableOptions: () => pageOptions(ui),
        name: () => TWIN.options.name,
        close: () => this.close(),
        repaint: () => ui.repaint(),
      },
      scenario,
    );
    if (ui.live?.runs !== runs) return twin.dispose();
    this.twin = twin;
    this.inputs = JSON.stringify(scenario.inputs);
    ui.tell(TWIN.options.opened, true);
  }

  private previousScenario(): Scenario {
    return { ...this.ui.scenario(), options: this.before ?? {} };
  }

  private copyInputs(): void {
    this.syncTimer = undefined;
    if (!this.twin) return;
    const scenario = this.previousScenario();
    const inputs = JSON.stringify(scenario.inputs);
    if (inputs === this.inputs) return;
    this.inputs = inputs;
    this.twin.begin(scenario);
    this.ui.repaint();
  }

  private closeOnError(act: () => void): void {
    try {
      act();
    } catch (error) {
      this.close();
      this.ui.showError(error);
    }
  }
}

function caption(head: string, scene: Scene, violated: string | undefined): Caption {
  return {
    head,
    now: violated === undefined ? leads(scene) : TWIN.broken(propertyName(violated)),
    broken: violated !== undefined,
  };
}
