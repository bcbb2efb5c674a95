/** Playback causes few layouts and restyles few elements. Unlike times, these counts depend little on the machine. */
import type { Page } from '@playwright/test';
import { fixFrameStep, traceEvents } from '../frame-costs.mjs';
import { expect, FRESH, test } from '../page';
import { frames, spareWorkDone } from '../scheduler';

const FRAMES = 240;
const WRITES = 8;

/** The limits are averages per frame. */
const CASES = [
  { name: 'the front page', servers: 5, hasDetails: false, layoutsMax: 0.6, restyledMax: 10 },
  { name: 'Details', servers: 5, hasDetails: true, layoutsMax: 0.6, restyledMax: 10 },
  { name: 'Details with 50 servers', servers: 50, hasDetails: true, layoutsMax: 0.6, restyledMax: 20 },
];

async function countsPerFrame(page: Page, frameCount: number): Promise<{ layouts: number; restyled: number }> {
  const cdp = await page.context().newCDPSession(page);
  const categories = ['devtools.timeline', 'disabled-by-default-devtools.timeline.invalidationTracking'];
  const events = await traceEvents(cdp, categories, () => frames(page, frameCount));
  const perFrame = (name: string): number => events.filter((event) => event.name === name).length / frameCount;
  // The profiler's own count of elements omits those that a container query defers to the layout.
  return { layouts: perFrame('Layout'), restyled: perFrame('StyleResolver::ResolveStyle') };
}

test('the counts include elements that are restyled inside a container', FRESH, async ({ page }) => {
  await page.setContent(`
    <style>
      @keyframes grow { from { width: 100px; font-size: 10px } to { width: 900px; font-size: 900px } }
      div { container-type: inline-size; animation: grow 60s linear infinite }
      @container (width > 0) { p { margin: 0 } }
    </style>
    <div>${'<p></p>'.repeat(100)}</div>`);
  const { layouts, restyled } = await countsPerFrame(page, 20);
  expect(layouts).toBeGreaterThan(0.9);
  expect(restyled).toBeGreaterThan(90);
});

for (const { name, servers, hasDetails, layoutsMax, restyledMax } of CASES) {
  test.describe(name, () => {
    test.use({ visited: hasDetails });

    test('a frame has few layouts and restyled elements', FRESH, async ({ page, playground }) => {
      await playground.call((element) => element.pause());
      await playground.call((element, servers) => element.reset({ servers, seed: 1 }), servers);
      await playground.elect();
      for (let write = 1; write <= WRITES; write += 1) {
        await playground.call((element, value) => element.propose(value), `x=${write}`);
        await playground.call((element) => element.advance(200));
      }
      await spareWorkDone(page);
      // A key ends the first visit's demonstration, which runs by the machine's clock.
      await playground.action('play').press('Shift');
      await fixFrameStep(page);
      await playground.call((element) => element.propose('y=1'));
      await playground.call((element) => element.play());

      const { layouts, restyled } = await countsPerFrame(page, FRAMES);
      console.log(`${name}: ${layouts.toFixed(2)} layouts and ${restyled.toFixed(1)} restyled elements per frame`);
      expect(await playground.call((element) => element.playing)).toBe(true);
      expect.soft(layouts, 'layouts').toBeLessThanOrEqual(layoutsMax);
      expect.soft(restyled, 'restyled elements').toBeLessThanOrEqual(restyledMax);
    });
  });
}
