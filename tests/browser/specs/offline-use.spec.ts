/** The table "Offline use" of the manual, row by row, and the site on a faulty host or with a full cache. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { DIST } from '../dist';
import { replaceCode } from '../editor';
import { clearHttpCache, type FaultyHost, removeCacheQuota, withFaultyHost } from '../faulty-host';
import { CAUSES, failedDownloads } from '../not-loaded';
import { expect, Playground, test } from '../page';
import { answerAndGoOn } from '../practise';
import { follow } from '../places';
import { spareWorkDone } from '../scheduler';
import { startServiceWorker } from '../service-worker';
import { Workshop, written } from '../workshop';

test.use({ serviceWorkers: 'allow' });

type Step = (page: Page, site: string) => Promise<unknown>;

const CHAPTER = 'manual/docs/figures.html';
const part = (page: Page, name: string): Locator => page.locator(`[data-part="${name}"]`);

/** Opens a place by a link if the playground is open, which is much cheaper than a load. */
async function open(page: Page, site: string, address: string): Promise<void> {
  if (await page.locator('raft-playground').count()) await follow(page, address);
  else await page.goto(site + address);
  await new Playground(page).settled();
}

const shows =
  (address: string, selector: string): Step =>
  async (page, site) => {
    await open(page, site, address);
    await expect(page.locator(selector).first()).toBeVisible();
  };

/** Opens an exercise from the list, and does something that needs all of its code. */
const exercise =
  (name: string, work: (page: Page) => Promise<unknown>): Step =>
  async (page, site) => {
    await open(page, site, '?practise');
    await page.locator(`[data-exercise="${name}"]`).click();
    await work(page);
  };

async function expectRunningFigure(page: Page, address: string): Promise<void> {
  await page.goto(address.replace('.html', '.html?from=bookmark'));
  const figure = page.locator('raft-figure[controls="steps"], :target raft-figure').first();
  await figure.scrollIntoViewIfNeeded();
  await figure.getByRole('slider').press('Home');
  await figure.getByRole('slider').press('ArrowRight');
  await expect(figure.getByRole('slider')).toHaveAttribute('aria-valuenow', '1');
}

async function expectSearchToAnswer(page: Page): Promise<void> {
  await page.locator('.site-nav [data-action="search"]').click();
  await page.getByRole('combobox').fill('split vote');
  await expect(page.getByRole('option', { name: /A split vote/ }).first()).toBeVisible();
}

async function openRecording(page: Page, site: string): Promise<void> {
  await page.goto(site);
  const playground = new Playground(page);
  await playground.ready();
  await playground.call((element) => {
    const trace =
      '{"raft_trace":1,"servers":3,"observed":["vote"]}\n{"time_us":1,"server":1,"event":"term","term":2}\n';
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([trace], 'own.jsonl'));
    element.dispatchEvent(new DragEvent('drop', { dataTransfer }));
  });
  await expect(page.locator('.recording-bar')).toContainText('own.jsonl');
}

const openLesson = shows('?lesson=split-vote', '.lesson-now');
const openCourse = shows('#build=1', '.workshop-tests[data-state="failed"]');
const openSolver = shows('#logs=', '.solver-verdict:has-text("Possible.")');

/** The first column of the table. Each is a first visit, whose files arrive before the service worker. */
const VISITS: Readonly<Record<string, Step>> = {
  'any page of the site': (page, site) => page.goto(site),
  'a lesson': openLesson,
  'a stage of Build your own Raft': openCourse,
  'a recording': openRecording,
  'a chapter of the manual': (page, site) => page.goto(site + CHAPTER),
};

