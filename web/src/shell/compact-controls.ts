/** The bar of an element that shows little more than its stage. */

import { html, nothing, type TemplateResult } from 'lit';
import { action } from '../commands/actions';
import { FRAGMENT_CHARACTERS_MAX } from '../storage/parse-link';
import { BAR } from '../i18n/en/embed';
import { adopt } from '../ui/adopt-styles';
import styles from '../styles/compact-controls.css';
import { controlBar, icon, jumpButtons } from './controls';
import { actionButton, moreButton } from '../commands/action-buttons';
import type { UiController } from '../controller/ui-controller';

/** A sign in the place of a name that is heard. */
const signed = (ui: UiController, id: string, sign: string): TemplateResult => actionButton(ui, id, 'plain sign', icon(sign, action(id).label(ui)));

/** The bar of an element that does not show all its panels. */
export function compactBar(ui: UiController, line: unknown): unknown {
  adopt(ui.renderRoot, styles);
  return [loneMore(ui), ui.layoutMode === 'slim' ? slimBar(ui, line) : lonePlay(ui)];
}

/** Without a selection bar, "More" stands in the stage's corner. */
function loneMore(ui: UiController): TemplateResult | undefined {
  const hasMenu = ui.chosen.size > 0 && !ui.lesson && !ui.recording?.refusal('menu');
  return hasMenu ? html`<div class="lone-more">${moreButton(ui)}</div>` : undefined;
}

function lonePlay(ui: UiController): TemplateResult | undefined {
  // What moves by itself needs a way to pause it (WCAG 2.2.2), and with reduced motion a way to start it.
  return ui.element.hasAttribute('autoplay') ? html`<div class="lone-play" part="play">${signed(ui, 'play', ui.playing ? '❚❚' : '▶')}</div>` : undefined;
}

/** A loop has no × that removes it. A lesson has Heal in its selection bar. */
const offersHeal = (ui: UiController): boolean => ui.anyCut && !ui.lesson && !ui.element.hasAttribute('readonly') && !ui.recording?.refusal('heal');

/** What a reader needs who looks at a run in between: time, what is chosen, and the way to the full page. */
function slimBar(ui: UiController, line: unknown): TemplateResult {
  // The address is made when it is asked for: it holds the whole run.
  const leave = (event: Event): void => {
    const link = event.currentTarget as HTMLAnchorElement;
    const fragment = ui.linkFragment();
    link.href = new URL(fragment.length <= FRAGMENT_CHARACTERS_MAX ? fragment : '#', new URL(ui.elsewhere ?? '', document.baseURI)).href;
  };
  return controlBar(ui, line, html`${jumpButtons(ui)} ${ui.recording?.barEnd?.()}
    ${offersHeal(ui) ? actionButton(ui, 'heal', 'heal') : nothing}
    ${ui.elsewhere === null || ui.recording
      ? nothing
      : html`<a class="remix" part="remix" href=${ui.elsewhere} target="_blank" rel="noopener" title=${BAR.remixTells} @pointerdown=${leave} @focus=${leave} @click=${leave}>
          <span class="word">${BAR.remix}</span> <span aria-hidden="true">↗</span>
        </a>`}`);
}
