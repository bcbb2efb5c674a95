// Script per animation frame while a pointer draws on the playing stage.
import { begin, sceneOf } from './bench-frames.mjs';
import { ms, openPage, quantile, row, table, traced } from './bench-measure.mjs';
import { centreOf, loopRound } from './strokes.mjs';

/** @typedef {import('../../web/src/raft-playground').RaftPlayground} RaftPlayground */

/** @param {import('@playwright/test').Browser} browser @param {string} address @param {number} seconds */
export async function drawing(browser, address, seconds) {
  console.log(`\nScript per animation frame over ${seconds} s of drawing, in ms of the page's main thread:\n`);
  table([['servers/messages', ''], ['gesture', ''], ['frames', 'right'], ['p50', 'right'], ['p95', 'right'], ['longest task', 'right'], ['budget', '']]);
  let over = 0;
  for (const scene of ['5/20', '9/200', '50/2,000'].map(sceneOf)) {
    const { context, page, host, cdp } = await openPage(browser, address);
    await begin(host, scene);
    await host.evaluate((element) => /** @type {RaftPlayground} */ (element).play());
    const centre = (/** @type {number} */ id) => centreOf(host.locator(`.hit-server[data-server="${id}"]`));
    const top = await centre(1);
    const loop = loopRound(await centre(Math.round(scene.servers * 0.75)), await centre(Math.round(scene.servers * 0.9)), 70, { steps: 60 });
    const downAndUp = Array.from({ length: 61 }, (_, step) => ({ x: top.x, y: top.y + 5 * Math.min(step, 60 - step) }));

    // The first loop makes the partition whose outlines then follow the dragged server.
    for (const [gesture, path] of Object.entries({ loops: loop, 'dragged server': downAndUp })) {
      const found = await traced(cdp, async () => {
        for (const end = Date.now() + seconds * 1_000; Date.now() < end; ) {
          for (const [at, { x, y }] of path.entries()) {
            await page.mouse.move(x, y);
            if (at === 0) await page.mouse.down();
          }
          await page.mouse.up();
        }
      });
      await host.locator('.group-label').first().waitFor();
      const p95 = quantile(found.frames, 0.95);
      const kept = p95 <= scene.p95MsMax && found.long === 0;
      if (!kept) over += 1;
      const verdict = `p95 <= ${scene.p95MsMax}: ${kept ? 'kept' : 'over'}`;
      row([scene.name, gesture, found.frames.length, ms(quantile(found.frames, 0.5)), ms(p95), ms(Math.max(...found.tasks)), verdict]);
    }
    await context.close();
  }
  return over;
}
