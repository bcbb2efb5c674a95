/** Browsers that lack a feature, and the habits of phones. tour.spec.ts runs Firefox and WebKit themselves. */
import type { Page } from '@playwright/test';
import { expect, Playground, type RaftPlayground, test } from '../page';

const PAGES = ['./', 'embed.html'];

async function expectOnly(page: Page, sentence: string): Promise<void> {
  const host = page.locator('raft-playground');
  await expect(host.getByRole('alert').locator('p')).toHaveText(sentence);
  await expect(host.getByRole('button')).toHaveCount(0);
  expect(await host.evaluate((element: RaftPlayground) => element.ready.catch(() => 'rejected'))).toBe('rejected');
}

test('without WebAssembly the page says that it is switched off', async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(globalThis, 'WebAssembly'));
  for (const path of PAGES) {
    await page.goto(path);
    await expectOnly(page, 'This browser has WebAssembly switched off: switch it on, or use another browser.');
  }
});

test('a browser without popovers is told the oldest versions, in its language', async ({ page }) => {
  await page.addInitScript(() => (CSS.supports = (condition: string) => !condition.includes('popover')));
  await page.goto('./?lang=zh');
  await expectOnly(page, '浏览器版本过旧，请使用 Chrome 114、Firefox 125、Safari 17 或更新的版本。');
});

test.describe('with a clipboard', () => {
  test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

  test('Y copies without ClipboardItem, as in Firefox 125', async ({ playground, page }) => {
    await page.evaluate(() => Reflect.deleteProperty(globalThis, 'ClipboardItem'));
    await playground.press('y');
    await expect(playground.notice).toContainText('Link copied');
    expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(page.url());
  });
});

test('the file picker opens within the key press, as WebKit requires', async ({ playground, page }) => {
  const during = await page.evaluateHandle(() => {
    const events: (string | undefined)[] = [];
    HTMLInputElement.prototype.click = () => void events.push(window.event?.type);
    return events;
  });
  await playground.press('O');
  await expect.poll(() => during.jsonValue()).toEqual(['keydown']);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('fields have text of 16 px, so that iOS does not zoom into them', async ({ page }) => {
    await page.goto('./');
    const playground = new Playground(page);
    await playground.ready();
    const { host } = playground;
    await playground.openDetails();
    await host.locator('#tab-faults').tap();
    await expect(host.locator('.faults select').first()).toBeAttached();
    await host.locator('[data-part="details"]').tap();
    await host.locator('[data-part="rules"]').tap();
    await expect(host.locator('input[name="seed"]')).toBeVisible();
    const sizes = await host
      .locator('input, select, textarea')
      .evaluateAll((fields) => fields.map((field) => parseFloat(getComputedStyle(field).fontSize)));
    expect(Math.min(...sizes)).toBeGreaterThanOrEqual(16);
  });
});
