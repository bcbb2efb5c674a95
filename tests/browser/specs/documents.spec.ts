/** The essay, the gallery and the manual as parts of the site. */
import type { Page } from '@playwright/test';
import { axeViolationsInBothSchemes } from '../axe';
import { expect, FRESH, test } from '../page';

const CHAPTER = 'manual/docs/figures.html';
const DOCUMENTS = [
  { path: 'invent-raft.html', title: 'Invent Raft · Learn', section: 'the-trap' },
  { path: 'figures.html', title: 'Raft figures for your notes', section: 'elections' },
  { path: CHAPTER, title: 'Figures for course notes · Manual', section: 'attributes' },
];
const [DARK_PAPER, LIGHT_INK] = ['rgb(18, 22, 28)', 'rgb(232, 236, 241)'];

const scrollTo = (page: Page, selector: string): Promise<void> =>
  page.locator(selector).evaluate((element) => element.scrollIntoView());

async function chooseLanguage(page: Page, name: string): Promise<void> {
  await page.locator('[data-part="menu"]').click();
  await page.getByRole('button', { name }).click();
}

test.use({ contextOptions: { reducedMotion: 'reduce' } });

for (const { path, title, section } of DOCUMENTS) {
  test(`${path} shares the section on the screen, searches, and prints no header`, FRESH, async ({ page }) => {
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.goto(path);
    await expect(page).toHaveTitle(`${title} · Raft Playground`);
    const link = `${page.url()}#${section}`;
    await scrollTo(page, `#${section}`);
    await page.getByRole('button', { name: 'Share' }).click();
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(link);
    await page.goto('about:blank');
    await page.goto(link);
    await expect(page.locator(`#${section}`)).toBeInViewport();

    await page.emulateMedia({ media: 'print' });
    await expect(page.locator('.site-header')).toBeHidden();
    await page.emulateMedia({ media: 'screen' });
    await page.keyboard.press('/');
    await page.getByRole('combobox').pressSequentially('hosting nginx');
    await page.getByRole('option', { name: /nginx/ }).first().click();
    await expect(page).toHaveTitle('Hosting · Manual · Raft Playground');
  });
}

test('theme and language hold in every document and its figures', FRESH, async ({ page }) => {
  await page.goto(CHAPTER);
  await page.locator('[data-part="menu"]').click();
  await page.locator('[data-part="theme"][value="dark"]').click();
  await page.getByRole('button', { name: '简体中文' }).click();
  await expect(page.getByRole('button', { name: '分享' })).toBeVisible();
  for (const { path } of DOCUMENTS) {
    await page.goto(path, { waitUntil: 'commit' });
    await expect(page.getByRole('button', { name: '分享' })).toBeVisible();
    await expect(page.locator('html')).toHaveAttribute('lang', path === CHAPTER ? 'en' : 'zh-Hans');
    await expect(page.locator('body')).toHaveCSS('background-color', DARK_PAPER);
    await expect(page.locator('raft-figure').first()).toHaveCSS('color', LIGHT_INK);
  }
});

test('the essay keeps its section in another language, and passes its language on', FRESH, async ({ page }) => {
  await page.goto('invent-raft.html?lang=zh-CN#the-trap', { waitUntil: 'commit' });
  await expect(page.getByRole('heading', { name: '陷阱' })).toBeInViewport();
  await expect(page.locator('[data-section="learn"]')).toHaveAttribute('href', /\/\?learn&lang=zh-Hans$/);
  await scrollTo(page, '#任期');
  await chooseLanguage(page, 'English');
  await expect(page.getByRole('heading', { name: 'Terms' })).toBeInViewport();
});

test('a section of the essay ends with its links, and counts as read only after a stay', FRESH, async ({ page }) => {
  await page.clock.install({ time: 0 });
  await page.clock.pauseAt(3_600_000);
  await page.goto('invent-raft.html#copies');
  await page.clock.runFor(2_000);
  for (const section of ['#terms', '#the-trap']) {
    await scrollTo(page, section);
    await page.clock.runFor(6_000);
  }
  const links = page.locator('.related:has(+ #the-client) a');
  await expect(links.first()).toHaveAttribute('href', /\?lesson=figure-8$/);
  await expect(links.last()).toHaveText('Copies of an older entry count');
  await links.first().evaluate((link) => link.scrollIntoView());
  const markOf = (name: string): Promise<string> =>
    page.evaluate((name) => Object.entries(localStorage).find(([key]) => key.endsWith(name))?.[1] ?? '', name);
  await expect.poll(() => markOf('section.the-trap')).toContain('done_ms');
  expect(await markOf('section.terms')).toMatch(/^(?!.*done_ms).*opened_ms/);
  expect(await markOf('section.copies')).toBe('');
});

test('frames have no header', async ({ request }) => {
  for (const frame of ['figure.html', 'embed.html'])
    expect(await (await request.get(frame)).text()).not.toContain('site-nav');
});

test('arrow keys open another chapter of the manual only outside a figure', FRESH, async ({ page }) => {
  await page.goto(CHAPTER);
  const opened: string[] = [];
  page.on('request', (request) => request.isNavigationRequest() && opened.push(request.url()));
  const figure = page.locator('raft-figure[controls="steps"]').first();
  await figure.scrollIntoViewIfNeeded();
  const slider = figure.getByRole('slider');
  for (const key of ['End', 'ArrowRight', 'Home', 'ArrowLeft']) await slider.press(key);
  await slider.blur();
  expect(opened).toEqual([]);
  await page.keyboard.press('ArrowRight');
  await page.waitForURL('**/notes.html');
});

test('on a phone the manual fits, lists its chapters, copies code and passes axe', FRESH, async ({ page }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.setViewportSize({ width: 375, height: 667 });
  await page.goto('manual/');
  await page.getByRole('button', { name: 'Contents' }).click();
  await expect(page.locator('#chapters').getByRole('link', { name: /Hosting|Design/ })).toHaveCount(0);
  await page.getByText('Reference: embedding').click();
  await page.locator('#chapters').getByRole('link', { name: 'Hosting' }).click();
  await page.locator('.example', { hasText: 'cp -Rn' }).getByRole('button', { name: 'Copy' }).click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe('cp -Rn previous-dist/. dist/\n');
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(375);
  expect(await axeViolationsInBothSchemes(page)).toEqual([]);
});

test('a block of the manual runs below its text', FRESH, async ({ page }) => {
  await page.goto('manual/docs/notes.html');
  const figure = page.locator('.example:has-text("caption: One write.") + raft-figure');
  await figure.scrollIntoViewIfNeeded();
  await expect(figure.getByRole('img', { name: /S1 leads/ })).toBeVisible();
});
