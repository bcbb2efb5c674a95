/** The timeout laboratory: the form, the queue of measurements and their histograms. A dialog or a lesson shows its `root`. */

import { html, nothing, render, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import type { UiController } from '../../../controller/ui-controller';
import { loadEngine } from '../../../engine/load';
import { Refusal } from '../../../engine/refusal';
import { Simulation } from '../../../engine/simulation';
import type { Instance } from '../../../engine/types';
import { adopt } from '../../../ui/adopt-styles';
import { submitWith } from '../../../ui/submit';
import { coloursFor, worn } from '../../../ui/theme';
import { lessonInstance, lessonModule } from '../engine/instance';
import type { Range } from '../engine/types';
import styles from '../styles/laboratory.css';
import { LABORATORY } from '../texts/en/laboratory';
import { type LaboratoryGlue, withExperiment } from './experiment';
import { histogram } from './histogram';
import { measure } from './measure';
import { paperTable } from './paper';
import { Replay } from './replay';
import { firstBin, rangeText, sameRange, Series } from './series';
import { startRunners } from './workers';

const RUN_COUNTS = [100, 300, 1_000, 10_000];
/** The paper's number of trials. */
const DEFAULT_RUNS = 1_000;
/** A further histogram replaces the oldest one. */
const SERIES_MAX = 8;

export interface LaboratoryOptions {
  /** Fixes the number of runs. */
  readonly runs?: number;
  /** Is called when a range that the user has entered is measured. */
  readonly measured?: (range: Range) => void;
  /** Moves a run to the main stage. */
  readonly open?: (replay: Replay) => void;
}

let instances = 0;

export class Laboratory {
  readonly root = Object.assign(document.createElement('div'), { className: 'laboratory' });
  /** Hides the form and the paper's results, which would give a prediction away. */
  resultsOnly = false;
  private readonly id = `laboratory-${(instances += 1)}`;
  /** The newest comes first, next to the form. */
  private all: Series[] = [];
  private readonly requested = new WeakSet<Series>();
  private readonly fields = { min: '150', max: '160', runs: String(DEFAULT_RUNS) };
  private invalid: Range | undefined;
  private running: AbortController | undefined;
  private replay: Replay | undefined;
  private announcement = '';
  private scheduled = 0;

  private constructor(
    private readonly ui: UiController,
    private readonly options: LaboratoryOptions,
    private readonly module: WebAssembly.Module,
    private readonly glue: LaboratoryGlue,
    private readonly openEngine: () => Instance,
  ) {
    adopt(ui.renderRoot, styles);
    // The page's single-key commands would act on the hidden run.
    this.root.addEventListener('keydown', (event) => event.ctrlKey || event.metaKey || event.stopPropagation());
    ui.subscribe({ invalidate: () => this.root.isConnected && this.update() });
  }

  static async load(ui: UiController, options: LaboratoryOptions): Promise<Laboratory> {
    return new Laboratory(
      ui,
      options,
      await lessonModule(),
      (await lessonInstance<LaboratoryGlue>()).glue,
      await loadEngine(),
    );
  }

  /** Shows exactly these ranges, from the top down, and measures those that are missing. */
  show(ranges: readonly Range[]): void {
    this.stop();
    this.invalid = undefined;
    this.all = ranges.map(
      (range) =>
        this.all.find((series) => series.state === 'done' && sameRange(series.range, range)) ?? this.newSeries(range),
    );
    void this.work();
  }

  /** Enters a range into the form and measures it. */
  request(range: Range): void {
    Object.assign(this.fields, { min: String(range.min_ms), max: String(range.max_ms) });
    this.invalid = undefined;
    try {
      const series = this.newSeries(range);
      this.requested.add(series);
      this.all = [series, ...this.all.filter((other) => !sameRange(other.range, range))].slice(0, SERIES_MAX);
    } catch (error) {
      if (error instanceof Refusal) this.invalid = range;
      else this.ui.reportBug(error);
    }
    void this.work();
  }

  /** Ends the workers and the replay. The results stay. */
  stop(): void {
    this.cancel();
    this.replay?.dispose();
    this.replay = undefined;
  }

  readonly update = (): void => {
    this.scheduled ||= requestAnimationFrame(() => {
      this.scheduled = 0;
      try {
        this.draw();
      } catch (error) {
        // Without its root, the report does not cause another draw.
        this.root.remove();
        this.ui.reportBug(error);
      }
    });
  };

  private newSeries(range: Range): Series {
    return new Series(
      range,
      this.options.runs ?? Number(this.fields.runs),
      withExperiment(this.glue, range, (experiment) => experiment.limit_us()),
    );
  }

  private cancel(): void {
    this.running?.abort();
    this.running = undefined;
    for (const series of this.all) if (series.state === 'measuring') series.state = 'cancelled';
    this.all = this.all.filter(({ downtimesUs }) => downtimesUs.length > 0);
    this.update();
  }

  /** Measures the waiting series one after another, each with all workers. */
  private async work(): Promise<void> {
    this.update();
    if (this.running) return;
    const { signal } = (this.running = new AbortController());
    const runners = startRunners(this.module, this.glue, signal);
    try {
      while (!signal.aborted) {
        const series = this.all.find(({ state }) => state === 'measuring');
        if (!series) break;
        const wanted = (): boolean => !signal.aborted && !this.ui.disposed && this.all.includes(series);
        await measure(runners, series.range, series.runs, wanted, (downtimesUs) => {
          series.append(downtimesUs);
          this.update();
        });
        if (wanted()) this.finish(series);
        else series.state = 'cancelled';
      }
    } catch (error) {
      this.ui.reportBug(error);
    }
    if (!signal.aborted) this.cancel();
  }

  private finish(series: Series): void {
    series.state = 'done';
    this.summarise(series);
    this.announcement = `${rangeText(series.range)} · ${LABORATORY.figures.median_us} ${series.figureText('median_us')}`;
    if (this.requested.has(series)) this.options.measured?.(series.range);
  }

  private summarise(series: Series): void {
    if (series.downtimesUs.length > (series.summary?.runs ?? 0))
      series.summary = this.glue.TimeoutExperiment.summary(Uint32Array.from(series.downtimesUs));
  }

  /** Plays the first run of a bin, or its next one if one of them is shown. */
  private watch(series: Series, bin: number): void {
    const { replay } = this;
    const seeds = series.bins[bin] ?? [];
    const seed = seeds[(replay?.series === series ? seeds.indexOf(replay.seed) + 1 : 0) % seeds.length] ?? 1;
    const scenario = withExperiment(this.glue, series.range, (experiment) => experiment.scenario(seed));
    series.cursor = bin;
    this.replay = new Replay(series, seed, scenario, Simulation.start(this.openEngine, scenario), this.update);
    replay?.dispose();
    this.draw();
    this.root.querySelector('.laboratory-replay')?.scrollIntoView({ block: 'nearest' });
  }

  private remove(series: Series): void {
    this.all = this.all.filter((other) => other !== series);
    this.root.querySelector<HTMLElement>('[type="submit"]')?.focus({ preventScroll: true });
    this.update();
  }

  private draw(): void {
    const { ui, replay, all, resultsOnly } = this;
    const { open } = this.options;
    for (const series of all) this.summarise(series);
    replay?.draw(worn(coloursFor(ui.element), getComputedStyle(ui.element)));
    const row = (series: Series, at: number): TemplateResult =>
      histogram(series, {
        id: `${this.id}-${at}`,
        firstBin: firstBin(all),
        watched: replay?.series === series ? series.bins.findIndex((seeds) => seeds.includes(replay.seed)) : -1,
        watch: (bin) => void ui.attempt(() => this.watch(series, bin)),
        remove: () => this.remove(series),
        update: this.update,
      });
    const content = html`<div>
        ${resultsOnly ? nothing : this.form()} ${repeat(all, (series) => series, row)}
        <p class="quiet">${LABORATORY.axis}</p>
        <p class="unseen" aria-live="polite">${this.announcement}</p>
      </div>
      <div>
        ${replay?.render(open && (() => open(replay))) ?? html`<p class="laboratory-hint">${LABORATORY.choose}</p>`}
        ${resultsOnly ? nothing : paperTable(all, (range) => this.request(range))}
      </div>`;
    render(content, this.root);
    if (replay?.playing) this.update();
  }

  private form(): TemplateResult {
    const { fields, invalid } = this;
    const edit = (name: keyof typeof fields) => (event: Event) => {
      fields[name] = (event.target as HTMLInputElement).value;
      this.update();
    };
    const submit = (): void => {
      this.request({ min_ms: Number(fields.min), max_ms: Number(fields.max) });
    };
    const field = (name: 'min' | 'max'): TemplateResult =>
      html`<label>${LABORATORY[name]}<input type="number" name=${name} min="5" max="2000" .value=${live(fields[name])} @input=${edit(name)} /></label>`;
    return html`<form novalidate>
      ${field('min')} ${field('max')}
      ${this.options.runs ? nothing : html`<label>${LABORATORY.runs}<select @change=${edit('runs')}>${RUN_COUNTS.map((runs) => html`<option ?selected=${runs === DEFAULT_RUNS}>${runs}</option>`)}</select></label>`}
      <button type="submit" @click=${submitWith(submit)} class="primary">${LABORATORY.measure}</button>
      <button type="button" aria-disabled=${!this.running} @click=${() => this.cancel()}>${LABORATORY.cancel}</button>
      ${invalid ? html`<p role="alert">${LABORATORY.invalid(rangeText(invalid))}</p>` : nothing}
    </form>`;
  }
}
