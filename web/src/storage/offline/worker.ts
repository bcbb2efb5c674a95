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
  addEventListener(type: 'install' | 'activate', listener: (event: { waitUntil(done: Promise<unknown>): void }) => void): void;
  addEventListener(type: 'fetch', listener: (event: FileRequest & { respondWith(answer: Promise<Response>): void }) => void): void;
  addEventListener(type: 'message', listener: (event: { readonly data: unknown; waitUntil(done: Promise<unknown>): void }) => void): void;
  readonly clients: { claim(): Promise<void> };
  skipWaiting(): Promise<void>;
}
const scope = globalThis as unknown as Scope;

/** The caches of version 0.1.0 have this prefix. They are only deleted. */
const OBSOLETE_PREFIX = 'raft-playground ';
/** A page that is open may still ask for late parts of the set before. */
const SETS_KEPT = 2;
/** Reports that arrive during the installation wait for it. */
let filled = Promise.resolve();

async function clear(): Promise<void> {
  // In the order in which they were made.
  const names = await caches.keys();
  const earlier = names.filter((name) => name.startsWith(PREFIX) && name !== CACHE);
  const obsolete = names.filter((name) => name.startsWith(OBSOLETE_PREFIX));
  const unused = [...obsolete, ...earlier.slice(0, earlier.length - (SETS_KEPT - 1))];
  await Promise.all(unused.map((name) => caches.delete(name)));
}

scope.addEventListener('install', (event) => event.waitUntil((filled = fillCache()).then(() => scope.skipWaiting())));
// The page of the first visit is claimed, so that its lazy parts still open if the network ends before a reload.
scope.addEventListener('activate', (event) => event.waitUntil(clear().then(() => scope.clients.claim())));
scope.addEventListener('message', (event) => {
  const { data } = event;
  if (Array.isArray(data)) event.waitUntil(filled.then(() => keepReported(data)).catch(() => undefined));
});
scope.addEventListener('fetch', (event) => {
  const { request } = event;
  // The page tells an updated site from a lost connection by a HEAD request, so only the host may answer that.
  const name = request.method === 'GET' && nameOf(request.url);
  if (name) event.respondWith(isFixed(name) ? answerFixed(request, name) : explainIfUnreachable(request, answerFresh(event, name)));
});