/** The items of the second column. */
const USES: Readonly<Record<string, Step>> = {
  async Play(page, site) {
    await page.goto(site);
    const playground = new Playground(page);
    await playground.ready();
    await playground.elect();
  },
  scenes: shows('?scene=figure-8', '.scene-guide h2'),
  Learn: shows('?learn=logs', '[data-page="learn"]'),
  Practise: shows('?practise', '[data-page="practise"]'),
  async 'Test me'(page, site) {
    await open(page, site, '?practise=test.1');
    for (let number = 1; number <= 12; number += 1) await answerAndGoOn(page, `${number} of 12`);
  },
  'Break Raft': exercise('break', async (page) => {
    await page.locator('[data-item="change:always-truncate"]').click();
    await page.locator('[data-answer="harmless"]').click();
    await part(page, 'change-story').click();
    await expect(part(page, 'story-position')).toBeVisible();
  }),
  'Your own change': exercise('own', async (page) => {
    await part(page, 'change-accept').click();
    await replaceCode(page.locator('.cm-content'), written(8).replace('this.isMajority(copies)', 'copies > 0'));
    await expect(page.locator('.change-answer h3')).toHaveText('Unsafe');
  }),
  'Solve an exam question': openSolver,
  'the page Code': shows('?code', '[data-page="code"]'),
  search: expectSearchToAnswer,
  'Raft on one page': (page, site) => expectRunningFigure(page, `${site}summary.html#conflict`),
  async 'the essays'(page, site) {
    for (const name of ['invent-raft.zh-Hans.html', 'keep-raft-running.html'])
      await expectRunningFigure(page, site + name);
    await expectSearchToAnswer(page);
  },
  'the gallery': (page, site) => expectRunningFigure(page, `${site}figures.html`),
  async 'all shipped lessons'(page, site) {
    await page.goto(`${site}?lesson=partition&lang=zh-Hans`);
    await expect(page.locator('.lesson-title')).toContainText(/\p{Script=Han}/u);
  },
  'the laboratory': shows('?learn=laboratory', '.laboratory'),
  async 'all stages in JavaScript'(page, site) {
    const workshop = await Workshop.open(page, `${site}#build=1`);
    await workshop.write(written(1));
    await workshop.expectVerdict('passed');
    await workshop.openStage(2);
  },
  async 'all stages in Python'(page) {
    const workshop = new Workshop(page);
    await workshop.fromMenu('Python');
    await expect(workshop.code).toContainText('def ');
    await workshop.runShown();
    await workshop.expectVerdict('failed');
  },
  recordings: openRecording,
  'that chapter': (page, site) => expectRunningFigure(page, site + CHAPTER),
};

function tableOfManual(): { visit: string; uses: string[] }[] {
  const manual = readFileSync(resolve(import.meta.dirname, '../../../docs/page.md'), 'utf8');
  const section = manual.split('\n## ').find((text) => text.startsWith('Offline use\n')) ?? '';
  const rows = [...section.matchAll(/^\|(.*?)\|(.*)\|$/gm)].slice(2);
  return rows.map(([, visit = '', uses = '']) => ({ visit: visit.trim(), uses: uses.trim().split(', ') }));
}

const downloads = ({ requests }: FaultyHost): string[] =>
  requests.filter((request) => request.startsWith('GET ')).map((request) => request.slice('GET '.length));

/** Waits until the cache has every file that the host has sent, to the page or to a worker. */
async function expectAllCached(page: Page, host: FaultyHost): Promise<void> {
  await startServiceWorker(page);
  const missing = async (): Promise<string[]> => {
    const cached = await page.evaluate(async () => {
      const files = await (await caches.open((await caches.keys()).at(-1) ?? '')).keys();
      return files.map(({ url }) => url);
    });
    const has = (name: string): boolean =>
      [name, name.replace('.html', '')].some((key) => cached.includes(host.site + key));
    return downloads(host).filter((name) => !/^(\?|$|service-worker\.js)/.test(name) && !has(name));
  };
  await expect.poll(missing, 'the files that are not cached').toEqual([]);
}

/** Afterwards only the service worker can have the site's files. */
async function leave(page: Page): Promise<void> {
  await page.goto('about:blank');
  await clearHttpCache(page);
}

test('the manual lists the visits and uses that are tested here', () => {
  const table = tableOfManual();
  expect(table.map(({ visit }) => visit)).toEqual(Object.keys(VISITS));
  expect(table.flatMap(({ uses }) => uses)).toEqual(Object.keys(USES));
});

for (const { visit, uses } of tableOfManual()) {
  test(`what the manual lists works offline after opening ${visit}`, ({ page }) =>
    withFaultyHost(DIST, async (host) => {
      const run = (steps: Readonly<Record<string, Step>>, name: string): Promise<unknown> =>
        test.step(name, () => steps[name]?.(page, host.site) ?? Promise.reject(new Error(`No test for "${name}".`)));
      await run(VISITS, visit);
      await expectAllCached(page, host);
      const modules = downloads(host).filter((name) => name.endsWith('.wasm'));
      await leave(page);
      host.become('dropped');
      const used = new Set<string>();
      page.on('requestfinished', (request) => used.add(request.url()));
      for (const use of uses) await run(USES, use);
      if (visit !== 'any page of the site') return;
      const unused = modules.filter((name) => !used.has(host.site + name));
      expect(unused, 'modules that the first visit fetches for nothing').toEqual([]);
    }));
}

