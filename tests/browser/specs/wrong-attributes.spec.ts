/** A wrong attribute is named in a message, and loses neither the run nor `readonly`. */
import type { Page } from '@playwright/test';
import { expect, FRESH, openHostPage, Playground, test } from '../page';

const MODULE = '<script type="module" src="raft-playground.js"></script>';
const LISTENER = `<script>var errors = []; document.addEventListener('error', ({ detail }) => errors.push(detail.message))</script>`;

const errors = (page: Page): Promise<string[]> => page.evaluate(() => Reflect.get(window, 'errors') as string[]);

async function open(page: Page, attributes: string): Promise<Playground> {
  await openHostPage(page, `${LISTENER}${MODULE}<raft-playground ${attributes}></raft-playground>`);
  return new Playground(page);
}

const expectReadonly = (playground: Playground): Promise<void> =>
  expect(playground.call((element) => element.crash(2))).rejects.toThrow('readonly is set');

for (const [name, value] of [
  ['scenario', 'nope'],
  ['scenario', '#r=AAAA&t=0'],
  ['src', 'also.json'],
  ['start-at', 'soon'],
  ['range', '9 1'],
  ['servers', '99'],
  ['lesson', 'nope'],
] as const) {
  test(`${name}="${value}" on a running element keeps the run and readonly`, FRESH, async ({ page }) => {
    const playground = await open(page, 'scenario="figure-7" start-at="500" readonly');
    await playground.ready();
    const before = await playground.fingerprint();
    await playground.call((element, [name, value]) => element.setAttribute(name, value), [name, value] as const);
    await expect(playground.host.getByRole('alert')).toContainText(name);
    await expect(playground.host.getByRole('alert')).toContainText('The run is unchanged');
    const close = playground.host.getByRole('alert').getByRole('button', { name: 'Close' });
    await (name === 'servers' ? close.press('Escape') : close.click());
    await expect(playground.host.getByRole('alert')).toHaveCount(0);
    expect(await errors(page)).toHaveLength(1);
    expect(await playground.fingerprint()).toBe(before);
    await expectReadonly(playground);
  });
}

for (const [name, value] of [
  ['scenario', 'nope'],
  ['start-at', 'soon'],
  ['pause-on', 'never'],
] as const) {
  test(`${name}="${value}" at the start is named, and readonly holds`, FRESH, async ({ page }) => {
    const playground = await open(page, `${name}="${value}" readonly`);
    await expect(playground.host.getByRole('alert')).toContainText(`"${value}"`);
    await expect(playground.host.getByRole('alert')).toContainText('This is not the intended run');
    await playground.host.getByRole('alert').getByRole('button', { name: 'Close' }).click();
    await expect(playground.host.getByRole('alert')).toHaveCount(0);
    await expectReadonly(playground);
  });
}

test('a wrong seed is quoted, and the element starts once it is corrected', FRESH, async ({ page }) => {
  const playground = await open(page, 'seed="abc"');
  await expect(playground.host.getByRole('alert')).toContainText('seed is "abc"');
  await playground.host.evaluate((element) => element.setAttribute('seed', '7'));
  await expect(playground.server(5)).toBeVisible();
  await expect(playground.host.getByRole('alert')).toHaveCount(0);
});

test('a wrong choice is named, and the element runs without it', FRESH, async ({ page }) => {
  const playground = await open(page, 'controls="minimal"');
  await playground.ready();
  await expect(playground.notice).toHaveText('controls is "minimal"; expected one of auto, full, none');
  await playground.elect();
  const before = await playground.fingerprint();
  for (const [name, value] of Object.entries({ theme: 'night', captions: 'on', speed: 'fast', scene: 'figure-8' })) {
    await playground.call((element, [name, value]) => element.setAttribute(name, value), [name, value] as const);
    await expect(playground.notice).toContainText(`${name} is "${value}"`);
  }
  expect(await errors(page)).toHaveLength(5);
  expect(await playground.fingerprint()).toBe(before);

  await page.goto('embed.html?scene=figure-8');
  await expect(playground.notice).toContainText('the attribute for a scene is scenario');
});
