import { html, nothing, type TemplateResult } from 'lit';
import { live as attribute } from 'lit/directives/live.js';
import { copyText } from '../ui/clipboard';
import type { Diagram } from '../views/diagram/diagram';
import type { StepPicture } from '../engine-data';
import { ahead } from '../engine/prefetch';
import { Panicked } from '../engine/simulation';
import type { Menus } from '../commands/menus';
import type { Print } from '../export/print/print';
import type { Client } from '../stage/client';
import type { Stage } from '../stage/stage';
import { whenInterested } from '../storage/offline/interest';
import type { Session } from '../engine/session';
import type { Colours } from '../ui/theme';
import type { BranchComparison } from '../views/compare/branch-comparison';
import type { MessageCard } from '../views/message/card';
import { WORDS } from '../i18n/format';
import { failure, missingPart } from './error-dialog';
import { controlBar, jumpButtons, markSection, topBar } from './controls';
import { selectionBar } from './selection-bar';
import type { Lazy } from '../ui/lazy';
import { hasSiteHeader } from '../ui/site';
import { Dialogs } from './dialogs';
import { CaptionSection } from '../views/captions/section';
import type { LogTable } from '../views/logs/log-table';
import { PictureLayout, placesFor } from './picture-layout';
import type { MessageLegend } from './message-legend';
import type { PartitionView } from '../views/partition/partition-view';
import { TimelineSection } from '../views/timeline/section';
import { lazyPopover } from '../commands/action-buttons';
import { LazyRegistry } from '../ui/lazy-registry';
import type { Setup } from './setup';
import { setupButton } from './setup-button';
import type { PageMenus } from './page-menus';
import type { Presenter } from './presenter/presenter';
import { FrontPage } from './scenes/front-page';
import { Scenes } from './scenes/scenes';
import { SidePanel } from './side-panel';
import { failedPage } from '../controller/failed-place';
import { focusPart, PLAY_BUTTON } from '../controller/focus';
import type { UiController } from '../controller/ui-controller';
import { isOn } from '../ui/switch-attribute';

/** The first frame shows the cluster, and the second its first move, which reaches the screen during the third. */
const OPENING_FRAMES = 3;
/** A lesson's table keeps room for this many logs. With fewer, the counts and the legend get it. */
const STEP_ROWS_MIN = 5;

/** Everything around the stage: fetches what it shows, at its own pace, and lays it out. */
export class Shell {
  readonly parts: LazyRegistry;
  private readonly scenes: Scenes;
  private readonly front: FrontPage;
  private readonly sheets: Dialogs;
  private readonly timeline: TimelineSection;
  private readonly captions: CaptionSection;
  private readonly side: SidePanel;
  private readonly setup: Lazy<Setup>;
  private readonly pageMenus: Lazy<PageMenus>;
  private readonly violation: Lazy<typeof import('../views/checks/violation')>;
  private readonly client: Lazy<Client>;
  private readonly partition: Lazy<PartitionView>;
  private readonly runViews: Lazy<typeof import('./run-views')>;
  private readonly pair: Lazy<BranchComparison>;
  private readonly menus: Lazy<Menus>;
  private readonly card: Lazy<MessageCard>;
  private readonly variables: Lazy<typeof import('../views/server/variables')>;
  readonly paper: Lazy<Print>;
  private readonly bars: Lazy<typeof import('./compact-controls')>;
  private logs: LogTable | undefined;
  private layout: PictureLayout | undefined;
  private signs: MessageLegend | undefined;
  private readonly presenter: Lazy<Presenter>;
  /** Until then, the classic script draws a scene's cut links without outlines, leaves out the client, and spares its second file. */
  private fetchesAhead = false;
  /** Set if the element is the whole page, which is then stored for offline use. */
  private interest: Promise<void> | undefined;
  private presented = false;
  private calm = false;
  private twinned = false;
  private frames = 0;
  /** Whether the network has been cut, so that the hint on how to do that can go. */
  private hasCut = false;
  private hasDrawn = false;
  private hasReadMessage = false;
  private generation = 0;
  private readonly coarse = matchMedia('(pointer: coarse)');

