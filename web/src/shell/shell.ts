/** Everything around the stage: reads what it shows from the run, and lays it out. */

import { html, nothing, type TemplateResult } from 'lit';
import { classMap } from 'lit/directives/class-map.js';
import { live as attribute } from 'lit/directives/live.js';
import { lazyPopover } from '../commands/action-buttons';
import { failedPage } from '../controller/failed-place';
import { focusPart, PLAY_BUTTON } from '../controller/focus';
import { hasRoomForFrame } from '../controller/guide';
import type { UiController } from '../controller/ui-controller';
import type { StepPicture } from '../engine-data';
import type { Session } from '../engine/session';
import { Panicked } from '../engine/simulation';
import { WORDS } from '../i18n/format';
import type { Stage } from '../stage/stage';
import { whenInterested } from '../storage/offline/interest';
import { copyText } from '../ui/clipboard';
import { isNarrow } from '../ui/layout-mode';
import { hasSiteHeader } from '../ui/site';
import { isOn } from '../ui/switch-attribute';
import type { Colours } from '../ui/theme';
import { CaptionSection } from '../views/captions/section';
import { entryNote } from '../views/logs/entry-note';
import { LogTable } from '../views/logs/log-table';
import { PartitionView } from '../views/partition/partition-view';
import { TimelineSection } from '../views/timeline/section';
import { staleReadNote } from '../views/timeline/stale-read-note';
import { compactControls } from './compact-controls';
import { controlBar, jumpButtons, markSection, topBar } from './controls';
import { failure, missingPart, pendingSheet } from './error-dialog';
import { MessageLegend } from './message-legend';
import { type PageFacts, type PageLayout, pageLayout } from './page-layout';
import { PictureLayout } from './picture-layout';
import { FrontPage } from './scenes/front-page';
import { Scenes } from './scenes/scenes';
import { SecondScript, type Work } from './second-script';
import { selectionBar } from './selection-bar';
import { setupButton } from './setup-button';
import { SidePanel } from './side-panel';
import { StageHint } from './stage-hint';

/** The first frame shows the cluster, and the second its first move, which reaches the screen during the third. */
const OPENING_FRAMES = 3;
/** A lesson's table keeps room for this many logs. With fewer, the counts and the legend get it. */
const STEP_ROWS_MIN = 5;

export class Shell {
  readonly second: SecondScript;
  private readonly scenes: Scenes;
  private readonly front: FrontPage;
  private readonly timeline: TimelineSection;
  private readonly captions: CaptionSection;
  private readonly side: SidePanel;
  private readonly hint: StageHint;
  private logs: LogTable | undefined;
  private signs: MessageLegend | undefined;
  private partitionView: PartitionView | undefined;
  private regions: PictureLayout | undefined;
  /** Set if the element is the whole page, which is then stored for offline use. */
  private interest: Promise<void> | undefined;
  /** Passes the latest press on the stage to the menus. An earlier one that still waits for them is dropped. */
  private press: Work | undefined;
  /** As in the latest render. */
  private presented = false;
  private calm = false;
  private twinned = false;
  private frames = 0;
  private generation = 0;

  constructor(private readonly ui: UiController) {
    this.timeline = new TimelineSection(ui);
    this.captions = new CaptionSection(ui);
    this.side = new SidePanel(ui, () => this.second);
    this.second = new SecondScript(ui, { tabs: this.side.tabs, hasCaptions: () => this.captions.size !== undefined });
    this.scenes = new Scenes(ui, this.second);
    this.front = new FrontPage(ui);
    this.hint = new StageHint(ui);
    ui.subscribe({
      runReplaced: () => this.forget(),
      closeAlert: () => {
        this.press = undefined;
        if (ui.failed && ui.runBehindFailure) this.closeFailure();
        else if (!ui.failed && !ui.place?.hasFailed) ui.showFailedDownload();
      },
      gesture: (gesture) => ui.stage && this.partition(ui.stage).finish(gesture),
    });
  }

  /** Call it before the first render. Returns what that has to wait for, so that nothing moves afterwards. */
  first(): Promise<unknown> | undefined {
    const { ui } = this;
    if (ui.ownsPage) this.interest ??= whenInterested();
    this.front.begin();
    ui.presenting ||= ui.ownsPage && new URLSearchParams(location.search).has('present');
    return ui.presenting ? this.second.load() : undefined;
  }

  /** Call it once the first run is open. Shown earlier, the table's rows would move when a scene arrives. */
  start(): void {
    this.signs ??= new MessageLegend(this.ui);
    this.logs ??= new LogTable(this.ui);
  }

