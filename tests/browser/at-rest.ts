import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from '@playwright/test';

/**
 * Waits until a reading has not changed for `quietMs`, and returns it. Fails if it keeps changing.
 *
 * Work that was under way when something stopped (a frame, a worker's batch, an announcement) ends later on a busy machine,
 * so no fixed wait before the first reading is long enough.
 */
export async function atRest(read: () => Promise<number>, quietMs = 500): Promise<number> {
  let last = await read();
  await expect(async () => {
    const before = last;
    await sleep(quietMs);
    last = await read();
    expect(last - before, `change within ${quietMs} ms`).toBe(0);
  }).toPass({ intervals: [0], timeout: 10_000 + quietMs });
  return last;
}
