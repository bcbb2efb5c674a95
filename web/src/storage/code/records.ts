/**
 * Versioned records in `localStorage`. A tab has one `Records` per owner. It holds in memory what the browser refuses,
 * tries again later, and makes the browser ask before typed text is lost.
 */

import { askBeforeLeaving } from '../../ui/leave-guard';
import { type Fields, isObject, isWhole } from './values';

const VERSION = 1;

export const OWNERS = ['build', 'change', 'text', 'progress', 'lesson', 'round'] as const;
export type Owner = (typeof OWNERS)[number];

/** The keys of typed text. Other records hold a copy of it, or progress, which is no reason for a question. */
const TYPED_KEY = /^(build\.code\.|build\.version\.\w+\.link-|change\.draft\.|text\.)/;

/** The access to the storage. Each such function is one tab. */
export type Storing = () => Pick<Storage, 'getItem' | 'setItem' | 'removeItem' | 'key' | 'length'>;

export const browserStorage: Storing = () => localStorage;

/** `newer`: a later version of the page wrote this record. */
export type WriteResult = 'saved' | 'full' | 'forbidden' | 'newer';

/** Returns undefined for fields that are not valid. */
export type Parse<Value> = (fields: Fields) => Value | undefined;

export type Stored<Value> =
  | { readonly kind: 'none' }
  | { readonly kind: 'newer' }
  | { readonly kind: 'damaged'; readonly text: string }
  | { readonly kind: 'valid'; readonly value: Value };

/** A record that the browser has refused. */
interface Held {
  readonly fields: Fields;
  readonly refusal: WriteResult;
  retry(): unknown;
}

function fieldsOf(text: string): Fields {
  try {
    const value: unknown = JSON.parse(text);
    return isObject(value) ? value : {};
  } catch {
    return {};
  }
}

/** A name that no other tab picks. */
export const uniqueName = (): string => `${Date.now().toString(36)}-${Math.random().toString(36).slice(2, 8)}`;

export class Records {
  private readonly keyPrefix: string;
  /** The field with a record's version. The released records of lessons have none. */
  private readonly marker: string | undefined;
  private readonly held = new Map<string, Held>();

  /** Use `recordsOf`, unless the held records are to be discarded. */
  constructor(
    private readonly owner: Owner,
    private readonly storing: Storing,
  ) {
    this.keyPrefix = `raft-playground.${owner}.`;
    this.marker = owner === 'lesson' ? undefined : `raft_${owner}`;
  }

  /** What the browser holds, which another tab may have written. */
  stored<Value>(name: string, parse: Parse<Value>): Stored<Value> {
    const text = this.text(name);
    if (text === null) return { kind: 'none' };
    const fields = fieldsOf(text);
    const version = this.marker ? fields[this.marker] : VERSION;
    if (isWhole(version, VERSION + 1)) return { kind: 'newer' };
    const value = version === VERSION ? parse(fields) : undefined;
    return value === undefined ? { kind: 'damaged', text } : { kind: 'valid', value };
  }

  /** What this tab could not save, or else what the browser holds. */
  read<Value>(name: string, parse: Parse<Value>): Value | undefined {
    const held = this.held.get(name);
    if (held) return parse(held.fields);
    const stored = this.stored(name, parse);
    return stored.kind === 'valid' ? stored.value : undefined;
  }

  /** Leaves a newer record as it is. A damaged one is first copied to a key of its own. */
  write<Value>(name: string, fields: Fields, parse: Parse<Value>): WriteResult {
    const stored = this.stored(name, parse);
    let result: WriteResult = stored.kind === 'newer' ? 'newer' : 'saved';
    if (stored.kind === 'damaged') result = this.set(`damaged.${name}.${uniqueName()}`, stored.text);
    const version = this.marker && { [this.marker]: VERSION };
    if (result === 'saved') result = this.set(name, JSON.stringify({ ...version, ...fields }));
    if (result === 'saved') this.held.delete(name);
    else {
      // A later attempt must not replace what another tab has written meanwhile.
      const replaced = this.text(name);
      const retry = (): unknown => this.text(name) === replaced && this.write(name, fields, parse);
      this.hold(name, { fields, refusal: result, retry });
    }
    return result;
  }

  /** Keeps a record in memory, until `retry` or a later write stores it. */
  hold(name: string, held: Held): void {
    this.held.set(name, held);
    if (this.storing === browserStorage && typeof addEventListener === 'function') watchHeld();
  }

  /** Why the record is only in memory. Undefined if it is not. */
  refusal(name: string): WriteResult | undefined {
    return this.held.get(name)?.refusal;
  }

  /** The held records by their keys, such as `build.code.python`. */
  get heldByKey(): [key: string, Held][] {
    return [...this.held].map(([name, held]) => [`${this.owner}.${name}`, held]);
  }

  /** Discards the copy in memory. */
  release(name: string): void {
    this.held.delete(name);
  }

  /** The space that this frees goes to the tab's held records. */
  remove(...names: string[]): void {
    for (const name of names) {
      this.held.delete(name);
      this.attempt((storage) => storage.removeItem(this.keyPrefix + name));
    }
    storeHeld(this.storing);
  }

  names(start: string): string[] {
    const keys = this.attempt((storage) => Array.from({ length: storage.length }, (_, at) => storage.key(at) ?? ''));
    const stored = (keys ?? []).flatMap((key) =>
      key.startsWith(this.keyPrefix) ? key.slice(this.keyPrefix.length) : [],
    );
    return [...new Set([...stored, ...this.held.keys()])].filter((name) => name.startsWith(start));
  }

  /** False in a sandboxed frame, where even the access to `localStorage` throws. */
  get isAllowed(): boolean {
    return this.attempt((storage) => storage.length) !== undefined;
  }

  private text(name: string): string | null {
    return this.attempt((storage) => storage.getItem(this.keyPrefix + name)) ?? null;
  }

  private set(name: string, text: string): WriteResult {
    try {
      this.storing().setItem(this.keyPrefix + name, text);
      return 'saved';
    } catch (error) {
      return error instanceof DOMException && error.name === 'QuotaExceededError' ? 'full' : 'forbidden';
    }
  }

  private attempt<Result>(use: (storage: ReturnType<Storing>) => Result): Result | undefined {
    try {
      return use(this.storing());
    } catch {
      return undefined;
    }
  }
}

const tabs = new WeakMap<Storing, Partial<Record<Owner, Records>>>();

export function recordsOf(owner: Owner, storing: Storing): Records {
  const tab = tabs.get(storing) ?? {};
  tabs.set(storing, tab);
  return (tab[owner] ??= new Records(owner, storing));
}

/** Tries again to store all that the tab holds. Returns the keys that are still refused. */
export function storeHeld(storing: Storing): string[] {
  const all = (): [string, Held][] => OWNERS.flatMap((owner) => recordsOf(owner, storing).heldByKey);
  // Typed text comes first, in case the storage has space for only a part.
  const rank = ([key]: [string, Held]): number => (TYPED_KEY.test(key) ? 0 : 1);
  for (const [, held] of all().sort((a, b) => rank(a) - rank(b))) held.retry();
  return all().map(([key]) => key);
}

const storeAgain = (): string[] => storeHeld(browserStorage);
const wouldLoseText = (): boolean => storeAgain().some((key) => TYPED_KEY.test(key));

/** Another tab may free space, and a hidden tab may be closed without a question. Repeated calls add nothing. */
function watchHeld(): void {
  for (const type of ['storage', 'visibilitychange']) addEventListener(type, storeAgain);
  askBeforeLeaving(wouldLoseText);
}
