/** The files of this build, and the names under which the service worker caches them. */

/** Files that are cached together. */
export interface Part {
  /** A page that has loaded one of these uses the part. */
  readonly starts: readonly string[];
  readonly files: readonly string[];
}

/** bundling/offline.mjs defines it. */
declare const SITE_BUILD: {
  /** The hash of all files. */
  readonly version: string;
  readonly firstVisit: readonly string[];
  readonly parts: Readonly<Record<string, Part>>;
  /** The builds for other pages and for the disk, such as the single file. */
  readonly separate: readonly string[];
};
declare const registration: { readonly scope: string };

export const BUILD = SITE_BUILD;
/** The address of the site's folder. */
export const SITE = registration.scope;
/** Cache storage belongs to the origin. A URL has no space, so no copy's prefix is the start of another's. */
export const PREFIX = `raft-playground@${SITE} `;
/** Under Save-Data, register.ts asks for a worker that caches only the files that pages have loaded. */
export const SAVES_DATA = location.search === '?save-data';
export const CACHE = PREFIX + BUILD.version + (SAVES_DATA ? ' save-data' : '');
/** The Go feature has a cache of its own for this file, and for those that it lists. */
export const GO_MANIFEST = 'go/manifest.json';

/** Files that carry the hash of their content never change. */
export const isFixed = (name: string): boolean => /-[A-Z0-9]{8}\.(?:js|wasm)$/.test(name);

/**
 * The name under which an address is cached, or undefined if it is no file of the site.
 * Hosts serve a page also without its extension, and an index page as its folder, so these share a name.
 */
export function nameOf(url: string): string | undefined {
  if (!url.startsWith(SITE)) return undefined;
  const path = url.slice(SITE.length).replace(/[?#].*$/, '') || 'index.html';
  if (path.startsWith('manual/')) return path.replace(/\.html$/, '').replace(/\/index$/, '/');
  if (isFixed(path) || path === GO_MANIFEST) return path;
  return [path, `${path}.html`].find((name) => BUILD.firstVisit.includes(name) || BUILD.separate.includes(name));
}

/** A cache that cannot be read has no copy. A fixed file may come from any build's cache. */
export function copyOf(name: string): Promise<Response | undefined> {
  const options = isFixed(name) || name === GO_MANIFEST ? {} : { cacheName: CACHE };
  return caches.match(SITE + name, options).catch(() => undefined);
}