  constructor(private readonly ui: UiController) {
    const changed = (): void => ui.invalidate();
    const parts = (this.parts = new LazyRegistry(changed, (error) => this.missing(error), (error) => ui.reportBug(error)));
    this.setup = parts.late(async () => new (await import('./setup')).Setup(ui));
    this.pageMenus = parts.late(async () => new (await import('./page-menus')).PageMenus(ui));
    this.violation = parts.late(() => import('../views/checks/violation'));
    this.client = parts.late(async () => ((ui.stage as Stage).client = new (await import('./common-parts')).Client()));
    this.partition = parts.late(async () => ((ui.stage as Stage).partition = new (await import('./common-parts')).PartitionView(ui, ui.stage as Stage)));
    this.menus = parts.late(async () => new (await import('./menus-and-faults')).Menus(ui));
    this.card = parts.late(async () => (await import('../views/message/card')).messageCard(ui));
    this.variables = parts.late(() => import('../views/server/variables'));
    this.pair = parts.late(async () => new (await import('../views/compare/branch-comparison')).BranchComparison(ui));
    this.bars = parts.late(() => import('./compact-controls'));
    this.presenter = parts.late(async () => new (await import('./presenter/presenter')).Presenter(ui));
    this.runViews = parts.late(async () => {
      const views = await import('./run-views');
      views.completeStage(ui.stage as Stage);
      this.signs = new views.MessageLegend(ui);
      this.logs = new views.LogTable(ui);
      return views;
    });
    this.timeline = new TimelineSection(ui, parts, this.runViews);
    const captionBand = parts.late(async () => new (await import('./common-parts')).CaptionBand(ui));
    this.captions = new CaptionSection(ui, parts, captionBand);
    this.side = new SidePanel(ui, parts, this.runViews);
    const diagram = (): Diagram | undefined => this.side.diagram;
    this.paper = parts.quiet(async () => new (await import('./common-parts')).Print(ui, () => diagram()?.stretch, () => this.captions.isWanted), () => undefined);
    this.scenes = new Scenes(ui);
    this.front = new FrontPage(ui, parts);
    // The search finds settings and languages in Setup and the menus, so they load together.
    const search = parts.late(async () => new (await Promise.all([import('../commands/palette/search'), this.setup.want(), this.pageMenus.want()]))[0].Search(ui, this.menus));
    this.sheets = new Dialogs(ui, parts, search, diagram);
    void ahead().then(() => (this.fetchesAhead = true));
    ui.subscribe({
      runReplaced: () => this.forget(),
      closeAlert: () => {
        if (ui.failed && ui.runBehindFailure) this.closeFailure();
        else if (!ui.failed && !ui.place?.hasFailed) ui.showFailedDownload();
      },
      openMenu: (message) => this.menus.want().then((menus) => menus?.openChosen(message)),
      readMessage: (message) => {
        ui.pause();
        void this.card.want().then((card) => (typeof message === 'number' ? card?.step(message) : card?.open(message)));
      },
      compareBranches: (branches) => this.pair.want().then((pair) => pair?.show(branches)),
      gesture: (gesture) => {
        this.hasDrawn = true;
        return this.partition.want().then((view) => (view ? view.finish(gesture) : ui.stage?.hands.drawWall(gesture)));
      },
      openRules: () => this.setup.want().then((setup) => setup?.showRules()),
      print: () => this.print(),
    });
  }

  /** Discards what was read from the previous run. */
  forget(): void {
    this.generation = this.ui.live?.generation ?? 0;
    this.side.forget();
  }

  onLanguageChange(): void {
    for (const part of [this.menus.part, this.side, this.sheets]) part?.onLanguageChange();
  }

  /** While a page that plays at once draws its first frames, the card, the caption and the hidden panel wait. */
  get isOpening(): boolean {
    return this.frames <= OPENING_FRAMES && this.calm && this.side.details.isFolded && this.ui.playing;
  }

  /** Reads from the run what the panels show: everything, or one part. */
  refresh(only?: 'events' | 'captions' | 'page' | 'logs'): void {
    const { live } = this.ui;
    if (!live || this.isOpening) return;
    this.parts.unasked(this.runViews);
    try {
      live.guarded(() => {
        if (this.generation !== live.generation) this.forget();
        if (!only || only === 'events') {
          this.side.refreshEvents(live);
          this.compare(live);
        }
        if (this.fetchesAhead && !this.client.part && live.cluster.userRequests?.().length) this.parts.unasked(this.client);
        if (!only || only === 'captions') this.captions.refresh(live);
        if (!only || only === 'page') this.timeline.read(live);
        this.card.part?.refresh();
        if (!only || only === 'logs') {
          this.logs?.describe();
          this.side.refreshServer(live);
        }
      });
    } catch (error) {
      // The session has told the panic already; what was read before it stays.
      if (!(error instanceof Panicked)) throw error;
    }
  }

