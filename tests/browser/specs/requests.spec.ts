/** A visit fetches few files. If an address needs too many, see web/bundling/shared-scripts.mjs. */
import { deflateSync } from 'node:zlib';
import { expect, Playground, test } from '../page';
import { PLACES } from '../places';
import { spareWorkDone } from '../scheduler';
import { written } from '../workshop';

const FRONT_PAGE_FILES_MAX = 10;
const SCRIPTS_MAX = 25;

const TRACE = '{"raft_trace":1,"servers":3,"observed":["vote"]}\n{"time_us":1,"server":1,"event":"term","term":2}\n';
const CHANGE = deflateSync(JSON.stringify({ raft_change: 1, code: written(8) })).toString('base64url');

/** Each address has a selector that is visible once it is open. */
const ADDRESSES = [
  ...Object.values(PLACES),
  { address: '?learn=laboratory', screen: '.laboratory' },
  { address: '?learn=progress', screen: '.full-page' },
  { address: '?scene=figure-8', screen: '.scene-guide h2' },
  { address: '?practise=test.1', screen: '.full-page, .guide' },
  { address: '?practise=ten.7264.2', screen: '.full-page, .guide' },
  { address: '?break=always-truncate.story', screen: '.story-cluster' },
  { address: '?break=own', screen: '.change-body' },
  { address: `#change=${CHANGE}`, screen: '.change-body' },
  { address: '?trace=trace/0/run.jsonl', screen: '.recording-bar' },
  { address: 'embed.html?scenario=figure-8', screen: '.hit-server' },
  ...['summary', 'invent-raft', 'figures', 'manual/docs/figures'].map((name) => ({
    address: `${name}.html`,
    screen: '.site-header',
  })),
];

for (const locale of ['en-US', 'zh-CN']) {
  test.describe(`the first visit in ${locale}`, () => {
    test.use({ locale, visited: false });

    test(`shows a leader after at most ${FRONT_PAGE_FILES_MAX} files`, async ({ page }) => {
      const files: string[] = [];
      page.on('request', (request) => files.push(request.url()));
      await page.goto('./');
      const playground = new Playground(page);
      await playground.ready();
      const roles = (): Promise<unknown[]> =>
        playground.call((element) => element.state().servers.map(({ role }) => role));
      await expect.poll(roles).toContain('leader');
      await spareWorkDone(page);
      expect(files.length, files.join('\n')).toBeLessThanOrEqual(FRONT_PAGE_FILES_MAX);
    });
  });
}

// This reader needs the most: the English texts and their translations, and the views of an open "Details".
test.describe('a later visit in Chinese', () => {
  test.use({ locale: 'zh-CN' });

  for (const { address, screen } of ADDRESSES) {
    test(`needs at most ${SCRIPTS_MAX} scripts for ./${address.slice(0, 28)}`, async ({ page }) => {
      const files = new Set<string>();
      page.on('request', (request) => files.add(request.url()));
      await page.route(
        ({ pathname }) => pathname.endsWith('/run.jsonl'),
        (route) => route.fulfill({ body: TRACE }),
      );
      await page.goto(`./${address}`);
      await expect(page.locator(screen).first()).toBeVisible();
      await page.evaluate(() => document.querySelector('raft-playground')?.ready);
      await spareWorkDone(page);
      const scripts = [...files].filter((url) => url.endsWith('.js'));
      expect(scripts.length, scripts.join('\n')).toBeLessThanOrEqual(SCRIPTS_MAX);
    });
  }
});
