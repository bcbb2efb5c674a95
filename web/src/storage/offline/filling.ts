/** Fills the service worker's cache: with the files of the first visit, and with those that pages report. */

import { BUILD, CACHE, copyOf, GO_MANIFEST, isFixed, nameOf, PREFIX, SAVES_DATA, SITE } from './site-files';

/** An empty entry that lists a part as used. Unlike its files, a part has the same name in the next build. */
const markOf = (part: string): string => `${SITE}offline-part/${part}`;
const FIRST_VISIT = 'first-visit';

async function download(url: string, name: string): Promise<Response> {
  // The browser's HTTP cache can hold another build's file under a name without a hash.
  const response = await fetch(url, { cache: isFixed(name) ? 'default' : 'no-cache' });
  if (!response.ok) throw new Error(`${url}: ${response.status}`);
  return response;
}

async function keepFile(cache: Cache, name: string, url = SITE + name): Promise<void> {
  if (!isFixed(name)) return cache.put(SITE + name, await download(url, name));
  if (await cache.match(SITE + name)) return;
  await cache.put(SITE + name, (await copyOf(name)) ?? (await download(url, name)));
}

async function keepPart(cache: Cache, part: string, files: readonly string[]): Promise<void> {
  await cache.put(markOf(part), new Response());
  if (!SAVES_DATA) await Promise.all(files.map((name) => keepFile(cache, name)));
}

/** A part's first file selects the whole part. That includes its workers' files, which a page cannot list. */
async function keepLoaded(cache: Cache, url: string): Promise<void> {
  const name = nameOf(url);
  if (!name || name === GO_MANIFEST) return;
  // A page of a later build must not replace single files of the first visit.
  if (BUILD.firstVisit.includes(name) && (await cache.match(SITE + name))) return;
  if (SAVES_DATA || !isFixed(name)) await keepFile(cache, name, url);
  for (const [part, { starts, files }] of Object.entries(BUILD.parts))
    if (starts.includes(name)) await keepPart(cache, part, files);
}

/** Caches this build's files among these addresses. What fails is tried again at the next report. */
export async function keepReported(urls: readonly string[]): Promise<void> {
  const cache = await caches.open(CACHE);
  await Promise.allSettled(urls.map((url) => keepLoaded(cache, url)));
}

/** Caches this build's version of what an earlier build's cache holds. */
async function takeOver(cache: Cache, earlier: Cache): Promise<void> {
  for (const [part, { files }] of Object.entries(BUILD.parts))
    if (await earlier.match(markOf(part))) await keepPart(cache, part, files);
  // A chapter of the manual is cached without its extension, so only its response has the whole address.
  const unhashed = (await earlier.keys()).filter(({ url }) => !isFixed(url));
  await keepReported(await Promise.all(unhashed.map(async (key) => (await earlier.match(key))?.url ?? '')));
}

/** If it fails, the earlier worker stays in control, with its whole cache. */
export async function fillCache(): Promise<void> {
  const earlier = (await caches.keys()).filter((name) => name.startsWith(PREFIX) && name !== CACHE);
  try {
    const cache = await caches.open(CACHE);
    await keepPart(cache, FIRST_VISIT, BUILD.firstVisit);
    if (SAVES_DATA) return;
    for (const name of earlier) await takeOver(cache, await caches.open(name));
  } catch (error) {
    await caches.delete(CACHE);
    throw error;
  }
}
