/** From dropped sources to running servers, and from "Find a bug" to the run that shows one. */

import { html, nothing, type TemplateResult } from 'lit';
import type { UiController } from '../../controller/ui-controller';
import { beside } from '../../engine/compile';
import { newGoRun } from '../../engine/go/go-run';
import { GoWorker } from '../../engine/go/go-worker';
import { clusterOf, DEFAULT_LINK } from '../../engine/go/protocol';
import { checkSavedRun, migrated, migrationCandidates, type SavedRun, scheduleOf } from '../../engine/go/saved-run';
import type { Sources } from '../../engine/go/sources';
import { JobError } from '../../engine/go/worker-messages';
import { SourceEnded, StreamedRun } from '../../engine/hosted/streamed-run';
import type { Failure, Schedule, SearchSettings } from '../../engine/hosted/types';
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
import { BugSearch } from './bug-search';
import { CodeTab } from './code-tab';
import type { Compiled } from './compiled';
import { findManifest } from './find-manifest';
import { button, Panel } from './panel';
import { explain } from './problem-text';
import { readRunLink } from './run-link';
import { passedText, searchStatus, summary } from './summary';

const SPEED = 0.2;
/** A loaded compiler makes the next build faster, but holds hundreds of megabytes. A phone may close the tab for that. */
const keepCompilerMs = (): number => (matchMedia('(pointer: coarse)').matches ? 0 : 600_000);
/** Playback of a finding starts this long before its failure. */
const LEAD_IN_US = 500_000;
const SCHEDULES_PER_SEARCH = 1_000;

const pathOf = (file: File): string => file.webkitRelativePath || file.name;

async function readSources(files: readonly File[]): Promise<Sources> {
  const size = files.reduce((sum, file) => sum + file.size, 0);
  if (size > FILE_BYTES_MAX) throw refuse(RangeError, FILES.tooLarge(size, FILE_BYTES_MAX));
  return Object.fromEntries(await Promise.all(files.map(async (file) => [pathOf(file), await file.text()] as const)));
}