  private compare({ cluster, ended }: Session): void {
    const answer = this.ui.lastRead.fresh();
    const leader = this.ui.stage?.scene.leader();
    if (!answer || !leader || ended) return;
    const text = this.runViews.part?.staleReadNote(answer, cluster.server(leader.id));
    if (text) this.ui.tell(text, true);
  }

  /** Whether a second stage shows another run for comparison. */
  private get hasTwin(): boolean {
    return this.ui.renderRoot.querySelector('.twin') !== null;
  }

  /** Whether the free playground is alone on the page, with the layout of calm.css. */
  private get isCalm(): boolean {
    const { isFree, hasControls, fullPage } = this.ui;
    return isFree && hasControls && !fullPage && !this.hasTwin && !this.captions.isLarge;
  }

  /** After rendering: focus and scrollers. */
  settle(root: ParentNode): void {
    if (this.presented !== this.ui.presenting) {
      // What had the focus may be gone. The bar that takes it may be on its way.
      const play = root.querySelector<HTMLElement>(PLAY_BUTTON);
      if (play) this.presented = this.ui.presenting;
      play?.focus();
    }
    // This render may have added or removed a part with a layout of its own.
    if (this.calm !== this.isCalm || this.twinned !== this.hasTwin) this.ui.invalidate();
    const picture = root.querySelector<HTMLElement>('.picture');
    if (picture) (this.layout ??= new PictureLayout(picture)).update(Math.max(this.ui.serverCount, this.ui.lesson ? STEP_ROWS_MIN : 0));
    this.logs?.mount(root.querySelector('.logs-place'));
    markSection(this.ui);
    this.card.part?.settle(root);
    this.side.mount(root);
    this.timeline.afterRender(root);
  }

  /** With each frame: what is drawn as smoothly as the stage. */
  frame(timestamp: number, colours: Colours, withTab: boolean): void {
    const { stage, live } = this.ui;
    if (this.isOpening && this.frames === OPENING_FRAMES) this.ui.invalidate();
    this.frames += 1;
    if (stage?.hands.dragging || (this.fetchesAhead && this.ui.anyCut)) this.parts.unasked(this.partition);
    this.front.frame();
    this.scenes.frame();
    this.presenter.part?.frame();
    (this.ui.lesson ?? this.ui.narrator)?.frame(colours);
    live?.guarded(() => this.logs?.frame(live, timestamp, colours));
    if (withTab) this.side.frame(timestamp, colours);
    this.pair.part?.follow(colours);
    this.setup.part?.comparison.follow(colours);
    if (this.ui.chosen.size > 0) this.parts.unasked(this.menus);
  }

  /** A browser that prints waits for nothing: what puts the moment on paper is fetched while nobody waits for anything else. */
  readonly prepare = async (): Promise<void> => {
    await ahead();
    if (this.ui.disposed) return;
    void this.paper.want();
    const { interest } = this;
    if (interest) void import('./common-parts').then(({ keepForLater }) => keepForLater(interest), this.parts.reportIfBug);
  };

  dispose(): void {
    this.paper.part?.dispose();
    this.pair.part?.close();
    this.setup.part?.comparison.close();
    this.side.dispose();
    this.layout?.dispose();
  }

