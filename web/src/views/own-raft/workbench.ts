/** From dropped sources to running servers, and from "Find a bug" to the run that shows one. */

import { html, nothing, type TemplateResult } from 'lit';
import type { UiController } from '../../controller/ui-controller';
import { beside } from '../../engine/compile';
import { GoRun } from '../../engine/go/go-run';
import { GoWorker } from '../../engine/go/go-worker';
import { DEFAULT_LINK } from '../../engine/go/network';
import { type Program, pushTrace, type Schedule, traceHeader } from '../../engine/go/protocol';
import { checkSavedRun, type SavedRun } from '../../engine/go/saved-run';
import type { Sources } from '../../engine/go/sources';
import type { TrialResult } from '../../engine/go/trial';
import { JobError, type Site } from '../../engine/go/worker-messages';
import { recordingInstance, recordingModule } from '../../engine/recording/instance';
import { refuse } from '../../engine/refusal';
import { WRONG } from '../../i18n/en/argument-errors';
import { FILES } from '../../i18n/en/links';
import { OWN } from '../../i18n/en/own-raft';
import { FILE_BYTES_MAX, readScenario } from '../../storage/file';
import { leaveAddress } from '../../storage/parse-link';
import style from '../../styles/own-raft.css';
import recordingStyle from '../../styles/recording.css';
import { adopt } from '../../ui/adopt-styles';
import { isExpected, messageOf } from '../../ui/errors';
import { showRecording } from '../recording/show';
import { BugSearch, SCHEDULES_PER_SEARCH } from './bug-search';
import { CodeTab } from './code-tab';
import { findManifest } from './find-manifest';
import { button, Panel, problemCard } from './panel';
import { explain } from './problem-text';
import { readRunLink } from './run-link';

const SPEED = 0.2;
/** A loaded compiler makes the next build faster, but holds hundreds of megabytes. A phone may close the tab for that. */
const keepCompilerMs = (): number => (matchMedia('(pointer: coarse)').matches ? 0 : 600_000);
/** Playback of a finding starts this long before its failure. */
const LEAD_IN_US = 500_000;

interface Compiled {
  readonly site: Site;
  readonly name: string;
  readonly code: string;
  readonly program: Program;
  readonly trial: TrialResult;
  /** The next search continues after the schedules that were tried. */
  nextSeed: number;
}

const pathOf = (file: File): string => file.webkitRelativePath || file.name;

async function readSources(files: readonly File[]): Promise<Sources> {
  const size = files.reduce((sum, file) => sum + file.size, 0);
  if (size > FILE_BYTES_MAX) throw refuse(RangeError, FILES.tooLarge(size, FILE_BYTES_MAX));
  return Object.fromEntries(await Promise.all(files.map(async (file) => [pathOf(file), await file.text()] as const)));
}

export class Workbench {
  private readonly panel: Panel;
  private task = new AbortController();
  /** It keeps the toolchain loaded between builds. */
  private compiler: GoWorker | undefined;
  private compilerTimer: ReturnType<typeof setTimeout> | undefined;
  private compiled: Compiled | undefined;
  /** The latest finding or opened run. It can be replayed after the code has changed. */
  private saved: SavedRun | undefined;
  private awaitsCode = false;
  private search: BugSearch | undefined;
  /** The number of schedules of the latest search, if it found nothing. */
  private passed = 0;

  constructor(private readonly ui: UiController) {
    for (const sheet of [recordingStyle, style]) adopt(ui.renderRoot, sheet);
    this.panel = new Panel(ui, () => {
      this.task.abort();
      this.awaitsCode = false;
      this.panel.hide();
    });
  }

  open(what: readonly File[] | string): void {
    this.begin(async (signal) => {
      if (this.ui.running().bounds.readonly) throw refuse(Error, WRONG.readonly);
      const files = typeof what === 'string' ? [] : what;
      const sources = files.filter(({ name }) => /\.go$|(^|\/)go\.mod$/.test(name));
      const runFile =
        sources.length === 0 ? files[0] : files.find((file) => /^[^/]*go-run[^/]*\.json$/.test(pathOf(file)));
      const saved =
        typeof what === 'string' ? await readRunLink(what) : runFile && checkSavedRun(await readScenario(runFile));
      if (saved) [this.saved, this.awaitsCode] = [saved, true];
      const compiled = sources.length > 0 ? await this.compile(sources, signal) : saved && this.compiled;
      if (!compiled) return this.panel.ask(saved ? OWN.askForRun : OWN.ask);
      if (compiled.trial.doubt) return this.panel.fail(explain(compiled.trial.doubt));
      this.compiled = compiled;
      await (this.awaitsCode && this.saved
        ? this.replay(compiled, this.saved, signal)
        : this.startAnew(compiled, 1, signal));
      this.awaitsCode = false;
    });
  }

