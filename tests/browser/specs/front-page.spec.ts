/** The front page: a running cluster, buttons that need no typing, and one card. */
import type { Locator } from '@playwright/test';
import { axeViolations } from '../axe';
import { committedOf, expect, leaderOf, openHostPage, Playground, test, valuesOf } from '../page';
import { Workshop } from '../workshop';

test.use({ visited: false, viewport: { width: 1280, height: 720 } });

const PHONE = { viewport: { width: 375, height: 667 }, hasTouch: true, isMobile: true };
const DEVICES = { laptop: {}, phone: PHONE, sideways: { ...PHONE, viewport: { width: 667, height: 375 } } };
const part = (playground: Playground, name: string): Locator => playground.host.locator(`[data-part="${name}"]`);
const card = (playground: Playground): Locator => playground.host.locator('[part="first-screen"]');
const button = (playground: Playground, name: string): Locator =>
  playground.host.locator('.deck, .controls').getByRole('button', { name });
const edges = (it: Locator): Promise<DOMRect> =>
  it.evaluate((element) => element.getBoundingClientRect().toJSON() as DOMRect);
const isPlaying = (playground: Playground): Promise<boolean> => playground.call((element) => element.playing);
const inputKinds = (playground: Playground): Promise<string[]> =>
  playground.call((element) => (element.scenario().inputs ?? []).map(({ input }) => input.kind));

async function pauseWithLeader(playground: Playground): Promise<number> {
  await playground.call((element) => element.pause());
  const { id } = await playground.elect();
  await playground.settled();
  return id;
}

test('without typing, a newcomer writes to both sides, heals and reads what was kept', async ({ playground }) => {
  expect(await isPlaying(playground)).toBe(true);
  await expect(card(playground)).toContainText('Raft keeps servers in agreement');
  await playground.call((element) => element.reset());
  const speed = await playground.call((element) => element.speed);
  const secondsWatched = async (): Promise<number> => (await playground.time()) / speed / 1_000;
  const old = await pauseWithLeader(playground);
  expect(await secondsWatched()).toBeLessThan(5);
  for (const name of ['Heal', 'Undo']) await expect(button(playground, name)).toBeHidden();

  await playground.call((element, id) => element.partition([[id]]), old);
  await button(playground, 'Write x=1').click();
  await playground.advanceUntil(({ servers }) => servers.filter(({ role }) => role === 'leader').length === 2, 2_000);
  await button(playground, 'Write x=2').click();
  await playground.advance(100);
  expect(valuesOf(await playground.serverState(old))).toEqual(['x=1']);
  await button(playground, 'Heal').click();
  await playground.advance(200);
  expect((await playground.state()).servers.map(committedOf)).toEqual(Array(5).fill(['x=2']));
  await expect(playground.host.locator('.caption-text')).toHaveText('x=1 is lost, and x=2 is kept.');
  expect(await secondsWatched(), 'half of the minute is left for reading').toBeLessThan(30);
});

test('a selected server takes a typed value, or the next one without typing', async ({ playground }) => {
  const leader = await pauseWithLeader(playground);
  await expect(playground.valueField).toBeHidden();
  await playground.server(leader).click();
  await expect(button(playground, 'Crash the leader')).toBeHidden();
  await playground.typeValue('x=7');
  await button(playground, `Write to S${leader}`).click();
  await playground.valueField.press('Enter');
  expect(valuesOf(await playground.serverState(leader))).toEqual(['x=7', 'x=8']);
  await playground.press('Escape');
  await expect(playground.valueField).toBeHidden();
  await playground.press('p');
  await expect(playground.valueField).toBeFocused();
});

test('in a lesson, Write offers the value of the task', async ({ page }) => {
  await page.goto('./?lesson=asked-twice');
  await expect(button(new Playground(page), 'Write x+=a')).toBeVisible();
  await page.goto('./?lesson=one-order');
  await expect(button(new Playground(page), 'Write x=1'), 'the first of two').toBeVisible();
});

