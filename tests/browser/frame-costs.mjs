// Measures the browser's work per frame: shared by the tests and the benchmark.

/**
 * @typedef {object} TraceEvent
 * @property {string} name
 * @property {number} pid
 * @property {number} tid
 * @property {number} [tdur] processor time of the thread, in microseconds
 */

export const FRAMES_PER_SECOND = 60;

/**
 * From now on, each animation frame advances the page by 1/60 s. A frame then has the same work on every machine.
 * @param {import('@playwright/test').Page} page
 */
export function fixFrameStep(page) {
  return page.evaluate((stepMs) => {
    const request = requestAnimationFrame;
    let lastRealTime = 0;
    let time = performance.now();
    window.requestAnimationFrame = (callback) =>
      request((realTime) => {
        if (realTime !== lastRealTime) time += stepMs;
        lastRealTime = realTime;
        callback(time);
      });
  }, 1_000 / FRAMES_PER_SECOND);
}

/**
 * The events of Chromium's trace while `work` runs.
 * @param {import('@playwright/test').CDPSession} cdp
 * @param {string[]} includedCategories
 * @param {() => Promise<unknown>} work
 */
export async function traceEvents(cdp, includedCategories, work) {
  /** @type {object[][]} */
  const batches = [];
  const collect = (/** @type {{ value: object[] }} */ { value }) => void batches.push(value);
  cdp.on('Tracing.dataCollected', collect);
  await cdp.send('Tracing.start', { transferMode: 'ReportEvents', traceConfig: { includedCategories } });
  await work();
  const complete = new Promise((done) => cdp.once('Tracing.tracingComplete', done));
  await cdp.send('Tracing.end');
  await complete;
  cdp.off('Tracing.dataCollected', collect);
  return /** @type {TraceEvent[]} */ (batches.flat());
}
