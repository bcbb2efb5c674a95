/** The files of the essay, the gallery and the manual, which the service worker caches only after a visit. */

/** The manual is built after the worker, so the worker has no list of its files. */
const DOCUMENT_FILE = /^manual\/|^(invent-raft|figures|raft-figure|raft-manual)(\.[^/]+)?$/;

/**
 * The name under which a document's file is cached, or undefined for any other address.
 * Hosts serve a page also without its extension, and an index page as its folder, so these share a name.
 */
export function documentFileName(url: string, site: string): string | undefined {
  if (!url.startsWith(site)) return undefined;
  const path = url.slice(site.length).replace(/[?#].*$/, '');
  return DOCUMENT_FILE.test(path) ? path.replace(/\.html$/, '').replace(/\/index$/, '/') : undefined;
}

/** Caches the documents' files among these addresses. Returns whether one of them runs figures. */
export async function cacheDocumentFiles(cache: Cache, urls: readonly string[], site: string): Promise<boolean> {
  let hasFigures = false;
  const store = async (url: string): Promise<void> => {
    const name = documentFileName(url, site);
    if (!name) return;
    hasFigures ||= name.startsWith('raft-figure.');
    const response = await fetch(url);
    if (response.ok) await cache.put(site + name, response);
  };
  // Without a network, the files of the last visit stay.
  await Promise.allSettled(urls.map(store));
  return hasFigures;
}
