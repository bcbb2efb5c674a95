/** The content of the page's three menus: the main menu, "Go to", and "More" in the selection bar. */

import { html, nothing, type TemplateResult } from 'lit';
import { action, keyText } from '../commands/actions';
import { openByButton } from '../controller/open-feature';
import type { UiController } from '../controller/ui-controller';
import { loadErrorText } from '../engine/load-error';
import { SPEED } from '../engine/player';
import { sliderToSpeed, speedToSlider } from './speed-slider';
import { ACTION_HELP } from '../i18n/en/action-help';
import { PAGE_MENUS } from '../i18n/en/page-menus';
import { speedText } from '../i18n/format';
import { type Language, LANGUAGES, speakLanguage, spokenLanguage } from '../i18n/languages';
import { remember } from '../i18n/remember-language';
import styles from '../styles/page-menus.css';
import { adopt } from '../ui/adopt-styles';
import { themeName } from '../ui/theme-name';
import { bookmarkList } from '../views/timeline/bookmarks';
import type { TimelineState } from '../views/timeline/timeline';

const NEXT_THEME = { auto: 'light', light: 'dark', dark: 'auto' } as const;
const JUMPS = ['election', 'commit', 'input'].flatMap((kind) => [`previous-${kind}`, `next-${kind}`]);
const SERVER_ACTIONS = ['join', 'learn', 'leave', 'snapshot', 'read'];
/** The calm page's selection bar may lack these. */
const BAR_ACTIONS = ['timeout', 'transfer', 'part'];
const CLUSTER_ACTIONS = ['read', 'add-server'];

export class PageMenus {
  constructor(private readonly ui: UiController) {
    adopt(ui.renderRoot, styles);
  }

  main(): TemplateResult {
    const { ui } = this;
    const ownRaft = ui.ownsPage
      ? html`<button type="button" data-part="own" @click=${() => ui.emit('offerOwnRaft')}>${PAGE_MENUS.own}</button>`
      : html`${this.item('open-trace')}
          <button type="button" data-part="own-raft" @click=${() => openByButton(ui, 'go')}>${PAGE_MENUS.ownRaft}</button>`;
    const hasSolver = ui.features.some(({ name, load }) => name === 'solver' && load);
    const solver = hasSolver
      ? html`<button type="button" data-part="solver" @click=${() => openByButton(ui, 'solver')}>${PAGE_MENUS.solver}</button>`
      : nothing;
    return html`<div class="items" @click=${closesMenu}>
        ${['search', 'share', 'present'].map(this.item)} ${ui.ownsPage ? this.waysToLearn() : nothing} ${ownRaft} ${solver} ${this.item('help')}
      </div>
      <div class="items" id="languages" role="group" aria-label=${PAGE_MENUS.language} @click=${closesMenu}>
        ${LANGUAGES.map(this.language)}
      </div>
      <div class="items">
        <button type="button" data-part="theme" @click=${() => ui.element.setAttribute('theme', NEXT_THEME[themeName(ui.element)])}>${PAGE_MENUS.theme[themeName(ui.element)]}</button>
      </div>`;
  }

  /** "Step back" leaves the menu open, so that it can be repeated. */
  goTo(timeline: TimelineState | undefined): TemplateResult {
    return html`${this.speed()}
      <div class="items pairs">${this.item('step-back')} <span @click=${closesMenu}>${this.item('reset')}</span></div>
      <div class="items pairs" @click=${closesMenu}>${JUMPS.map(this.item)}</div>
      ${timeline ? bookmarkList(this.ui, timeline) : nothing}`;
  }

  /** Each action stands above its description, or above the reason why it would change nothing. */
  more(calm: boolean): TemplateResult {
    const { ui } = this;
    const described = (id: string): TemplateResult => {
      const it = action(id);
      return html`${this.button(id, `why-${id}`)}<p class="quiet" id="why-${id}">${it.refusal(ui) ?? ACTION_HELP[it.id]}</p>`;
    };
    // In a lesson, the selection bar itself has the cluster's actions.
    const ofServer = calm ? [...BAR_ACTIONS, ...SERVER_ACTIONS] : SERVER_ACTIONS;
    const ids = ui.targets.length > 0 ? ofServer : ui.lesson ? [] : CLUSTER_ACTIONS;
    return html`<div @click=${closesMenu}>${ids.map(described)}</div>`;
  }

  /** The card that offers the tour and the essay is not always shown. */
  private waysToLearn(): TemplateResult {
    const { ui } = this;
    const essay = ui.element.querySelector<HTMLAnchorElement>(`a[slot="essay"]:lang(${spokenLanguage().tag})`);
    return html`<button type="button" data-part="introduction" @click=${() => ui.emit('openScene', 'introduction')}>${PAGE_MENUS.tour}</button>
      ${essay ? html`<a href=${essay.href}>${essay.textContent}</a>` : nothing}
      <button type="button" data-part="build" @click=${() => ui.emit('openAddress', '#build=')}>${PAGE_MENUS.build}</button>`;
  }

  private readonly item = (id: string): TemplateResult => this.button(id);

  private button(id: string, description?: string): TemplateResult {
    const it = action(id);
    const refusal = it.refusal(this.ui);
    return html`<button type="button" data-action=${id} aria-disabled=${refusal !== null} aria-describedby=${description ?? nothing} title=${description ? nothing : (refusal ?? ACTION_HELP[it.id])}>
      ${it.label(this.ui)} <kbd aria-hidden="true">${keyText(it.keys[0] ?? '')}</kbd>
    </button>`;
  }

  private readonly language = (language: Language): TemplateResult =>
    html`<button type="button" lang=${language.tag} data-language=${language.tag} aria-current=${language === spokenLanguage()} @click=${() => chooseLanguage(this.ui, language)}>${language.name}</button>`;

  private speed(): TemplateResult {
    const { ui } = this;
    const min = ui.live?.player.minSpeed ?? SPEED.min;
    const change = ({ target }: Event): boolean =>
      ui.attempt(() => (ui.speed = sliderToSpeed((target as HTMLInputElement).valueAsNumber, min)));
    return html`<label class="speed">
      ${PAGE_MENUS.speed}
      <input type="range" name="speed" min="0" max="1000" step="1" .value=${String(speedToSlider(ui.speed, min))} aria-valuetext=${speedText(ui.speed)} @input=${change} />
    </label>`;
  }
}

/** It runs before the item's own handler, so a dialog that the item opens returns the focus to the menu's button. */
const closesMenu = {
  capture: true,
  handleEvent({ target }: Event): void {
    const button = (target as Element).closest('button:not([aria-disabled="true"])');
    button?.closest<HTMLElement>(':popover-open')?.hidePopover();
  },
};

/** Changes the language. The standalone page also stores it. */
async function chooseLanguage(ui: UiController, language: Language): Promise<void> {
  const why = await speakLanguage(language, true);
  if (why) return ui.showError(why, () => loadErrorText(language.name, why));
  ui.element.lang = spokenLanguage().tag;
  if (!ui.ownsPage) return;
  remember(() => localStorage, language.tag);
  const address = new URL(location.href);
  if (!address.searchParams.has('lang')) return;
  // It would come back with the next visit.
  address.searchParams.delete('lang');
  history.replaceState(history.state, '', address);
}
