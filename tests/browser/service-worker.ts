import type { Page } from '@playwright/test';

/** Presses a key that runs no command, and waits for the service worker, which registers at the first action. */
export async function startServiceWorker(page: Page): Promise<void> {
  await page.keyboard.press('Shift');
  await page.waitForFunction(() => navigator.serviceWorker.controller);
}
