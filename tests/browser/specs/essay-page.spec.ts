/** The page around each essay: its stills, its card of rules, and copying a figure. */
import type { Page } from '@playwright/test';
import { axeViolationsInBothSchemes } from '../axe';
import { expect, FRESH, test } from '../page';

const ESSAY = 'invent-raft.html';
const SEQUEL = 'keep-raft-running.html';
const WINDOWS = { laptop: { width: 1280, height: 800 }, phone: { width: 375, height: 667 } };

async function startFigures(page: Page): Promise<void> {
  // Waiting for `whenDefined` can fail with "Resulting promise was garbage collected".
  await expect.poll(() => page.evaluate(() => customElements.get('raft-figure') !== undefined)).toBe(true);
  await page.locator('raft-figure').evaluateAll((all) => Promise.all(all.map((one) => Reflect.get(one, 'ready'))));
}

const boxes = (page: Page): Promise<string[]> =>
  page.locator('main > *, footer').evaluateAll((all) => all.map((one) => JSON.stringify(one.getBoundingClientRect())));

test.use({ contextOptions: { reducedMotion: 'reduce' } });

for (const [name, viewport] of Object.entries(WINDOWS)) {
  test.describe(name, () => {
    test.use({ viewport });

    for (const essay of [ESSAY, SEQUEL])
      test(`no block of the text moves when scripts and engine arrive: ${essay}`, FRESH, async ({ page }) => {
        let release = (): void => undefined;
        const held = new Promise<void>((resolve) => (release = resolve));
        // The theme's script runs before the first paint.
        await page.route(/(?<!site-theme)\.js$/, (route) => held.then(() => route.fallback()));
        await page.goto(essay, { waitUntil: 'commit' });
        await expect(page.locator('footer')).toHaveCSS('border-top-width', '1px');
        const before = await boxes(page);
        release();
        await startFigures(page);
        await expect(page.locator('.mistake')).toHaveCount(0);
        await expect(page.locator('.still:visible')).toHaveCount(0);
        // The footer is last, and a script adds a line to it.
        expect((await boxes(page)).slice(0, -1)).toEqual(before.slice(0, -1));
        expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(viewport.width);
      });

    test('a figure is on the first screen, and the exercise hides its answer', FRESH, async ({ page }) => {
      await page.goto(ESSAY);
      await expect(page.locator('raft-figure').first()).toBeInViewport({ ratio: 0.9 });
      await startFigures(page);
      await expect(page.getByRole('slider', { name: 'have the write' })).toHaveCount(1);
      await expect(page.locator('figure', { hasText: 'What if it crashes now?' })).not.toContainText('could');
      const answer = page.getByText('S5 could win, and replace index 3');
      await expect(answer).toBeHidden();
      await page.getByText('Show the answer').click();
      await expect(answer).toBeVisible();
    });

    test('axe finds nothing in either theme', FRESH, async ({ page }) => {
      await page.goto(ESSAY);
      await startFigures(page);
      await page.locator('footer').scrollIntoViewIfNeeded();
      await expect(page.locator('#card li:not(.read)')).toHaveCount(0);
      expect(await axeViolationsInBothSchemes(page)).toEqual([]);
    });

    for (const essay of [ESSAY, SEQUEL])
      test(`without scripts, each figure has one still, and the card has all rules: ${essay}`, async ({ browser }) => {
        const context = await browser.newContext({ javaScriptEnabled: false, viewport });
        const page = await context.newPage();
        await page.goto(essay);
        const [figures, rules] = [await page.locator('figure').count(), await page.locator('.rule').count()];
        expect(Math.min(figures, rules)).toBeGreaterThan(0);
        await expect(page.locator('.still svg:visible')).toHaveCount(figures);
        await expect(page.locator('#card li:visible')).toHaveCount(rules);
        // The header's menu opens without scripts.
        await expect(page.locator('button:visible')).toHaveText([/☰/]);
        await context.close();
      });
  });
}

test('the card grows with the rules that were read', FRESH, async ({ page }) => {
  await page.goto(ESSAY);
  await expect(page.locator('#card')).toContainText('None yet', { useInnerText: true });
  await page
    .locator('.rule')
    .last()
    .evaluate((rule) => rule.scrollIntoView());
  await expect(page.locator('#card li:visible')).toHaveCount(await page.locator('.rule').count());
  await expect(page.locator('#card li').last()).toBeInViewport();
});

test('a figure is copied as one tag, without its still', FRESH, async ({ page }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto(ESSAY);
  await page.locator('.copy').first().click();
  await expect(page.locator('footer .status')).toContainText('Copied');
  const tag = await page.evaluate(() => navigator.clipboard.readText());
  expect(tag).toMatch(/^<raft-figure [^]+<\/raft-figure>$/);
  expect(tag).not.toContain('<svg');
});

