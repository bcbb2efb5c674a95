/** The essay, the gallery and the manual without a network, and the keys of the manual's figures. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Page } from '@playwright/test';
import { DIST } from '../dist';
import { expect, test } from '../page';
import { freePort, withServer } from '../server-process';

const ROOT = resolve(import.meta.dirname, '../../..');
const XTASK = process.env['RAFT_XTASK'] ? `"${process.env['RAFT_XTASK']}"` : 'cargo xtask';
const CHAPTER = 'manual/docs/figures.html';

test.use({ serviceWorkers: 'allow' });

/** Serves a folder during `work`. Returns its address, at which nothing answers any more. */
async function whileServed(folder: string, work: (site: string) => Promise<void>): Promise<string> {
  const port = await freePort();
  await withServer(`${XTASK} serve --port ${port} --dir "${folder}"`, { cwd: ROOT }, port, work);
  return `http://127.0.0.1:${port}/`;
}

/** The files that the page has used and that are not cached yet. Every page here needs the figures' engine. */
function uncachedFiles(page: Page): Promise<string[]> {
  return page.evaluate(async () => {
    const [name] = await caches.keys();
    const cached = name ? await (await caches.open(name)).keys() : [];
    const used = performance.getEntriesByType('resource').map((file) => file.name);
    const needed = [...used, location.pathname.replace(/\.html$/, ''), '_figure_bg-'];
    return needed.filter((part) => !cached.some(({ url }) => url.includes(part)));
  });
}

async function expectToOpenOffline(page: Page, folder: string, path: string): Promise<void> {
  const site = await whileServed(folder, async (site) => {
    await page.goto(site + path);
    await expect.poll(() => uncachedFiles(page)).toEqual([]);
    await page.goto('about:blank');
  });
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
  await page.goto(`${site}${path}?from=bookmark`);
  const figure = page.locator('raft-figure[controls="steps"]').first();
  await figure.scrollIntoViewIfNeeded();
  await figure.getByRole('slider').press('Home');
  await figure.getByRole('slider').press('ArrowRight');
  await expect(figure.getByRole('slider')).toHaveAttribute('aria-valuenow', '1');
}

test('the essay opens offline after a visit', ({ page }) => expectToOpenOffline(page, DIST, 'invent-raft.html'));

test('the gallery opens offline after a visit', ({ page }) => expectToOpenOffline(page, DIST, 'figures.html'));

test.describe('the manual', () => {
  let folder = '';
  test.beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'raft-site-'));
    cpSync(DIST, folder, { recursive: true, filter: (path) => path !== join(DIST, 'go') });
    execFileSync(process.execPath, [join(ROOT, 'web/bundling/manual.mjs'), join(folder, 'manual')], { stdio: 'pipe' });
  });
  test.afterAll(() => rmSync(folder, { recursive: true }));

  test('a chapter opens offline after a visit', ({ page }) => expectToOpenOffline(page, folder, CHAPTER));

  test('arrow keys open another chapter only outside a figure', async ({ page }) => {
    await whileServed(folder, async (site) => {
      await page.goto(site + CHAPTER);
      const opened: string[] = [];
      page.on('request', (request) => request.isNavigationRequest() && opened.push(request.url()));
      const figure = page.locator('raft-figure[controls="steps"]').first();
      await figure.scrollIntoViewIfNeeded();
      const slider = figure.getByRole('slider');
      for (const key of ['End', 'ArrowRight', 'Home', 'ArrowLeft']) await slider.press(key);
      await slider.blur();
      expect(opened).toEqual([]);
      await page.keyboard.press('ArrowRight');
      await page.waitForURL(({ href }) => href !== site + CHAPTER);
      await page.goto('about:blank');
    });
  });
});