  render(): TemplateResult {
    const { ui } = this;
    const { live } = ui;
    this.presenter.part?.update();
    // Until the user's code, trace or cluster runs, the stage holds an unrelated simulation.
    const waiting = ui.place?.section === 'code' && !(ui.recording || ui.fullPage || ui.failed);
    // A failure is shown on the stage.
    const arriving = (ui.arriving || ui.awaitsNavigation) && !ui.failed;
    const fullPage = ui.failed ? ui.ownsPage && ui.failedDownload && failedPage(ui.failedDownload) : ui.fullPage;
    const poster = ui.element.getAttribute('poster');
    const full = ui.hasControls;
    const look = ui.presenting ? 'presenting' : full ? 'full' : 'none';
    const inNotes = !ui.presenting && ui.layoutMode !== 'full';
    const compact = inNotes ? this.parts.unasked(this.bars)?.compactControls(ui) : nothing;
    const isReadonly = isOn(ui.element, 'readonly');
    const onlyWatches = inNotes && isReadonly;
    const { details } = this.side;
    details.update();
    const picture = this.followStep();
    const calm = (this.calm = this.isCalm);
    // One finger draws where the page has nothing to scroll.
    const scrolls = ui.lesson || ui.recording || this.hasTwin;
    const draws = ui.ownsPage && !(scrolls && ui.isPhone);
    // In notes, the author may have made the cut, and the reader still needs the hint.
    this.hasCut ||= ui.anyCut && (!inNotes || this.hasDrawn);
    this.hasReadMessage ||= !!ui.stage?.chosenMessage;
    const cutHint = this.hasCut ? '' : this.coarse.matches && !draws ? WORDS.hintTouch : WORDS.hint;
    // In notes, both hints would take a second line from the ring.
    const messageHint = !calm || this.hasReadMessage || (inNotes && cutHint) ? '' : this.coarse.matches ? WORDS.hintMessageTouch : WORDS.hintMessage;
    const hint = ui.recording?.hint ?? (cutHint && messageHint ? html`${cutHint}<span> · ${messageHint}</span>` : cutHint || messageHint);
    // The free playground's caption has room for a notice, except on a phone.
    const noticeAbove = full && ui.isFree && !ui.isPhone && !this.hasTwin && this.captions.isShown;
    const caption = this.captions.render(noticeAbove && !fullPage ? ui.notice : '');
    const guide = (ui.lesson ?? ui.narrator)?.render(caption);
    const line = look === 'none' ? nothing : this.timeline.line();
    this.twinned = this.hasTwin;
    const hasSide = full ? !this.isOpening : !ui.presenting && ui.lesson?.level?.() === 'view';
    const card = this.card.part?.render() ?? nothing;
    const { hasColumn, hasLogs, logsAreInColumn, hasPanel, isRingAlone, subject } = placesFor(ui, details, { hasSide, hasCard: card !== nothing, hasTwin: this.twinned, picture });
    const logs = hasLogs ? html`<div class="logs-place"></div>` : nothing;
    const notes = this.notes(noticeAbove || fullPage ? '' : ui.notice);
    const menus = this.pageMenus.part;
    const loadMenus = (): Promise<unknown> => this.pageMenus.want();
    return html`
      <div class=${`page ${look}${inNotes ? ' in-notes' : ''}${live ? ' live' : ''}${details.isSheet ? ' has-sheet' : ''}${hasColumn ? ' has-column' : ''}${hasPanel ? ' has-panel' : ''}${isRingAlone ? ' ring-alone' : ''}${calm ? ' calm' : ''}${draws ? ' draws' : ''}${this.front.invitation ? ' invites' : ''}${ui.anyCut ? ' parted' : ''}${ui.isUsed ? ' used' : ''}${hasSiteHeader(ui.element) ? ' site' : ''}${arriving ? ' arriving' : waiting ? ' waiting' : ''}${fullPage ? ' covered' : ''}`} part="page" data-picture=${subject ?? nothing} data-depth=${attribute(full ? details.depth : '')}>
        ${inNotes || ui.presenting ? html`<div class="unseen"><slot name="title">${WORDS.title}</slot></div>` : topBar(ui, this.scenes.button())}
        ${arriving ? html`<p class="loading">${WORDS.arriving}</p>` : nothing}
        ${fullPage ? html`<div class="full-page">${fullPage.render()}</div>` : nothing}
        <div class="bar-place">${ui.recording?.bar() ?? (guide ? nothing : this.scenes.bar())}</div>
        <div class="caption-place">${guide ? nothing : caption}</div>
        ${this.front.card(calm && !this.isOpening)}
        ${guide}
        <div class="picture">
          <div class="stage" part="stage">
            <div class="legend">${live && !this.isOpening ? this.signs?.render() : nothing}<p>${isReadonly ? '' : hint}</p></div>
          </div>
          <div class="shelf">${logsAreInColumn ? nothing : logs}${notes}</div>
          ${live || ui.failed || arriving ? nothing : poster ? html`<img class="poster" part="poster" alt="" src=${poster} />` : html`<p class="loading">${WORDS.loading}</p>`}
          ${ui.failed && !fullPage ? failure(ui.failed, ui.failureReport ? () => this.copy(() => ui.failureReport) : undefined, ui.failedDownload, ui.runBehindFailure && { run: ui.runBehindFailure, close: this.closeFailure }) : nothing}
        </div>
        ${card}
        ${full && !onlyWatches && !ui.recording && !ui.lesson?.actions?.() ? setupButton(ui.options, ui.serversAtStart) : nothing}
        ${(full || ui.lesson || ui.presenting) && !onlyWatches && !ui.recording?.refusal('propose') ? selectionBar(ui) : nothing}
        ${hasSide ? this.side.render(this.timeline.number, guide ? nothing : this.scenes.library.part?.guide.steps(), logsAreInColumn ? (ui.recording?.tab('logs') ?? logs) : nothing) : nothing}
        ${full ? controlBar(ui, line, [jumpButtons(ui), ui.recording?.barEnd?.() ?? details.button(), compact]) : ui.presenting ? this.parts.unasked(this.presenter)?.bar(line) : compact}
      </div>
      ${ui.failedDownload && !ui.failed && !ui.place?.hasFailed ? missingPart(ui.failedDownload, () => ui.showFailedDownload()) : nothing}
      <div class="told"><slot></slot></div>
      <p class="unseen" role="status" aria-live="polite">${ui.said}</p>
      ${lazyPopover('rules', WORDS.rules.head, 500, this.setup.part?.render(), () => this.setup.want())}
      ${lazyPopover('menu', WORDS.controls.menu, 260, menus?.main(), loadMenus)}
      ${lazyPopover('go-to', WORDS.controls.goTo, 480, menus?.goTo(this.timeline.view, this.timeline.branches()), loadMenus)}
      ${this.sheets.render()}
      <div class="menus"></div>
      <div class="print"></div>
    `;
  }