test('Heal also restarts a crashed leader, as one step for Undo; H only heals the network', async ({ playground }) => {
  const leader = await pauseWithLeader(playground);
  const faults = async (): Promise<unknown> => {
    const { servers, links_cut } = await playground.state();
    return { down: servers.filter(({ up }) => !up).map(({ id }) => id), isCut: links_cut.length > 0 };
  };
  await button(playground, 'Crash the leader').click();
  await playground.call((element) => element.partition([[1]]));
  await playground.advance(10);
  await button(playground, 'Heal all').click();
  expect(await faults()).toEqual({ down: [], isCut: false });
  await button(playground, 'Undo').click();
  expect(await faults()).toEqual({ down: [leader], isCut: true });
  await playground.press('h');
  expect(await faults()).toEqual({ down: [leader], isCut: false });
});

test('Undo plays on without the undone input, and can be repeated', async ({ playground }) => {
  const leader = await pauseWithLeader(playground);
  for (const name of ['Write x=1', 'Write x=2', 'Crash the leader']) {
    await button(playground, name).click();
    await playground.advance(100);
  }
  await playground.action('play').click();
  for (const left of [['propose', 'propose'], ['propose']]) {
    await playground.press('Control+z');
    await expect.poll(() => inputKinds(playground)).toEqual(left);
    expect(await isPlaying(playground)).toBe(true);
  }
  await expect(button(playground, 'Write x=2')).toBeVisible();
  await playground.action('play').click();
  await playground.advance(1_000);
  const state = await playground.state();
  expect(leaderOf(state)?.id).toBe(leader);
  expect(state.servers.map(committedOf)).toEqual(Array(5).fill(['x=1']));

  await playground.press('b');
  await playground.action('play').click();
  await playground.press('Control+z');
  expect([await isPlaying(playground), await inputKinds(playground)], 'a bookmark keeps its future').toEqual([
    false,
    ['propose'],
  ]);
});

test('Ctrl Z is left to a text field and to the host page', async ({ page }) => {
  const element = '<raft-playground keys="page" controls="full"></raft-playground>';
  await openHostPage(page, `<script type="module" src="raft-playground.js"></script><button>Host</button>${element}`);
  const playground = new Playground(page);
  await playground.ready();
  await playground.advance(100);
  await playground.call((element) => element.crash(1));
  await page.getByRole('button', { name: 'Host' }).press('Control+z');
  await playground.typeValue('');
  await playground.valueField.pressSequentially('x');
  await playground.valueField.press('Control+z');
  await expect(playground.valueField).toHaveValue('');
  expect((await playground.serverState(1)).up).toBe(false);
  await playground.server(2).press('Meta+z');
  expect((await playground.serverState(1)).up).toBe(true);
  await expect(playground.stage, 'a finger scrolls the host').toHaveCSS('touch-action', 'pan-y');
});

test('a later visit plays on, and offers to continue a lesson', async ({ playground, page }) => {
  await pauseWithLeader(playground);
  await playground.action('play').click();
  await button(playground, 'Write x=1').click();
  await page.reload();
  await expect(button(playground, 'Write x=2')).toBeVisible();
  await expect.poll(() => isPlaying(playground)).toBe(true);
  await expect(card(playground)).toContainText('New to Raft?');

  await page.evaluate(() => {
    const progress = { id: '', step: 1, done: false, tour: false, answers: {}, missed: [], work: [] };
    localStorage.setItem('raft-playground.lesson.two-of-five', JSON.stringify(progress));
  });
  await page.reload();
  await expect(card(playground)).toContainText('Continue at step 2');
  await part(playground, 'continue').click();
  await expect(page).toHaveURL(/lesson=two-of-five$/);
  await expect(page.locator('.lesson-now')).toBeVisible();
  expect(await playground.call((element) => element.speed)).toBeLessThanOrEqual(0.02);
});

test('after the tour, the cluster plays again and the card offers the course', async ({ playground }) => {
  for (const name of ['start', 'scene-leave']) await part(playground, name).click();
  await playground.section('play').click();
  await expect(card(playground)).toContainText('Start the course');
  await expect(part(playground, 'continue')).toHaveAttribute('href', /lesson=one-order$/);
  await expect.poll(() => isPlaying(playground)).toBe(true);
});

