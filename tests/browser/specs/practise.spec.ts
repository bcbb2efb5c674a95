/** Practise: "Test me", and what Back and a reload keep of a question. */
import type { Locator, Page } from '@playwright/test';
import { axeViolations } from '../axe';
import { expect, openHostPage, Playground, test } from '../page';
import { answerAndGoOn } from '../practise';

const part = (page: Page, name: string): Locator => page.locator(`[data-part="${name}"]`);
const guess = (page: Page, verdict: string): Locator => page.locator(`[data-answer="${verdict}"]`);
const wrongChoice = (page: Page): Locator => page.locator('.choice[data-state="wrong"] > button');

test('a test begins with the missed line, survives Back and a reload, and ends with what to read', async ({ page }) => {
  await page.goto('./?break=apply-before-check');
  await guess(page, 'harmless').click();
  await page.goto('./?practise=test.1');
  await expect(page).toHaveTitle(/ · 1 of 12 · Practise · Raft Playground$/);
  await guess(page, 'slower').click();
  await part(page, 'change-story').click();
  await part(page, 'story-position').press('End');
  await page.getByRole('button', { name: 'Next question' }).click();
  await expect(page).toHaveTitle(/2 of 12/);
  await page.goBack();
  await expect(page.locator('.story-ending')).toBeVisible();
  await page.goBack();
  await expect(wrongChoice(page)).toHaveAttribute('data-answer', 'slower');
  await page.reload();
  await expect(wrongChoice(page)).toHaveAttribute('data-answer', 'slower');

  await new Playground(page).section('practise').click();
  await page.getByRole('link', { name: 'Continue: 2 of 12' }).click();
  const results = [false];
  for (let number = 2; number <= 12; number += 1) results.push(await answerAndGoOn(page, `${number} of 12`));
  await expect(page.locator('.full-page h1')).toHaveText(`${results.filter(Boolean).length} of 12 right`);
  const lines = page.locator('.round-summary li');
  await expect(lines.locator('.quiet')).toHaveText(results.map((isRight) => (isRight ? 'right' : 'wrong')));
  await expect(lines.filter({ hasText: 'Log quiz:' })).toHaveCount(3);
  await expect(page.locator('.round-missed a').first()).toHaveAttribute('href', /summary\.html#apply$/);
  expect(await axeViolations(page)).toEqual([]);
});

test('a question on one line marks it, and leads back to it', async ({ page }) => {
  await page.goto('./?practise=line.old-candidate');
  await page.getByRole('button', { name: 'Grant vote' }).click();
  await part(page, 'check').click();
  await expect(page.locator('.turn-verdict')).toBeFocused();
  await expect(page.getByRole('link', { name: 'RequestVote, rule 1' })).toHaveAttribute('href', /#old-candidate$/);
  expect(await axeViolations(page)).toEqual([]);
  await part(page, 'next').click();
  await expect(page).toHaveURL(/summary\.html#old-candidate$/);
  await page.goto('./?practise');
  await expect(page.locator('.progress-mistakes a')).toHaveAttribute('data-line', 'old-candidate');
});

test('a question has its verdict and Next in one place at every address', async ({ page }) => {
  const places: number[][] = [];
  for (const [address, answer] of [
    ['?practise=question.quiz.5', ''],
    ['#logs=quiz=5', ''],
    ['#logs=v1;reads=7', ''],
    ['#logs=v1;server=2.1', '[data-choice="ok=false"]'],
  ]) {
    await page.goto('about:blank');
    await page.goto(`./${address}`);
    await (answer ? page.locator(answer).click() : expect(page.locator('.question-text')).toBeVisible());
    await part(page, 'check').click();
    await expect(page.locator('.turn-verdict'), address).toHaveText('Wrong.');
    await expect(page.locator('.full-page .primary'), address).toHaveAttribute('data-part', 'next');
    const [verdict, next] = [await page.locator('.turn-verdict').boundingBox(), await part(page, 'next').boundingBox()];
    places.push([verdict?.x, verdict?.y, next && next.x + next.width, next?.y].map((it) => Math.round(it ?? NaN)));
  }
  expect(places).toEqual(places.map(() => places[0]));
});

test('a change in a test keeps its choices after a wrong answer, and shows no code', async ({ page }) => {
  await page.goto('./?practise=question.change.always-truncate');
  await expect(page.locator('.choice-label')).toHaveCount(4);
  const labels = await page.locator('.choice-label').allInnerTexts();
  await guess(page, 'harmless').click();
  await expect(wrongChoice(page)).toHaveAttribute('data-answer', 'harmless');
  await expect(page.locator('.choice-label')).toHaveText(labels);
  // The focused verdict is the only one that a screen reader reads unasked.
  await expect(page.locator('.turn-verdict')).toBeFocused();
  await expect(page.locator('.turn-question [aria-live], .change-lines')).toHaveCount(0);
  expect(await axeViolations(page)).toEqual([]);
});

test('a reload in a story keeps the guess and the step, and Back shows the answer', async ({ page }) => {
  for (const name of ['vote-twice', 'always-truncate']) {
    await page.goto(`./?break=${name}`);
    await guess(page, 'stalls').click();
    await part(page, 'change-story').click();
    await part(page, 'story-position').fill('3');
    await page.reload();
    await expect(page.locator('.guide-position'), name).toContainText('Step 3 of');
    await expect(page.locator('.story-guess'), name).toContainText('Your guess: stalls.');
    await page.goBack();
    await expect(wrongChoice(page), name).toHaveAttribute('data-answer', 'stalls');
  }
});

test('missed questions of lessons are offered for review', async ({ page }) => {
  await page.goto('./?practise');
  await expect(page.locator('[data-exercise]')).toHaveText(['Break Raft', 'Your own change', 'Solve an exam question']);
  expect(await axeViolations(page)).toEqual([]);
  // The lesson stores its own version with the progress.
  await page.goto('./?lesson=two-of-five');
  await expect(page.locator('.lesson-now')).toBeVisible();
  await page.goBack();
  await page.evaluate((key) => {
    const stored = JSON.parse(localStorage.getItem(key) ?? '') as object;
    localStorage.setItem(key, JSON.stringify({ ...stored, answers: { 1: 0 }, missed: [1] }));
  }, 'raft-playground.lesson.two-of-five');
  await page.reload();
  await page.getByRole('link', { name: 'Review the lessons' }).click();
  await expect(page.locator('.guide-head h2')).toContainText('Review');
});

test('an embedded question leads to the list and on, and its host keeps address, history and title', async ({
  page,
}) => {
  await openHostPage(
    page,
    `<script type="module" src="raft-playground.js"></script>
     <raft-playground change="vote-twice" style="height: 44rem"></raft-playground>`,
    { path: 'notes.html' },
  );
  const host = (): Promise<unknown> => page.evaluate(() => [location.href, history.length, document.title]);
  const before = await host();
  await part(page, 'story-list').click();
  await page.locator('[data-item="change:read-locally"]').click();
  await guess(page, 'unsafe').click();
  await part(page, 'story-leave').click();
  await expect(page.locator('[data-item="change:read-locally"]')).toContainText('✓');
  expect(await host()).toEqual(before);
});

test.describe('without the feature that asks a question', () => {
  test.use({ expected: [/ERR_|Failed to fetch/], serviceWorkers: 'block' });

  test('a round goes on', async ({ page }) => {
    const questions = ['fixed-timeout', 'always-truncate'].map((name) => ({ kind: 'change', name }));
    const round = { raft_round: 1, seed: 1, time_ms: 1, questions };
    await page.addInitScript((text) => localStorage.setItem('raft-playground.round.1', text), JSON.stringify(round));
    await page.route('**/*.js', async (route) => {
      const response = await route.fetch();
      await ((await response.text()).includes('"change-edit"') ? route.abort() : route.fulfill({ response }));
    });
    await page.goto('./?practise=ten.1.1');
    await expect(page.locator('.full-page')).toContainText('This question did not load.');
    await part(page, 'skip').click();
    // A disabled rule shows this change too.
    await guess(page, 'unsafe').click();
    await part(page, 'next').click();
    await expect(page.locator('.full-page h1')).toHaveText('1 of 2 right');
    await page.unrouteAll({ behavior: 'ignoreErrors' });
  });
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 375, height: 667 }, hasTouch: true });

  test('the question and the learner’s choice stay in view after the answer', async ({ page }) => {
    const questions = [
      ['#logs=quiz=5', '[data-cell="1,1"]', '.question-text', '.solver-proofs'],
      ['#logs=v1;server=2.4', '[data-choice="ok=false"]', '.drill-scene', '.drill-verdict'],
      ['?practise=question.commit.3', '[data-choice="commit=0"]', '.drill-scene', '.drill-verdict'],
    ] as const;
    for (const [address, choice, question, explanation] of questions) {
      await page.goto(`./${address}`);
      await page.locator(choice).tap();
      await part(page, 'check').tap();
      await expect(page.locator('.turn-verdict')).toBeFocused();
      await expect(page.locator(explanation)).toBeVisible();
      await expect(page.locator(choice)).toHaveAttribute('aria-pressed', 'true');
      await expect(page.locator(choice)).toBeDisabled();
      for (const shown of [question, choice]) await expect(page.locator(shown)).toBeInViewport({ ratio: 0.99 });
    }
  });

  test('a wrong part of a response is marked, and a right one is not', async ({ page }) => {
    await page.goto('./#logs=v1;server=2.4');
    await page.locator('[data-choice="ok=false"]').tap();
    await expect(page.locator('[data-wrong]')).toHaveCount(0);
    await part(page, 'check').tap();
    await expect(page.locator('[aria-pressed="true"][data-wrong]')).toHaveText(['Reject']);
  });

  test('after a wrong reply, the entries that follow from it are marked too', async ({ page }) => {
    await page.goto('./#logs=v1;server=2.2');
    await page.locator('[data-choice="ok=false"]').tap();
    await part(page, 'check').tap();
    await expect(page.locator('.drill-verdict')).toHaveText(
      'You must accept it. The log must be [1 1 3], not [1 1 2 2].',
    );
    await expect(page.locator('.drill-form [data-blamed]')).toHaveText(['2', '2']);
    await expect(page.locator('.drill-correction')).toContainText('rule 3');
  });

  test('a wrongly selected entry has a cross in place of its tick', async ({ page }) => {
    await page.goto('./#logs=quiz=5');
    const entry = page.locator('[data-cell="1,3"]');
    const sign = () => entry.locator('b').evaluate((term) => getComputedStyle(term, '::after').content);
    await entry.tap();
    expect(await sign()).toBe('"✓"');
    await part(page, 'check').tap();
    await expect.poll(sign).toBe('"✗"');
  });

  test('a wrongly selected server has a cross too', async ({ page }) => {
    await page.goto('./#logs=quiz=384');
    const name = page.locator('[data-cell="5,0"]');
    await name.tap();
    await part(page, 'check').tap();
    await expect.poll(() => name.locator('b').evaluate((it) => getComputedStyle(it, '::after').content)).toContain('✗');
  });

  test('a candidate’s log shows the commits that it has announced as leader', async ({ page }) => {
    // Round 3 of this game has S2's leaderCommit 5.
    await page.goto('./#logs=v1;server=92.5');
    await page.locator('[data-choice="ok=false"]').tap();
    await part(page, 'check').tap();
    await expect(page.locator('[data-row="sender"] .log-entry.solid')).toHaveCount(5);
  });

  test('the question stays in view below long notes', async ({ page }) => {
    await page.goto('./#logs=quiz=5');
    await part(page, 'check').tap();
    await part(page, 'explore').scrollIntoViewIfNeeded();
    const [header, question] = await Promise.all(
      ['.page > header', '.question-text'].map((selector) => page.locator(selector).boundingBox()),
    );
    expect(await page.evaluate(() => scrollY)).toBeGreaterThan(100);
    expect(question?.y).toBe(header?.height);
  });

  test('the reason stands under a wrong choice', async ({ page }) => {
    const note = page.locator('[data-state="wrong"] .choice-note');
    await page.goto('./#logs=quiz=2');
    await guess(page, 'yes').tap();
    await expect(note).toContainText('Wrong. S2 and S4 both have term 3 at index 3');
    await page.goto('./?practise=question.change.fixed-timeout');
    await guess(page, 'unsafe').tap();
    await expect(note).toContainText('Wrong. It is not that bad. Servers that start together');
  });
});
