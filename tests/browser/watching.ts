/** Observations that do not depend on how fast the machine is. */
import type { Locator } from '@playwright/test';

/** Runs in the page. Returns a list that grows by each new text of the first match in the element's shadow root. */
export function observeTexts({ shadowRoot }: Element, selector: string): string[] {
  if (!shadowRoot) throw new Error('the element has not started');
  const texts: string[] = [];
  const read = (): void => {
    const text = shadowRoot.querySelector(selector)?.textContent.trim();
    if (text && text !== texts.at(-1)) texts.push(text);
  };
  const everything = { subtree: true, childList: true, characterData: true, attributes: true };
  new MutationObserver(read).observe(shadowRoot, everything);
  return texts;
}

/** Records texts that may be replaced before a poll sees them. Returns a function that reads all of them. */
export async function recordTexts(host: Locator, selector: string): Promise<() => Promise<string[]>> {
  const texts = await host.evaluateHandle(observeTexts, selector);
  return () => texts.jsonValue();
}
