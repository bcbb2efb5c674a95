/** What sentences of any language take from a record of what happened. */

import type { AnyVariant, Decision, EntryId, EventKind, Majority, OfKind, Rejected, Tally } from '../engine-data';
import type { Input } from '../raft-playground';

export type Fields = Readonly<Record<string, unknown>>;
export type { EntryId, Majority };

/** The decision, event record, rejection or input of one kind. */
export type DecisionOf<Kind extends Decision['kind']> = OfKind<Decision, Kind>;
export type RecordOf<Kind extends EventKind['kind']> = OfKind<EventKind, Kind>;
export type RejectedOf<Kind extends Rejected['kind']> = OfKind<Rejected, Kind>;
export type InputOf<Kind extends Input['kind']> = OfKind<Input, Kind>;

export const s = (id: unknown): string => `S${String(id)}`;
export const n = (value: unknown): number => Number(value ?? 0);
/** Milliseconds, rounded, of microseconds. */
export const rounded = (us: unknown): number => Math.round(n(us) / 1000);
/** A reason of which the fields of all variants can be read. */
export type Because<Reason> = AnyVariant<Reason> & { because: string };
export const because = <Event extends Fields>(event: Event) => (event['reason'] ?? {}) as Because<Event['reason']>;

const NONE: Majority = { have: 0, needed: 0 };
export const tally = (value: unknown): Tally => (value as Tally | undefined) ?? { voters: NONE };

/** What stands for a word of the record; one that this page does not know stands as it is. */
export const word = (words: Readonly<Record<string, string>>, of: unknown): string => words[String(of)] ?? String(of).replaceAll('_', ' ');

/** A part of a sentence, by the kind of what it tells; a kind that this page does not know is named as it is. */
export function told(by: Readonly<Record<string, (of: never) => string>>, of: unknown): string {
  const fields = (of ?? {}) as Fields;
  const kind = String(fields['kind'] ?? '');
  return by[kind]?.(fields as never) ?? kind.replaceAll('_', ' ');
}

/** The entry that an event is about: with term 0 whatever stands at its index. */
export function entryOf(event: Fields): EntryId | null {
  for (const name of ['entry', 'first', 'last_included', 'last']) {
    const id = event[name];
    if (typeof id === 'object' && id !== null && 'index' in id && 'term' in id) return n(id.index) > 0 ? { index: n(id.index), term: n(id.term) } : null;
  }
  const index = n(event['kind'] === 'committed' ? event['to'] : (event['match_index'] ?? event['index']));
  return index > 0 ? { index, term: 0 } : null;
}
