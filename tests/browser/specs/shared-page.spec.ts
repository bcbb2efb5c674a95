/** Tests that share a page do not see each other's changes. */
import type { Page } from '@playwright/test';
import { expect, FRESH, type Playground, test } from '../page';
import type { RecyclingWindow } from '../page-recycler';

test.describe.configure({ mode: 'serial' });

let previous: Page;
let original: unknown;
let heard = 0;

/** Everything that is reset between tests. */
const surroundings = (playground: Playground): Promise<unknown> =>
  playground.call((element) => ({
    run: element.state().fingerprint,
    markup: document.body.outerHTML,
    storage: [{ ...localStorage }, { ...sessionStorage }],
    address: location.href,
    width: innerWidth,
    media: ['print', '(prefers-color-scheme: dark)'].map((query) => matchMedia(query).matches),
    hovered: element.shadowRoot?.querySelector('button:hover')?.className,
    focus: document.activeElement?.localName,
  }));

const listenForRequests = (page: Page): Page => page.on('request', () => undefined);

test('a test changes everything that can be reset', async ({ playground, page }) => {
  previous = page;
  original = await surroundings(playground);
  await playground.server(1).click();
  await playground.call((element) => {
    element.crash(1);
    element.setAttribute('theme', 'dark');
    for (const storage of [localStorage, sessionStorage]) storage.setItem('left', 'behind');
    history.replaceState(null, '', '?left#behind');
    setInterval(() => document.body.classList.add('left-behind'));
  });
  page.on('console', () => (heard += 1));
  await page.setViewportSize({ width: 700, height: 500 });
  await page.emulateMedia({ media: 'print', colorScheme: 'dark' });
});

test('the next test has the same page in its original state', async ({ playground, page }) => {
  expect(page === previous).toBe(true);
  expect(await surroundings(playground)).toEqual(original);
  await Promise.all([page.waitForEvent('console'), page.evaluate(() => console.log('heard'))]);
  expect(heard).toBe(0);
});

test('a test cannot listen for requests that the shared page has already made', ({ playground }) => {
  expect(() => listenForRequests(playground.page)).toThrow('FRESH');
});

test('a test that asks for a fresh page gets one', FRESH, ({ playground }) => {
  expect(listenForRequests(playground.page) === previous).toBe(false);
});

test('changes that cannot be reset are found', async ({ playground, page }) => {
  const unmount = (): Promise<unknown> => page.evaluate(() => (window as RecyclingWindow).recycler?.unmount());
  await playground.call(() => document.addEventListener('commit', () => undefined));
  await page.keyboard.down('Shift');
  expect(await unmount()).toEqual(['listener for commit', 'ShiftLeft']);
  await page.evaluate(() => {
    window.print = (): void => undefined;
    HTMLInputElement.prototype.click = (): void => undefined;
    document.head.append(document.createElement('meta'));
  });
  expect(await unmount()).toEqual(['window.print', 'head', 'HTMLInputElement.prototype.click']);
});

test('the test after such changes has another page', ({ playground }) => {
  expect(playground.page === previous).toBe(false);
});
