import { html, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { actionButton } from '../commands/action-buttons';
import type { UiController } from '../controller/ui-controller';
import { LIMITS } from '../engine/frame-layout';
import { SWITCHES } from '../i18n/en/setup';
import { WORDS } from '../i18n/format';
import { spokenVersion } from '../i18n/registry';
import barStyles from '../styles/dialog-bar.css';
import styles from '../styles/rules.css';
import { adopt } from '../ui/adopt-styles';
import { OptionComparison } from '../views/compare/option-comparison';
import { ruleSwitches } from './rule-switches';

/** Each has a button. The field beside them takes any other number. */
const USUAL_SERVERS = [3, 5, 7, 9];

/** The content of the Setup popover: servers, seed, options and rules. */
export class Setup {
  readonly comparison: OptionComparison;

  constructor(private readonly ui: UiController) {
    this.comparison = new OptionComparison(ui);
    for (const sheet of [barStyles, styles]) adopt(ui.renderRoot, sheet);
  }

  render(): unknown {
    const { ui } = this;
    const state = [spokenVersion(), ui.live?.runs, ui.serversAtStart];
    return guard(state, () => this.content());
  }

  /** Opens the popover at the switches of the rules. */
  async showRules(): Promise<void> {
    const { element, renderRoot } = this.ui;
    element.requestUpdate();
    await element.updateComplete;
    renderRoot.querySelector<HTMLElement>('[data-part="rules"]')?.click();
    const fold = renderRoot.querySelector<HTMLDetailsElement>('[data-part="required-rules"]');
    if (!fold) return;
    fold.open = true;
    fold.querySelector('summary')?.focus();
    fold.scrollIntoView({ block: 'nearest' });
  }

  private content(): TemplateResult {
    const { ui, comparison } = this;
    const refusal = comparison.refusal();
    const compare = (): void => {
      if (refusal === null) this.close();
      ui.run(comparison);
    };
    return html`<div class="help-bar">
        <h2>${WORDS.rules.head}</h2>
        <button type="button" data-part="setup-close" @click=${this.close}>${WORDS.notLoaded.close}</button>
      </div>
      <h3 class="head">${SWITCHES.newRun}</h3>
      <div class="setup-row">${this.runField('servers', ui.serversAtStart, 1)} ${USUAL_SERVERS.map(this.serversButton)}
        ${this.runField('seed', ui.seed, 0)} ${actionButton(ui, 'fresh-seed')}
        <span @click=${this.close}>${actionButton(ui, 'reset')}</span></div>
      <div class="setup-compare">
        <span class="quiet">${SWITCHES.replays}</span>
        <button type="button" data-part="compare-options" aria-disabled=${refusal === null ? 'false' : 'true'} title=${refusal ?? SWITCHES.compareAbout} @click=${compare}>${SWITCHES.compare}</button>
      </div>
      ${ruleSwitches(ui.options, (options) => comparison.change(options))}`;
  }

  private readonly serversButton = (servers: number): TemplateResult => {
    const { ui } = this;
    const choose = (): void => {
      const { playing } = ui;
      this.close();
      if (ui.attempt(() => ui.reset({ servers })) && playing) ui.play();
    };
    return html`<button type="button" data-part="servers" value=${servers} aria-label=${WORDS.deck.servers(servers)} aria-pressed=${servers === ui.serversAtStart} @click=${choose}>${servers}</button>`;
  };

  /** A number that starts a new run. The field returns to the current value if the number is refused. */
  private runField(name: 'servers' | 'seed', value: number, min: number): TemplateResult {
    const change = (event: Event): void => {
      const field = event.target as HTMLInputElement;
      if (!this.ui.attempt(() => this.ui.reset({ [name]: field.valueAsNumber }))) field.value = String(value);
    };
    return html`<label>${SWITCHES[name]} <input type="number" name=${name} min=${min} max=${LIMITS[name]} step="1" .value=${String(value)} @change=${change} /></label>`;
  }

  private readonly close = (): void =>
    this.ui.renderRoot.querySelector<HTMLElement>('#rules:popover-open')?.hidePopover();
}
