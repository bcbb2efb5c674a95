/** A failed download leaves one lasting message, with its cause and "Reload". No service worker has a copy here. */
import type { Page } from '@playwright/test';
import { axeViolations } from '../axe';
import { DIST } from '../dist';
import { fillStorage } from '../fault-walk';
import { type FaultyHost, withFaultyHost } from '../faulty-host';
import { CAUSES, failedDownloads, type HostFault, injectHostFault, pressReload, RAW_ERROR } from '../not-loaded';
import { expect, Playground, test } from '../page';
import { expectPlace, follow, look, PLACES } from '../places';
import { applyDeadlines, spareWorkDone } from '../scheduler';

test.use({ expected: [/request failed|HTTP (404|503)|Failed to load resource|404/] });

async function open(page: Page, host: FaultyHost, address = ''): Promise<Playground> {
  const playground = new Playground(page);
  await page.goto(host.site + address);
  await playground.ready();
  await spareWorkDone(page);
  return playground;
}

/** Opens the front page, whose second script then meets a fault of the host. */
async function openWithoutPanels(page: Page, host: FaultyHost, fault: 'unavailable' | 'silent'): Promise<Playground> {
  await page.route('**/panels-*.js', (route) => {
    host.become(fault);
    return route.continue();
  });
  await page.goto(host.site, { waitUntil: 'commit' });
  await expect(page.locator('.hit-server').first()).toBeVisible();
  return new Playground(page);
}

async function expectCause(page: Page, cause: string): Promise<void> {
  await expect(failedDownloads(page)).toContainText(cause);
  await expect(page.getByText(RAW_ERROR)).toHaveCount(0);
  await expect(page.getByText(/^Loading/).filter({ visible: true })).toHaveCount(0);
}

const TRIPS: readonly [from: keyof typeof PLACES, to: keyof typeof PLACES, HostFault][] = [
  ['play', 'practise', 'dropped'],
  ['learn', 'stage1', 'updated'],
  ['code', 'lesson', 'unavailable'],
  ['code', 'tour', 'dropped'],
];

for (const [from, to, fault] of TRIPS) {
  test(`with the host ${fault}, a link from ${from} to ${to} shows the cause, and Reload opens it`, ({ page }) =>
    withFaultyHost(DIST, async (host) => {
      const playground = await open(page, host, PLACES[from].address);
      const { address, section } = PLACES[to];
      injectHostFault(host, fault);
      await follow(page, address);
      await expectCause(page, CAUSES[fault]);
      await expect(playground.stage).toBeHidden();
      expect(await look(page)).toMatchObject({ address, section: section.toLowerCase() });

      await page.goBack();
      await expect(page.locator('.failed-place')).toHaveCount(0);
      await expect(page.locator(PLACES[from].screen)).toBeVisible();
      await page.goForward();
      await expectCause(page, CAUSES[fault]);

      host.become('working');
      await pressReload(page);
      await expectPlace(page, PLACES[to]);
    }));
}

test('a first load without its place shows no cluster, and the message outlasts a notice', async ({ page }) => {
  await page.clock.install();
  await page.route('**/open-*.js', (route) => route.abort());
  await page.goto('./#build=1');
  await expectCause(page, 'A download failed.');
  await applyDeadlines(page);
  await page.clock.fastForward(60_000);
  await expectCause(page, 'A download failed.');
  await expect(page.getByText('There is no leader.').filter({ visible: true })).toHaveCount(0);
  expect(await axeViolations(page)).toEqual([]);
});

test('the solver without its module shows the cause, and Reload keeps the typed logs', ({ page }) =>
  withFaultyHost(DIST, async (host) => {
    await page.route(
      '**/raft_wasm_explore*',
      (route) => {
        host.update();
        return route.continue();
      },
      { times: 1 },
    );
    await open(page, host, PLACES.logs.address);
    await expectCause(page, CAUSES.updated);
    await page.locator('#solver-text').fill('1 1 7\n1 1\n1');
    await pressReload(page);
    await expect(page.locator('#solver-text')).toHaveValue('1 1 7\n1 1\n1');
    await expect(page.locator('.solver-columns')).toHaveAttribute('aria-busy', 'false');
  }));

test('a missing part leaves the playground working, with a message until it is closed', ({ page }) =>
  withFaultyHost(DIST, async (host) => {
    const playground = await openWithoutPanels(page, host, 'unavailable');
    await expectCause(page, CAUSES.unavailable);
    await page.locator('.site-nav [data-action="share"]').click();
    await expectCause(page, CAUSES.unavailable);
    await playground.elect();
    await playground.host.locator('[data-part="propose"]').click();
    await expectCause(page, CAUSES.unavailable);
    await page.locator('.missing-part').getByRole('button', { name: 'Close' }).click();
    await expect(page.locator('.missing-part')).toHaveCount(0);
    await expect(page.locator('#tab-panel')).toContainText(CAUSES.unavailable);
  }));