  /** Gives the painters the parts that a lesson's step uses. Details shows everything. */
  private followStep(): StepPicture | undefined {
    const { ui } = this;
    const picture = this.side.details.isOpen && !ui.presenting ? undefined : ui.lesson?.picture;
    if (ui.stage && ui.stage.scene.picture !== picture) {
      ui.stage.scene.picture = picture;
      ui.presentsLogs = picture?.logs ?? true;
      ui.repaint();
    }
    return picture;
  }

  /** The lines below the table of logs, which gives way to them. */
  private notes(notice: string): TemplateResult {
    const { ui, parts } = this;
    const { live, entry, violation } = ui;
    const { oldVoters = 0, voters = 0 } = ui.stage?.scene ?? {};
    // A lesson's step without logs has no room below its ring.
    const hasVariables = ui.chosen.size === 1 && ui.lesson?.picture?.logs !== false;
    return html`<div class="notes">
      ${oldVoters > 0 ? html`<p class="joint">${WORDS.twoMajorities(oldVoters, voters)}</p>` : nothing}
      ${live && entry ? this.runViews.part?.entryNote(ui, entry) : nothing}
      ${live && !entry && hasVariables ? parts.unasked(this.variables)?.variablesLine(ui) : nothing}
      ${notice ? html`<p class=${ui.news ? 'notice news' : 'notice'}>${notice}</p>` : nothing}
      ${violation && !ui.recording ? parts.unasked(this.violation)?.violationLine(ui, violation) : nothing}
    </div>`;
  }

  /** A press on the stage that may ask for a menu. */
  reached(event: Event): void {
    const { target, type } = event;
    if (type === 'contextmenu') event.preventDefault();
    void this.menus.want().then((menus) => menus?.on(event as PointerEvent, target as HTMLElement));
  }

  /** What would move all else if it came after that: there is something to wait for where it is needed. */
  first(): Promise<unknown> | undefined {
    if (this.ui.ownsPage) this.interest ??= whenInterested();
    const screen = this.front.begin();
    this.ui.presenting ||= this.ui.ownsPage && new URLSearchParams(location.search).has('present');
    if (this.ui.presenting) return Promise.all([screen, this.presenter.want()]);
    return this.ui.layoutMode === 'full' ? screen : Promise.all([screen, this.bars.want()]);
  }

  /** The pressed button goes with its card. A bare stage has no Play, so a server takes the focus. */
  private readonly closeFailure = (): void => {
    this.ui.clearFailure();
    void focusPart(this.ui, this.ui.hasControls ? PLAY_BUTTON : '.hit-server');
  };

  private print(): void {
    this.sheets.close();
    // What lies open is closed by then.
    void this.paper.want().then(() => requestAnimationFrame(() => window.print()));
  }

  private missing(error: unknown): void {
    this.side.leaveUnloadedTab();
    this.ui.sheet = null;
    this.ui.showError(error);
  }

  copy(text: () => string | undefined): void {
    void copyText(text() ?? '').then(
      () => this.ui.tell(WORDS.panic.copied),
      () => this.ui.tell(WORDS.notCopied),
    );
  }
}
