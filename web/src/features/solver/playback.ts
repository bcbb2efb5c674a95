/** Plays a history on the stage, with a caption per term and a bar that leads back to the logs. */

import { html, nothing, render } from 'lit';
import type { UiController } from '../../controller/ui-controller';
import type { PlayedRows } from '../../engine-data';
import { button, type Future } from './answer-view';
import { stepText } from './sentences';
import { SOLVER } from './texts/en';

/** The real time for reading and watching an average term. */
const TERM_US = 4_000_000;

interface Playing {
  readonly played: PlayedRows;
  readonly future: Future | undefined;
  readonly endUs: number;
}

export interface PlaybackActions {
  back(): void;
  play(future: Future): void;
}

export class Playback {
  private playing: Playing | undefined;
  /** The user's speed, while the history has its own. */
  private speedBefore: number | undefined;
  private wasUnderway = false;
  private awaitsFrame = false;
  private narration: UiController['narration'];
  private readonly bar = Object.assign(document.createElement('div'), { className: 'solver-bar' });

  constructor(
    private readonly ui: UiController,
    private readonly actions: PlaybackActions,
  ) {
    this.bar.classList.add('scene-bar');
    ui.subscribe({ runReplaced: () => this.leave(), invalidate: () => this.refresh() });
  }

  /** A future starts at the typed logs, and a history at empty logs. */
  start(played: PlayedRows, future: Future | undefined): void {
    const { ui } = this;
    const { scenario, term_ends_us, rows_us } = played.playback;
    ui.open(scenario);
    const live = ui.running();
    const [startUs, endUs] = future ? [rows_us, term_ends_us.at(-1) ?? rows_us] : [0, rows_us];
    if (future) live.pass(startUs);
    this.playing = { played, future, endUs };
    this.narrate();
    ui.renderRoot.querySelector('.bar-place')?.prepend(this.bar);
    this.speedBefore = ui.speed;
    const terms = Math.max(1, (future ? played.future : played.history).length);
    ui.speed = Math.min(1, Math.max(ui.speed, (endUs - startUs) / terms / TERM_US));
    ui.play();
  }

  private get timeUs(): number {
    return this.ui.live?.cluster.timeUs ?? 0;
  }

  /** The history, until its end or the user's first input. */
  private get followed(): Playing | undefined {
    const { playing, ui, timeUs } = this;
    if (!playing || !ui.live || ui.recording || timeUs > playing.endUs) return undefined;
    const scripted = playing.played.playback.scenario.inputs?.filter(({ at_us }) => at_us <= timeUs).length ?? 0;
    const { branch, inputCount } = ui.live.simulation;
    return branch === 0 && inputCount <= scripted ? playing : undefined;
  }

  private narrate(): void {
    const other = this.ui.narration;
    if (other && other === this.narration) return;
    this.ui.narration = this.narration = () => this.caption() ?? other?.();
  }

  private caption(): { text: string; detail: string; us: number } | undefined {
    const { followed, timeUs } = this;
    if (!followed) return undefined;
    const { played, future, endUs } = followed;
    const ends = played.playback.term_ends_us;
    const at = ends.findIndex((end) => timeUs <= end);
    const step = [...played.history, ...played.future][at];
    const { ending } = SOLVER;
    if (timeUs < endUs) {
      const text = step ? SOLVER.inTerm(step.term, stepText(step)) : ending.restarts;
      return { text, detail: SOLVER.history.others, us: ends[at] ?? endUs };
    }
    const text = future
      ? ending[future.survives ? 'survives' : 'lost'](future.entry.server, future.entry.index)
      : ending.rows;
    return { text, detail: ending.onward, us: endUs };
  }

  private refresh(): void {
    const { playing, followed, ui, actions } = this;
    if (!playing || !ui.live) return;
    const goesOn = !!followed && this.timeUs < followed.endUs;
    ui.live.haltUs = goesOn ? playing.endUs : Infinity;
    const arrives = this.wasUnderway && !!followed && !goesOn;
    this.wasUnderway = goesOn;
    if (arrives) ui.pause();
    if (!goesOn) this.restoreSpeed();
    if (goesOn && ui.playing) this.refreshInNextFrame();
    const { future } = playing;
    const other = future && { ...future, survives: !future.survives };
    this.bar.hidden = !!ui.recording;
    render(
      html`<b>${SOLVER.title}</b>
        ${goesOn ? button('next-term', SOLVER.history.next, () => this.nextTerm(playing)) : nothing}
        ${other ? button('other-future', SOLVER.future[other.survives ? 'survives' : 'lost'], () => actions.play(other)) : nothing}
        ${button('back', SOLVER.history.back, actions.back)}`,
      this.bar,
    );
  }

  /** The run halts at the end for only one frame, so each frame has to be seen. */
  private refreshInNextFrame(): void {
    if (this.awaitsFrame) return;
    this.awaitsFrame = true;
    requestAnimationFrame(() => {
      this.awaitsFrame = false;
      this.refresh();
    });
  }

  private nextTerm({ played, endUs }: Playing): void {
    const { ui, timeUs } = this;
    const us = played.playback.term_ends_us.find((end) => end > timeUs) ?? endUs;
    ui.attempt(() => {
      const live = ui.paused();
      if (us > live.cluster.livedUs) live.pass(us - timeUs);
      else live.seek(us);
    });
    ui.invalidate();
  }

  private restoreSpeed(): void {
    const speed = this.speedBefore;
    this.speedBefore = undefined;
    if (speed !== undefined) this.ui.speed = speed;
  }

  private leave(): void {
    this.playing = undefined;
    this.wasUnderway = false;
    this.bar.remove();
    this.restoreSpeed();
  }
}