  /** Runs one task at a time, and shows its failure. */
  private begin(work: (signal: AbortSignal) => Promise<void>): void {
    this.task.abort();
    const { signal } = (this.task = new AbortController());
    work(signal).catch((error: unknown) => signal.aborted || this.fail(error));
  }

  private fail(error: unknown): void {
    this.panel.hide();
    if (error instanceof JobError) {
      if (error.failure.kind !== 'cancelled') this.panel.fail(explain(error.failure));
    } else if (isExpected(error) || error instanceof DOMException)
      this.panel.fail({ headline: OWN.notOpened, advice: messageOf(error) });
    else this.ui.reportBug(error);
  }

  private async compile(files: readonly File[], signal: AbortSignal): Promise<Compiled> {
    const { panel } = this;
    panel.progress(OWN.compiling);
    const folder = beside('go/').href;
    const onWait = (): void => {
      signal.throwIfAborted();
      panel.progress(OWN.beingBuilt);
    };
    const [sources, manifest] = await Promise.all([
      readSources(files),
      this.compiler?.site.manifest ?? findManifest(folder, onWait),
    ]);
    signal.throwIfAborted();
    panel.progress(OWN.compiling);
    clearTimeout(this.compilerTimer);
    const compiler = (this.compiler ??= new GoWorker({ folder, manifest }));
    const { site } = compiler;
    signal.onabort = () => compiler.end();
    try {
      const { module, code } = await compiler.run('build', [site, sources], ({ share = 1 }) =>
        share < 1
          ? panel.progress(OWN.loading(Math.round(manifest.bytes / 1e6)), share)
          : panel.progress(OWN.compiling),
      );
      panel.progress(OWN.starting);
      const trial = await compiler.run('trial', [module]);
      const paths = Object.keys(sources);
      this.passed = 0;
      return {
        site,
        code,
        trial,
        program: { module, abilities: trial.abilities },
        name: paths.find((path) => /(^|\/)raft\.go$/.test(path)) ?? paths[0] ?? '',
        nextSeed: 1,
      };
    } finally {
      signal.onabort = null;
      const keepMs = this.ui.disposed ? 0 : keepCompilerMs();
      if (keepMs === 0) compiler.end();
      else this.compilerTimer = setTimeout(() => compiler.end(), keepMs);
    }
  }

  private async startAnew(compiled: Compiled, seed: number, signal: AbortSignal): Promise<void> {
    await this.show(compiled, { seed, link: DEFAULT_LINK, inputs: [] }, 0, signal, () => OWN.notes.seed(seed));
    leaveAddress(this.ui.ownsPage);
    this.ui.play();
  }

  private async replay(compiled: Compiled, saved: SavedRun, signal: AbortSignal, note?: () => string): Promise<GoRun> {
    const run = await this.show(
      compiled,
      saved,
      saved.time_us,
      signal,
      note ?? (() => (saved.code === compiled.code ? OWN.notes.seed(saved.seed) : OWN.notes.otherCode)),
    );
    if (!this.ui.violation) this.ui.running().seek(run.livedUs);
    if (saved.code !== compiled.code) this.ui.tell(OWN.notes.otherCode, true);
    return run;
  }

