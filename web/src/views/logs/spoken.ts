/** The table in words, for screen readers and tooltips. */

import { UNKNOWN } from '../../engine/recording/types';
import { LOGS } from '../../i18n/en/logs';
import { entryText, serverNames, WORDS } from '../../i18n/format';
import type { ServerItem } from '../../stage/scene';
import { type EntryName, entryName, isSame, type ShownEntry } from './entry';
import type { Logs } from './logs';
import type { Cell, Line } from './types';

const clauses = (texts: readonly (string | false | undefined)[]): string =>
  texts.filter(Boolean).join(WORDS.sign.semicolon);

function entryWords(entry: ShownEntry, holders: readonly ServerItem[]): string {
  const words = LOGS.cell;
  const isApplied = holders.every(({ lastApplied }) => lastApplied >= entry.state.index);
  const known = isApplied ? words.applied : words.committed;
  return clauses([
    entryName(entry),
    holders[0]?.up && (entry.isKnown ? known : words.uncommitted),
    entry.isCommitted && !entry.isKnown && words.inCluster,
    entry.isUnsaved && words.unsaved,
  ]);
}

function contentWords({ scene }: Logs, line: Line, { content, index }: Cell): string {
  const words = LOGS.cell;
  switch (content.kind) {
    case 'entry':
      return entryWords(
        content.entry,
        line.servers.flatMap((id) => scene.server(id) ?? []),
      );
    case 'lost':
      return clauses([entryName(content.entry), words.lost]);
    case 'snapshot':
      return LOGS.row.snapshot(content.upTo);
    case 'dots':
      return words.at(index, words.counted(content.have, content.needed));
    case 'text':
      return line.kind === 'index' ? content.text : words.at(index, content.meaning);
    case 'none':
      return words.at(index, line.kind === 'log' ? words.none : words.blank);
  }
}

export function cellLabel(logs: Logs, line: Line, cell: Cell): string {
  const words = LOGS.cell;
  const { marks = [] } = cell;
  const leader = line.progress?.leader ?? 0;
  return clauses([
    contentWords(logs, line, cell),
    marks.includes('at-match') && words.match(leader),
    marks.includes('at-next') && words.next(leader),
    marks.includes('broken') && words.broken,
  ]);
}

export function lineLabel({ run, scene }: Logs, { kind, name, role, servers, progress }: Line): string {
  const words = LOGS.row;
  const server = scene.server(servers[0] ?? 0);
  if (kind === 'lost') return words.lost(serverNames(servers));
  if (kind !== 'log' || !server) return name;
  const who = `${serverNames(servers)} ${role}`.trim();
  if (servers.length > 1) return who + WORDS.sign.comma + words.equal;
  const commit = server.commitUnknown ? '?' : server.commitIndex;
  const applied = run.look().unknown(server.id - 1) & UNKNOWN.applied ? '?' : server.lastApplied;
  const state = clauses([
    server.up ? words.knows(server.term, commit, applied) : words.disk(server.term),
    server.snapshotIndex > 0 && words.snapshot(server.snapshotIndex),
    progress && words.known(progress.leader, progress.match, progress.next),
  ]);
  return (server.up ? who : serverNames(servers)) + WORDS.sign.comma + state;
}

/** Who holds an entry, and who knows that it is committed. Without a term, the entry is the one in the log of `server`. */
export function entryReport(logs: Logs, name: EntryName & { server: number }): { text: string; isCommitted: boolean } {
  const words = LOGS.told;
  const { index } = name;
  const { servers } = logs;
  const ownFirst = [...servers.filter(({ id }) => id === name.server), ...servers];
  const shown = ownFirst.map((one) => logs.entryAt(one, index)).find((it) => it && isSame(name, index, it.state.term));
  const holding = servers.filter((server) => shown && logs.entryAt(server, index)?.state.term === shown.state.term);
  // A snapshot holds only committed entries.
  const within = shown?.isCommitted === false ? [] : servers.filter(({ snapshotIndex }) => snapshotIndex >= index);
  // A replay selects an index before any entry is there.
  if (!shown && within.length === 0 && name.term === 0) return { text: '', isCommitted: false };
  const knowing = holding.filter(({ up, commitIndex }) => up && commitIndex >= index);
  const unsaved = holding.filter(({ durableIndex }) => durableIndex < index);
  const about = (list: readonly ServerItem[], sentence: (names: string) => string): string =>
    list.length > 0 ? sentence(serverNames(list.map(({ id }) => id))) : '';
  const sentences = [
    shown ? words.entry(index, shown.state.term, entryText(shown.state, logs.run.givenTerms)) : words.gone(index),
    about(holding, (names) => words.held(holding.length, servers.length, names)),
    about(within, words.within),
    about(unsaved, words.unsaved),
    about(knowing, words.committed) || (shown && words.uncommitted),
  ];
  return { text: sentences.filter(Boolean).join(' '), isCommitted: shown?.isCommitted ?? within.length > 0 };
}
