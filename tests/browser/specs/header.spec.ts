// The header, the control bar and Setup, on a laptop and on a phone.
import { expect, FRESH, openHostPage, Playground, test } from '../page';
import { openTallElement } from '../tall-element';

const boxes = (playground: Playground, selector: string): Promise<DOMRect[]> =>
  playground.host.locator(selector).evaluateAll((all) => all.map((it) => it.getBoundingClientRect().toJSON() as DOMRect));

test('controls keep their size and place while they are used', async ({ playground }) => {
  await playground.press('1');
  const controls = 'header > button, .site-nav > *, .controls button, .deck :is(button, input), .stage';
  const before = await boxes(playground, controls);
  const setup = await playground.openSetup();
  const switches = await boxes(playground, '#rules > label');
  for (const name of ['Pre-Vote', 'CheckQuorum']) await setup.getByRole('checkbox', { name }).check();
  await playground.settled();
  expect(await boxes(playground, '#rules > label')).toEqual(switches);
  await playground.press('Escape');
  await playground.advance(12_000);
  for (const key of ['1', 'w', 'c', '+', 'k']) await playground.press(key);
  await expect(playground.action('play')).toContainText('Pause');
  expect(await boxes(playground, controls)).toEqual(before);
});

test('the first Tab stop skips to Play, and the header follows in its visible order', FRESH, async ({ playground }) => {
  const button = (name: string) => playground.host.locator('header > button, .site-nav > *').filter({ hasText: name });
  for (const name of ['Skip to the controls', 'Play', 'Learn', 'Practise', 'Code', 'Search', 'Share', 'Main menu']) {
    await playground.press('Tab');
    await expect(button(name)).toBeFocused();
  }
  await button('Skip to the controls').press('Enter');
  await expect(playground.action('play')).toBeFocused();
});

test('changing an option replays the same inputs, and Compare shows both runs', async ({ playground }) => {
  const inputs = () => playground.call((element) => element.scenario().inputs);
  await playground.advance(500);
  await playground.call((element) => {
    element.partition([[1]]);
    element.advance(2_000);
    element.heal();
    element.advance(1_000);
    element.propose('x=1');
  });
  const done = await inputs();
  // The last input now lies in the future.
  await playground.call((element) => element.seek(3_400));
  const { leader, current_term } = await playground.serverState(2);
  expect(current_term).toBeGreaterThan(5);

  const setup = await playground.openSetup();
  const compare = setup.getByRole('button', { name: 'Compare' });
  await expect(compare).toBeDisabled();
  for (const name of ['Pre-Vote', 'CheckQuorum']) await setup.getByRole('checkbox', { name }).check();
  await expect.poll(() => playground.time()).toBe(3_400);
  expect(await inputs()).toEqual(done);
  await compare.click();
  const heads = playground.host.locator('.twin-caption');
  await expect(heads.locator('b')).toHaveText(['Now: Pre-Vote on, CheckQuorum on', 'Before: Pre-Vote off, CheckQuorum off']);
  await expect(heads.locator('p')).toHaveText([/leads term 1$/, `S${leader} leads term ${current_term}`]);

  await playground.call((element) => [1, 2, 3, 4, 5].forEach((id) => element.crash(id)));
  await expect(heads.locator('p'), 'new inputs reach both runs').toHaveText(['No leader', 'No leader']);
  await playground.choose('reset');
  await expect(heads).toHaveCount(0);
  expect(await inputs()).toEqual([]);
});

