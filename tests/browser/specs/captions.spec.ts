import { axeViolations } from '../axe';
import { expect, type RaftPlayground, test } from '../page';
import { recordTexts } from '../watching';

test('captions, logs and events name an election, a value and a partition, and the stage stays in place', async ({
  playground,
  page,
}) => {
  const { host } = playground;
  const caption = host.locator('.caption-text');
  await expect(caption).toHaveText('There is no leader.');
  await expect(host.locator('.logs .key')).toBeHidden();
  const stage = await playground.stage.boundingBox();
  await playground.press('k');
  await expect(host.getByRole('tabpanel')).not.toContainText('Press Play');
  await playground.press('e');
  await expect(caption).toHaveText('S4 is the new leader: it got the 3 votes it needs.');
  const elected = await playground.time();

  await host.locator('.caption').getByRole('button', { name: 'Why?' }).click();
  await expect(host.locator('.caption-detail')).toContainText('votes once per term');
  await expect(host.locator('.chain li').first()).toContainText('S4 becomes leader');
  await host.locator('.caption').getByRole('button', { name: 'Back' }).click();

  await playground.typeValue('x=1');
  await playground.valueField.press('Enter');
  await playground.advance(300);
  await expect(caption).toHaveText('x=1 is committed: a majority confirmed it.');
  await expect(host.locator('[aria-live=polite]')).toContainText('x=1 is committed');
  await expect(host.locator('.cell.solid', { hasText: 'x=1' })).toHaveCount(5);
  await expect(host.locator('.cell.solid', { hasText: 'no-op' })).toHaveCount(5);
  await expect(host.locator('.cell')).toHaveCount(10);
  await expect(host.locator('.logs .key')).toContainText('this server knows it is committed');
  await expect(host.locator('.events .decisive').first()).toContainText('S4 commits entry 2');
  const echoes = host.locator('.events li', { hasText: 'learns that entry 2' });
  await expect(echoes).toHaveCount(1);
  await echoes.getByRole('button', { name: '4 followers learn this' }).click();
  await expect(echoes).toHaveCount(4);
  expect(await axeViolations(page)).toEqual([]);

  await host.evaluate((element: RaftPlayground) => element.partition([[4, 5]]));
  await expect(caption).toHaveText('The network is split: S4 and S5 are cut off.');
  await host.evaluate((element: RaftPlayground, ms) => element.seek(ms), elected);
  await expect(caption).toContainText('S4 is the new leader');
  expect(await playground.stage.boundingBox()).toEqual(stage);
  await host.evaluate((element: RaftPlayground) => (element.lang = 'zh-Hans'));
  await expect(caption).toContainText('S4 成为新的领导者');
  await expect(playground.logCell(4, 1)).toHaveAccessibleName(/空操作/);
  await host.evaluate((element: RaftPlayground) => (element.captions = 'off'));
  await expect(host.locator('.caption')).toHaveCount(0);
});

test('the caption names the new leader in the frame in which it is crowned', async ({ playground }) => {
  await expect(playground.host.locator('.caption-text')).toHaveText('There is no leader.');
  const captionAtCrowning = await playground.host.evaluate(async (element: RaftPlayground) => {
    element.speed = 0.05;
    element.advance(140);
    element.play();
    while (!element.state().servers.some(({ role }) => role === 'leader')) await new Promise(requestAnimationFrame);
    return element.shadowRoot?.querySelector('.caption-text')?.textContent;
  });
  expect(captionAtCrowning).toContain('S4 is the new leader');
});

test('a wall is one decisive event, however far it is dragged', async ({ playground }) => {
  const { host } = playground;
  await playground.elect();
  await host.evaluate((element: RaftPlayground) => {
    for (const y of [3_000, 3_100, 3_200]) element.wall({ ax: 500, ay: y, bx: 9_500, by: y }, 1);
  });
  const walls = host.locator('.events .decisive', { hasText: 'Wall 1 is placed' });
  await expect(walls).toHaveCount(1);
  await host.getByLabel('Show every message and timer').check();
  await expect(walls).toHaveCount(3);
});

test('an embedded element has captions only on request, and keeps its size', async ({ page }) => {
  await page.setViewportSize({ width: 640, height: 420 });
  await page.goto('embed.html');
  const host = page.locator('raft-playground');
  await host.evaluate((element: RaftPlayground) => element.ready);
  await expect(host.locator('.caption')).toHaveCount(0);
  const box = await host.boundingBox();
  await host.evaluate((element: RaftPlayground) => (element.captions = 'small'));
  await expect(host.locator('.caption-text')).toHaveText('There is no leader.');
  expect(await host.boundingBox()).toEqual(box);
  await expect(host.locator('.controls')).toBeInViewport({ ratio: 0.99 });
});

test('a presenter splits the vote and hides the logs, in type for the last row', async ({ playground, page }) => {
  const { host } = playground;
  await page.setViewportSize({ width: 1920, height: 1080 });
  await playground.elect();
  await playground.press('P');
  const notices = await recordTexts(host, '.notice');
  const playLabels = await recordTexts(host, '.controls [data-action="play"]');
  // Playback goes on to the next election, so the page itself pauses at the caption.
  await playground.call((element) => {
    const pauseAtSplit = (): void => {
      if (element.shadowRoot?.querySelector('.caption-text')?.textContent.includes('Split vote:')) element.pause();
      else requestAnimationFrame(pauseAtSplit);
    };
    pauseAtSplit();
  });
  await host.getByRole('button', { name: 'Split vote' }).click();
  await expect.poll(notices).toContain('S4 crashes, and S1 and S2 time out together.');
  await expect.poll(playLabels).toContainEqual(expect.stringContaining('Pause'));
  await expect(host.locator('.caption-text')).toHaveText('Split vote: neither of the 2 candidates gets 3 votes.');
  for (const id of [1, 2]) await expect(playground.server(id)).toHaveAccessibleName(/2 votes, needs 3/);
  for (const [selector, px] of [
    ['.caption-text', 32],
    ['.caption-detail', 32],
    ['.legend ul', 24],
  ] as const) {
    expect(
      await host.locator(selector).evaluate((text) => parseFloat(getComputedStyle(text).fontSize)),
      selector,
    ).toBeGreaterThanOrEqual(px);
  }
  await expect(host.getByRole('grid')).toBeVisible();
  await host.getByRole('button', { name: 'Logs', exact: true }).click();
  await expect(host.getByRole('grid')).toHaveCount(0);
  await playground.expectReplayable();
});
