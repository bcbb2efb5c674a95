/** The signs that need a browser: the solver's styles, and the texts on the table's canvas. */
import type { Locator } from '@playwright/test';
import { expect, type Scenario, test } from '../page';
import { paintedTexts } from '../painted-texts';

const TERM_1 = 'rgb(86, 180, 233)';

test('in the solver, a crown means leader, and the fill and the line have the playground’s meanings', async ({
  page,
}) => {
  await page.goto('./#logs=v1;1');
  await page.locator('#solver-text').fill('1 1 term 1 leader commit 1\n1 1\n1 commit 1');
  const cell = (server: number, index: number): Locator => page.locator(`[data-cell="${server},${index}"]`);
  await expect(cell(2, 0).locator('[data-badge="wins"]')).toBeVisible();
  await expect(cell(1, 0).locator('.log-crown')).toBeVisible();
  await expect(page.locator('.log-crown')).toHaveCount(1);
  await expect(cell(3, 1)).toHaveCSS('background-color', TERM_1);
  await expect(cell(2, 2)).toHaveAccessibleName(/certain to survive/);
  await expect(cell(2, 2)).not.toHaveCSS('background-color', TERM_1);

  await page.locator('#solver-text').fill('1 1 2 leader term 2 commit 2 / 1 1 2 commit 0 / 1 1 commit 1');
  await expect(cell(2, 3)).toBeVisible();
  const painted = await page.locator('.log-entry:not(.vacant)').evaluateAll((entries) =>
    entries.map((entry) => {
      const isDashed = getComputedStyle(entry).borderTopStyle === 'dashed';
      const hasLine = getComputedStyle(entry, '::after').borderTopStyle === 'solid';
      return `${entry.textContent}${isDashed ? '' : '!'}${hasLine ? '_' : ''}`;
    }),
  );
  expect(painted.join(' ')).toBe('1!_ 1!_ 2 1_ 1_ 2 1!_ 1_');
  await expect(page.locator('.log-legend')).toContainText('this server knows it is committed');
});

test('the table names a no-op', async ({ playground }) => {
  const { id } = await playground.elect();
  await playground.call((element, id) => element.propose('x=1', id), id);
  expect(await paintedTexts(playground, '.logs')).toEqual(expect.arrayContaining(['no-op', 'x=1']));
});

test('the table still shows an entry just after a leader has replaced it', async ({ playground }) => {
  const log = [[2, 'x=3']] as const;
  const servers = [
    { server: 1, role: 'leader', term: 2, log },
    { server: 2, log },
    { server: 3, log: [[1, 'x=2']] },
  ] as const;
  await playground.call((element, scenario) => element.reset(scenario), {
    servers: 3,
    initial: { servers },
  } as Scenario);
  expect(await paintedTexts(playground, '.logs')).toContain('S3');
  await playground.advanceUntil(({ servers }) => servers[2]?.log[0]?.command === 'x=3', 500);
  expect(await paintedTexts(playground, '.logs')).toContain('x=2');
  await playground.advance(600);
  expect(await paintedTexts(playground, '.logs')).not.toContain('x=2');
});
