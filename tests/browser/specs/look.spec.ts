/** The signs that need a browser: the solver's and the grid's styles, and the lazily loaded replaced entry. */
import type { Locator } from '@playwright/test';
import { expect, type Scenario, test } from '../page';

const TERM_1 = 'rgb(86, 180, 233)';

test('in the solver, a crown means leader and solid means committed', async ({ page }) => {
  await page.goto('./#logs=v1;1');
  await page.locator('#solver-text').fill('1 1 term 1 leader commit 1\n1 1\n1');
  const cell = (server: number, index: number): Locator => page.locator(`[data-cell="${server},${index}"]`);
  await expect(cell(2, 0).locator('.solver-flag')).toBeVisible();
  await expect(cell(1, 0).locator('.solver-crown')).toBeVisible();
  await expect(page.locator('.solver-crown')).toHaveCount(1);
  await expect(cell(3, 1)).toHaveCSS('background-color', TERM_1);
  await expect(cell(2, 2)).toHaveAccessibleName(/certain to survive/);
  await expect(cell(2, 2)).not.toHaveCSS('background-color', TERM_1);
});

test('the grid shows a no-op as a dash', async ({ playground }) => {
  const { id } = await playground.elect();
  await playground.call((element, id) => element.propose('x=1', id), id);
  const term = playground.logCell(id, 1).locator('b');
  await expect.poll(() => term.evaluate((it) => getComputedStyle(it, '::after').content)).toBe('"–"');
});

test('the stage still shows an entry just after a leader has replaced it', async ({ playground }) => {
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
  const paintedTexts = async (): Promise<string[]> => {
    await playground.settled();
    return playground.call(async (element) => {
      const ctx = element.shadowRoot?.querySelector<HTMLCanvasElement>('.stage canvas')?.getContext('2d');
      if (!ctx) throw new Error('the stage has no canvas');
      const texts: string[] = [];
      ctx.fillText = (text): void => void texts.push(text);
      element.advance(0);
      await new Promise(requestAnimationFrame);
      Reflect.deleteProperty(ctx, 'fillText');
      return texts;
    });
  };
  expect(await paintedTexts()).toContain('S3');
  await playground.advanceUntil(({ servers }) => servers[2]?.log[0]?.command === 'x=3', 500);
  expect(await paintedTexts()).toContain('x=2');
  await playground.advance(300);
  expect(await paintedTexts()).not.toContain('x=2');
});
