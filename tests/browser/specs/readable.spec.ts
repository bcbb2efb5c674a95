/** No text of the ring or the table is covered or cut off, and no panel moves a server. RAFT_TEST_SEED picks other runs. */
import type { Page } from '@playwright/test';
import { expect, FRESH, openHostPage, Playground, test } from '../page';
import { unreadableTexts, watchCanvases } from '../covered-texts';

const SEED = Number(process.env['RAFT_TEST_SEED'] ?? 1);
const NOTES = `<meta name="viewport" content="width=device-width"><script type="module" src="raft-playground.js"></script>
  <style>body { margin: 0 }</style><raft-playground></raft-playground>`;
const PLACES = [
  ['page', 1920, 1080],
  ['page', 1366, 768],
  ['page', 768, 1024],
  ['page', 667, 375],
  ['page', 375, 667],
  ['page', 360, 640],
  ['column', 640, 600],
  ['column', 360, 600],
] as const;

/** Cuts the leader off with a minority, and writes to both sides. Returns the new leader, whose last write is under way. */
async function splitBrain(playground: Playground, servers: number): Promise<number> {
  const write = (value: string, id: number) =>
    playground.call((it, { value, id }) => it.propose(value, id), { value, id });
  const { id: old } = await playground.elect();
  await write('x=1', old);
  await playground.advance(200);
  const ring = Array.from({ length: servers }, (_, at) => ((old + at - 1) % servers) + 1);
  const minority = Math.floor((servers - 1) / 2);
  await playground.call((it, groups) => it.partition(groups), [ring.slice(0, minority), ring.slice(minority)]);
  await write('x=2', old);
  await write('x=3', old);
  await playground.advanceUntil((state) => state.servers.filter(({ role }) => role === 'leader').length === 2, 10_000);
  const leader = (await playground.state()).servers.find(({ id, role }) => role === 'leader' && id !== old)?.id ?? 0;
  await write('x=4', leader);
  await playground.advance(100);
  await write('x=5', leader);
  await playground.advance(6);
  return leader;
}

async function checkRun(playground: Playground, servers: number, seed: number, hasDetails: boolean): Promise<void> {
  const { host } = playground;
  const places = () => host.locator('.hit-server').evaluateAll((all) => all.map((it) => it.getBoundingClientRect()));
  await playground.call((it, scenario) => it.reset(scenario), { servers, seed });
  await playground.advanceUntil((state) => state.servers.some(({ role }) => role === 'candidate'), 1_000);
  await playground.advance(seed % 16);
  await playground.settled();
  const atFirst = await places();
  const check = async (moment: string): Promise<void> => {
    const message = `${moment}, with ${servers} servers and seed ${seed}`;
    await playground.settled();
    // Rows pass each other while they slide.
    await expect.poll(() => host.evaluate(unreadableTexts), message).toEqual([]);
    expect(await places(), message).toEqual(atFirst);
  };
  await check('an election');
  const leader = await splitBrain(playground, servers);
  await expect(host.locator('.group-label')).toHaveCount(2);
  await check('a cut');
  for (const [key, panel] of [
    ['q', '.message-card'],
    [String(leader), '.variables'],
  ] as const) {
    await playground.action('play').press(key);
    await expect(host.locator(panel)).toBeVisible();
    await check(panel);
    await playground.press('Escape');
  }
  if (hasDetails) {
    await playground.openDetails();
    await check('Details');
    await host.locator('[data-part="details"]').click();
  }
  await playground.call((it) => it.heal());
  await playground.advance(130);
  await check('a heal');
}

async function openPaused(page: Page, place: string): Promise<Playground> {
  await page.addInitScript(watchCanvases);
  await (place === 'page' ? page.goto('./') : openHostPage(page, NOTES));
  const playground = new Playground(page);
  await playground.ready();
  await playground.call((it) => it.pause());
  return playground;
}

for (const [title, place, width, height, servers, seed] of [
  ['no label covers that of the client after the signs have moved apart', 'page', 667, 375, 7, 50],
  ['the sign of a request keeps off the term of a small disc', 'page', 667, 375, 8, 791],
  ['a candidate’s votes are abbreviated between two neighbours', 'column', 640, 600, 8, 794],
  ['the votes of two rivals side by side do not meet', 'column', 640, 600, 7, 1583],
] as const) {
  test(title, FRESH, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await checkRun(await openPaused(page, place), servers, seed, false);
  });
}

test('the ring of the focus opens where a candidate has its votes', FRESH, async ({ page }) => {
  const playground = await openPaused(page, 'page');
  await playground.call((it) => it.reset({ servers: 5, seed: 1 }));
  await playground.advanceUntil((state) => state.servers.some(({ role }) => role === 'candidate'), 1_000);
  const candidate = playground.host.locator('.hit-server[aria-label*="candidate"]');
  await candidate.press('Shift');
  await expect(candidate).toHaveCSS('outline-color', 'rgba(0, 0, 0, 0)');
  const [side, bottom] = await candidate.evaluate((it) => {
    const ring = getComputedStyle(it, '::after');
    return [ring.borderLeftColor, ring.borderBottomColor];
  });
  expect(side).toMatch(/^rgb\(/);
  expect(bottom).toBe('rgba(0, 0, 0, 0)');
});

for (const [at, [place, width, height]] of PLACES.entries()) {
  test.describe(`a ${place} of ${width}x${height}`, () => {
    test.use({ visited: false, viewport: { width, height }, hasTouch: width < 700, isMobile: width < 700 });

    test('all texts can be read, and no server moves', FRESH, async ({ page }) => {
      const playground = await openPaused(page, place);
      const seed = SEED + at;
      for (const servers of [3 + (seed % 6), 9]) await checkRun(playground, servers, seed, place === 'page');
    });
  });
}
