/** The minimal page of examples/, played as a user would. The test reads what it paints on its canvas. */
import { expect, type Page, test } from '@playwright/test';

/** One server as painted: its centre in the engine's coordinates, and its three lines of text. */
interface Painted {
  x: number;
  y: number;
  name: string;
  term: string;
  entry?: string;
}

interface Controls {
  /** Runs frames of 100 ms, each of which is 8 virtual ms. */
  runFrames(count: number): Promise<Painted[]>;
}

/** Runs in the page. It replaces the animation's clock, and records the texts of the latest frame. */
function installControls(): void {
  const pen = CanvasRenderingContext2D.prototype;
  const fillText = pen.fillText;
  let servers: Painted[] = [];
  pen.fillText = function (text, x, y) {
    const server = servers.at(-1);
    if (/^S\d/.test(text) || !server) servers.push({ x, y, name: text, term: '' });
    else if (text.startsWith('term')) Object.assign(server, { y, term: text });
    else server.entry = this.getLineDash().length > 0 ? `${text} dashed` : text;
    fillText.call(this, text, x, y);
  };

  let requested: FrameRequestCallback | undefined;
  let nowMs = 0;
  window.requestAnimationFrame = (callback) => {
    requested = callback;
    return 0;
  };
  const controls: Controls = {
    async runFrames(count) {
      for (let frame = 0; frame < count; frame += 1) {
        // The page requests its first frame after it has loaded the engine.
        while (!requested) await new Promise((resolve) => setTimeout(resolve));
        const callback = requested;
        requested = undefined;
        servers = [];
        callback((nowMs += 100));
      }
      return servers;
    },
  };
  Object.assign(window, controls);
}

const runOneSecond = (page: Page): Promise<Painted[]> =>
  page.evaluate(() => (window as unknown as Controls).runFrames(125));
const leadersOf = (servers: Painted[]): Painted[] => servers.filter(({ name }) => name.endsWith('leader'));

interface Point {
  x: number;
  y: number;
}

/** The ends of a line between a server and the centre of the stage, in the page's pixels. */
async function lineBefore(page: Page, server: Painted): Promise<[Point, Point]> {
  const box = await page.locator('canvas').boundingBox();
  if (!box) throw new Error('The canvas is not visible.');
  const [dx, dy] = [server.x / 10_000 - 0.5, server.y / 10_000 - 0.5];
  const end = (side: number): Point => ({
    x: box.x + box.width * (0.5 + 0.6 * dx - side * dy),
    y: box.y + box.height * (0.5 + 0.6 * dy + side * dx),
  });
  return [end(-0.9), end(0.9)];
}

async function dragByMouse(page: Page, [from, to]: [Point, Point]): Promise<void> {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 4 });
  await page.mouse.up();
}

async function dragByFinger(page: Page, [from, to]: [Point, Point]): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [from] });
  await session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [to] });
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
}

const DEVICES = [
  { name: 'a mouse', drag: dragByMouse, options: {} },
  { name: 'a finger', drag: dragByFinger, options: { viewport: { width: 360, height: 640 }, hasTouch: true } },
];

for (const { name, drag, options } of DEVICES) {
  test.describe(`with ${name}`, () => {
    test.use(options);

    test("the minimal page cuts off the leader, and keeps only the majority's write", async ({ page }) => {
      const errors: string[] = [];
      page.on('pageerror', (error) => errors.push(error.message));
      page.on('console', (message) => errors.push(message.text()));
      await page.addInitScript(installControls);
      await page.goto('minimal.html');
      const heal = page.getByRole('button', { name: 'Heal' });
      const elected = leadersOf(await runOneSecond(page));
      expect(elected).toHaveLength(1);
      const oldLeader = elected[0] as Painted;

      await page.locator('canvas').click();
      await runOneSecond(page);
      await expect(heal, 'a click draws no wall').toBeDisabled();
      await expect(heal).toBeInViewport({ ratio: 1 });
      await drag(page, await lineBefore(page, oldLeader));
      expect(leadersOf(await runOneSecond(page))).toHaveLength(2);

      await page.getByRole('button', { name: 'Write' }).click();
      const parted = await runOneSecond(page);
      const minority = parted.filter(({ term }) => term === oldLeader.term).map(({ entry }) => entry);
      const majority = parted.filter(({ term }) => term !== oldLeader.term).map(({ entry }) => entry);
      const [kept, lost] = majority[0] === 'x=1' ? ['x=1', 'x=2'] : ['x=2', 'x=1'];
      expect({ minority, majority }).toEqual({ minority: [`${lost} dashed`], majority: Array(4).fill(kept) });

      await heal.click();
      const healed = await runOneSecond(page);
      expect(leadersOf(healed)).toHaveLength(1);
      expect(healed.map(({ entry }) => entry)).toEqual(Array(5).fill(kept));
      expect(errors).toEqual([]);
    });
  });
}

test('the minimal page draws only working links, and ignores walls beyond the limit', async ({ page }) => {
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(error.message));
  await page.addInitScript(installControls);
  await page.goto('minimal.html');
  const isPaintedBetween = async (a: Point, b: Point): Promise<boolean> => {
    await runOneSecond(page);
    return page.evaluate(
      // This square on the link is clear of discs, walls and other links.
      ([x, y]) =>
        document
          .querySelector('canvas')
          ?.getContext('2d')
          ?.getImageData(x - 5, y - 5, 10, 10)
          .data.some(Boolean) ?? false,
      [(0.35 * a.x + 0.65 * b.x) / 10, (0.35 * a.y + 0.65 * b.y) / 10] as const,
    );
  };
  const [first, second] = (await runOneSecond(page)) as [Painted, Painted];
  expect(await isPaintedBetween(first, second)).toBe(true);
  const line = await lineBefore(page, first);
  for (let wall = 0; wall < 65; wall += 1) await dragByMouse(page, line);
  expect(await isPaintedBetween(first, second)).toBe(false);
  expect(errors).toEqual([]);
});