test('in a frame of course notes, Reload brings the updated site although the browser has the old script', ({ page }) =>
  withFaultyHost(DIST, async (host) => {
    const playground = await open(page, host, 'embed.html?controls=full');
    const learn = playground.host.locator('[data-part="scenes"]');
    host.update();
    await learn.click();
    await expectCause(page, CAUSES.updated);
    await pressReload(page);
    await playground.ready();
    await learn.click();
    await expect(page.locator(PLACES.learn.screen)).toBeVisible();
  }));

test('with a silent host, the first link shows that it waits, and Play returns to the cluster', ({ page }) =>
  withFaultyHost(DIST, async (host) => {
    const playground = await open(page, host);
    host.become('silent');
    await playground.section('learn').click();
    await expect(page.getByText('Loading …')).toBeVisible();
    await playground.section('play').click();
    await expect(playground.stage).toBeVisible();
  }));

test('with a silent host, Share shows that it waits, until Escape', ({ page }) =>
  withFaultyHost(DIST, async (host) => {
    await openWithoutPanels(page, host, 'silent');
    await page.keyboard.press('o');
    await expect(page.locator('.pending-sheet')).toHaveText('Loading …');
    await page.keyboard.press('Escape');
    await expect(page.locator('.pending-sheet')).toHaveCount(0);
  }));

test.describe('while the panels are on their way', () => {
  let panels: PromiseWithResolvers<void>;

  test.beforeEach(async ({ page }) => {
    panels = Promise.withResolvers<void>();
    await page.route('**/panels-*.js', (route) => panels.promise.then(() => route.continue()));
    await page.goto('./', { waitUntil: 'commit' });
    await expect(page.locator('#tab-panel')).toHaveText('Loading …');
  });

  async function askForMenu(page: Page): Promise<void> {
    const server = await page.locator('.hit-server').first().boundingBox();
    const { x = 0, y = 0, width = 0, height = 0 } = server ?? {};
    await page.mouse.click(x + width / 2, y + height / 2, { button: 'right' });
    await expect(page.locator('.pending-sheet')).toBeVisible();
  }

  async function letArrive(page: Page): Promise<void> {
    panels.resolve();
    await new Playground(page).settled();
    await expect(page.getByText('Loading …')).toHaveCount(0);
  }

  test('Escape cancels a menu', async ({ page }) => {
    await askForMenu(page);
    await page.keyboard.press('Escape');
    await expect(page.locator('.pending-sheet')).toHaveCount(0);
    await letArrive(page);
    await expect(page.getByRole('menu')).toHaveCount(0);
  });

  test('Crash acts on the server whose menu was asked for, and cancels the menu', async ({ page }) => {
    await askForMenu(page);
    await page.locator('.deck [data-action="crash"]').click();
    await expect(page.locator('.deck [data-action="restart"]')).toBeVisible();
    await expect(page.locator('.pending-sheet')).toHaveCount(0);
    await letArrive(page);
    await expect(page.getByRole('menu')).toHaveCount(0);
  });

  test('Setup shows that it waits, leaves no sign after Escape, and replaces an earlier Share', async ({ page }) => {
    const [button, setup] = [page.locator('[popovertarget="rules"]'), page.locator('#rules')];
    await button.click();
    await expect(setup.getByText('Loading …')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(setup).toBeHidden();
    await expect(page.locator('.pending-sheet')).toHaveCount(0);
    await page.locator('[data-action="share"]').click();
    await button.click();
    await letArrive(page);
    await expect(setup.locator('[data-part="servers"]').first()).toBeVisible();
    await expect(page.getByRole('dialog')).toHaveCount(0);
  });

  test('a double click opens Share', async ({ page }) => {
    await page.locator('[data-action="share"]').dblclick();
    await letArrive(page);
    await expect(page.getByRole('dialog')).toBeVisible();
  });
});

test('Escape closes the message about a missing part', ({ page }) =>
  withFaultyHost(DIST, async (host) => {
    await openWithoutPanels(page, host, 'unavailable');
    await expect(page.locator('.missing-part')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.locator('.missing-part')).toHaveCount(0);
  }));

test('the message warns if a reload would lose typed text', ({ page }) =>
  withFaultyHost(DIST, async (host) => {
    const playground = await open(page, host, '#logs=');
    await page.evaluate(fillStorage, 'localStorage' as const);
    await page.locator('#solver-text').fill('1 1 7');
    host.update();
    await playground.section('learn').click();
    await expectCause(page, 'Copy it from its editor before you reload.');
  }));

test('a page without its engine names the missing file, and Reload starts it', async ({ page }) => {
  await page.route('**/raft_wasm_bg-*', (route) => route.fulfill({ status: 404 }));
  await page.goto('./');
  await expectCause(page, '.wasm could not be loaded: HTTP 404');
  await page.unrouteAll();
  await pressReload(page);
  await new Playground(page).ready();
});
