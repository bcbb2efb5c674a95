/** "Break Raft": the stories of rules. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Locator, Page } from '@playwright/test';
import { axeViolations } from '../axe';
import { unreadableTexts, watchCanvases } from '../covered-texts';
import { DIST } from '../dist';
import { expect, Playground, test, valuesOf } from '../page';

const LOST = 'The client was told that x=1 is stored. A later leader applied another entry in its place.';

const part = (page: Page, name: string): Locator => page.locator(`[data-part="story-${name}"]`);
const current = (page: Page): Locator => page.locator('.story [aria-current="step"]');
const line = (page: Page, number: number): Locator => page.locator('.story li button').nth(number - 1);
const picture = (page: Page, side: 'off' | 'on'): Locator => page.locator(`.story-picture[data-run="${side}"]`);
const headlines = (page: Page): Locator => page.locator('.story-headline p');

async function openStory(page: Page, query: string): Promise<Playground> {
  await page.goto(`./?break=${query}`);
  await expect(page.locator('.story-logs')).toHaveCount(2);
  return new Playground(page);
}

test('a rule is chosen by its address, and a sentence moves both stages', async ({ page }) => {
  const playground = await openStory(page, 'one_vote_per_term');
  await expect(page).toHaveURL(/\?break=one_vote_per_term$/);
  await expect(page.locator('.story ol > li')).toHaveCount(1);
  await expect(headlines(page), 'both runs take the same step').toHaveText(['', '']);
  await expect(page.locator('.story-ending')).toHaveCount(0);
  await part(page, 'position').press('End');
  await expect(page.locator('.story-ending')).toContainText(LOST);
  await expect(headlines(page)).toHaveText(['x=1: told OK, lost', 'x=1: told OK, kept']);
  await expect(page.locator('.story-client strong')).toHaveText(['read x: no value', 'read x: 1']);
  await expect(line(page, 2)).toContainText('This violates Election Safety.');

  await line(page, 2).click();
  await expect(headlines(page)).toHaveText([/S3 wins term 1/, /S2 refuses to vote for S3/]);
  const roles = (await playground.state()).servers.map(({ role }) => role);
  expect(roles).toEqual(['leader', 'follower', 'leader']);

  await part(page, 'leave').click();
  await expect(page.locator('.story')).toHaveCount(0);
  await expect(page).toHaveURL(/\?practise$/);
  expect((await playground.state()).servers).toHaveLength(5);
  expect(await playground.call((element) => element.scenario().options?.rules_off ?? [])).toEqual([]);
});

test('equal states look equal in both pictures, and only the changed Raft strikes out an entry', async ({ page }) => {
  await openStory(page, 'then_length_compared');
  await part(page, 'position').fill('2');
  await expect(page.locator('.story-client strong')).toHaveText(['x=1: OK', 'x=1: OK']);
  // Only the leader knows that its entry is committed.
  for (const side of ['off', 'on'] as const) {
    await expect(picture(page, side).locator('.log-entry', { hasText: 'x=1' })).toHaveCount(2);
    await expect(picture(page, side).locator('.log-entry.solid', { hasText: 'x=1' })).toHaveCount(1);
    await expect(picture(page, side).locator('.log-entry.committed', { hasText: 'x=1' })).toHaveCount(2);
  }
  await part(page, 'position').press('End');
  await expect(picture(page, 'off').locator('.log-entry.lost')).toHaveText(['x=1']);
  await expect(picture(page, 'on').locator('.log-entry.lost')).toHaveCount(0);
  expect(await axeViolations(page)).toEqual([]);
});

test('Next plays one step, and Play all stops at the harm', async ({ page }) => {
  const playground = await openStory(page, 'quorum_is_more_than_half');
  const isPlaying = (): Promise<boolean> => playground.call((element) => element.playing);
  await expect(part(page, 'next')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(current(page)).toContainText('The client sends x=1');
  await expect.poll(isPlaying).toBe(false);
  await expect(current(page)).toContainText('The client sends x=1');
  await part(page, 'position').fill('4');
  await part(page, 'play').click();
  await expect(page.locator('.story-ending')).toContainText(LOST);
  await expect.poll(isPlaying).toBe(false);
  await expect(part(page, 'next')).toHaveText('Next question');
});

test('taking over keeps the moment and the disabled rule, and drops the later steps', async ({ page }) => {
  const playground = await openStory(page, 'one_vote_per_term');
  await part(page, 'position').fill('2');
  const before = await playground.state();
  await part(page, 'take-over').click();
  await expect(page.locator('.story')).toHaveCount(0);
  const after = await playground.state();
  expect([after.time_ms, after.servers]).toEqual([before.time_ms, before.servers]);
  await playground.advance(5_000);
  const later = await playground.state();
  expect(later.time_ms).toBe(before.time_ms + 5_000);
  expect(later.servers.flatMap(valuesOf)).toEqual([]);
  expect(await playground.call((element) => element.scenario().options?.rules_off)).toEqual(['one_vote_per_term']);
});

test('an input takes over', async ({ page }) => {
  const playground = await openStory(page, 'one_vote_per_term');
  await playground.call((element) => element.crash(2));
  await expect(page.locator('.story')).toHaveCount(0);
  expect((await playground.state()).servers.map(({ up }) => up)).toEqual([true, false, true]);
});

test('“Show what goes wrong” opens the story if the own run hurts nobody', async ({ playground, page }) => {
  await page.goto('./');
  await playground.ready();
  await playground.call((element) => element.reset({ options: { rules_off: ['vote_persisted'] } }));
  await playground.advance(1_000);
  await page.locator('[data-part="show-harm"]').click();
  await expect(page.locator('.story h2')).toContainText('The vote stays in memory');
});

test('a story is told in Chinese, and is accessible', async ({ page }) => {
  await openStory(page, 'one_vote_per_term&lang=zh-Hans');
  await expect(current(page)).toContainText('S1 凭 S2 的选票在任期 1 当选。');
  expect(await axeViolations(page)).toEqual([]);
});

test('in the single file, Break Raft opens the search', async ({ page }) => {
  await page.goto(pathToFileURL(join(DIST, 'raft-playground.html')).href + '#');
  await new Playground(page).ready();
  await page.locator('[data-action="play"]').press('Shift+W');
  await expect(page.getByRole('tab', { name: 'Find' })).toHaveAttribute('aria-selected', 'true');
  await expect(page.getByRole('tabpanel')).toContainText('needs the playground’s full site');
});

test.describe('on a short phone', () => {
  test.use({ viewport: { width: 375, height: 667 }, hasTouch: true, reducedMotion: 'reduce' });

  test('the stage, the current sentence and the buttons are in view together', async ({ page }) => {
    await openStory(page, 'commit_only_own_term_by_count');
    for (let step = 2; step < 11; step += 1) {
      await part(page, 'next').tap();
      await expect(line(page, step)).toHaveAttribute('aria-current', 'step');
      for (const shown of [current(page).locator('.story-sentence'), picture(page, 'off'), part(page, 'next')])
        await expect(shown).toBeInViewport({ ratio: 0.99 });
    }
    await part(page, 'next').tap();
    await expect(picture(page, 'off').locator('.story-client')).toBeInViewport({ ratio: 0.99 });
    await expect(picture(page, 'on')).toBeHidden();
    await page.getByRole('button', { name: 'Unchanged Raft', exact: true }).tap();
    await expect(picture(page, 'on')).toBeVisible();
    await expect(picture(page, 'off')).toBeHidden();
    await expect(current(page).locator('.story-sentence')).toBeHidden();
    await expect(current(page).locator('.story-other')).toBeInViewport();
  });
});

test.describe('the change and the reason of the marked step are in view', () => {
  test.use({ reducedMotion: 'reduce' });

  async function watch(page: Page, change: string, viewport: { width: number; height: number }): Promise<void> {
    await page.setViewportSize(viewport);
    await page.goto(`./?break=${change}`);
    await page.locator('[data-answer="harmless"]').click();
    await page.getByRole('button', { name: 'Watch it happen' }).click();
  }

  async function expectMarkedStep(page: Page, number: number, reason: string): Promise<void> {
    for (let step = 1; step < number; step += 1) await part(page, 'next').click();
    await expect(current(page)).toContainText('Here the change matters.');
    await expect(current(page).getByText(reason).first()).toBeInViewport({ ratio: 0.99 });
  }

  test('on a laptop', async ({ page }) => {
    await watch(page, 'count-older-term', { width: 1280, height: 800 });
    await expectMarkedStep(page, 6, 'can still be overwritten');
    await expect(page.locator('.story-change')).toBeInViewport({ ratio: 0.99 });
  });

  test('on a phone', async ({ page }) => {
    await watch(page, 'longest-log-wins', { width: 375, height: 667 });
    await expect(page.locator('.story-change')).toBeInViewport({ ratio: 0.99 });
    await expectMarkedStep(page, 7, 'The condition is false.');
  });

  test('on a phone, with the logs of both runs', async ({ page }) => {
    await watch(page, 'count-older-term', { width: 375, height: 667 });
    await expectMarkedStep(page, 6, 'can still be overwritten');
    for (const shown of [current(page), picture(page, 'off'), picture(page, 'on')])
      await expect(shown).toBeInViewport({ ratio: 0.99 });
    await expect(picture(page, 'on').getByText('S1 does not commit')).toBeVisible();
    await part(page, 'next').click();
    await expect(picture(page, 'on')).toBeHidden();
  });
});

test.describe('in a story on a phone', () => {
  test.use({ viewport: { width: 375, height: 667 }, reducedMotion: 'reduce' });

  test('no text is covered or cut off, also with servers outside the cluster', async ({ page }) => {
    await page.addInitScript(watchCanvases);
    await page.goto('./?break=joint-new-majority.story');
    for (let step = 1; step <= 5; step += 1) {
      await expect(part(page, 'position')).toHaveValue(String(step));
      await expect.poll(() => new Playground(page).host.evaluate(unreadableTexts), `step ${step}`).toEqual([]);
      await part(page, 'next').click();
    }
  });
});
