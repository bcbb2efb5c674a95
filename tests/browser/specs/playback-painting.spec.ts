/** The shortcuts that playback takes must not change what the page shows. */
import { expect, test } from '../page';

test('the logs keep following their end when the panel becomes wider', async ({ playground, page }) => {
  await playground.call((element) =>
    element.reset({ seed: 1, servers: 3, initial: { servers: [{ server: 1, log: [[1, 20]] }] } }),
  );
  const scrolled = (): Promise<number> =>
    playground.host.locator('.logs-scroll').evaluate(({ scrollLeft }) => scrollLeft);
  await expect.poll(scrolled).toBeGreaterThan(400);
  const before = await scrolled();
  await page.setViewportSize({ width: 1600, height: 800 });
  await expect.poll(scrolled).toBeLessThan(before);
  await playground.settled();
  await expect(playground.host.locator('.logs-latest')).toBeHidden();
});
