import { html, nothing, type TemplateResult } from 'lit';
import { WORDS } from '../i18n/format';

export type ViewTab = 'diagram' | 'checks' | 'clients' | 'faults' | 'hunt';
export type Tab = 'events' | 'server' | 'file' | ViewTab;

/** The tabs beside the stage: which one is open, and the row of their names. */
export class Tabs {
  open: Tab = 'events';
  /** The tab of the search for a violation is there once somebody has asked for it. */
  hunts = false;

  constructor(
    private readonly root: () => ParentNode,
    /** Another one opens, or the same again. */
    private readonly opens: (tab: Tab) => void,
  ) {}

  show(tab: Tab): void {
    this.opens(tab);
    // All tabs share the box that scrolls.
    if (tab !== this.open) this.root().querySelector('#tab-panel')?.parentElement?.scrollTo(0, 0);
    this.open = tab;
  }

  /** Shows a tab, and puts the focus there. */
  goTo(tab: Tab): void {
    this.show(tab);
    this.root().querySelector<HTMLElement>(`#tab-${tab}`)?.focus();
  }

  /** The row of names; a chosen server has the name of its tab. */
  render(server: number, file: string | undefined): TemplateResult {
    const names = WORDS.panels;
    const selected = this.open;
    const tab = (name: Tab, text: string): TemplateResult => html`<button
      type="button"
      role="tab"
      id=${`tab-${name}`}
      aria-selected=${selected === name ? 'true' : 'false'}
      aria-controls="tab-panel"
      tabindex=${selected === name ? 0 : -1}
      @click=${() => this.show(name)}
      @keydown=${(event: KeyboardEvent) => this.press(event)}
    >
      ${text}
    </button>`;
    return html`<div class="tabs" role="tablist">
      ${tab('events', names.events)} ${tab('server', server > 0 ? `S${server}` : names.server)} ${tab('diagram', names.diagram)}
      ${tab('checks', names.checks)} ${tab('clients', names.clients)} ${tab('faults', names.faults)}
      ${file ? tab('file', file) : this.hunts ? tab('hunt', names.hunt) : nothing}
    </div>`;
  }

  private press(event: KeyboardEvent): void {
    if (event.key !== 'ArrowLeft' && event.key !== 'ArrowRight') return;
    const tabs = [...this.root().querySelectorAll<HTMLElement>('.tabs [role="tab"]')];
    const by = event.key === 'ArrowRight' ? 1 : tabs.length - 1;
    const next = tabs[(tabs.indexOf(event.target as HTMLElement) + by) % tabs.length];
    next?.click();
    next?.focus();
    event.preventDefault();
  }
}