test('with reduced motion, the cluster waits for Play', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./');
  const playground = new Playground(page);
  await playground.ready();
  expect([await isPlaying(playground), await playground.time()]).toEqual([false, 0]);
  expect(await axeViolations(page)).toEqual([]);
  await playground.action('play').click();
  await expect.poll(() => playground.time()).toBeGreaterThan(0);
});

test('in a frame, the card stays until the cluster is used', async ({ page }) => {
  await page.goto('embed.html?first-screen');
  const playground = new Playground(page);
  await playground.ready();
  expect(await isPlaying(playground)).toBe(false);
  await expect(card(playground)).toBeVisible();
  await playground.advance(10);
  await expect(card(playground)).toHaveCount(0);
});

test('a small frame offers Heal while the network is cut, unless it is readonly', async ({ page }) => {
  await page.setViewportSize({ width: 500, height: 360 });
  await page.goto('embed.html?start-at=600&captions');
  const playground = new Playground(page);
  await playground.ready();
  const heal = playground.action('heal');
  await playground.call((element) => element.partition([[1]]));
  await expect(playground.host.locator('.group-label').getByText('Write', { exact: true }).first()).toBeVisible();
  await heal.click();
  expect((await playground.state()).links_cut).toEqual([]);
  await expect(heal).toBeHidden();
  await playground.call((element) => element.partition([[1]]));
  await expect(heal).toBeVisible();
  await playground.call((element) => element.toggleAttribute('readonly'));
  await expect(heal).toBeHidden();
});

/** The names of the visible controls and sentences that are covered, clipped or outside the window. */
function outOfSight(playground: Playground): Promise<string[]> {
  return playground.call((element) => {
    const root = element.shadowRoot as ShadowRoot;
    const isInSight = (it: Element): boolean => {
      const { left, top, right, bottom } = it.getBoundingClientRect();
      const isOnTop = it.contains(root.elementFromPoint((left + right) / 2, (top + bottom) / 2));
      const isWhole =
        it.matches('.invitation *') ||
        (it.scrollWidth <= it.clientWidth + 1 && (!it.matches('.caption') || it.scrollHeight <= it.clientHeight));
      return isOnTop && isWhole && left >= 0 && top >= 0 && right <= innerWidth && bottom <= innerHeight;
    };
    return [...root.querySelectorAll('.page :is(button:not(.skip), .invitation a, input, .caption)')]
      .filter((it) => it.checkVisibility({ visibilityProperty: true }) && !isInSight(it))
      .map((it) => it.ariaLabel ?? it.textContent.trim());
  });
}

