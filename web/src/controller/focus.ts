/** Moves the focus after the page has changed, because the pressed button is often gone by then. */

import type { UiController } from './ui-controller';

export const PLAY_BUTTON = '.controls [data-action="play"]';

export async function focusPart({ element, renderRoot }: UiController, selector: string): Promise<void> {
  element.requestUpdate();
  await element.updateComplete;
  renderRoot.querySelector<HTMLElement>(selector)?.focus({ preventScroll: true });
}

export const focusPlay = (ui: UiController): void => void focusPart(ui, PLAY_BUTTON);
