/** The harness waits for lazy scripts, so that other tests need not. */
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from '../page';

test('settled() returns when a script that arrives late has drawn its part', async ({ playground, page }) => {
  const script = '**/help-*.js';
  await page.route(script, (route) => sleep(1_000).then(() => route.continue()));
  await Promise.all([page.waitForRequest(script), page.keyboard.press('?')]);
  await playground.settled();
  expect(await playground.help.isVisible()).toBe(true);
});