for (const [name, device] of Object.entries(DEVICES)) {
  for (const locale of ['en-GB', 'zh-CN']) {
    test.describe(`${name}, ${locale}`, () => {
      test.use({ ...device, locale });

      test('everything is in sight without scrolling, and keeps its place', async ({ playground, page }) => {
        const id = await pauseWithLeader(playground);
        await playground.action('play').click();
        await expect(card(playground)).toBeInViewport({ ratio: 1 });
        await expect(playground.stage).toHaveCSS('touch-action', 'none');
        await expect(playground.action('step')).toBeHidden();
        await playground.settled();
        const frame = [
          playground.stage,
          playground.action('play'),
          playground.host.getByRole('slider'),
          part(playground, 'details'),
        ];
        const all = [...frame, part(playground, 'propose'), playground.action('crash-leader')];
        const boxes = (things: Locator[]): Promise<unknown[]> => Promise.all(things.map((it) => it.boundingBox()));
        const atRest = await boxes(all);
        const expectInPlace = async (things: Locator[]): Promise<void> => {
          await playground.settled();
          expect(await boxes(things)).toEqual(atRest.slice(0, things.length));
          expect(await outOfSight(playground)).toEqual([]);
          expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(page.viewportSize()?.height);
        };
        await expectInPlace(all);
        const deck = await edges(playground.host.locator('.deck'));
        const [write, crash] = [
          await edges(part(playground, 'propose')),
          await edges(playground.action('crash-leader')),
        ];
        // A phone centres the buttons beside the 72 px that it keeps for Setup.
        const right = deck.right - (name === 'laptop' ? 0 : 72);
        expect(Math.abs(write.left - deck.left - (right - crash.right)), 'centred').toBeLessThan(10);
        expect((await edges(playground.host.locator('.title'))).height, 'one line').toBeLessThan(24);

        await playground.action('play').click();
        await playground.call((element, id) => {
          element.partition([[id]]);
          element.propose('x=10', id);
          element.advance(500);
        }, id);
        for (const action of ['step', 'undo', 'heal']) await expect(playground.action(action)).toBeVisible();
        await expect(card(playground)).toBeVisible({ visible: name === 'laptop' });
        // On a phone, the centred row makes room for Heal.
        await expectInPlace(name === 'laptop' ? all : frame);
        await playground.server(id).click();
        await expectInPlace(frame);
        await playground.action('heal').click();
        expect((await playground.state()).links_cut).toEqual([]);

        await playground.press('h');
        const [notice, stage] = [await edges(playground.notice), await edges(playground.stage)];
        const isOff = notice.bottom <= stage.top || notice.top >= stage.bottom || notice.left >= stage.right;
        expect(isOff, 'a notice is off the stage').toBe(true);
        await expectInPlace(frame);
      });

      test('every step of the tour fits, and one finger draws', async ({ playground }) => {
        await part(playground, 'start').click();
        await part(playground, 'next-step').waitFor();
        await playground.call((element) => element.pause());
        while ((await playground.host.locator('.guide-position [data-short]').getAttribute('data-short')) !== '8/8') {
          await part(playground, 'next-step').click();
          await playground.settled();
          await expect(playground.stage).toBeInViewport({ ratio: 0.99 });
        }
        await expect(playground.stage).toHaveCSS('touch-action', 'none');
        await playground.server(1).click();
        await expect(playground.action('crash')).toBeVisible();
        // The table makes room for the variables in a later frame.
        await expect.poll(() => outOfSight(playground)).toEqual([]);
        await playground.action('crash').click();
        await expect(playground.action('restart')).toBeVisible();
        await expect(playground.host.locator('.guide-position [data-short]')).toHaveAttribute('data-short', '8/8');
      });

      test('a lesson shows its task together with the stage', async ({ page }) => {
        await page.goto('./?lesson=partition');
        await expect(page.locator('.lesson-now .lesson-prompt')).toBeInViewport({ ratio: 0.99 });
        await expect(new Playground(page).stage).toBeInViewport({ ratio: 0.99 });
      });
    });
  }
}

test.describe('on a phone', () => {
  test.use(PHONE);

  test('"Build your own Raft" opens at its top', async ({ page }) => {
    await page.goto('./#build=1');
    await new Workshop(page).expectVerdict('failed');
    await new Playground(page).settled();
    expect(await page.evaluate(() => scrollY)).toBe(0);
  });

  test('"Why?" answers in place', async ({ playground, page }) => {
    await pauseWithLeader(playground);
    await playground.host.getByRole('button', { name: 'Why?' }).tap();
    await expect(playground.host.locator('.caption-detail')).toContainText('votes once per term');
    await playground.settled();
    expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(PHONE.viewport.height);
  });

  test('the help begins with the gestures', async ({ playground }) => {
    await (await playground.offered('help')).tap();
    await expect(playground.help.locator('h3').first()).toHaveText('With mouse or finger');
  });
});

test('the cluster moves before the hidden panel is built, and the logs follow without Details', async ({ page }) => {
  const playground = new Playground(page);
  await page.addInitScript(() => {
    const watch = (): void => {
      const element = document.querySelector('raft-playground');
      if (element?.shadowRoot?.querySelector('.side')) document.body.dataset['hadMoved'] = String(element.time > 0);
      else requestAnimationFrame(watch);
    };
    watch();
  });
  await page.goto('./');
  await expect(page.locator('body')).toHaveAttribute('data-had-moved', 'true');
  await expect(card(playground)).toBeVisible();
  await playground.settled();
  await expect(playground.logRow(5)).toBeVisible();
  await part(playground, 'details').click();
  await expect(playground.host.locator('.logs-place')).toContainText('S5');
  await expect(playground.host.locator('.logs')).toHaveCount(1);
});
