/** Requests the files of a part side by side. Otherwise the browser would learn of each only from the one before. */

import { spokenLanguage } from '../i18n/languages';

/** bundling/preloads.mjs writes it into the site's own pages. Other pages have none, and preload nothing. */
interface PreloadTable {
  /** The scripts of `first`, of `panels` and of each feature: those for all readers, and those for one language. */
  readonly parts: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>>;
  /** The WebAssembly module with the playground: the plain one, or the one that a feature brings. */
  readonly engines: Readonly<Record<string, string>>;
}

function table(): PreloadTable | undefined {
  // A browser fetches no modules for a page without an origin, and complains of each.
  const text =
    origin === 'null' ? undefined : document.querySelector<HTMLElement>('[data-raft-files]')?.dataset['raftFiles'];
  return text ? (JSON.parse(text) as PreloadTable) : undefined;
}

function addLink(properties: Pick<HTMLLinkElement, 'rel' | 'href'> & Partial<HTMLLinkElement>): void {
  if (document.head.querySelector(`link[href="${properties.href}"]`)) return;
  document.head.append(Object.assign(document.createElement('link'), properties));
}

export function preloadPart(name: string, language = spokenLanguage().tag): void {
  if (typeof document === 'undefined') return;
  const part = table()?.parts[name] ?? {};
  for (const href of [...(part['all'] ?? []), ...(part[language] ?? [])]) addLink({ rel: 'modulepreload', href });
}

export function preloadEngine(name: string): void {
  const href = table()?.engines[name];
  if (href) addLink({ rel: 'preload', href, as: 'fetch', type: 'application/wasm', crossOrigin: 'anonymous' });
}