/** A worker that hangs or has no memory left is ended, and the run with it. */
function endOfWorker(error: unknown): never {
  const failure = error instanceof JobError ? error.failure : undefined;
  if (failure?.kind !== 'loop' && failure?.kind !== 'memory') throw error;
  const { kind, server, us } = { server: 0, us: 0, ...failure };
  throw new SourceEnded({ us, symptom: { kind: 'error', server, text: kind, detail: { kind } }, ends: true });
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
  /** Whether `saved` failed when it was last shown. */
  private savedFails = false;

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
      const data = typeof what === 'string' ? await readRunLink(what) : runFile && (await readScenario(runFile));
      const saved = data === undefined ? undefined : checkSavedRun((await recordingInstance()).glue, data);
      if (saved) [this.saved, this.awaitsCode] = [saved, true];
      const compiled = sources.length > 0 ? await this.compile(sources, signal) : saved && this.compiled;
      if (!compiled) return this.panel.ask(saved ? OWN.askForRun : OWN.ask);
      if (compiled.trial.doubt) return this.panel.fail(explain(compiled.trial.doubt));
      this.compiled = compiled;
      const { awaitsCode } = this;
      this.awaitsCode = false;
      if (awaitsCode && this.saved) return this.openSaved(compiled, this.saved, signal);
      await this.startAnew(compiled, 1, signal);
      if (this.saved && this.savedFails) await this.checkFix(compiled, this.saved, signal);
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
      const engine = await recordingModule();
      const trial = await compiler.run('trial', [engine, module]);
      const paths = Object.keys(sources);
      const name = paths.find((path) => /(^|\/)raft\.go$/.test(path)) ?? paths[0] ?? '';
      const build = { module, abilities: trial.abilities };
      return { site, name, code, engine, build, trial, settings: trial.settings, nextSeed: 1 };
    } finally {
      signal.onabort = null;
      const keepMs = this.ui.disposed ? 0 : keepCompilerMs();
      if (keepMs === 0) compiler.end();
      else this.compilerTimer = setTimeout(() => compiler.end(), keepMs);
    }
  }

  private async startAnew(compiled: Compiled, seed: number, signal: AbortSignal): Promise<void> {
    await this.show(compiled, { seed, link: DEFAULT_LINK, inputs: [], time_us: 0 }, signal, () => OWN.notes.seed(seed));
    leaveAddress(this.ui.ownsPage);
    this.ui.play();
  }

  /** A run of version 1 is shown at once, and again with the seed that suits its inputs best. */
  private async openSaved(compiled: Compiled, saved: SavedRun, signal: AbortSignal): Promise<void> {
    await this.replay(compiled, saved, signal);
    if (saved.raft_go_run !== 1) return;
    const [{ outcomes, tried }, failure] = await this.runSearch(
      compiled,
      compiled.trial.settings,
      migrationCandidates(saved),
      signal,
    );
    const current = (this.saved = migrated(saved, outcomes));
    const note = (): string => (failure ? OWN.notes.migrated(current.seed) : OWN.notes.migratedHolds(tried));
    await this.replay(compiled, current, signal, { note, failure });
    this.ui.tell(note(), true);
  }

  private async checkFix(compiled: Compiled, saved: SavedRun, signal: AbortSignal): Promise<void> {
    const { settings } = compiled.trial;
    // The failure may only have moved a little.
    const schedule = { ...scheduleOf(saved), time_us: saved.time_us + 2 * settings.timeout_us };
    const [{ tried }, failure] = await this.runSearch(compiled, settings, [schedule], signal);
    if (tried > 0) compiled.stillFails = this.savedFails = failure !== undefined;
    if (failure) this.saved = { ...saved, ...failure.schedule };
  }

  private async replay(
    compiled: Compiled,
    saved: SavedRun,
    signal: AbortSignal,
    { note, failure }: { note?: () => string; failure?: Failure | undefined } = {},
  ): Promise<StreamedRun> {
    const isOtherCode = saved.code !== compiled.code && !note && saved.raft_go_run !== 1;
    const usualNote = (): string => (isOtherCode ? OWN.notes.otherCode : OWN.notes.seed(saved.seed));
    const run = await this.show(compiled, saved, signal, note ?? usualNote);
    // A search may have passed over an earlier violation.
    if (failure || !this.ui.violation) this.ui.running().seek(failure?.schedule.time_us ?? run.livedUs);
    if (isOtherCode) this.ui.tell(OWN.notes.otherCode, true);
    this.savedFails = run.violations().length > 0 || run.problem !== undefined;
    return run;
  }

  private async show(
    compiled: Compiled,
    schedule: Schedule & Pick<SavedRun, 'ignores_saves'>,
    signal: AbortSignal,
    note: () => string,
  ): Promise<StreamedRun> {
    const { ui } = this;
    const { site, engine, build, name, code } = compiled;
    const { abilities } = build;
    const cluster = clusterOf(abilities.saves && !schedule.ignores_saves);
    this.panel.progress(OWN.starting);
    const instance = await recordingInstance();
    signal.throwIfAborted();
    const worker = new GoWorker(site);
    const run = newGoRun(instance, { abilities, cluster }, schedule, {
      lines: (wanted, known) => worker.run('lines', [engine, build, cluster, wanted, known]).catch(endOfWorker),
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
        queueMicrotask(() => ui.live?.cluster instanceof StreamedRun || this.compiler?.end());
      },
    });
    signal.onabort = () => worker.end();
    await run.load(schedule.time_us);
    if (ui.disposed) this.task.abort();
    signal.throwIfAborted();
    signal.onabort = null;
    this.panel.hide();
    const envelope = { code, ...(schedule.ignores_saves && { ignores_saves: schedule.ignores_saves }) };
    showRecording(ui, run, {
      name,
      label: () => OWN.label,
      tab: new CodeTab(
        ui,
        run,
        envelope,
        () => [note()],
        () => this.runButtons(compiled, schedule.seed),
      ),
      summary: (violations) =>
        html`${summary(ui, run, compiled, violations)}${this.search && searchStatus(this.search)}`,
      extra: () => this.searchButtons(compiled),
    });
    ui.speed = SPEED;
    return run;
  }

  /** Random schedules are shortened if they fail. */
  private async runSearch(
    compiled: Compiled,
    settings: SearchSettings,
    cases: BugSearch['cases'],
    signal: AbortSignal,
  ): Promise<[BugSearch, Failure | undefined]> {
    const { ui } = this;
    const search = (this.search = new BugSearch(compiled, settings, cases, () => ui.invalidate()));
    signal.onabort = () => search.stop();
    ui.invalidate();
    const failure = await search.run(typeof cases[0] === 'number').finally(() => {
      if (this.search === search) this.search = undefined;
      ui.invalidate();
    });
    signal.throwIfAborted();
    return [search, failure];
  }

  private async findBug(compiled: Compiled, signal: AbortSignal): Promise<void> {
    const { ui } = this;
    const { settings, nextSeed, code, build } = compiled;
    ui.pause();
    this.panel.hide();
    const seeds = Array.from({ length: SCHEDULES_PER_SEARCH }, (_, i) => nextSeed + i);
    const [{ tried, coverage, failed }, failure] = await this.runSearch(compiled, settings, seeds, signal);
    compiled.nextSeed = failure ? failure.schedule.seed + 1 : nextSeed + tried;
    compiled.passed = failure || tried === 0 ? undefined : { schedules: tried, coverage };
    if (!failure) return compiled.passed && ui.tell(passedText(compiled, compiled.passed), true);
    const { seed, inputs } = failure.schedule;
    compiled.onward = failed?.onward ? { settings: failed.onward, seed } : undefined;
    const ignoresSaves = build.abilities.saves && !settings.checks_disks;
    this.saved = { raft_go_run: 2, code, ...(ignoresSaves && { ignores_saves: true }), ...failure.schedule };
    const note = (): string =>
      inputs.length > 0
        ? OWN.notes.found(seed, failed?.failure?.schedule.inputs.length ?? 0, inputs.length)
        : OWN.notes.foundPlain(seed);
    const run = await this.replay(compiled, this.saved, signal, { note, failure });
    ui.emit('focusTab', 'file');
    // A stall is a time in which nothing happens, so there is nothing to play.
    if (failure.symptom.kind === 'stall' || matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    ui.running().seek(Math.max(0, run.timeUs - LEAD_IN_US));
    ui.play();
  }

  private searchButtons(compiled: Compiled): TemplateResult {
    const [{ search }, { onward }] = [this, compiled];
    if (search) return button('find-bug', OWN.search.stop, () => search.stop());
    const find = (): void => this.begin((signal) => this.findBug(compiled, signal));
    // The finding's own schedule runs again, because it may hide another one.
    const findOther = (): void => {
      Object.assign(compiled, { settings: onward?.settings, nextSeed: onward?.seed, onward: undefined });
      find();
    };
    return html`${onward ? button('find-other', OWN.search.onward, findOther) : nothing}${button('find-bug', OWN.search.start, find)}`;
  }

  private runButtons(compiled: Compiled, seed: number): TemplateResult {
    const { saved } = this;
    return html`${button('own-new', OWN.newRun, () => this.begin((signal) => this.startAnew(compiled, (seed + 1) >>> 0, signal)))}
      ${saved ? button('own-replay', OWN.replay, () => this.begin(async (signal) => void (await this.replay(compiled, saved, signal)))) : nothing}
      ${button('own-open', OWN.otherCode, () => this.open([]))}`;
  }
}
