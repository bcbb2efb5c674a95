/** A visit requests its files side by side. tests/bench/page/addresses.mjs counts the round trips. */
import { basename } from 'node:path';
import { deflateSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { expect, Playground, test } from '../page';
import { PLACES } from '../places';
import { spareWorkDone } from '../scheduler';
import { written } from '../workshop';

const CHANGE = deflateSync(JSON.stringify({ raft_change: 1, code: written(8) })).toString('base64url');

/** Each has a selector that is visible once it is open. */
const ADDRESSES = [
  ...Object.values(PLACES).filter(({ address }) => address && !address.startsWith('?break=')),
  PLACES.story,
  { address: `#change=${CHANGE}`, screen: '.change-body' },
  { address: 'embed.html?lesson=terms', screen: '.lesson-now' },
];

/** Workers, and the reference solution, which a teacher may leave out. */
const ON_DEMAND = /^(worker|base-raft)-/;
/** The two modules that contain the playground. */
const ENGINE = /raft_wasm_(lesson_)?bg-/;

function recordRequests(page: Page): string[] {
  const names: string[] = [];
  page.on('request', (request) => names.push(basename(new URL(request.url()).pathname)));
  return names;
}

// This reader needs the most: the English texts and their translations.
test.describe('a visit in Chinese', () => {
  test.use({ locale: 'zh-CN' });

  for (const { address, screen } of ADDRESSES) {
    test(`requests the scripts of ./${address.slice(0, 28)} before the first has arrived`, async ({ page }) => {
      const names = recordRequests(page);
      const firstScript = Promise.withResolvers<void>();
      await page.route('**/chunk-*.js', (route) => firstScript.promise.then(() => route.continue()));
      await page.goto(`./${address}`, { waitUntil: 'commit' });
      // The page adds all its links at once.
      await page.locator('link[href^="zh-Hans-"]').first().waitFor({ state: 'attached' });
      const preloaded = await page.locator('link').evaluateAll((all) => all.map((link) => link.getAttribute('href')));
      firstScript.resolve();

      await expect(page.locator(screen).first()).toBeVisible();
      await spareWorkDone(page);
      const hashedScripts = names.filter((name) => /-[A-Z\d]{8}\.js$/.test(name) && !ON_DEMAND.test(name));
      expect(hashedScripts.filter((name) => !preloaded.includes(name))).toEqual([]);
    });
  }
});

for (const address of ['', 'embed.html?scenario=figure-8']) {
  test(`./${address} requests its engine before its first script has arrived`, async ({ page }) => {
    const names = recordRequests(page);
    await page.route('**/chunk-*.js', () => undefined);
    await page.goto(`./${address}`, { waitUntil: 'commit' });
    await expect.poll(() => names.filter((name) => ENGINE.test(name))).toHaveLength(1);
  });
}

test('a frame out of view requests no engine', async ({ page }) => {
  const names = recordRequests(page);
  await page.route('**/chunk-*.js', () => undefined);
  const body = '<div style="height: 1000vh"></div><iframe src="embed.html"></iframe>';
  await page.route('**/notes.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('./notes.html', { waitUntil: 'commit' });
  const frame = page.frameLocator('iframe');
  await frame.locator('link[rel="modulepreload"]').first().waitFor({ state: 'attached' });
  // Observers are told in the order of their creation, so the frame's own has reported by then.
  await frame
    .locator('html')
    .evaluate((root) => new Promise((told) => new IntersectionObserver(() => told(true)).observe(root)));
  await expect(frame.locator('link[as="fetch"]')).toHaveCount(0);
  expect(names.filter((name) => ENGINE.test(name))).toEqual([]);
});

test('page-preload.js requests no engine if it arrives after the playground has started', async ({ page }) => {
  const started = Promise.withResolvers<void>();
  await page.route('**/page-preload.js', (route) => started.promise.then(() => route.continue()));
  await page.goto('./', { waitUntil: 'commit' });
  await page.locator('.hit-server').first().waitFor();
  started.resolve();
  await page.waitForLoadState('load');
  await expect(page.locator('link[as="fetch"]')).toHaveCount(0);
});

for (const [address, engine] of [
  ['', 'raft_wasm_bg'],
  ['?scene=figure-8', 'raft_wasm_bg'],
  ['?practise=test.1', 'raft_wasm_bg'],
  ['?lesson=terms', 'raft_wasm_lesson_bg'],
  ['?question=two-leaders', 'raft_wasm_lesson_bg'],
  ['?learn=laboratory', 'raft_wasm_lesson_bg'],
  ['embed.html?scenario=figure-8', 'raft_wasm_bg'],
  ['embed.html?lesson=terms', 'raft_wasm_lesson_bg'],
]) {
  test(`./${address} downloads one engine`, async ({ page }) => {
    const names = recordRequests(page);
    await page.goto(`./${address}`);
    await new Playground(page).ready();
    await spareWorkDone(page);
    expect(names.filter((name) => ENGINE.test(name)).map((name) => name.split('-')[0])).toEqual([engine]);
  });
}
