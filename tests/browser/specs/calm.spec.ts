// The free playground shows little, and opens the rest on request.
import type { Locator } from '@playwright/test';
import { expect, Playground, test } from '../page';
import { paintedTexts } from '../painted-texts';

const CONTROLS_MAX = 22;
const DEVICES = {
  laptop: { viewport: { width: 1280, height: 800 } },
  phone: { viewport: { width: 375, height: 667 }, hasTouch: true, isMobile: true },
};

const TABS = ['Events', 'Server', 'Diagram', 'Checks', 'Clients', 'Faults'];

const part = (playground: Playground, name: string): Locator => playground.host.locator(`[data-part="${name}"]`);
const tabs = (playground: Playground): Locator => playground.host.getByRole('tab');

async function pauseWithLeader(playground: Playground): Promise<number> {
  await playground.call((element) => element.pause());
  const { id } = await playground.elect();
  await playground.settled();
  return id;
}

/** The names of everything that can be pressed, typed into or focused, also below the fold and also if it is refused. */
function controls(playground: Playground): Promise<string[]> {
  return playground.call((element) => {
    const interactive = 'a, button, input, select, textarea, summary, [tabindex]:not([tabindex="-1"]), [role="tab"]';
    const isShown = (it: Element): boolean => it.checkVisibility({ visibilityProperty: true });
    const all = [
      ...(element.shadowRoot?.querySelectorAll(interactive) ?? []),
      ...element.querySelectorAll(interactive),
    ];
    return all.filter(isShown).map((it) => it.ariaLabel ?? it.textContent.trim());
  });
}

async function timesPainted(playground: Playground, region: '.stage' | '.logs', text: string): Promise<number> {
  return (await paintedTexts(playground, region)).filter((it) => it === text).length;
}

test.use({ visited: false });

for (const [name, device] of Object.entries(DEVICES)) {
  test.describe(name, () => {
    test.use(device);

    test(`at rest, at most ${CONTROLS_MAX} controls are shown`, async ({ playground }) => {
      await pauseWithLeader(playground);
      await expect(playground.host.locator('header')).toBeInViewport();
      await expect(playground.host.locator('.caption-why')).toBeVisible();
      await expect(playground.host.getByRole('slider')).toBeVisible();
      const shown = await controls(playground);
      expect(shown.filter((control) => /^S\d/.test(control))).toHaveLength(5);
      // Step is there only because this test has paused the run. The table of logs is one stop for Tab.
      expect(
        shown.filter((control) => !['Step', 'Logs'].includes(control)).length,
        shown.join(' | '),
      ).toBeLessThanOrEqual(CONTROLS_MAX);
    });
  });
}

test('the second hint is shown only where it fits beside the first', async ({ playground, page }) => {
  const second = playground.host.locator('.legend').getByText('Click a message');
  await expect(second).toBeInViewport({ ratio: 0.8 });
  await page.setViewportSize({ width: 340, height: 700 });
  await expect(second).not.toBeInViewport({ ratio: 0.2 });
});

test('a tab opens at its top, wherever the last one was scrolled', async ({ playground, page }) => {
  await page.setViewportSize({ width: 375, height: 667 });
  await pauseWithLeader(playground);
  await part(playground, 'details').click();
  const panel = playground.host.locator('.side > .panel');
  await playground.host.locator('#tab-faults').click();
  await playground.host.getByLabel('Clock speed').scrollIntoViewIfNeeded();
  expect(await panel.evaluate((it) => it.scrollTop)).toBeGreaterThan(0);
  await playground.host.locator('#tab-events').dispatchEvent('click');
  await expect(playground.host.locator('.events')).toBeVisible();
  expect(await panel.evaluate((it) => it.scrollTop)).toBe(0);
});

