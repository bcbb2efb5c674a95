// Measures "Build your own Raft": from a key to the picture of the replayed run, and the time for a whole stage.
import { atStage, solution } from '../workshop/solutions.mjs';
import { openPage, quantile, row, table } from './bench-measure.mjs';

const MEDIAN_MS_MAX = 200;
const KEYS = 30;
/** The stage, and the stage up to which the code is written. */
const CASES = /** @type {const} */ ([
  [1, 1],
  [2, 1],
  [6, 6],
  [9, 8],
  [11, 11],
]);

/** @param {import('@playwright/test').Page} page */
async function timeOfKeys(page) {
  for (let key = 0; key < KEYS; key += 1) {
    await page.keyboard.press('x');
    await page.waitForFunction((count) => performance.getEntriesByName('raft-edit').length > count, key);
  }
  return page.evaluate(() => performance.getEntriesByName('raft-edit').map(({ duration }) => duration));
}

/** @param {import('@playwright/test').Browser} browser @param {string} address */
export async function edit(browser, address) {
  console.log(`\n${KEYS} keys in a comment, each while the tests of the previous key run:\n`);
  const columns = ['stage', 'code of stage', 'all tests, ms', 'median, ms', 'p95, ms'];
  table(columns.map((name) => [name, 'right']));
  const all = [];
  for (const [stage, written] of CASES) {
    const { context, page, host } = await openPage(browser, `${address}#build=${stage}`);
    const verdict = host.locator('.workshop-tests:not([data-state="running"])');
    await verdict.waitFor();
    await host.locator('.cm-content').fill(`${atStage(solution('reference.js'), written)}// `);
    const start = performance.now();
    await verdict.waitFor({ timeout: 120_000 });
    const stageMs = performance.now() - start;
    await host.locator('.workshop-tests li button').first().click();
    await host.locator('.workshop-headline[aria-busy="false"]').waitFor();
    await host.evaluate((element) => /** @type {import('../../web/src/raft-playground').RaftPlayground} */ (element).pause());
    await host.locator('.cm-content').press('ControlOrMeta+End');
    await host.evaluate((element) => element.setAttribute('measure', ''));
    const times = await timeOfKeys(page);
    all.push(...times);
    row([stage, written, stageMs, quantile(times, 0.5), quantile(times, 0.95)].map((value) => value.toFixed(0)));
    await context.close();
  }
  const [median, p95] = [quantile(all, 0.5), quantile(all, 0.95)];
  console.log(`\nThe median is ${median.toFixed(0)} ms (budget: ${MEDIAN_MS_MAX} ms), and p95 ${p95.toFixed(0)} ms.`);
  return median <= MEDIAN_MS_MAX ? 0 : 1;
}