  /** Call it in spare time. A browser that prints waits for no download. */
  prepare(): void {
    this.second.use((panels, script) => {
      panels.preparePrint();
      if (this.interest) void script.keepForLater(this.interest);
    }, 'unasked');
  }

  /** Discards what was read from the previous run. */
  forget(): void {
    this.generation = this.ui.live?.generation ?? 0;
    this.side.forget();
  }

  onLanguageChange(): void {
    this.second.panels?.onLanguageChange();
  }

  /** While a page that plays at once draws its first frames, the card, the caption and the second script wait. */
  get isOpening(): boolean {
    return this.calm && this.isStarting;
  }

  private get isStarting(): boolean {
    return this.frames <= OPENING_FRAMES && this.side.details.isFolded && this.ui.playing;
  }

  /** Reads from the run what the panels show: everything, or one part. */
  refresh(only?: 'events' | 'captions' | 'page' | 'logs'): void {
    const { live } = this.ui;
    if (!live || this.isOpening) return;
    void this.second.prefetch();
    try {
      live.guarded(() => {
        if (this.generation !== live.generation) this.forget();
        if (!only || only === 'captions') this.captions.refresh(live);
        if (!only || only === 'page') this.timeline.read(live);
        if (!only || only === 'logs') this.logs?.describe();
        this.second.panels?.refresh(live, only);
        if (!only || only === 'events') this.tellStaleRead(live);
      });
    } catch (error) {
      // The session has told the panic already; what was read before it stays.
      if (!(error instanceof Panicked)) throw error;
    }
  }

  private tellStaleRead({ cluster, ended }: Session): void {
    const answer = this.ui.lastRead.fresh();
    const leader = this.ui.stage?.scene.leader();
    if (answer && leader && !ended) this.ui.tell(staleReadNote(answer, cluster.server(leader.id)) ?? '', true);
  }

  /** Whether a second stage shows another run for comparison. */
  private get hasTwin(): boolean {
    return this.ui.renderRoot.querySelector('.twin') !== null;
  }

  private partition(stage: Stage): PartitionView {
    if (!this.partitionView) {
      stage.partition = this.partitionView = new PartitionView(this.ui, stage);
      this.ui.invalidate();
    }
    return this.partitionView;
  }

  /** After rendering: focus and scrollers. */
  settle(root: ParentNode): void {
    const { ui } = this;
    if (this.presented !== ui.presenting) {
      // What had the focus may be gone. The bar that takes it may be on its way.
      const play = root.querySelector<HTMLElement>(PLAY_BUTTON);
      if (play) this.presented = ui.presenting;
      play?.focus();
    }
    // This render may have added or removed the second stage, which changes the layout.
    if (this.twinned !== this.hasTwin) ui.invalidate();
    const picture = root.querySelector<HTMLElement>('.picture');
    const rows = Math.max(ui.serverCount, ui.lesson ? STEP_ROWS_MIN : 0);
    if (picture) (this.regions ??= new PictureLayout(picture)).update(rows);
    this.logs?.mount(root.querySelector('.logs-place'));
    markSection(ui);
    this.second.panels?.afterRender(root);
    this.timeline.afterRender(root);
  }

  /** With each frame: what is drawn as smoothly as the stage. */
  frame(timestamp: number, colours: Colours, withTab: boolean): void {
    const { ui } = this;
    const { stage, live } = ui;
    if (this.isOpening && this.frames === OPENING_FRAMES) ui.invalidate();
    this.frames += 1;
    if (stage && (stage.hands.dragging || ui.anyCut)) this.partition(stage);
    this.front.frame();
    this.scenes.frame();
    (ui.lesson ?? ui.narrator)?.frame(colours);
    live?.guarded(() => this.logs?.frame(live, timestamp, colours));
    this.second.panels?.frame(timestamp, colours, withTab);
  }

  dispose(): void {
    this.second.panels?.dispose();
    this.regions?.dispose();
  }

