/** Popovers and dialogs are in the top layer, which ignores an ancestor's transform and inherits its zoom. */
import type { Locator } from '@playwright/test';
import { expect, FRESH, type Playground, test } from '../page';

const ENLARGEMENTS = ['transform: scale(1.5); transform-origin: left top', 'zoom: 1.5'];

const boxOf = (locator: Locator): Promise<DOMRect> =>
  locator.evaluate((element) => element.getBoundingClientRect().toJSON() as DOMRect);

/** Opens a popover of each kind, checks that it is at its anchor and in the window, and returns their widths. */
async function popoverWidths(playground: Playground): Promise<number[]> {
  const { host } = playground;
  const kinds = [
    { anchor: playground.server(2), popover: host.locator('.menu'), button: 'right' },
    { anchor: host.locator('[data-part="go-to"]'), popover: host.locator('#go-to:not(:empty)'), button: 'left' },
    { anchor: host.locator('.side [data-term="currentTerm"]'), popover: host.locator('.term-tip'), button: 'left' },
  ] as const;
  const widths = [];
  for (const { anchor, popover, button } of kinds) {
    await anchor.click({ button });
    await expect(popover).toBeInViewport({ ratio: 0.99 });
    const [from, box] = [await boxOf(anchor), await boxOf(popover)];
    const gap = Math.max(box.left - from.right, from.left - box.right, box.top - from.bottom, from.top - box.bottom);
    expect(gap, `the gap beside ${popover}`).toBeLessThan(10);
    widths.push(box.width);
    await playground.press('Escape');
  }
  return widths;
}

test.use({ viewport: { width: 1920, height: 1080 } });

for (const enlargement of ENLARGEMENTS) {
  test(`popovers grow with the element and stay at their anchors: ${enlargement}`, FRESH, async ({ playground }) => {
    await playground.call((element) => (element.style.cssText = 'width: 1270px; height: 710px; min-height: 0'));
    await playground.press('2');
    await playground.openDetails();
    await playground.host.getByRole('tab', { name: 'S2', exact: true }).click();
    const plain = await popoverWidths(playground);

    await playground.call((element, style) => (element.style.cssText += style), enlargement);
    const enlarged = await popoverWidths(playground);
    expect(enlarged.map((width, at) => (width / (plain[at] ?? 0)).toFixed(1))).toEqual(['1.5', '1.5', '1.5']);
  });
}

test('dialogs stay in the window under an ancestor’s zoom', FRESH, async ({ playground, page }) => {
  await page.evaluate(() => (document.body.style.zoom = '2'));
  const dialog = playground.host.getByRole('dialog');
  for (const key of ['?', 'o', 'Control+k']) {
    await playground.press(key);
    await expect(dialog, key).toBeInViewport({ ratio: 0.99 });
    await playground.press('Escape');
    await expect(dialog).toBeHidden();
  }
});
