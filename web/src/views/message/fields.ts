/** The fields of a message as text. */

import type { MessageContent } from '../../engine-data';
import type { EntryState, Members } from '../../raft-playground';
import { entryText } from '../../i18n/format';
import { CARD } from './texts/en';

/** The paper's order. Users' servers list their fields alphabetically. */
const FIRST = `term nextTerm leaderId candidateId prevLogIndex prevLogTerm lastLogIndex lastLogTerm lastIncludedIndex
  lastIncludedTerm voteGranted success`.split(/\s+/);
const SERVERS = ['leaderId', 'candidateId', 'leaderHint', 'vote'];
/** The fields that raft-core adds to the messages of Figures 2 and 13. */
const ADDITIONS: Readonly<Record<string, readonly string[]>> = {
  RequestVote: ['leadershipTransfer'],
  AppendEntries: ['round'],
  'AppendEntries reply': ['matchIndex', 'prevLogIndex', 'conflictTerm', 'conflictIndex', 'round'],
  InstallSnapshot: ['lastConfig', 'round'],
  'InstallSnapshot reply': ['lastIncludedIndex', 'offset', 'done', 'round'],
};

export type FieldValues = Readonly<Record<string, string>>;

export interface FieldTexts {
  readonly fields: FieldValues;
  /** The fields that the paper's message lacks. Empty in a recording. */
  readonly additions: FieldValues;
}

/** The entries that a simulated AppendEntries carries. */
export const entriesOf = ({ fields }: MessageContent): readonly EntryState[] =>
  (fields['entries'] ?? []) as EntryState[];

/** A number field of a simulated message. */
export const numberOf = ({ fields }: MessageContent, name: string): number => Number(fields[name]);

export const titleOf = ({ name, from, to }: MessageContent): string => CARD.title(name, endName(from), endName(to));

const endName = (server: number): string => (server > 0 ? `S${server}` : CARD.client);

/** Users' servers can put anything into a field, so theirs are shown as JSON. */
function valueText(name: string, value: unknown, isSimulated: boolean): string {
  if (typeof value === 'number' && SERVERS.includes(name)) return `S${value}`;
  if (!isSimulated) return JSON.stringify(value);
  if (Array.isArray(value)) return String(value.length);
  if (name === 'lastConfig') return entryText({ configuration: value as Members } as EntryState);
  return value === null ? CARD.nothing : String(value);
}

export function fieldTexts(message: MessageContent, isSimulated: boolean): FieldTexts {
  const rank = (name: string): number => (FIRST.includes(name) ? FIRST.indexOf(name) : FIRST.length);
  // Only the election of a transfer has a use for this flag.
  const all = Object.entries(message.fields).filter(
    ([name, value]) => !isSimulated || name !== 'leadershipTransfer' || value,
  );
  if (!isSimulated) all.sort(([one], [other]) => rank(one) - rank(other));
  const texts = all.map(([name, value]) => [name, valueText(name, value, isSimulated)] as const);
  const added = isSimulated ? (ADDITIONS[message.name] ?? []) : [];
  return {
    fields: Object.fromEntries(texts.filter(([name]) => !added.includes(name))),
    additions: Object.fromEntries(texts.filter(([name]) => added.includes(name))),
  };
}
