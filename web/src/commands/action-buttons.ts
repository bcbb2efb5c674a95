import { html, type TemplateResult } from 'lit';
import { action, keyText } from './actions';
import { WORDS } from '../i18n/format';
import { loadedTexts } from '../i18n/registry';
import { hang } from '../ui/popover';
import type { UiController } from '../controller/ui-controller';

/** A button for an action: greyed with its reason where it would change nothing, but never out of reach. Its tooltip is its name until the descriptions are loaded. */
export function actionButton(ui: UiController, id: string, look = '', text?: unknown): TemplateResult {
  const it = action(id);
  const refusal = it.refusal(ui);
  const [key = ''] = it.keys;
  const name = it.label(ui);
  return html`<button
    type="button"
    class=${look}
    data-action=${id}
    aria-disabled=${refusal === null ? 'false' : 'true'}
    title=${refusal ?? `${loadedTexts('actionHelp')?.[it.id] ?? name} (${keyText(key)})`}
  >
    ${text ?? name}
  </button>`;
}

/** Opens the menu of the selected servers, also while the card of a message is open. */
export const moreButton = (ui: UiController): TemplateResult =>
  html`<button type="button" data-part="more" aria-haspopup="menu" title=${WORDS.deck.moreAbout} @click=${() => ui.emit('openMenu', 0)}>${WORDS.deck.more}</button>`;

/** The button that opens the popover with this id. */
export const popoverButton = (id: string, look: string, text: unknown, about: string): TemplateResult =>
  html`<button type="button" class=${look} data-part=${id} popovertarget=${id} title=${about}>${text}</button>`;

/** A popover whose content `load` fetches when it opens. It closes if that fails. */
export function lazyPopover(id: string, name: string, widthPx: number, content: unknown, load: () => Promise<boolean>): TemplateResult {
  const toggle = (event: ToggleEvent): void => {
    const popover = event.currentTarget as HTMLElement;
    if (event.newState === 'open') void load().then((isThere) => isThere || popover.hidePopover());
    // After `load`, which may reveal the button.
    hangs(widthPx)(event);
  };
  return html`<div id=${id} class=${id === 'rules' ? id : 'more'} popover role="group" aria-label=${name} @beforetoggle=${toggle}>${content}</div>`;
}

function opener(sheet: HTMLElement): HTMLElement | null {
  return (sheet.getRootNode() as ParentNode).querySelector<HTMLElement>(`[popovertarget="${sheet.id}"]`);
}

/** A sheet hangs from the button that names it, and the focus goes back there. */
export const hangs =
  (width: number) =>
  (event: ToggleEvent): void => {
    const sheet = event.currentTarget as HTMLElement;
    const button = opener(sheet);
    if (!button) return;
    if (event.newState === 'open') hang(sheet, button, width);
    else if (sheet.matches(':focus-within')) button.focus();
  };
