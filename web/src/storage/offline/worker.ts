/**
 * The page's service worker: after the first visit the page opens without a network. It keeps one set of files that belong together;
 * whoever has a network gets what the host has now, so that nothing here is ever an old page in the way of a new one.
 */

import { answerFixed, answerFresh, type FileRequest } from './answers';
import { fillCache, keepReported } from './filling';
import { explainIfUnreachable } from './not-cached';
import { CACHE, isFixed, nameOf, PREFIX } from './site-files';

/** Of a service worker's own scope, what is used here: the page's types know another one. */
interface Scope {
  readonly registration: { readonly scope: string };
  addEventListener(type: 'install' | 'activate', listener: (event: { waitUntil(done: Promise<unknown>): void }) => void): void;
  addEventListener(type: 'fetch', listener: (event: FileRequest & { respondWith(answer: Promise<Response>): void }) => void): void;
  addEventListener(type: 'message', listener: (event: { readonly data: unknown; waitUntil(done: Promise<unknown>): void }) => void): void;
  readonly clients: { claim(): Promise<void> };
  skipWaiting(): Promise<void>;
}
const scope = globalThis as unknown as Scope;

/** Earlier releases use this prefix for all copies of the site on an origin, and their workers delete caches by it. */
const SHARED_PREFIX = 'raft-playground ';
/** A page that is open may still ask for late parts of the set before. */
const SETS_KEPT = 2;
/** Reports that arrive during the installation wait for it. */
let filled = Promise.resolve();

/** A file in a folder below belongs to another copy. */
const isOwnFile = ({ url }: Request): boolean => new URL('.', url).href === scope.registration.scope;

async function hasOwnFiles(name: string): Promise<boolean> {
  if (!name.startsWith(SHARED_PREFIX)) return name.startsWith(PREFIX);
  return (await (await caches.open(name)).keys()).some(isOwnFile);
}

/** With the shared prefix, copies of the same build have one cache. It stays while it has another copy's page. */
async function removeOwnFiles(name: string): Promise<void> {
  const cache = await caches.open(name);
  const files = await cache.keys();
  const isShared = files.some((file) => !isOwnFile(file) && file.url.endsWith('/index.html'));
  if (isShared) await Promise.all(files.filter(isOwnFile).map((file) => cache.delete(file)));
  else await caches.delete(name);
}

async function clear(): Promise<void> {
  const sets: string[] = [];
  for (const name of await caches.keys()) if (name !== CACHE && (await hasOwnFiles(name))) sets.push(name);
  // In the order in which they were made.
  await Promise.all(sets.slice(0, sets.length - (SETS_KEPT - 1)).map(removeOwnFiles));
}

scope.addEventListener('install', (event) => event.waitUntil((filled = fillCache()).then(() => scope.skipWaiting())));
// The page of the first visit is claimed, so that its lazy parts still open if the network ends before a reload.
scope.addEventListener('activate', (event) => event.waitUntil(clear().then(() => scope.clients.claim())));
scope.addEventListener('message', (event) => {
  const { data } = event;
  // A tab of an earlier release also posts a word.
  if (Array.isArray(data)) event.waitUntil(filled.then(() => keepReported(data)).catch(() => undefined));
});
scope.addEventListener('fetch', (event) => {
  const { request } = event;
  // The page tells an updated site from a lost connection by a HEAD request, so only the host may answer that.
  const name = request.method === 'GET' && nameOf(request.url);
  if (name) event.respondWith(isFixed(name) ? answerFixed(request, name) : explainIfUnreachable(request, answerFresh(event, name)));
});
