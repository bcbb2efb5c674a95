// The screenshots of docs/guide/, for `pictures.mjs --guide`.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { raftFiles } from '../go/fixture.mjs';
import { DIST, withSite } from './site.mjs';

/** @typedef {import('@playwright/test').Page} Page */
/** @typedef {import('../../web/src/raft-playground').RaftPlayground} RaftPlayground */

const VIEWPORT = { width: 1280, height: 720 };
/** Enough to compile Go on a busy machine. */
const GO_MS_MAX = 200_000;
/** For lazy panels and transitions. */
const SETTLE_MS = 4_000;

/** Runs `raft-sim cluster` until the page closes. @param {Page} page @returns {Promise<string>} Its address. */
async function startCluster(page) {
  const folder = await mkdtemp(join(tmpdir(), 'raft-cluster-'));
  const flags = ['--no-open', '--port', '0', '--slow', '5', '--dir', folder, '--page', DIST];
  const command = spawn(process.env['RAFT_SIM'] ?? 'raft-sim', ['cluster', ...flags]);
  page.once('close', () => command.kill('SIGINT'));
  void once(command, 'close').then(() => rm(folder, { recursive: true }));
  for await (const line of createInterface(command.stdout)) {
    const [address] = /http:\S+\?cluster=\S+/.exec(line) ?? [];
    if (address) return address;
  }
  throw new Error('raft-sim cluster has ended without an address');
}

/** @type {Readonly<Record<string, (page: Page) => Promise<unknown>>>} */
export const GUIDE_VIEWS = {
  details: async (page) => {
    await page.goto('./');
    await page.getByRole('button', { name: 'Details' }).click();
    await page.locator('raft-playground').evaluate((/** @type {RaftPlayground} */ element) => {
      element.reset({ seed: 3, servers: 5 });
      element.advance(500);
      element.propose('x=1');
      element.advance(200);
      element.crash(element.state().servers.find(({ role }) => role === 'leader')?.id ?? 1);
      element.advance(500);
    });
  },
  lesson: (page) => page.goto('?lesson=figure-8'),
  story: async (page) => {
    await page.goto('?break=vote_only_for_up_to_date_log');
    await page.locator('.story-sentence').first().waitFor();
    await page.getByRole('slider').press('End');
  },
  solver: (page) => page.goto('#logs=1+2+4/1+2/1+2/1/1+3'),
  workshop: (page) => page.goto('#build=1'),
  go: async (page) => {
    await page.goto('./');
    await page.locator('.hit-server').first().waitFor();
    const files = raftFiles({ bug: 'no-up-to-date-check' });
    await page.locator('raft-playground').evaluate((element, texts) => {
      const dataTransfer = new DataTransfer();
      for (const [name, text] of Object.entries(texts)) dataTransfer.items.add(new File([text], name));
      element.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    }, files);
    await page.getByRole('button', { name: 'Find a bug' }).click({ timeout: GO_MS_MAX });
    await page.locator('[data-part="own-line"]').first().waitFor({ timeout: GO_MS_MAX });
  },
  handout: async (page) => {
    await page.goto('?lesson=figure-8');
    await page.waitForTimeout(SETTLE_MS);
    await page.getByRole('button', { name: 'Share' }).click();
    await page.locator('dialog.share').getByText('More', { exact: true }).click();
  },
  search: async (page) => {
    await page.goto('./');
    await page.locator('.hit-server').first().waitFor();
    await page.keyboard.press('Shift+B');
    await page.getByRole('button', { name: 'Find and play' }).click();
    await page.getByText('Raft is broken').first().waitFor();
  },
  outage: async (page) => {
    // The table needs room above the stage.
    await page.setViewportSize({ ...VIEWPORT, height: 780 });
    await page.goto('?code');
    await page.locator('[data-start="logs"] button:has-text("example")').click();
    await page.locator('#tab-file').waitFor();
  },
  cluster: async (page) => {
    await page.goto(await startCluster(page));
    await page.getByRole('tab', { name: 'Processes' }).click();
    await page.locator('.hit-server[aria-label*="leader" i]').first().click();
    await page.keyboard.press('w');
    await page.getByText('4 of 5').first().waitFor();
  },
};

/** @param {string} folder @param {string[]} views */
export async function takeGuidePictures(folder, views) {
  await withSite(async (browser, baseURL) => {
    for (const view of views) {
      const page = await browser.newPage({ baseURL, viewport: VIEWPORT, reducedMotion: 'reduce' });
      await GUIDE_VIEWS[view]?.(page);
      await page.waitForTimeout(SETTLE_MS);
      const devTools = await page.context().newCDPSession(page);
      const { data } = await devTools.send('Page.captureScreenshot', { format: 'webp', quality: 80 });
      await writeFile(join(folder, `${view}.webp`), data, 'base64');
      await page.close();
    }
  });
}
