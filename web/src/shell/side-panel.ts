import { html, nothing, type TemplateResult } from 'lit';
import type { Diagram } from '../views/diagram/diagram';
import type { ViolationSearchPanel } from '../views/violation-search/panel';
import type { Session } from '../engine/session';
import type { StateView } from '../views/server/server-state';
import type { Colours } from '../ui/theme';
import { WORDS } from '../i18n/format';
import type { EventList } from '../views/events/event-lines';
import type { Faults } from '../views/faults/fault-drawer';
import type { Lazy } from '../ui/lazy';
import { LazyRegistry } from '../ui/lazy-registry';
import type { Explanation } from '../views/timeline/explanation';
import type { TabView } from '../views/tab-view';
import { Details } from './details';
import { type Tab, Tabs } from './tabs';
import type { UiController } from '../controller/ui-controller';

/** The buttons that ask for an explanation. */
const QUESTIONS = '.ask,[data-asks],[data-why-leader],[data-why-committed]';

/** The panel of Details: the tabs with their views. */
export class SidePanel {
  readonly tabs: Tabs;
  readonly details: Details;
  private readonly explanation: Lazy<Explanation>;
  private events: EventList | undefined;
  private readonly state: Lazy<typeof import('../views/server/panel')>;
  private held: StateView | undefined;
  /** Whether the form that writes a disk is to open with the panel of its server. */
  private editing = false;
  private readonly views: Readonly<Record<'checks' | 'clients', Lazy<TabView>>> & {
    readonly faults: Lazy<Faults>;
    readonly diagram: Lazy<Diagram>;
    readonly hunt: Lazy<ViolationSearchPanel>;
  };

  constructor(
    private readonly ui: UiController,
    parts: LazyRegistry,
    private readonly runViews: Lazy<typeof import('./run-views')>,
  ) {
    this.details = new Details(ui);
    this.tabs = new Tabs(
      () => ui.renderRoot,
      (tab) => this.turn(tab),
    );
    this.explanation = parts.late(async () => new (await import('../views/timeline/explanation')).Explanation(ui));
    this.state = parts.late(() => import('../views/server/panel'));
    this.views = {
      diagram: parts.late(async () => new (await import('../views/diagram/diagram')).Diagram(ui)),
      checks: parts.late(async () => new (await import('../views/checks/checks')).Checks(ui)),
      clients: parts.late(async () => new (await import('../views/clients/clients')).Clients(ui)),
      faults: parts.late(async () => new (await import('./menus-and-faults')).Faults(ui)),
      hunt: parts.late(async () => new (await import('../views/violation-search/panel')).ViolationSearchPanel(ui)),
    };
    ui.subscribe({
      explain: (question) => this.withExplanation((it) => it.askAbout(question)),
      explainEvent: (number) => this.withExplanation((it) => it.ask((run) => run.why(number))),
      explainCommit: (index) => this.withExplanation((it) => it.ask((run) => run.whyCommitted(index))),
      showTab: (tab) => this.tabs.show(tab),
      focusTab: (tab) => this.tabs.goTo(tab),
      openFaults: (from, to) => this.openFaults(from, to),
      openViolationSearch: () => this.openViolationSearch(),
      openDiskEditor: (server) => this.openDiskEditor(server),
    });
  }

  /** The diagram, while its tab is open. */
  get diagram(): Diagram | undefined {
    return this.tabs.open === 'diagram' ? this.views.diagram.part : undefined;
  }

  /** A new run has begun. */
  forget(): void {
    this.ui.lastRead.forget();
    this.explanation.part?.close();
    this.events?.clear();
    this.held = undefined;
    if (this.tabs.open === (this.ui.recording?.fileTab ? 'hunt' : 'file')) this.tabs.show('events');
  }

  /** Another language is spoken: what was made of texts is made anew, and stands where it stood. */
  onLanguageChange(): void {
    this.events?.clear();
    // A search goes on.
    const { hunt, ...views } = this.views;
    hunt.part?.onLanguageChange();
    for (const view of Object.values(views)) view.part?.dispose();
    for (const part of Object.values(views)) part.again();
  }

  refreshEvents({ cluster }: Session): void {
    const lines = cluster.eventCount > 0 || this.events ? this.runViews.part?.eventLines : undefined;
    if (!lines) return;
    lines.adoptStyles(this.ui.renderRoot);
    this.events ??= new lines.EventList(
      () => this.ui.invalidate(),
      (record) => this.ui.lastRead.hear(record),
    );
    // Before it was asked, nobody waits for an answer.
    if (cluster.eventCount < this.events.upTo) this.ui.lastRead.forget();
    // While time runs, a list that nobody sees waits, unless an answer is to be heard.
    const seen = this.tabs.open === 'events' || !this.ui.playing || this.ui.lastRead.waits;
    if (seen) this.events.catchUp(cluster, !this.ui.playing, lines.sentence);
    if (this.events.root.isConnected) this.events.draw(this.ui.chosen, this.ui.live?.cluster.elapsedText);
  }

  refreshServer(live: Session): void {
    this.held = this.read(live);
  }