test('under Save-Data only the opened places are stored, and a visit without it stores the rest', ({ page }) =>
  withFaultyHost(DIST, async (host) => {
    await page.addInitScript(() => {
      Object.defineProperty(navigator, 'connection', { value: { saveData: location.search !== '?unmetered' } });
    });
    const opened = new Set<string>();
    page.on('request', (request) => opened.add(request.url()));
    for (const openPlace of [openLesson, openCourse]) {
      await openPlace(page, host.site);
      await spareWorkDone(page);
      await expectAllCached(page, host);
    }
    const unopened = downloads(host).filter((name) => !opened.has(host.site + name));
    expect(new Set(unopened)).toEqual(new Set(['service-worker.js?save-data']));
    await leave(page);
    host.become('dropped');
    for (const openPlace of [openLesson, openCourse]) await openPlace(page, host.site);

    host.become('working');
    await page.goto(`${host.site}?unmetered`);
    await page.waitForFunction(() => navigator.serviceWorker.controller?.scriptURL.endsWith('.js'));
    await leave(page);
    host.become('dropped');
    await openSolver(page, host.site);
  }));

test('after a visit to the essay, the copy replaces a host that answers 503 or is silent', ({ page }) =>
  withFaultyHost(DIST, async (host) => {
    await page.goto(`${host.site}invent-raft.html`);
    await expectAllCached(page, host);
    for (const state of ['unavailable', 'silent'] as const) {
      await leave(page);
      host.become(state);
      const since = downloads(host).length;
      await openSolver(page, host.site);
      const asked = downloads(host).slice(since);
      expect(
        asked.filter((name) => name !== 'service-worker.js'),
        'only the page waits for the host',
      ).toEqual(['']);
    }
  }));

test('with a full cache, everything opens from the network, and a reload brings an update', ({ page }) =>
  withFaultyHost(DIST, async (host) => {
    await page.goto(host.site);
    await expectAllCached(page, host);
    await removeCacheQuota(page, host.site);
    for (const openPlace of [openSolver, openLesson, openCourse]) await openPlace(page, host.site);
    await expectReloadToUpdate(page, host);
  }));

/** The browser's HTTP cache still holds the earlier build's files without a hash. */
async function expectReloadToUpdate(page: Page, host: FaultyHost): Promise<void> {
  const chunks = (): Promise<string[]> =>
    page.evaluate(() =>
      performance
        .getEntriesByType('resource')
        .map(({ name }) => name)
        .filter((name) => name.includes('/chunk-')),
    );
  const before = await chunks();
  host.update();
  await page.reload();
  const after = await chunks();
  expect(after).not.toEqual([]);
  expect(
    after.filter((name) => before.includes(name)),
    'scripts of the earlier build',
  ).toEqual([]);
}

test('an update reaches an essay with one reload, and the lessons stay offline', ({ page }) =>
  withFaultyHost(DIST, async (host) => {
    await openLesson(page, host.site);
    await expectAllCached(page, host);
    await page.goto(`${host.site}invent-raft.html`);
    await expectReloadToUpdate(page, host);
    // Browsers look for a new worker some seconds after a navigation.
    await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
    const isUpdating = (): Promise<boolean> =>
      page.evaluate(() => navigator.serviceWorker.ready.then(({ installing, waiting }) => !!(installing ?? waiting)));
    await expect.poll(isUpdating).toBe(false);
    await leave(page);
    host.become('dropped');
    await openLesson(page, host.site);
  }));

test.describe('without a service worker', () => {
  test.use({ serviceWorkers: 'block' });

  test('an update reaches the playground with one reload', ({ page }) =>
    withFaultyHost(DIST, async (host) => {
      await page.goto(host.site);
      await new Playground(page).ready();
      await spareWorkDone(page);
      await expectReloadToUpdate(page, host);
    }));
});

test.describe('with failing requests', () => {
  test.use({ expected: [/503|ERR_FAILED|ERR_EMPTY_RESPONSE|Failed to fetch/] });

  test('a chapter that is not cached says so, and leads to what is', ({ page }) =>
    withFaultyHost(DIST, async (host) => {
      await page.goto(host.site + CHAPTER);
      await expectAllCached(page, host);
      await clearHttpCache(page);
      host.become('unavailable');
      await page.getByRole('link', { name: /^Next/ }).click();
      await expect(page.getByRole('heading', { level: 1 })).toHaveText('This page is not available offline');
      host.become('dropped');
      await page.reload();
      await expect(page.getByRole('heading', { level: 1 })).toHaveText('This page is not available offline');
      await expect(page).toHaveURL(`${host.site}manual/docs/notes.html`);
      await page.getByRole('link', { name: 'essay', exact: true }).click();
      await page.getByRole('link', { name: 'A split vote', exact: true }).click();
      await expect(failedDownloads(page)).toContainText(CAUSES.dropped);
    }));
});
