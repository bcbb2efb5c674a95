/** What a page load would do for a new place: no open dialog, the scroll position, and the focus. */

import { PLAY_BUTTON } from './focus';
import type { UiController } from './ui-controller';

/** The first of these that is visible takes the focus. */
const STARTS = [
  '.full-page h1',
  '.lesson-now',
  // The focus on an answer would look like a hint.
  '.change-question h3',
  '.story .guide-next',
  '.guide:not(.scene-guide) h2',
  '.bar-place [aria-current="step"]',
  '.bar-place button',
  PLAY_BUTTON,
];

export function closeOverlays(ui: UiController): void {
  ui.sheet = null;
  for (const dialog of ui.renderRoot.querySelectorAll('dialog')) dialog.close();
  for (const popover of ui.renderRoot.querySelectorAll<HTMLElement>('[popover=""]:popover-open')) popover.hidePopover();
}

/** An embedded element never scrolls its host. */
export function scroller({ renderRoot, ownsPage }: UiController): Element | null {
  const page = renderRoot.querySelector('.full-page');
  return !ownsPage || (page && page.scrollHeight > page.clientHeight) ? page : document.scrollingElement;
}

export const focused = ({ renderRoot }: UiController): Element | null => (renderRoot as ShadowRoot).activeElement;

export function focusStart(ui: UiController): void {
  for (const selector of STARTS) {
    const start = ui.renderRoot.querySelector<HTMLElement>(selector);
    if (!start) continue;
    if (start.tabIndex < 0) start.tabIndex = -1;
    start.focus({ preventScroll: true });
    if (focused(ui) === start) return;
  }
}