  private read({ cluster }: Session): StateView | undefined {
    const { ui } = this;
    const { serverCount, options } = ui;
    const [server] = ui.targets;
    return this.tabs.open === 'server' && server
      ? this.state.part?.readState(cluster, server, serverCount, options.lease_reads ?? false)
      : undefined;
  }

  /** Mounts the lazily loaded views after rendering. */
  mount(root: ParentNode): void {
    const place = root.querySelector('.room');
    if (place) this.openView()?.get()?.mount(place);
    this.state.part?.adoptStyles(root);
    if (this.editing && this.state.part?.openEditor(root)) this.editing = false;
  }

  frame(timestamp: number, colours: Colours): void {
    if (!this.ui.recording?.replaces(this.tabs.open)) this.openView()?.part?.frame(timestamp, colours);
    if (this.tabs.open !== 'hunt') this.views.hunt.part?.follow(colours);
  }

  dispose(): void {
    for (const view of Object.values(this.views)) view.part?.dispose();
  }

  /** Returns to the event list if the view of the open tab could not be loaded. */
  leaveUnloadedTab(): void {
    const view = this.openView();
    if ((view && !view.part) || (this.tabs.open === 'server' && !this.state.part)) this.tabs.show('events');
  }

  /** `logs` stand above the tabs, where the panel has a column. */
  render(eventCount: number, story: unknown, logs: unknown): TemplateResult {
    const { ui } = this;
    const [server] = ui.targets;
    return html`<div class="side" part="side">
      <h2 class="unseen">${WORDS.controls.details}</h2>
      <div class="story-place">${story}</div>
      ${logs}
      <section class="panel" aria-label=${WORDS.panels.events}>
        ${this.tabs.render(server?.id ?? 0, ui.recording?.fileTab)}
        <div id="tab-panel" role="tabpanel" tabindex="0" aria-labelledby=${`tab-${this.tabs.open}`} @click=${this.clicked} @keydown=${this.runViews.part?.eventLines.rove}>
          ${this.openTab(eventCount)}
        </div>
      </section>
    </div>`;
  }

  private openTab(eventCount: number): unknown {
    const { open } = this.tabs;
    if (open === 'events') return this.explanation.part?.panel(eventCount) ?? this.eventList();
    return open === 'server' ? this.server() : (this.ui.recording?.tab(open) ?? html`<div class="room"></div>`);
  }

  private eventList(): unknown {
    const { ui, events } = this;
    if (!events?.upTo) return html`<p class="quiet">${ui.playing ? WORDS.events.waiting : WORDS.events.none}</p>`;
    return events.draw(ui.chosen, ui.live?.cluster.elapsedText);
  }

  private server(): TemplateResult | typeof nothing {
    const { ui } = this;
    const part = this.state.get();
    if (ui.targets.length === 0) return html`<p class="quiet">${WORDS.server.none}</p>`;
    return part && this.held ? part.statePanel(this.held, ui.entry, ui) : nothing;
  }

  /** What the tab that is open shows, if it is a room of its own. */
  private openView(): Lazy<TabView> | undefined {
    return (this.views as Partial<Record<Tab, Lazy<TabView>>>)[this.tabs.open];
  }

  private async withExplanation(use: (explanation: Explanation) => void): Promise<void> {
    const explanation = this.explanation.part ?? (await this.explanation.want());
    if (explanation) use(explanation);
  }

  private readonly clicked = (event: Event): void => {
    const button = (event.target as Element).closest('button');
    if (button?.matches(QUESTIONS)) void this.withExplanation((it) => it.follow(button));
    else if (button?.className === 'read')
      this.ui.emit('readMessage', { by: 'event', number: Number(button.closest('li')?.dataset['number']) });
    else if (button?.className === 'when') this.runViews.part?.eventLines.goToLine(this.ui, button);
  };

  private openFaults(from: number, to: number): void {
    this.ui.presenting = false;
    this.tabs.goTo('faults');
    void this.views.faults.want().then((faults) => faults?.dial(from, to));
  }

  /** The search for a violation takes its tab, with what is switched off at present. */
  private openViolationSearch(): void {
    const { ui } = this;
    const { renderRoot } = ui;
    ui.presenting = false;
    ui.sheet = null;
    this.tabs.hunts = true;
    renderRoot.querySelector<HTMLElement>('#rules:popover-open')?.hidePopover();
    this.tabs.show('hunt');
    void this.views.hunt.want().then((hunt) => hunt?.enter());
  }

  private openDiskEditor(server: number): void {
    const { ui } = this;
    ui.presenting = false;
    if (ui.chosen.size !== 1 || !ui.chosen.has(server)) ui.choose(server, false);
    this.tabs.show('server');
    this.editing = true;
    void this.state.want();
  }

  /** Another tab opens, or the same again. */
  private turn(to: Tab): void {
    if (to !== this.tabs.open) this.openView()?.part?.hide();
    // Only these two list the steps that an explanation numbers on the stage.
    if (to !== 'events' && to !== 'diagram') this.explanation.part?.close();
    this.editing = false;
    this.details.open();
    this.ui.emit('tabShown');
  }
}