  private async show(
    compiled: Compiled,
    schedule: Schedule,
    untilUs: number,
    signal: AbortSignal,
    note: () => string,
  ): Promise<GoRun> {
    const { ui } = this;
    const { site, program, name, code, trial } = compiled;
    this.panel.progress(OWN.starting);
    const { glue, memory } = await recordingInstance();
    const engine = new glue.Recording({ mode: 'growing' });
    signal.throwIfAborted();
    pushTrace(engine, traceHeader(program.abilities));
    const worker = new GoWorker(site);
    const run = new GoRun(engine, memory, program.abilities, schedule, {
      lines: (stretch) => worker.run('lines', [program, { seed: schedule.seed, link: schedule.link }, stretch]),
      grown: (atPosition) => {
        if (atPosition) ui.running().pass(0);
        ui.invalidate();
      },
      reachedProblem: () => ui.pause(),
      failed: (error) => this.fail(error),
      disposed: () => {
        worker.end();
        if (this.search) this.task.abort();
        // Unless another run of the user's code replaces this one, the compiler's memory is freed too.
        queueMicrotask(() => ui.live?.cluster instanceof GoRun || this.compiler?.end());
      },
    });
    signal.onabort = () => worker.end();
    await run.load(untilUs);
    if (ui.disposed) this.task.abort();
    signal.throwIfAborted();
    signal.onabort = null;
    this.panel.hide();
    const gap = !trial.elects
      ? 'noLeader'
      : !trial.commits
        ? 'noCommit'
        : !trial.abilities.saves
          ? 'noSaves'
          : undefined;
    const notes = (): string[] => [note(), ...(!gap && !trial.abilities.snapshots ? [OWN.refusals.snapshot] : [])];
    const tab = new CodeTab(ui, run, code, notes, () => this.runButtons(compiled, schedule.seed));
    const summary = (verdict: () => TemplateResult): TemplateResult =>
      html`${this.verdict(run, verdict)}${gap ? html`<p>${OWN.notes[gap]}</p>` : nothing}${this.searchStatus()}`;
    showRecording(ui, run, { name, label: () => OWN.label, tab, summary, extra: () => this.searchButton(compiled) });
    ui.speed = SPEED;
    return run;
  }

  private async findBug(compiled: Compiled, signal: AbortSignal): Promise<void> {
    const { ui } = this;
    ui.pause();
    this.panel.hide();
    const checker = await recordingModule();
    signal.throwIfAborted();
    const search = (this.search = new BugSearch(compiled.site, compiled.program, checker, () => ui.invalidate()));
    signal.onabort = () => search.stop();
    ui.invalidate();
    const finding = await search.run(compiled.nextSeed).finally(() => {
      this.search = undefined;
      ui.invalidate();
    });
    signal.throwIfAborted();
    compiled.nextSeed = finding ? finding.schedule.seed + 1 : compiled.nextSeed + search.tried;
    this.passed = finding ? 0 : search.tried;
    if (!finding) return;
    const { schedule } = finding;
    this.saved = { raft_go_run: 1, code: compiled.code, time_us: finding.us, ...schedule };
    const run = await this.replay(compiled, this.saved, signal, () =>
      OWN.notes.found(schedule.seed, search.original?.schedule.inputs.length ?? 0, schedule.inputs.length),
    );
    ui.emit('focusTab', 'file');
    if (matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    ui.running().seek(Math.max(0, run.timeUs - LEAD_IN_US));
    ui.play();
  }

  private verdict(run: GoRun, checked: () => TemplateResult): TemplateResult {
    const { problem } = run;
    if (!problem) return checked();
    if (run.violations().length === 0) return problemCard(this.ui, explain(problem));
    // A state that makes no sense is an expected result of a violation.
    return html`${checked()}${problem.kind === 'doubt' ? html`<p>${OWN.refusals.ended}</p>` : problemCard(this.ui, explain(problem))}`;
  }

  private searchButton(compiled: Compiled): TemplateResult {
    const { search } = this;
    return button('find-bug', search ? OWN.search.stop : OWN.search.start, () =>
      search ? search.stop() : this.begin((signal) => this.findBug(compiled, signal)),
    );
  }

  private searchStatus(): TemplateResult | undefined {
    const { search, passed } = this;
    if (!search)
      return passed > 0 ? html`<p class="own-search" role="status">${OWN.search.passed(passed)}</p>` : undefined;
    const text = search.original ? OWN.search.shortening : OWN.search.tried(search.tried, SCHEDULES_PER_SEARCH);
    return html`<p class="own-search recording-row">${text}<progress class="grow" aria-label=${OWN.search.start} value=${search.original ? nothing : search.tried / SCHEDULES_PER_SEARCH}></progress></p>`;
  }

  private runButtons(compiled: Compiled, seed: number): TemplateResult {
    const { saved } = this;
    return html`${button('own-new', OWN.newRun, () => this.begin((signal) => this.startAnew(compiled, (seed + 1) >>> 0, signal)))}
      ${saved ? button('own-replay', OWN.replay, () => this.begin(async (signal) => void (await this.replay(compiled, saved, signal)))) : nothing}
      ${button('own-open', OWN.otherCode, () => this.open([]))}`;
  }
}
