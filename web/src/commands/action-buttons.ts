import { html, type TemplateResult } from 'lit';
import { type Action, action, keyText } from './actions';
import { WORDS } from '../i18n/format';
import { hang } from '../ui/popover';
import type { UiController } from '../controller/ui-controller';

const WIDTH_PX = 300;
const ACTIONS = ['join', 'learn', 'leave', 'snapshot', 'read'] as const;

/** A button for an action: greyed with its reason where it would change nothing, but never out of reach. */
export function actionButton(ui: UiController, id: string, look = '', text?: unknown): TemplateResult {
  const it = action(id);
  const refusal = it.refusal(ui);
  const key = it.keys[0];
  const name = it.label(ui);
  return html`<button
    type="button"
    class=${look}
    data-action=${id}
    aria-disabled=${refusal === null ? 'false' : 'true'}
    title=${refusal ?? `${it.tells}${key === undefined ? '' : ` (${keyText(key)})`}`}
  >
    ${text ?? name}
  </button>`;
}

/** Opens what else can be done with the chosen servers. */
export function moreButton(): TemplateResult {
  return html`<button type="button" data-part="more" popovertarget="more" title=${WORDS.deck.moreAbout}>${WORDS.deck.more} <span aria-hidden="true">▾</span></button>`;
}

/** What else can be done with the chosen servers. */
export const moreSheet = (ui: UiController): TemplateResult => actionSheet(ui, 'more', WORDS.deck.moreAbout, ACTIONS.map(action));

/** Actions that hang from the button that names this sheet, each with its key or with the reason why it would change nothing. */
export function actionSheet(ui: UiController, sheet: string, about: string, actions: readonly Action[]): TemplateResult {
  return html`<div id=${sheet} class="more" popover role="group" aria-label=${about} @beforetoggle=${hangs(WIDTH_PX)} @click=${close}>
    ${actions.map((it) => {
      const { id } = it;
      const refusal = it.refusal(ui);
      return html`<button type="button" data-action=${id} aria-disabled=${refusal === null ? 'false' : 'true'} aria-describedby=${`why-${id}`}>
          ${it.label(ui)} <kbd aria-hidden="true">${it.keys.map(keyText).join(' ')}</kbd>
        </button>
        <p class="quiet" id=${`why-${id}`}>${refusal ?? it.tells}</p>`;
    })}
  </div>`;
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

/** What was chosen is done, and the sheet has done its part; what is refused says so where it stands. */
function close(event: Event): void {
  const pressed = (event.target as Element).closest('[data-action]');
  if (pressed?.getAttribute('aria-disabled') === 'false') (event.currentTarget as HTMLElement).hidePopover();
}
