/** The only writer of the browser's address, history and title. Its callers make sure that the page is theirs. */

import { cancel, later, type Timer } from '../engine/scheduler';

/** What a history entry holds besides its address. */
interface Entry {
  readonly id?: string;
  /** Kept here, no link or bookmark has it. */
  readonly clusterToken?: string;
}

interface Change {
  readonly href: string;
  readonly entry: Entry;
  readonly method: 'pushState' | 'replaceState';
}

const RETRY_MS = 1_000;

/** Browsers refuse frequent changes, and some frames refuse all. The latest change then waits for its next attempt. */
let refused: { readonly change: Change; readonly position: string } | undefined;
let retry: Timer | undefined;

const browserPosition = (): string => JSON.stringify([location.href, history.state]);

function waitingChange(): Change | undefined {
  // Back and Forward override it: it belongs to the entry that was left.
  if (refused && refused.position !== browserPosition()) refused = undefined;
  return refused?.change;
}

function write(change: Change): boolean {
  cancel(retry);
  refused = undefined;
  try {
    const before: unknown = history.state;
    history[change.method](change.entry, '', change.href);
    // Chromium refuses without an exception. An accepted change makes a new state object.
    if (history.state !== before) return true;
  } catch {
    // Safari and Firefox throw.
  }
  refused = { change, position: browserPosition() };
  retry = later(() => waitingChange() && write(change), RETRY_MS);
  return false;
}

/** False while the browser refuses the latest change. A reload would then open an earlier address. */
export const isAddressWritten = (): boolean => !waitingChange();

/** `location.href`, as it is once the browser has accepted the latest change. */
export const currentAddress = (): string => waitingChange()?.href ?? location.href;

export const currentEntry = (): Entry => waitingChange()?.entry ?? (history.state as Entry | null) ?? {};

const newId = (): string => Math.random().toString(36).slice(2);

/** Returns whether the browser has accepted the address. Otherwise it is written as soon as possible. */
export const pushAddress = (address: string): boolean =>
  write({ href: new URL(address, currentAddress()).href, entry: { id: newId() }, method: 'pushState' });

/** Like `pushAddress`, for the current entry. If that entry is itself waiting, it is still added. */
export function replaceAddress(address: string | URL, entry: Entry = {}): boolean {
  const method = waitingChange()?.method ?? 'replaceState';
  return write({ href: new URL(address, currentAddress()).href, entry: { ...currentEntry(), ...entry }, method });
}

/** Identifies the current history entry, also after a reload. */
export function entryId(): string {
  const id = currentEntry().id ?? newId();
  if (!currentEntry().id) replaceAddress(currentAddress(), { id });
  return id;
}

/** Removes a parameter such as `lang`, which would otherwise apply again after a reload. */
export function dropSetting(name: string): void {
  const address = new URL(currentAddress());
  address.search = address.search
    .slice(1)
    .split('&')
    .filter((pair) => pair.split('=')[0] !== name)
    .join('&');
  replaceAddress(address);
}

/** Call it when another run replaces that of a link, which a reload would otherwise bring back. */
export function leaveAddress(ownsPage: boolean): void {
  if (ownsPage && /^#[rtn]=/.test(new URL(currentAddress()).hash)) replaceAddress(currentAddress().replace(/#.*/, ''));
}

export function setTitle(title: string): void {
  document.title = title;
}

let titlePrefix = '';

/** Puts the names of a place before the page's own title, in place of the previous ones. */
export function prefixTitle(names: readonly string[]): void {
  // The browser collapses white space in a title.
  const prefix = names
    .map((name) => `${name} · `)
    .join('')
    .replace(/\s+/g, ' ')
    .trimStart();
  if (prefix === titlePrefix) return;
  setTitle(prefix + document.title.replace(titlePrefix, ''));
  titlePrefix = prefix;
}