  render(): TemplateResult {
    const { ui } = this;
    const { panels } = this.second;
    const { details } = this.side;
    panels?.beforeRender();
    details.update();
    const card = panels?.card?.render() ?? nothing;
    const layout = pageLayout(this.facts(card !== nothing));
    this.calm = layout.isCalm;
    const fullPage = ui.failed ? ui.ownsPage && ui.failedDownload && failedPage(ui.failedDownload) : ui.fullPage;
    const notice = fullPage ? '' : ui.notice;
    const caption = this.captions.render(layout.isNoticeInCaption ? notice : '');
    const guide = (ui.lesson ?? ui.narrator)?.render(caption);
    const logs = layout.hasLogs ? html`<div class="logs-place"></div>` : nothing;
    const steps = guide ? nothing : this.scenes.library.part?.guide.steps();
    const logsInColumn = layout.logsAreInColumn ? (ui.recording?.tab('logs') ?? logs) : nothing;
    const hasHeader = !layout.isInNotes && !ui.presenting;
    const lacksPart = !ui.failed && !ui.place?.hasFailed && ui.failedDownload;
    return html`
      <div class="page ${classMap(this.classes(layout, Boolean(fullPage)))}" part="page" data-picture=${layout.subject ?? nothing} data-depth=${attribute(ui.hasControls ? details.depth : '')}>
        ${hasHeader ? topBar(ui, this.scenes.button()) : html`<div class="unseen"><slot name="title">${WORDS.title}</slot></div>`}
        ${layout.waitsFor === 'place' ? html`<p class="loading">${WORDS.arriving}</p>` : nothing}
        ${fullPage ? html`<div class="full-page">${fullPage.render()}</div>` : nothing}
        <div class="bar-place">${ui.recording?.bar() ?? (guide ? nothing : this.scenes.bar())}</div>
        <div class="caption-place">${guide ? nothing : caption}</div>
        ${this.front.card(layout.isCalm && !this.isOpening)}
        ${guide}
        <div class="picture">
          <div class="stage" part="stage">${this.legend(layout)}</div>
          <div class="shelf">${layout.logsAreInColumn ? nothing : logs}${this.notes(layout.isNoticeInCaption ? '' : notice)}</div>
          ${ui.live || ui.failed || layout.waitsFor === 'place' ? nothing : this.poster()}
          ${ui.failed && !fullPage ? this.failure() : nothing}
        </div>
        ${card}
        ${layout.hasSetupButton ? setupButton(ui.options, ui.serversAtStart) : nothing}
        ${layout.hasSelectionBar ? selectionBar(ui) : nothing}
        ${layout.hasSide ? this.side.render(this.timeline.number, steps, logsInColumn) : nothing}
        ${this.bar(layout)}
      </div>
      ${lacksPart ? missingPart(lacksPart, () => ui.showFailedDownload()) : nothing}
      <div class="told"><slot></slot></div>
      <p class="unseen" role="status" aria-live="polite">${ui.said}</p>
      ${this.popovers()}
      ${this.dialog()}
      <div class="menus"></div>
      <div class="print"></div>
    `;
  }

  private facts(hasCard: boolean): PageFacts {
    const { ui } = this;
    const { lesson, recording } = ui;
    const picture = this.followStep();
    this.twinned = this.hasTwin;
    return {
      ownsPage: ui.ownsPage,
      hasControls: ui.hasControls,
      isCompact: ui.layoutMode !== 'full',
      isPresenting: ui.presenting,
      isReadonly: isOn(ui.element, 'readonly'),
      isPhone: ui.isPhone,
      isNarrowFrame: hasRoomForFrame(ui) && isNarrow(ui.size.width),
      isFree: ui.isFree,
      isStarting: this.isStarting,
      isArriving: ui.arriving,
      hasFailed: Boolean(ui.failed),
      hasFullPage: ui.fullPage !== undefined,
      section: ui.place?.section,
      captions: this.captions.size,
      hasCard,
      hasTwin: this.twinned,
      runHasLogs: (ui.live?.cluster.hasLogs ?? true) && !recording?.hidesLogs,
      presentsLogs: ui.presentsLogs,
      details: this.side.details,
      lesson: lesson && { picture, namesPanel: lesson.level?.() === 'view', hasOwnActions: !!lesson.actions?.() },
      recording: recording && {
        fillsColumn: Boolean(recording.fillsColumn),
        hasOwnBarEnd: recording.barEnd !== undefined,
        takesWrites: !recording.refusal('propose'),
      },
    };
  }

