/** Fetches a file that `cargo xtask play` may still be building. */

import { sleep } from './scheduler';

/** Set by xtask/src/play/answers.rs. It tells a build from the outage of an ordinary host. */
const BUILDING_HEADER = 'raft-playground-building';
const RETRY_MS = 1_000;

/** Calls `onWait` before each new attempt. If that throws, the waiting ends. */
export async function fetchWhenBuilt(address: string | URL, onWait: () => void, init?: RequestInit): Promise<Response> {
  for (;;) {
    const response = await fetch(address, init);
    if (!response.headers.has(BUILDING_HEADER)) return response;
    onWait();
    await sleep(RETRY_MS);
  }
}
