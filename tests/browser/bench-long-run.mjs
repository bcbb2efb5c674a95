// The cost of a step back and of advancing late in a run, as multiples of their cost early in it.
import { ms, openPage, quantile, row, table, wasmBytes } from './bench-measure.mjs';

/** @typedef {import('../../web/src/raft-playground').RaftPlayground} RaftPlayground */
/** @typedef {import('@playwright/test').Locator} Locator */

const SCENARIO = { servers: 5, seed: 2, options: { clients: 2 } };
const EARLY_MINUTE = 5;
const LATE_MINUTE = 90;
const RATIO_MAX = 3;
/** A step back replays from the last checkpoint, so the samples lie at different distances from one. */
const SAMPLES = 31;

/** @param {Locator} host @param {number} minute */
function advanceTo(host, minute) {
  return host.evaluate((element, targetMs) => {
    const playground = /** @type {RaftPlayground} */ (element);
    for (let leftMs = targetMs - playground.time; leftMs > 0; leftMs -= 10_000) playground.advance(Math.min(leftMs, 10_000));
    if (playground.time < targetMs - 1) throw new Error(`The run stopped after ${playground.time} ms.`);
  }, minute * 60_000);
}

/** Median times in milliseconds. @param {Locator} host @param {number} minute */
async function costsAt(host, minute) {
  await advanceTo(host, minute);
  const samples = await host.evaluate((element, length) => {
    const playground = /** @type {RaftPlayground} */ (element);
    const timeOf = (/** @type {() => unknown} */ work) => {
      const start = performance.now();
      work();
      return performance.now() - start;
    };
    return Array.from({ length }, () => ({
      advance: timeOf(() => playground.advance(1_000)),
      stepBack: timeOf(() => playground.stepBack()),
    }));
  }, SAMPLES);
  return {
    advance: quantile(samples.map(({ advance }) => advance), 0.5),
    stepBack: quantile(samples.map(({ stepBack }) => stepBack), 0.5),
  };
}

/** @param {import('@playwright/test').Browser} browser @param {string} address */
export async function longRun(browser, address) {
  console.log(`\nA run of five servers and two clients after ${EARLY_MINUTE} and ${LATE_MINUTE} virtual minutes:\n`);
  table([['action', ''], ['early, ms', 'right'], ['late, ms', 'right'], ['ratio', 'right'], ['wasm MiB', 'right'], ['budget', '']]);
  let over = 0;
  const { context, host, cdp } = await openPage(browser, address);
  await host.evaluate((element, scenario) => /** @type {RaftPlayground} */ (element).reset(scenario), SCENARIO);
  const early = await costsAt(host, EARLY_MINUTE);
  const late = await costsAt(host, LATE_MINUTE);
  const mebibytes = Math.round((await wasmBytes(cdp)) / 2 ** 20);
  await context.close();
  for (const action of /** @type {const} */ (['stepBack', 'advance'])) {
    const ratio = late[action] / early[action];
    const kept = ratio <= RATIO_MAX;
    if (!kept) over += 1;
    const verdict = `${RATIO_MAX}: ${kept ? 'kept' : 'over'}`;
    row([action, ms(early[action]), ms(late[action]), ratio.toFixed(2), mebibytes, verdict]);
  }
  return over;
}
