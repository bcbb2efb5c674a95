/** What a lesson says after a mistake, and how it ends. web/src/features/lessons/test/lesson-mistakes.slow.test.ts has all steps. */
import type { Page } from '@playwright/test';
import { axeViolations } from '../axe';
import { byTouch } from '../input-devices';
import { openLearn } from '../learn';
import { LessonStrip } from '../lesson';
import { expect, Playground, test } from '../page';

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1280, height: 720 } });

async function open(page: Page, query: string, phase = 'task'): Promise<[Playground, LessonStrip]> {
  await page.goto(`./?lesson=${query}`);
  const playground = new Playground(page);
  const strip = new LessonStrip(playground);
  await strip.expectAt(1, phase);
  await playground.ready();
  return [playground, strip];
}

test('a learner who waits is told that the timers are held, and which control to use', async ({ page }) => {
  const [playground, strip] = await open(page, 'terms&steps=3');
  await expect(strip.note).toHaveText(/^The timers are held here.* Click S3, then press “Crash”\.$/);
  await playground.server(3).click();
  await playground.action('crash').click();
  await playground.action('play').click();
  await expect(strip.note).toHaveText(/no election starts by itself\. Click S1, then press “Time out”\.$/);
  await playground.press('1');
  await expect(strip.note).toContainText('press T for “Time out”');
  await playground.press('t');
  await strip.expectAt(1, 'done');
});

test('a wrong wall is answered with the link that it leaves open', async ({ page }) => {
  const [playground, strip] = await open(page, 'partition');
  const { from, to } = await playground.wallAround([1]);
  await playground.dragByMouse(from, to);
  await expect(strip.note).toHaveText('S2 can still reach S3. Move the wall by its ends, or press “Start over”.');
  expect(await axeViolations(page)).toEqual([]);
});

test('a wrong pick is marked as wrong, with the reason', async ({ page }) => {
  const [playground, strip] = await open(page, 'longer-is-not-newer');
  const cell = playground.host.locator('.logs-row[data-server="2"] .cell[data-index="1"]');
  await cell.click();
  await expect(strip.note).toHaveText(
    'S2, index 1 does not fit: the log of S2 ends at entry 2. Select it again to remove it.',
  );
  await expect(strip.root.locator('.picker [data-wrong]')).toHaveText('1');
  await cell.click();
  await expect(strip.root.locator('.picker [data-wrong]')).toHaveCount(0);
});

test('Play does not give away an open question', async ({ page }) => {
  const [playground, strip] = await open(page, 'who-knows-first&steps=2', 'question');
  const asked = await playground.fingerprint();
  await playground.action('play').click();
  await expect(strip.note).toBeVisible();
  await expect(strip.note).toContainText('Choose an answer first');
  expect(await playground.fingerprint()).toBe(asked);
  await expect(playground.action('play')).toContainText('Play');
});

test('a challenge is acknowledged part by part', async ({ page }) => {
  const [playground, strip] = await open(page, 'terms');
  await strip.showAll();
  await strip.button('challenge').click();
  await playground.server(2).click();
  await playground.action('timeout').click();
  await playground.advance(200);
  await expect(strip.note).toHaveText('Part 1 of 2 of the challenge is done.');
  await playground.action('part').click();
  await playground.server(4).click();
  for (const action of ['part', 'timeout']) await playground.action(action).click();
  await expect(strip.note).toHaveText('You have met the challenge.');
});

test('the tour ends with what was learnt, the missed questions and the next step', async ({ page, playground }) => {
  const strip = new LessonStrip(playground);
  await openLearn(playground);
  await playground.host.locator('[data-part="tour"]').click();
  for (let lesson = 1; lesson <= 6; lesson += 1) {
    await playground.host.locator('.lesson[data-step="1"]').waitFor();
    await strip.showAll();
    if (lesson < 6) await strip.button('following').click();
  }
  await expect(strip.closing.getByRole('heading', { level: 2 })).toHaveText('You have finished “Raft in half an hour”');
  await expect(strip.closing.locator('.closing-learnt li')).toHaveCount(6);
  await expect(strip.closing.locator('.closing-learnt')).toContainText('Each term has at most one leader');
  await expect(strip.closing.locator('.closing-missed')).toContainText('S3 restarts and gets a heartbeat');
  await expect(strip.closing.getByRole('button', { name: 'Code your own Raft' })).toBeVisible();
  expect(await axeViolations(page)).toEqual([]);
  await playground.press('Escape');
  await expect(strip.closing).toHaveCount(0);
  await strip.button('summary').click();
  await strip.closing.locator('[data-part="closing-following"]').click();
  await expect(page).toHaveURL(/\?lesson=one-order$/);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('taps select both servers of a change', async ({ page }) => {
    const [playground, strip] = await open(page, 'joint-consensus&steps=7', 'question');
    await strip.root.locator('[data-answer="1"]').tap();
    await expect(strip.note).toContainText('Tap S4, tap S5, then choose “Add to the cluster” under “More”.');
    for (const server of [4, 5]) await byTouch(playground).chooseServer(server);
    await playground.host.locator('[data-part="more"]').tap();
    await playground.action('join').tap();
    await expect(strip.root).toHaveAttribute('data-phase', /^(done|missed)$/);
  });
});