test('Details keeps the logs in view, shows all tabs, and is remembered', async ({ playground, page }) => {
  const { host } = playground;
  const leader = await pauseWithLeader(playground);
  await expect(host.locator('.legend')).toContainText('Circle servers');
  await playground.call((element, id) => element.propose('x=1', id), leader);
  await playground.advance(200);
  expect(await timesPainted(playground, '.logs', 'x=1')).toBe(5);
  expect(await timesPainted(playground, '.stage', 'x=1')).toBe(0);

  await part(playground, 'details').click();
  await expect(tabs(playground)).toHaveText(TABS);
  expect(await timesPainted(playground, '.logs', 'x=1')).toBe(5);
  await playground.logCell(5, 2).click({ trial: true });
  expect(await timesPainted(playground, '.logs', 'nextIndex')).toBe(0);
  await playground.press(String(leader));
  expect(await timesPainted(playground, '.logs', 'nextIndex')).toBe(1);
  await playground.press('w');
  await expect(host.locator('.legend')).not.toContainText('Circle servers');
  await page.reload();
  await expect(tabs(playground)).toHaveCount(6);
});

test('a paused message has a label, and the pointer is a hand over it', async ({ playground, page }) => {
  await playground.call((element) => element.reset({ seed: 1 }));
  await playground.advanceUntil(({ messages_in_flight }) => messages_in_flight.length > 0, 500, { stepMs: 1 });
  const { messages_in_flight: messages, time_ms } = await playground.state();
  const { from = 0, to = 0, sent_ms = 0, arrives_ms = 0 } = messages[0] ?? {};
  await expect(playground.host.locator('.recent-signs')).toContainText('RequestVote');

  await playground.advance((sent_ms + arrives_ms) / 2 - time_ms);
  // At the edge of the stage, a label has its short form.
  const labels = (await paintedTexts(playground, '.stage')).filter((text) => text.startsWith('RequestVote'));
  expect(labels).toHaveLength(4);
  expect(labels).toContain('RequestVote, term 1');
  const [a, b] = [await playground.serverCentre(from), await playground.serverCentre(to)];
  await page.mouse.move((a.x + b.x) / 2, (a.y + b.y) / 2);
  await expect(playground.stage).toHaveCSS('cursor', 'pointer');
});

test('keys and the search box reach what Details hides', async ({ playground }) => {
  const { host } = playground;
  await pauseWithLeader(playground);
  await playground.press('F');
  await expect(host.getByRole('tab', { name: 'Faults' })).toBeFocused();
  for (const [query, target] of [
    ['checks', host.getByRole('tab', { name: 'Checks' })],
    ['speed', host.getByRole('slider', { name: 'Speed' })],
  ] as const) {
    await part(playground, 'details').click();
    await playground.press('/');
    await host.getByRole('combobox', { name: 'Search' }).fill(query);
    await host.getByRole('option', { name: new RegExp(`^${query} (view|setting)`, 'i') }).click();
    await expect(target).toBeFocused();
  }
});

test('the numbers of an explanation leave the stage with its list', async ({ playground }) => {
  const { host } = playground;
  const leader = await pauseWithLeader(playground);
  const leave = [
    () => playground.press('Escape'),
    () => host.getByRole('tab', { name: 'Server' }).click(),
    () => playground.press('P').then(() => playground.press('P')),
    () => part(playground, 'details').click(),
  ];
  const picture = async (): Promise<string> => {
    await playground.settled();
    return host.locator('.stage canvas').evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());
  };
  await part(playground, 'details').click();
  const plain = await picture();
  for (const [at, act] of leave.entries()) {
    await host.getByRole('tab', { name: 'Events' }).click();
    await host
      .locator('.events li', { hasText: `S${leader} becomes leader` })
      .locator('.ask')
      .click();
    await expect(host.locator('.chain')).toBeVisible();
    expect((await picture()) === plain).toBe(false);
    await act();
    if (at === leave.length - 1) await part(playground, 'details').click();
    expect((await picture()) === plain, `way ${at + 1}`).toBe(true);
  }
});

test('Details changes no control, and its tabs do not resize the stage', async ({ playground }) => {
  const bars = (): Promise<unknown> =>
    playground.host.locator('.controls button, .track, .deck button').evaluateAll((all) =>
      all.map((it) => {
        const { x, y, width, height } = it.getBoundingClientRect();
        return [it.textContent.trim(), x, y, width, height];
      }),
    );
  await pauseWithLeader(playground);
  const closed = await bars();
  const stage = await playground.stage.boundingBox();
  await part(playground, 'details').click();
  await playground.settled();
  expect(await bars()).toEqual(closed);
  for (const name of TABS) {
    await playground.host.getByRole('tab', { name }).click();
    await playground.settled();
    expect(await playground.stage.boundingBox(), name).toEqual(stage);
  }
});

