/** A host like GitHub Pages that a test can break and update while it runs, and a browser without space for a cache. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Page } from '@playwright/test';
import { sendFile, withListener } from './host.mjs';

/** `dropped` closes each connection, and `unavailable` answers 503. `silent` holds each request until the next state. */
export type HostState = 'working' | 'dropped' | 'unavailable' | 'silent';

const SUB_PATH = 'raft/';
const HASH = /(?<=-)[A-Z2-7]{8}(?=\.(?:js|wasm)\b)/g;
const HASH_DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';
const WORKER_VERSION = /\b[0-9a-f]{16}\b/;
const TEXT_FILE = /\.(?:html|css|js|json)$/;

/** Adds a number to the hash in each file name of a text. The negative number undoes that. */
function shiftHashes(text: string, shift: number): string {
  const base = HASH_DIGITS.length;
  const count = base ** 8;
  return text.replace(HASH, (hash) => {
    const value = [...hash].reduce((sum, digit) => sum * base + HASH_DIGITS.indexOf(digit), 0);
    const digits = ((value + shift + count) % count).toString(base).padStart(hash.length, '0');
    return [...digits].map((digit) => HASH_DIGITS[parseInt(digit, base)]).join('');
  });
}

/** A file as a later build has it: with other hashed names, and in the service worker with another version. */
function rebuilt(bytes: Buffer, path: string, updates: number): Buffer {
  if (updates === 0 || !TEXT_FILE.test(path)) return bytes;
  const text = shiftHashes(bytes.toString(), updates);
  if (!path.endsWith('service-worker.js')) return Buffer.from(text);
  return Buffer.from(text.replace(WORKER_VERSION, String(updates).padStart(16, '0')));
}

export class FaultyHost {
  /** The site's address, which ends with a slash. */
  site = '';
  /** The requests so far, such as `GET index.html`. */
  readonly requests: string[] = [];
  private state: HostState = 'working';
  private updates = 0;
  private readonly held: (() => void)[] = [];

  constructor(private folder: string) {}

  /** Requests that a silent host has held are answered in the new state. */
  become(state: HostState): void {
    this.state = state;
    for (const answer of this.held.splice(0)) answer();
  }

  /** Replaces the site by another folder, or else by a copy in which each hashed file has a new name. Old names get 404. */
  update(folder?: string): void {
    this.updates = folder ? 0 : this.updates + 1;
    this.folder = folder ?? this.folder;
  }

  receive(request: IncomingMessage, response: ServerResponse): void {
    const url = new URL(request.url ?? '/', this.site).href;
    if (!url.startsWith(this.site)) return void response.writeHead(404).end();
    const name = url.slice(this.site.length);
    this.requests.push(`${request.method} ${name}`);
    this.answer(name, response);
  }

  private answer(name: string, response: ServerResponse): void {
    const { state, folder, updates } = this;
    if (state === 'silent') this.held.push(() => this.answer(name, response));
    else if (state === 'dropped') response.destroy();
    else if (state === 'unavailable')
      response.writeHead(503, { 'Content-Type': 'text/plain' }).end('The host is down.');
    else {
      const edit = (bytes: Buffer, path: string): Buffer => rebuilt(bytes, path, updates);
      void sendFile(response, folder, `/${shiftHashes(name, -updates)}`, { edit });
    }
  }
}

/** Serves a built site during `work`, under a sub-path unless `path` is empty. */
export function withFaultyHost(
  folder: string,
  work: (host: FaultyHost) => Promise<void>,
  path = SUB_PATH,
): Promise<void> {
  const host = new FaultyHost(folder);
  return withListener(
    (request, response) => host.receive(request, response),
    (address) => {
      host.site = address + path;
      return work(host);
    },
  );
}

/** The host lets browsers reuse a file for ten minutes. After this, only the service worker has copies. */
export async function clearHttpCache(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Network.clearBrowserCache');
  await session.detach();
}

/** Makes each write to the site's cache fail. The returned function gives the quota back. */
export async function removeCacheQuota(page: Page, site: string): Promise<() => Promise<void>> {
  const { origin } = new URL(site);
  // The limit lasts as long as its session.
  const session = await page.context().newCDPSession(page);
  await session.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 1 });
  return async () => {
    await session.send('Storage.overrideQuotaForOrigin', { origin });
    await session.detach();
  };
}