  private classes(layout: PageLayout, isCovered: boolean): Record<string, boolean> {
    const { ui } = this;
    return {
      [layout.bar]: true,
      'in-notes': layout.isInNotes,
      live: ui.live !== undefined,
      'has-sheet': this.side.details.isSheet,
      'has-column': layout.hasColumn,
      'has-panel': layout.hasPanel,
      'ring-alone': layout.isRingAlone,
      calm: layout.isCalm,
      draws: layout.fingerDraws,
      invites: this.front.invites,
      parted: ui.anyCut,
      used: ui.isUsed,
      site: hasSiteHeader(ui.element),
      arriving: layout.waitsFor === 'place',
      waiting: layout.waitsFor === 'code',
      covered: isCovered,
    };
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

  private legend(layout: PageLayout): TemplateResult {
    const hint = this.hint.render(layout);
    const signs = this.ui.live && !this.isOpening ? this.signs?.render() : nothing;
    return html`<div class="legend">${signs}<p>${isOn(this.ui.element, 'readonly') ? '' : hint}</p></div>`;
  }

  private poster(): TemplateResult {
    const poster = this.ui.element.getAttribute('poster');
    if (!poster) return html`<p class="loading">${WORDS.loading}</p>`;
    return html`<img class="poster" part="poster" alt="" src=${poster} />`;
  }

  private failure(): TemplateResult {
    const { ui } = this;
    const copyReport = ui.failureReport ? () => this.copy(() => ui.failureReport) : undefined;
    const behind = ui.runBehindFailure && { run: ui.runBehindFailure, close: this.closeFailure };
    return failure(ui.failed, copyReport, ui.failedDownload, behind);
  }

  /** The lines below the table of logs, which gives way to them. */
  private notes(notice: string): TemplateResult {
    const { ui } = this;
    const { live, entry, violation } = ui;
    const { script } = this.second;
    const { oldVoters = 0, voters = 0 } = ui.stage?.scene ?? {};
    // A lesson's step without logs has no room below its ring.
    const hasVariables = ui.chosen.size === 1 && ui.lesson?.picture?.logs !== false;
    return html`<div class="notes">
      ${oldVoters > 0 ? html`<p class="joint">${WORDS.twoMajorities(oldVoters, voters)}</p>` : nothing}
      ${live && entry ? entryNote(ui, entry) : nothing}
      ${live && !entry && hasVariables ? script?.variablesLine(ui) : nothing}
      ${notice ? html`<p class=${ui.news ? 'notice news' : 'notice'}>${notice}</p>` : nothing}
      ${violation && !ui.recording ? script?.violationLine(ui, violation) : nothing}
    </div>`;
  }

  private bar({ bar, isInNotes }: PageLayout): unknown {
    const { ui } = this;
    const compact = isInNotes ? compactControls(ui) : nothing;
    if (bar === 'none') return compact;
    const line = this.timeline.line();
    if (bar === 'presenting') return this.second.panels?.presenterBar(line);
    return controlBar(ui, line, [jumpButtons(ui), ui.recording?.barEnd?.() ?? this.side.details.button(), compact]);
  }

  private popovers(): TemplateResult[] {
    const { second } = this;
    const waiting = html`<p class="pending-popover">${WORDS.arriving}</p>`;
    const content = second.panels?.popovers(this.timeline.view) ?? { rules: waiting, menu: waiting, 'go-to': waiting };
    // A popover shows by itself that it waits, so that closing it leaves no sign behind.
    const loadSetup = async (): Promise<boolean> => !!(await second.load()) && second.use((panels) => panels.prepareSetup());
    const loadMenus = async (): Promise<boolean> => !!(await second.load()) && second.use((panels) => panels.preparePageMenus());
    return [
      lazyPopover('rules', WORDS.rules.head, 500, content.rules, loadSetup),
      lazyPopover('menu', WORDS.controls.menu, 260, content.menu, loadMenus),
      lazyPopover('go-to', WORDS.controls.goTo, 480, content['go-to'], loadMenus),
    ];
  }

  private dialog(): unknown {
    const { panels } = this.second;
    if (panels) return panels.dialogs.render();
    if (this.ui.sheet) void this.second.load();
    return this.ui.sheet || this.second.isAwaited ? pendingSheet() : nothing;
  }

  /** A press on the stage that may ask for a menu. */
  reached(event: Event): void {
    const { target, type } = event;
    if (type === 'contextmenu') event.preventDefault();
    const need = type === 'contextmenu' ? 'asked' : 'unasked';
    const press: Work = (panels) => this.press === press && panels.menus().on(event as PointerEvent, target as HTMLElement);
    this.press = press;
    void this.second.use(press, need);
  }

  /** Call it at every press. A menu or a sheet that has not opened yet must not open over what the user does next. */
  dropUnopened(): void {
    const { ui } = this;
    this.second.cancel(this.press);
    if (ui.sheet && !ui.renderRoot.querySelector('dialog')) ui.toggle(ui.sheet);
  }

  /** The pressed button goes with its card. A bare stage has no Play, so a server takes the focus. */
  private readonly closeFailure = (): void => {
    this.ui.clearFailure();
    void focusPart(this.ui, this.ui.hasControls ? PLAY_BUTTON : '.hit-server');
  };

  copy(text: () => string | undefined): void {
    void copyText(text() ?? '').then(
      () => this.ui.tell(WORDS.panic.copied),
      () => this.ui.tell(WORDS.notCopied),
    );
  }
}