test.describe('on a phone', () => {
  test.use(DEVICES.phone);

  test('Details is a sheet with all its tabs in one row, and the stage stays in view', async ({ playground, page }) => {
    await pauseWithLeader(playground);
    await expect(playground.logCell(1, 1)).toBeInViewport();
    const stage = await playground.stage.boundingBox();
    await part(playground, 'details').tap();
    const tops = new Set<number | undefined>();
    for (const name of TABS) {
      const tab = playground.host.getByRole('tab', { name });
      await tab.tap();
      await playground.settled();
      tops.add((await tab.boundingBox())?.y);
      expect(await playground.stage.boundingBox(), name).toEqual(stage);
      expect(await page.evaluate(() => document.documentElement.scrollHeight), name).toBe(667);
    }
    expect(tops.size).toBe(1);
    await expect(playground.stage).toBeInViewport({ ratio: 1 });
  });
});

test('the number of servers takes two clicks, and Setup begins with six settings', async ({ playground }) => {
  await part(playground, 'rules').click();
  const setup = playground.host.locator('#rules');
  await expect(setup.locator('input:visible')).toHaveCount(6);
  await expect(setup.locator('.fold').last()).toBeInViewport({ ratio: 1 });
  await setup.getByRole('button', { name: '7 servers' }).click();
  await expect(playground.server(7)).toBeVisible();
  await expect(part(playground, 'rules')).toHaveText('Setup 7 servers');
  await playground.call((element) => element.reset({ options: { rules_off: ['one_vote_per_term'] } }));
  await expect(part(playground, 'rules')).toHaveText('Setup 1 rule off');
});

test('on a phone, Setup keeps its Close button in view', async ({ playground, page }) => {
  await page.setViewportSize(DEVICES.phone.viewport);
  await part(playground, 'rules').click();
  await part(playground, 'required-rules').locator('summary').first().click();
  await expect(part(playground, 'setup-close')).toBeInViewport({ ratio: 1 });
  await part(playground, 'setup-close').click();
  await expect(playground.host.locator('#rules')).toBeHidden();
  await expect(part(playground, 'rules')).toBeFocused();
});

test('a lesson draws what each server knows', async ({ page }) => {
  await page.goto('./?lesson=figure-8');
  const playground = new Playground(page);
  await playground.ready();
  await part(playground, 'details').click();
  await expect(playground.logCell(1, 1)).toHaveClass(/solid/);
  await playground.call((element) => element.crash(1));
  await expect(playground.logCell(1, 1)).toHaveClass(/dashed/);
});

test('the legend starts in the middle, and shows no sign in part', async ({ playground, page }) => {
  await page.setViewportSize({ width: 330, height: 1_100 });
  await playground.call((element) => element.reset({ seed: 1 }));
  const legend = playground.host.locator('.recent-signs');
  const shown = (): Promise<{ text: string; left: number; right: number }[]> =>
    legend.evaluate((list) => {
      const line = list.getBoundingClientRect();
      const signs = [...list.children].map((sign) => ({ text: sign.textContent, box: sign.getBoundingClientRect() }));
      return signs
        .filter(({ text, box }) => text && box.top < line.bottom - 1)
        .map(({ text, box }) => ({ text, left: box.left - line.left, right: line.right - box.right }));
    });
  const advanceToSigns = async (count: number): Promise<void> => {
    for (let ms = 0; ms < 500 && (await legend.locator('svg').count()) < count; ms += 5) await playground.advance(5);
    await expect(legend.locator('svg')).toHaveCount(count);
  };
  await advanceToSigns(2);
  expect(await shown()).toHaveLength(2);
  for (const { text, left, right } of await shown()) expect(Math.min(left, right), text).toBeGreaterThan(20);

  await advanceToSigns(4);
  expect((await shown()).length).toBeGreaterThanOrEqual(3);
  for (const { text, left, right } of await shown()) expect(Math.min(left, right), text).toBeGreaterThan(-0.5);
});
