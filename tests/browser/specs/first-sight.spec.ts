/** How the page and a frame come to be seen: what they need is asked for at once, and what comes late moves nothing that stands there. */
import type { Page } from '@playwright/test';
import { expect, type RaftPlayground, test } from '../page';
import { settled } from '../scheduler';

const PHONE = { width: 412, height: 823 };

/** Adds up how far things jumped, as browsers reckon it. */
async function watchShifts(page: Page): Promise<() => Promise<number>> {
  type Shifted = Window & { shifted: number };
  await page.addInitScript(() => {
    const here = window as unknown as Shifted;
    here.shifted = 0;
    new PerformanceObserver((list) => {
      for (const entry of list.getEntries()) here.shifted += (entry as PerformanceEntry & { value: number }).value;
    }).observe({ type: 'layout-shift', buffered: true });
  });
  return () => page.evaluate(() => (window as unknown as Shifted).shifted);
}

/** Parts that come late come later still. */
async function delay(page: Page, name: string): Promise<void> {
  await page.route(`**/${name}-*.js`, async (route) => {
    await new Promise((done) => setTimeout(done, 400));
    await route.continue();
  });
}

const isThere = (page: Page): Promise<void> => page.locator('raft-playground').evaluate((element: RaftPlayground) => element.ready);

test.describe('on a phone', () => {
  test.use({ viewport: PHONE });

  test.describe('for the first time', () => {
    test.use({ visited: false });

    test('the second script comes late, and moves nothing', async ({ page }) => {
      const shifted = await watchShifts(page);
      await delay(page, 'panels');
      await page.goto('./');
      await isThere(page);
      await expect(page.locator('.invitation')).toBeVisible();
      await settled(page);
      expect(await shifted()).toBeLessThan(0.01);
    });

    test('the ring, the table and the headline do not wait for the second script', async ({ page }) => {
      const requested = page.waitForRequest(/panels-\w+\.js$/);
      await page.route('**/panels-*.js', () => undefined);
      await page.goto('./', { waitUntil: 'commit' });
      await requested;
      await expect.poll(() => page.locator('raft-playground').evaluate((element: RaftPlayground) => element.time)).toBeGreaterThan(0);
      for (const part of ['.hit-server', '.logs-place > *', '.caption-text']) await expect(page.locator(part).first()).toBeVisible();
    });
  });

  test('a frame has its own look from the beginning', async ({ page }) => {
    const shifted = await watchShifts(page);
    await delay(page, 'panels');
    await page.goto('embed.html?scenario=figure-8');
    await isThere(page);
    await expect(page.locator('raft-playground .controls')).toBeVisible();
    await settled(page);
    expect(await shifted()).toBeLessThan(0.01);
  });
});

for (const [name, path] of [
  ['the page', './'],
  ['a frame', 'embed.html'],
] as const) {
  test(`${name} names what it opens with, and nothing is fetched twice`, async ({ page }) => {
    const asked: string[] = [];
    page.on('request', (request) => asked.push(request.url()));
    await page.goto(path);
    await isThere(page);
    const named = await page.evaluate(() => [...document.querySelectorAll<HTMLLinkElement>('link[rel$="preload"]')].map(({ href }) => href));
    expect(named.some((address) => address.endsWith('.js'))).toBe(true);
    for (const address of named) expect(asked.filter((it) => it === address)).toHaveLength(1);
    // The browser would complain later of a preload that nothing uses. The element is ready, so it has used the engine's.
    await expect(page.locator('link[rel="preload"]:not([href$=".wasm"])')).toHaveCount(0);
  });
}
