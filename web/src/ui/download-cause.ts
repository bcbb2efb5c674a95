/** Finds out why a download failed. The browser's error is the same for a lost connection, a 503 and a removed file. */

import { beside } from '../engine/compile';
import { later } from '../engine/scheduler';

export type Cause =
  { readonly kind: 'unreachable' | 'updated' | 'unknown' } | { readonly kind: 'hostError'; readonly status: number };

const SILENCE_MS_MAX = 5_000;
const GONE = [404, 410];
/** A script or style sheet whose name has no hash. */
const ENTRY_FILE = /(?<!-[A-Z0-9]{8})\.(js|css)$/;

/** Undefined for a script on the disk or inside a page, which has no host to ask. */
function ownAddress(): URL | undefined {
  try {
    const address = beside('');
    return address.protocol.startsWith('http') ? address : undefined;
  } catch {
    return undefined;
  }
}

/**
 * A reload renews only the page itself. The browser would reuse the old entry script for as long as the host allows,
 * ten minutes on GitHub Pages, and that script names the removed files.
 */
function renewEntryFiles(script: URL, signal: AbortSignal): Promise<unknown> {
  const folder = new URL('.', script).href;
  const loaded = performance.getEntriesByType('resource').map(({ name }) => name);
  const entries = new Set(loaded.filter((name) => name.startsWith(folder) && ENTRY_FILE.test(name)));
  return Promise.allSettled([...entries].map(async (name) => (await fetch(name, { cache: 'reload', signal })).blob()));
}

/**
 * Asks the host for this script. Its name has a hash of all the page's code, so it is gone after an update.
 * The service worker does not answer a HEAD request.
 */
export async function findCause(): Promise<Cause> {
  const address = ownAddress();
  if (!address) return { kind: 'unknown' };
  const silence = new AbortController();
  later(() => silence.abort(), SILENCE_MS_MAX);
  const answer = await fetch(address, { method: 'HEAD', cache: 'no-store', signal: silence.signal }).catch(() => null);
  if (!answer) return { kind: 'unreachable' };
  // Many hosts answer a request for a missing file with their home page.
  const isHomePage = answer.ok && answer.headers.get('content-type')?.startsWith('text/html');
  if (GONE.includes(answer.status) || isHomePage) {
    await renewEntryFiles(address, silence.signal);
    return { kind: 'updated' };
  }
  return answer.ok ? { kind: 'unknown' } : { kind: 'hostError', status: answer.status };
}
