/** After the first visit the page opens without a network; with one, it is what the host has now. */
import type { Page } from '@playwright/test';
import { openLearn } from '../learn';
import { expect, Playground, type RaftPlayground, test } from '../page';
import { spareWorkDone } from '../scheduler';
import { startServiceWorker } from '../service-worker';

test.use({ serviceWorkers: 'allow' });

/** Leaves the page of the first visit before that: it has no service worker, and may still be fetching scripts. */
async function goOffline(page: Page): Promise<void> {
  await page.goto('about:blank');
  await page.context().setOffline(true);
}

test('after the first visit the page opens without a network, with all that it needs to play', async ({ page }) => {
  await page.goto('./');
  await new Playground(page).ready();
  await startServiceWorker(page);
  const sets = await page.evaluate(() => caches.keys());
  expect(sets).toHaveLength(1);
  expect(sets[0]?.replace(new URL('.', page.url()).href, 'FOLDER')).toMatch(/^raft-playground@FOLDER [0-9a-f]{16}$/);
  await goOffline(page);
  await page.goto('./?seed=1#nothing');
  const playground = new Playground(page);
  await playground.ready();
  await playground.elect();
  await openLearn(playground);
  await expect(playground.host.locator('[data-item^="lesson:"]')).toHaveCount(26);
  await playground.section('play').click();
  await expect(playground.server(1)).toBeVisible();
  await playground.openMenu('menu');
  await playground.host.locator('[data-language="zh-Hans"]').click();
  await expect(playground.host.getByRole('button', { name: '播放' })).toBeVisible();
  await page.goto('embed.html?scenario=figure-7');
  await expect(page.locator('raft-playground .hit-server[data-server="7"]')).toBeVisible();
});

const registrations = (page: Page): Promise<number> =>
  page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length);

const setHidden = (page: Page, hidden: boolean): Promise<void> =>
  page.evaluate((value) => {
    Object.defineProperty(document, 'hidden', { value, configurable: true });
    document.dispatchEvent(new Event('visibilitychange'));
  }, hidden);

for (const path of ['./', 'summary.html']) {
  test(`without an action, ${path} is stored after 20 seconds in view`, async ({ page }) => {
    await page.clock.install({ time: 0 });
    await page.clock.pauseAt(600_000);
    await page.goto(path);
    if (path === './') await page.locator('raft-playground').evaluate((element: RaftPlayground) => element.ready);
    await setHidden(page, true);
    await page.clock.runFor(30_000);
    await setHidden(page, false);
    for (let seconds = 0; seconds < 20; seconds += 1) {
      expect(await registrations(page), `after ${seconds} s`).toBe(0);
      await page.clock.runFor(1_000);
    }
    await expect.poll(() => registrations(page)).toBe(1);
  });
}

test('with a network the page is what the host has now, not what was kept', async ({ page, context }) => {
  await page.goto('./');
  await new Playground(page).ready();
  await startServiceWorker(page);
  await context.route('**/index.html', (route) => route.fulfill({ contentType: 'text/html', body: '<!doctype html><title>newer</title>' }));
  await page.goto('index.html');
  await expect(page).toHaveTitle('newer');
});

test('an element in somebody else’s page leaves nothing behind', async ({ page }) => {
  await page.goto('embed.html');
  await page.locator('raft-playground').evaluate((element: RaftPlayground) => element.ready);
  await page.keyboard.press('Shift');
  await spareWorkDone(page);
  expect(await page.evaluate(async () => [(await navigator.serviceWorker.getRegistrations()).length, (await caches.keys()).length])).toEqual([0, 0]);
});
