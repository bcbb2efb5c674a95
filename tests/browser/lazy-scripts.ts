/** Waits for the scripts that the page fetches on demand, so that a new page behaves like one that already has them. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page, Request } from '@playwright/test';

/** The target of an `import()`. It imports the chunks itself, and a worker's script must not run in the page. */
const isLazyScript = (url: string): boolean => /\/(?!chunk-|[\w-]*worker-)[\w-]+-[A-Z0-9]{8}\.js$/.test(url);

/** A request of a document that was left may never end. */
const REQUEST_MS_MAX = 20_000;

const unawaited = new WeakMap<Page, Request[]>();

export function watchLazyScripts(page: Page): void {
  const requests: Request[] = [];
  unawaited.set(page, requests);
  page.on('domcontentloaded', () => requests.splice(0));
  page.on('request', (request) => {
    if (isLazyScript(request.url()) && request.frame() === page.mainFrame()) requests.push(request);
  });
}

function ended(request: Request): Promise<unknown> {
  const finished = request.response().then((response) => response?.finished());
  return Promise.race([finished.catch(() => undefined), sleep(REQUEST_MS_MAX, undefined, { ref: false })]);
}

/** Runs in the page. A second import requests nothing, and resolves when the script and its chunks have run. */
async function importAgain(urls: readonly string[]): Promise<void> {
  const arrived = (url: string): boolean =>
    performance.getEntriesByName(url).some((entry) => (entry as PerformanceResourceTiming).responseStatus === 200);
  await Promise.allSettled(urls.filter(arrived).map((url) => import(url)));
}

/** Waits until the scripts that were requested since the last call have run. Returns whether there were any. */
export async function awaitLazyScripts(page: Page): Promise<boolean> {
  const requests = unawaited.get(page)?.splice(0) ?? [];
  if (requests.length === 0) return false;
  await Promise.all(requests.map(ended));
  await page.evaluate(
    importAgain,
    requests.map((request) => request.url()),
  );
  return true;
}
