import { html, nothing, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { proposalRefusal, type Revealed } from '../commands/actions';
import { copyText } from '../ui/clipboard';
import type { Diagram } from '../views/diagram/diagram';
import { ahead } from '../engine/prefetch';
import { Panicked } from '../engine/simulation';
import type { EventRecord, Scenario } from '../engine/types';
import type { LayoutMode } from '../ui/layout-mode';
import type { ViolationSearchPanel } from '../views/violation-search/panel';
import type { Place } from '../storage/format-link';
import { isFirstVisit } from '../storage/first-visit';
import { ACTION_TEXTS } from '../i18n/en/actions';
import { spokenVersion } from '../i18n/registry';
import type { LogGrid, LogHost } from '../views/logs/grid';
import type { Menus } from '../commands/menus';
import type { Print } from '../export/print/print';
import type { Session } from '../engine/session';
import type { StateView } from '../views/server/server-state';
import type { Colours } from '../ui/theme';
import type { BranchComparison } from '../views/compare/branch-comparison';
import { WORDS } from '../i18n/format';
import { failure } from './error-dialog';
import { LastRead } from '../controller/last-read';
import { controlBar, topBar } from './controls';
import { selectionBar } from './selection-bar';
import { EventsPanel, rove } from '../views/events/events';
import type { Faults } from '../views/faults/fault-drawer';
import type { Hint } from './first-visit-hint';
import { languageSheet } from './language-menu';
import type { Lazy } from '../ui/lazy';
import { Dialogs } from './dialogs';
import { legend } from './legend';
import { TimelineSection } from '../views/timeline/section';
import { moreSheet } from '../commands/action-buttons';
import type { Owner } from './host';
import { LazyRegistry } from '../ui/lazy-registry';
import { Explanation } from '../views/timeline/explanation';
import type { TabView, TabViewHost } from '../views/tab-view';
import { rulesSheet } from './rules-button';
import { ScenesPanel } from './scene-list';
import { type Tab, Tabs } from './tabs';

/** Everything around the stage: fetches what it shows, at its own pace, and lays it out. */
export class Shell {
  private readonly parts: LazyRegistry;
  private readonly logs: Lazy<LogGrid>;
  private readonly events: EventsPanel;
  private readonly scenes: ScenesPanel;
  private readonly answers = new LastRead();
  private readonly sheets: Dialogs;
  private readonly reasons: Explanation;
  private readonly lived: TimelineSection;
  private readonly tabs: Tabs;
  private readonly rules: Lazy<typeof import('./rule-switches')>;
  private readonly violation: Lazy<typeof import('../views/checks/violation')>;
  private readonly eventLines: Lazy<typeof import('../views/events/event-lines')>;
  private readonly past: Lazy<typeof import('../views/timeline/timeline-views')>;
  private readonly state: Lazy<typeof import('../views/server/panel')>;
  private held: StateView | undefined;
  /** Whether the form that writes a disk is to open with the panel of its server. */
  private editing = false;
  private readonly rooms: Readonly<Record<'checks' | 'clients', Lazy<TabView>>> & { readonly faults: Lazy<Faults>; readonly diagram: Lazy<Diagram>; readonly hunt: Lazy<ViolationSearchPanel> };
  private readonly pair: Lazy<BranchComparison>;
  private readonly menus: Lazy<Menus>;
  private readonly paper: Lazy<Print>;
  private readonly bars: Lazy<typeof import('./compact-controls')>;
  private presented = false;
  private readonly hint: Lazy<Hint>;
  private hintIsOver = false;
  private disposed = false;
  private generation = 0;
  private readonly coarse = matchMedia('(pointer: coarse)');

  constructor(private readonly owner: Owner) {
    const changed = (): void => owner.invalidate();
    const parts = (this.parts = new LazyRegistry(changed, (why) => this.missing(why), (error) => owner.reportBug(error)));
    this.events = new EventsPanel(changed, (record) => this.answers.hear(record));
    this.tabs = new Tabs(() => owner.renderRoot, (tab) => this.turn(tab));
    this.logs = parts.late(async () => new (await import('../views/logs/grid')).LogGrid(this.host()), () => WORDS.panels.logs);
    this.eventLines = parts.late(() => import('../views/events/event-lines'), () => WORDS.panels.events);
    this.rules = parts.late(async () => {
      const switches = await import('./rule-switches');
      switches.adoptStyles(owner.renderRoot);
      return switches;
    }, () => WORDS.rules.head);
    this.violation = parts.late(() => import('../views/checks/violation'), () => WORDS.violation.head);
    this.hint = parts.quiet(async () => new (await import('./first-visit-hint')).Hint(owner, () => this.endHint()));
    this.state = parts.late(() => import('../views/server/panel'), () => WORDS.panels.server);
    this.rooms = {
      diagram: parts.late(async () => new (await import('../views/diagram/diagram')).Diagram(this.host()), () => WORDS.panels.diagram),
      checks: parts.late(async () => new (await import('../views/checks/checks')).Checks(this.host()), () => WORDS.panels.checks),
      clients: parts.late(async () => new (await import('../views/clients/clients')).Clients(this.host()), () => WORDS.panels.clients),
      faults: parts.late(async () => new (await import('./menus-and-faults')).Faults(owner), () => WORDS.panels.faults),
      hunt: parts.late(async () => new (await import('../views/violation-search/panel')).ViolationSearchPanel(owner), () => ACTION_TEXTS.hunt[0]),
    };
    this.menus = parts.late(async () => new (await import('./menus-and-faults')).Menus(owner, (from, to) => this.dials(from, to), (server) => this.edits(server), (question) => this.reasons.askAbout(question)), () => WORDS.panels.menus);
    this.pair = parts.late(async () => new (await import('../views/compare/branch-comparison')).BranchComparison(owner), () => ACTION_TEXTS.pair[0]);
    this.bars = parts.late(() => import('./compact-controls'), () => WORDS.controls.time);
    this.past = parts.late(() => import('../views/timeline/timeline-views'), () => WORDS.panels.past);
    this.lived = new TimelineSection(owner, parts, this.past);
    this.reasons = new Explanation(owner, parts, this.past, { shown: () => this.tabs.show('events'), drawn: () => this.tabs.goTo('diagram') });
    const diagram = (): Diagram | undefined => (this.tabs.open === 'diagram' ? this.rooms.diagram.part : undefined);
    this.paper = parts.quiet(async () => new (await import('../export/print/print')).Print(owner, () => diagram()?.stretch), () => undefined);
    this.scenes = new ScenesPanel(changed, (scene) => this.renew({ seed: 0, ...scene }), parts.reportIfBug);
    const search = parts.late(async () => new (await import('../commands/palette/search')).Search(owner, this.scenes, () => Promise.all([this.rules.want(), this.menus.want()]), () => this.menus.part), () => WORDS.sheets.search);
    this.sheets = new Dialogs(owner, parts, search, diagram);
  }

  /** The person asks for a key: the answer is one of the events to come. */
  asks(key: string, server = 0): void {
    this.answers.asks(key, server);
  }

  /** A new run has begun. */
  forget(): void {
    this.generation = this.owner.live?.generation ?? 0;
    this.answers.forget();
    this.reasons.close();
    this.events.clear();
    this.logs.part?.forget();
    this.held = undefined;
  }

  /** Another language is spoken: what was made of texts is made anew, and stands where it stood. */
  onLanguageChange(): void {
    this.events.clear();
    this.menus.part?.onLanguageChange();
    // A search goes on.
    const { hunt, ...rooms } = this.rooms;
    hunt.part?.onLanguageChange();
    for (const room of Object.values(rooms)) room.part?.dispose();
    this.sheets.onLanguageChange();
    for (const part of [this.logs, ...Object.values(rooms)]) part.again();
  }

  /** Reads from the run what the panels show: everything, or only the logs or the events. */
  refresh(what: 'all' | 'logs' | 'events'): void {
    const { live } = this.owner;
    if (!live) return;
    try {
      live.guarded(() => {
        const { cluster } = live;
        if (this.generation !== live.generation) this.forget();
        if (what !== 'logs') {
          // Before it was asked, nobody waits for an answer.
          if (cluster.eventCount < this.events.upTo) this.answers.forget();
          const fetch = (after: number, max: number): EventRecord[] => cluster.events(after, max);
          // While time runs, a list that nobody sees waits, unless an answer is to be heard.
          const seen = this.tabs.open === 'events' || !this.owner.playing || this.answers.waits;
          if (seen) this.events.catchUp(cluster.eventCount, !this.owner.playing, fetch, () => this.parts.unasked(this.eventLines)?.sentence);
        }
        if (what !== 'logs') {
          this.lived.read(live);
          this.compare(live);
        }
        if (what === 'events') return;
        this.logs.part?.outdate();
        this.held = this.read(live);
      });
    } catch (error) {
      // The session has told the panic already; what was read before it stays.
      if (!(error instanceof Panicked)) throw error;
    }
  }

  private compare({ cluster, ended }: Session): void {
    const answer = this.answers.fresh();
    const leader = this.owner.stage?.scene.leader();
    if (!answer || !leader || ended) return;
    const text = this.past.part?.staleReadNote(answer, cluster.server(leader.id));
    if (text) this.owner.ui.tell(text, true);
  }

  private read({ cluster }: Session): StateView | undefined {
    const { ui, serverCount, options } = this.owner;
    const [server] = ui.targets;
    return this.tabs.open === 'server' && server ? this.state.part?.readState(cluster, server, serverCount, options.lease_reads ?? false) : undefined;
  }

  /** After rendering: focus and scrollers. */
  settle(root: ParentNode): void {
    if (this.presented !== this.owner.ui.presenting) {
      // What had the focus may be gone. The bar that takes it may be on its way.
      const play = root.querySelector<HTMLElement>('.controls [data-action="play"]');
      if (play) this.presented = this.owner.ui.presenting;
      play?.focus();
    }
    const logs = root.querySelector('.logs-place');
    const grid = logs ? this.parts.unasked(this.logs) : undefined;
    if (logs && grid) {
      grid.mount(logs);
      grid.draw();
    }
    const place = root.querySelector('.room');
    if (place) this.room()?.get()?.mount(place);
    this.state.part?.adoptStyles(root);
    if (this.editing && this.state.part?.openEditor(root)) this.editing = false;
    this.lived.adoptStyles(root);
  }

  /** With each frame: what is drawn as smoothly as the stage. */
  frame(timestamp: number, colours: Colours): void {
    this.room()?.part?.frame(timestamp, colours);
    if (this.tabs.open !== 'hunt') this.rooms.hunt.part?.follow(colours);
    this.pair.part?.follow(colours);
    (this.owner.ui.chosen.size > 0 ? this.parts.unasked(this.menus) : this.menus.part)?.follow();
  }

  /** What the tab that is open shows, if it is a room of its own. */
  private room(): Lazy<TabView> | undefined {
    return (this.rooms as Partial<Record<Tab, Lazy<TabView>>>)[this.tabs.open];
  }

  /** A browser that prints waits for nothing: what puts the moment on paper is fetched while nobody waits for anything else. */
  readonly prepare = async (): Promise<void> => {
    await ahead();
    if (this.disposed) return;
    void this.paper.want();
    if (this.owner.ownsPage) void import('../storage/offline/register').then(({ keepForLater }) => keepForLater(), this.parts.reportIfBug);
  };

  dispose(): void {
    this.disposed = true;
    this.paper.part?.dispose();
    this.pair.part?.close();
    for (const room of Object.values(this.rooms)) room.part?.dispose();
  }

  render(): TemplateResult {
    const { owner } = this;
    const { ui, live } = owner;
    const clock = {
      timeUs: live?.cluster.timeUs ?? 0,
      speed: owner.speed,
      slowed: live?.player.slowed ?? false,
      reachedSpeed: live?.player.reachedSpeed ?? 0,
    };
    const { oldVoters = 0, voters = 0, seen = { snapshot: false, read: false } } = owner.stage?.scene ?? {};
    const joint = oldVoters > 0 ? WORDS.twoMajorities(oldVoters, voters) : '';
    const look = ui.presenting ? 'presenting' : owner.look;
    const full = look === 'full';
    return html`
      <div class=${`page ${look}${live ? ' live' : ''}`} part="page">
        ${!full ? html`<div class="unseen"><slot name="title">${WORDS.title}</slot></div>` : topBar(ui, { servers: owner.serverCount, seed: owner.seed, options: owner.options, theme: owner.themeName }, this.scenes.button(owner.sceneTitle), {
          servers: (servers) => this.renew({ servers }),
          seed: (seed) => this.renew({ seed }),
          theme: () => owner.setAttribute('theme', { auto: 'light', light: 'dark', dark: 'auto' }[owner.themeName]),
        })}
        ${!full || this.hintIsOver ? nothing : (this.hint.part?.bar() ?? nothing)}
        <div class="stage" part="stage">
          ${legend(this.coarse.matches, ui.notice, ui.news, joint, { preVote: owner.options.pre_vote ?? false, ...seen })} ${live || owner.failed ? nothing : owner.picture ? html`<img class="poster" part="poster" alt="" src=${owner.picture} />` : html`<p class="loading">${WORDS.loading}</p>`}
          ${owner.failed ? failure(owner.failed, owner.failureReport ? () => this.copy(() => owner.failureReport) : undefined) : nothing}
        </div>
        ${this.broken() ?? (full ? selectionBar(ui, this.answers.latest, (value) => this.propose(value)) : nothing)}
        ${full ? this.side() : nothing}
        ${look === 'none' ? nothing : html`<div class="line-place" part="line">${this.lived.line()}</div>`}
        ${full ? controlBar(ui, clock, (speed) => ui.attempt(() => (owner.speed = speed))) : this.bar(look, clock.timeUs)}
      </div>
      <div class="told"><slot></slot></div>
      <p class="unseen" role="status" aria-live="polite">${owner.said}</p>
      ${guard([spokenVersion(), owner.options, this.rules.part], () => rulesSheet(this.rules.part?.ruleSwitches(owner.options, (options) => this.renew({ options: { ...owner.options, ...options } })), () => this.openRules()))}
      ${this.scenes.sheet(owner.sceneTitle)} ${languageSheet((language) => void owner.choose(language))}
      ${ui.targets.length > 0 ? moreSheet(ui) : nothing} ${this.sheets.render()} ${this.lived.branches()}
      <div class="menus"></div>
      <div class="print"></div>
    `;
  }

  /** The bar where there is little else. */
  private bar(look: LayoutMode | 'presenting', timeUs: number): TemplateResult | undefined {
    const { owner } = this;
    const bars = this.parts.unasked(this.bars);
    if (look === 'presenting') return bars?.presenterBar(owner.ui, timeUs);
    bars?.adoptStyles(owner.renderRoot);
    return look === 'slim' ? bars?.slimBar(owner.ui, timeUs, { fullPage: owner.elsewhere, fragment: () => owner.getState().link }) : undefined;
  }

  private broken(): TemplateResult | undefined {
    const { violation, live } = this.owner;
    const copy = (): void => this.copy(() => JSON.stringify(live?.cluster.scenario(), null, 1));
    return violation ? this.parts.unasked(this.violation)?.violationCard(violation, () => this.tabs.show('checks'), copy) : undefined;
  }

  private side(): TemplateResult {
    const { ui } = this.owner;
    const [server] = ui.targets;
    return html`<div class="side" part="side">
      <section class="panel top" aria-label=${WORDS.panels.logs}>
        <h2 class="head">${WORDS.panels.logs}</h2>
        <div class="logs-place"></div>
      </section>
      <section class="panel" aria-label=${WORDS.panels.events}>
        ${this.tabs.render(server?.id ?? 0)}
        <div id="tab-panel" role="tabpanel" tabindex="0" aria-labelledby=${`tab-${this.tabs.open}`} @click=${this.reasons.follow} @keydown=${rove}>
          ${this.tabs.open === 'events'
            ? (this.reasons.panel(this.lived.number) ?? guard([spokenVersion(), this.events.version, ui.choice], () => this.events.render(ui.chosen, this.eventLines.part?.renderLines)))
            : this.tabs.open === 'server'
              ? this.server()
              : html`<div class="room"></div>`}
        </div>
      </section>
    </div>`;
  }

  private server(): TemplateResult | typeof nothing {
    const { ui } = this.owner;
    const part = this.state.get();
    if (ui.targets.length === 0) return html`<p class="quiet">${WORDS.server.none}</p>`;
    return part && this.held ? part.statePanel(this.held, ui.entry, ui) : nothing;
  }

  /** A press on the stage that may ask for a menu. */
  reached(event: Event): void {
    const { target, type } = event;
    if (type === 'contextmenu') event.preventDefault();
    void this.menus.want().then((menus) => menus?.on(event as PointerEvent, target as HTMLElement));
  }

  reveal(what: Revealed): void {
    if (what === 'menu') void this.menus.want().then((menus) => menus?.openChosen());
    else if (what === 'faults') this.dials(0, 0);
    else if (what === 'hunt') this.hunt();
    else void this.pair.want().then((pair) => pair?.show(what === 'pair' ? undefined : what));
  }

  private dials(from: number, to: number): void {
    this.owner.ui.presenting = false;
    this.tabs.goTo('faults');
    void this.rooms.faults.want().then((faults) => faults?.dial(from, to));
  }

  /** The search for a violation takes its tab, with what is switched off at present. */
  private hunt(): void {
    const { ui, renderRoot } = this.owner;
    ui.presenting = false;
    ui.sheet = null;
    this.tabs.hunts = true;
    renderRoot.querySelector<HTMLElement>('#rules:popover-open')?.hidePopover();
    this.tabs.show('hunt');
    void this.rooms.hunt.want().then((hunt) => hunt?.enter());
  }

  private edits(server: number): void {
    const { ui } = this.owner;
    ui.presenting = false;
    if (ui.chosen.size !== 1 || !ui.chosen.has(server)) ui.choose(server, false);
    this.tabs.show('server');
    this.editing = true;
    void this.state.want();
  }

  /** Another tab opens, or the same again. */
  private turn(to: Tab): void {
    if (to !== this.tabs.open) this.room()?.part?.hide();
    this.editing = false;
    this.owner.invalidate();
  }

  /** What the views with a script of their own know of the playground. */
  private host(): LogHost & TabViewHost {
    const { owner } = this;
    const { reasons, tabs } = this;
    return {
      get live() {
        return owner.live;
      },
      get stage() {
        return owner.stage;
      },
      get playing() {
        return owner.playing;
      },
      get violation() {
        return owner.violation;
      },
      get entry() {
        return owner.ui.entry;
      },
      get reasons() {
        return reasons.open;
      },
      chosen: owner.ui.chosen,
      choose: (server, add) => owner.ui.choose(server, add),
      chooseEntry: (entry) => owner.ui.chooseEntry(entry),
      whyCommitted: (index) => reasons.ask(() => owner.whyCommitted(index)),
      whyHeld: (server, index) => reasons.askAbout({ about: 'entry', server, index }),
      goTo: (us) => void owner.ui.attempt(() => owner.seek((owner.live?.within(us) ?? us) / 1000)),
      goToEvent: (us, number) => void owner.ui.attempt(() => owner.goTo(us, number)),
      showReasons: () => tabs.goTo('events'),
      closeReasons: () => reasons.close(),
      say: (text) => owner.say(text),
      repaint: () => owner.repaint(),
    };
  }

  private renew(scenario: Partial<Scenario>): void {
    this.owner.ui.attempt(() => this.owner.reset(scenario));
  }

  private propose(value: string): boolean {
    const { ui } = this.owner;
    const refusal = proposalRefusal(ui);
    if (refusal !== null) {
      ui.tell(refusal);
      return false;
    }
    return ui.attempt(() => this.owner.propose(value, ui.targets[0]?.id));
  }

  private endHint(): void {
    this.hintIsOver = true;
    this.owner.invalidate();
  }

  /** What would move all else if it came after that: there is something to wait for where it is needed. */
  first(): Promise<unknown> | undefined {
    const { look, ownsPage } = this.owner;
    if (look !== 'full') return this.bars.want();
    return ownsPage && location.hash === '' && isFirstVisit(() => localStorage) ? this.hint.want() : undefined;
  }

  // ---- what comes and goes by sheets that are late ----

  addressed(hash: string): void {
    this.sheets.addressed(hash);
  }

  liveTo(place: Place): void {
    this.sheets.liveTo(place);
  }

  dropped(file: File): void {
    this.sheets.dropped(file);
  }

  copyLink(): void {
    this.sheets.copyLink();
  }

  print(): void {
    this.sheets.close();
    // What lies open is closed by then.
    void this.paper.want().then(() => requestAnimationFrame(() => window.print()));
  }

  /** Switches that come only now take the focus as those do that are there when the sheet opens. */
  private openRules(): void {
    if (this.rules.part) return;
    void this.rules.want().then(() =>
      requestAnimationFrame(() => {
        const first = this.owner.renderRoot.querySelector<HTMLElement>('#rules:popover-open [autofocus]');
        if (first && !first.closest('[popover]')?.matches(':focus-within')) first.focus();
      }),
    );
  }

  private missing(why: string): void {
    const room = this.room();
    if ((room && !room.part) || (this.tabs.open === 'server' && !this.state.part)) this.tabs.show('events');
    this.owner.ui.sheet = null;
    this.owner.ui.tell(why);
  }

  copy(text: () => string | undefined): void {
    void copyText(text() ?? '').then(
      () => this.owner.ui.tell(WORDS.panic.copied),
      () => this.owner.ui.tell(WORDS.notCopied),
    );
  }
}