test('the translation is linked both ways, and has the same rules and figures', FRESH, async ({ page }) => {
  const counts = (): Promise<number[]> => Promise.all(['figure', '#card li'].map((it) => page.locator(it).count()));
  await page.goto(ESSAY);
  const english = await counts();
  await page.getByRole('link', { name: '简体中文' }).click();
  await page.waitForURL('**/invent-raft.zh-Hans.html');
  expect(await counts()).toEqual(english);
  await page.getByRole('link', { name: 'English' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Invent Raft');
});

test('the first essay leads to the second, whose rules go on from it', FRESH, async ({ page }) => {
  await page.goto(ESSAY);
  await page.getByRole('main').getByRole('link', { name: 'Keep Raft running' }).click();
  await expect(page).toHaveTitle('Keep Raft running · Learn · Raft Playground');
  await expect(page.locator('#card')).toContainText('Rules 1 to 13 are in Invent Raft.', { useInnerText: true });
  await page.locator('#rule-14').evaluate((rule) => rule.scrollIntoView());
  await expect(page.locator('#card li:visible > a').first()).toHaveText('14');
  await expect(page.locator('main code.language-raft')).toHaveCount(0);
});

test('axe finds nothing in the second essay', FRESH, async ({ page }) => {
  await page.goto(SEQUEL);
  await startFigures(page);
  expect(await axeViolationsInBothSchemes(page)).toEqual([]);
});

test('an incident keeps its address in the other language, and belongs to its section', FRESH, async ({ page }) => {
  const incident = page.getByRole('heading', { level: 3, name: /Cloudflare/ });
  await page.goto(SEQUEL);
  const anchor = await incident.getAttribute('id');
  await page.goto(`${SEQUEL}?lang=zh-Hans#${anchor}`, { waitUntil: 'commit' });
  await page.waitForURL(`**/keep-raft-running.zh-Hans.html#${anchor}`);
  await expect(incident).toBeInViewport();
  await expect(incident).toHaveAttribute('data-name', 'the-returning-server');
  await page.locator('header > [data-part="menu"]').click();
  await page.getByRole('button', { name: 'English' }).click();
  await page.waitForURL(`**/${SEQUEL}#${anchor}`);
});

test.describe('with a touch screen', () => {
  test.use({ hasTouch: true, viewport: WINDOWS.phone });

  test("a link of Cloudflare's cluster is cut and restored by touch and by key", FRESH, async ({ page }) => {
    await page.goto(SEQUEL);
    const figure = page.locator('figure', { hasText: 'Tap any link' });
    const drawing = figure.locator('.drawing');
    await figure.scrollIntoViewIfNeeded();
    await figure.getByRole('button', { name: 'Restore the link S1–S3' }).tap();
    await expect(drawing).not.toHaveAccessibleName(/network cut/);
    await figure.getByRole('button', { name: 'Cut the link S1–S3' }).press('Tab');
    await page.keyboard.press('Enter');
    await expect(drawing).toHaveAccessibleName(/network cut: S2–S3/);
    await page.keyboard.press('Space');
    await expect(figure.getByRole('button', { name: 'Cut the link S2–S3' })).toBeFocused();
    await expect(drawing).toHaveAccessibleName(/with Pre-Vote: S3, always a leader\. without Pre-Vote: S\d, S\d/);
  });
});

test.describe('a first visit', () => {
  test.use({ visited: false });

  test('the front page leads to the essay', FRESH, async ({ page }) => {
    await page.goto('./');
    await page.getByRole('link', { name: 'Learn', exact: true }).click();
    await page.getByRole('link', { name: /Invent Raft/ }).click();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Invent Raft');
  });
});

test('paper has a still of each figure, and the figures keep their width afterwards', async ({ page }) => {
  await page.setViewportSize(WINDOWS.laptop);
  await page.goto(SEQUEL);
  const drawings = page.locator('raft-figure .drawing');
  await expect(drawings.first()).toBeVisible();
  // Both events in one task, as in a real print: no frame lies between them.
  const printed = await page.evaluate(() => {
    dispatchEvent(new Event('beforeprint'));
    const stills = [...document.querySelectorAll('figure > .still')].filter((still) => still.clientHeight > 0);
    dispatchEvent(new Event('afterprint'));
    return stills.length;
  });
  await expect(drawings).toHaveCount(printed);
  const widths = await drawings.evaluateAll((all) => all.map((one) => one.getAttribute('viewBox')?.split(' ')[2]));
  expect(new Set(widths).size).toBe(1);
});
