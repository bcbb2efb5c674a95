/** The frame of Details, with its tabs. Their content comes with the second script. */

import { html, type TemplateResult } from 'lit';
import type { UiController } from '../controller/ui-controller';
import { WORDS } from '../i18n/format';
import { notLoaded } from '../ui/not-loaded';
import { Details } from './details';
import type { SecondScript } from './second-script';
import { type Tab, Tabs } from './tabs';

export class SidePanel {
  readonly tabs: Tabs;
  readonly details: Details;

  constructor(
    private readonly ui: UiController,
    private readonly second: () => SecondScript,
  ) {
    this.details = new Details(ui);
    this.tabs = new Tabs(
      () => ui.renderRoot,
      (tab) => this.turnTo(tab),
    );
    ui.subscribe({ showTab: (tab) => this.tabs.show(tab), focusTab: (tab) => this.tabs.goTo(tab) });
  }

  /** A new run has begun. */
  forget(): void {
    this.ui.lastRead.forget();
    this.second().panels?.tabViews?.forget();
    if (this.tabs.open === (this.ui.recording?.fileTab ? 'hunt' : 'file')) this.tabs.show('events');
  }

  /** `logs` stand above the tabs, where the panel has a column. */
  render(eventCount: number, story: unknown, logs: unknown): TemplateResult {
    const { ui } = this;
    const views = this.second().panels?.tabViews;
    const [server] = ui.targets;
    return html`<div class="side" part="side">
      <h2 class="unseen">${WORDS.controls.details}</h2>
      <div class="story-place">${story}</div>
      ${logs}
      <section class="panel" aria-label=${WORDS.panels.events}>
        ${this.tabs.render(server?.id ?? 0, ui.recording?.fileTab)}
        <div id="tab-panel" role="tabpanel" tabindex="0" aria-labelledby=${`tab-${this.tabs.open}`} @click=${views?.click} @keydown=${views?.keydown}>
          ${views ? views.render(eventCount) : this.placeholder()}
        </div>
      </section>
    </div>`;
  }

  private placeholder(): TemplateResult | undefined {
    const { failure } = this.second();
    if (!failure) return html`<p class="quiet">${WORDS.arriving}</p>`;
    // While the page's own message is open, that says it.
    return this.ui.failedDownload ? undefined : notLoaded(failure);
  }

  private turnTo(tab: Tab): void {
    this.second().panels?.tabViews?.turnTo(tab);
    this.details.open();
    this.ui.emit('tabShown');
  }
}
