/** The captions of entries that a leader has replaced. */

import type { UserRequest } from '../../engine/types';
import { CAPTIONS } from '../../i18n/en/captions';
import { type EntryId, n } from '../../i18n/event-fields';
import { WORDS } from '../../i18n/format';
import type { ServerItem } from '../../stage/scene';
import { type KeyEvent, sameOperation, USER_CLIENT } from './recent-events';
import type { Caption } from './sentences';
import type { Situation } from './situation';
import { guarantee, NAMED_VALUES_MAX, SEARCHED_ENTRIES_MAX, valueList, valueText } from './wording';

/** The value of a leader's append, from the request that caused it. The entry itself may be gone from every log. */
function requestedValue(append: KeyEvent, now: Situation): string | undefined {
  const cause = now.before(append, ({ number }) => number === append.cause);
  const request =
    cause?.kind === 'client_retries'
      ? now.before(cause, (earlier) => earlier.kind === 'client_requested' && sameOperation(earlier, cause))
      : cause;
  return request?.fields['value'] as string | undefined;
}

/** The first committed values at or after an index. A new leader's no-op may stand before them. */
function committedValuesFrom(index: number, now: Situation): string[] {
  const { id, commitIndex } = now.servers.reduce((a, b) => (b.commitIndex > a.commitIndex ? b : a));
  return now.simulation
    .entries(id, index, SEARCHED_ENTRIES_MAX)
    .flatMap((entry) => (entry.command && entry.index <= commitIndex ? valueText(entry.command) : []));
}

/** The values of a lost entry and of the later ones of its term. A log with one of those has that entry too (P §5.3). */
function valuesLostWith({ index, term }: EntryId, now: Situation): string[] {
  return now.events.flatMap((event) => {
    const first = event.kind === 'entries_appended' && (event.fields['first'] as EntryId);
    const value = first && first.term === term && first.index >= index && requestedValue(event, now);
    return value ? valueText(value) : [];
  });
}

/** Whether another entry, earlier or of another leader, has one of those values. The entry is then lost, but the value is not. */
function isRepeated(entry: EntryId, now: Situation): boolean {
  const isOther = ({ index, term }: EntryId): boolean => term !== entry.term || index < entry.index;
  const elsewhere = now.events
    .filter(({ kind, fields }) => kind === 'entries_appended' && isOther(fields['first'] as EntryId))
    .map((append) => valueText(requestedValue(append, now) ?? ''))
    .concat(committedValuesFrom(Math.max(1, entry.index - SEARCHED_ENTRIES_MAX), now))
    .concat(committedValuesFrom(entry.index, now));
  return valuesLostWith(entry, now).some((value) => elsewhere.includes(value));
}

/** Names what is lost from an entry on, and what was committed in its place. */
function loss(event: KeyEvent, now: Situation, entry: EntryId): Caption {
  const words = CAPTIONS.lost;
  const { why } = words;
  // A repeated value lives on in another entry, so only its entry is named.
  const values = isRepeated(entry, now) ? [] : valuesLostWith(entry, now);
  const count = Math.max(values.length, n(event.fields['last']) - entry.index + 1);
  const [value] = values;
  if (value === undefined)
    return count > 1
      ? {
          text: words.several(words.entries(entry.index, entry.index + count - 1), count),
          detail: words.uncommitted(count),
          why,
        }
      : { text: words.text(CAPTIONS.entry(entry.index)), detail: words.detail, why };
  const kept = committedValuesFrom((event.fields['first'] as EntryId).index, now);
  if (count > 1 || kept.length > 1) {
    const names = valueList(values, count > Math.min(values.length, NAMED_VALUES_MAX));
    const keptText = kept.length > 0 ? [words.severalKept(valueList(kept), kept.length)] : [];
    return {
      text: words.several(names, count),
      detail: [words.uncommitted(count), ...keptText].join(WORDS.sign.gap),
      why,
    };
  }
  return kept[0]
    ? { text: words.kept(value, kept[0]), detail: words.keptDetail(value, kept[0]), why }
    : { text: words.text(value), detail: words.detail, why };
}

/** Among the values of background clients, only the user's own writes are named. */
function usersLoss({ index, term }: EntryId, now: Situation): Caption | undefined {
  if (!now.events.some(({ kind, fields }) => kind === 'client_requested' && fields['client'] !== USER_CLIENT))
    return undefined;
  const writes = now.simulation.userRequests().filter(({ reads }) => !reads);
  // A write that went directly to a server is never repeated, unless the user has written the same value again.
  const isLost = ({ client, entry }: UserRequest): boolean =>
    client !== USER_CLIENT && entry?.term === term && entry.index >= index;
  const values = writes
    .filter(({ text }) => writes.every((write) => write.text !== text || isLost(write)))
    .map(({ text }) => valueText(text));
  const words = CAPTIONS.lost;
  const { why } = words;
  if (values.length > 1)
    return { text: words.several(valueList(values), values.length), detail: words.uncommitted(values.length), why };
  return values[0] ? { text: words.text(values[0]), detail: words.detail, why } : undefined;
}

export function removed(event: KeyEvent, now: Situation, server: ServerItem): Caption | undefined {
  const first = event.fields['first'] as EntryId;
  const append = now.events.find((earlier) => {
    if (earlier.kind !== 'entries_appended') return false;
    const { index, term } = earlier.fields['first'] as EntryId;
    // The event has only the first entry's term. Later entries are known if this server appended them itself.
    const wasRemoved =
      index === first.index ||
      (earlier.server === server.id && index > first.index && index <= n(event.fields['last']));
    return term === first.term && wasRemoved && requestedValue(earlier, now) !== undefined;
  });
  const { index, term } = (append?.fields['first'] ?? first) as EntryId;
  const holders = now.servers.filter(({ id }) => now.entry(id, index)?.term === term);
  if (holders.includes(server)) return undefined;
  const value = valueText((append && requestedValue(append, now)) ?? CAPTIONS.entry(index));
  const words = CAPTIONS.lost;
  // While a copy exists, it can still be committed (P Fig. 8), unless another entry is committed in its place.
  const lost =
    holders.length === 0 ||
    now.servers.some((other) => other.commitIndex >= index && other.snapshotIndex < index && !holders.includes(other));
  if (lost && now.sound) return usersLoss({ index, term }, now) ?? loss(event, now, { index, term });
  return { text: words.deleted(value, server.id), detail: words.detail, why: guarantee(now, words.why) };
}