test.describe('on a touch screen', () => {
  test.use({ hasTouch: true, isMobile: true, viewport: { width: 390, height: 844 } });

  test('an element’s own bar is one row of large buttons without cut text, at every width and in both languages', async ({ page }) => {
    const head = '<meta name="viewport" content="width=device-width"><style>body { margin: 0 }</style><script type="module" src="raft-playground.js"></script>';
    await openHostPage(page, `${head}<raft-playground controls="full"><span slot="title">Raft</span></raft-playground>`);
    const playground = new Playground(page);
    await playground.ready();
    await playground.call(async (element) => {
      const scenes = (await (await fetch('scenes.json')).json()) as Record<string, object>;
      element.reset({ ...scenes['figure-8'], options: { pre_vote: true, check_quorum: true, rules_off: ['one_vote_per_term'] } });
    });
    for (const [lang, setup] of [['en', 'Setup'], ['zh-Hans', '设置']] as const) {
      await playground.call((element, lang) => (element.lang = lang), lang);
      await expect(playground.host.locator('[data-part="rules"]')).toContainText(setup);
      for (const width of [1280, 1024, 768, 640, 390, 375, 320]) {
        await page.setViewportSize({ width, height: 700 });
        await playground.settled();
        const wrong = await playground.host.locator('header > :visible').evaluateAll(
          (all, width) =>
            all.flatMap((it) => {
              const box = it.getBoundingClientRect();
              const small = it.matches('button') && Math.min(box.width, box.height) < 44;
              return small || box.bottom > 57 || box.right > width || it.scrollWidth > it.clientWidth + 1 ? [it.textContent] : [];
            }),
          width,
        );
        expect.soft(wrong, `${lang}, ${width} px`).toEqual([]);
      }
    }
  });

  test('in notes a swipe scrolls with Play and Step in sight; a vertical wall takes "Cut the network" or two fingers', async ({ page }) => {
    const playground = await openTallElement(page);
    // The events of an election make the element taller than this window.
    await playground.elect();
    await playground.settled();
    const walls = async (): Promise<number> => (await playground.state()).walls.length;
    const { x, y } = await playground.centre(playground.stage);
    await playground.dragByTouch({ x, y }, { x, y: y - 150 });
    await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(40);
    expect(await walls()).toBe(0);
    for (const top of [10_000, 0]) {
      await page.evaluate((top) => scrollTo(0, top), top);
      for (const id of ['play', 'step']) await expect(playground.action(id)).toBeInViewport({ ratio: 1 });
    }
    const cut = playground.host.getByRole('button', { name: 'Cut the network' });
    await cut.tap();
    await expect(cut).toHaveAttribute('aria-pressed', 'true');
    await playground.settled();
    // It passes S1, which stands above the centre.
    await playground.dragByTouch({ x: x - 40, y }, { x: x - 40, y: y - 80 });
    expect(await walls()).toBe(1);
    await expect(cut).toHaveAttribute('aria-pressed', 'false');
    const left = { x: 20, y: y - 10 };
    await playground.dragByTouch(left, left, 1, { x: 340, y: 0 });
    expect(await walls()).toBe(2);
  });

  test('the search for a violation opens in sight', async ({ playground }) => {
    await playground.section('practise').tap();
    await playground.host.locator('[data-exercise="break"]').tap();
    await playground.host.getByRole('button', { name: 'Search for a violation' }).tap();
    await expect(playground.host.getByRole('button', { name: 'Find and play' })).toBeInViewport();
  });
});

test('Escape closes what hangs from a button, wherever the focus is, and leaves what is chosen', async ({ playground }) => {
  await playground.advance(300);
  await playground.press('2');
  const { host } = playground;
  for (const name of ['rules', 'menu', 'go-to']) {
    const sheet = host.locator(`#${name}`);
    await host.locator(`[data-part="${name}"]`).click();
    await expect(sheet).toBeVisible();
    // As after a click by mouse where nothing in the sheet takes the focus.
    await host.locator(`[data-part="${name}"]`).focus();
    await playground.press('Escape');
    await expect(sheet).toBeHidden();
    await expect(playground.server(2)).toHaveAttribute('aria-pressed', 'true');
  }
  await expect(await playground.moreItem('crash')).toBeFocused();
  await playground.press('Escape');
  await expect(host.locator('[data-part="more"]')).toBeFocused();
  await expect(playground.server(2)).toHaveAttribute('aria-pressed', 'true');
  await playground.press('Escape');
  await expect(playground.server(2)).toHaveAttribute('aria-pressed', 'false');
});
