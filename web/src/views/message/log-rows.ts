/** A message's entries over its receiver's log, as rows of the table of logs. */

import { html } from 'lit';
import type { MessageReading } from '../../engine-data';
import type { Run } from '../../engine/run';
import type { EntryState } from '../../raft-playground';
import { isGivenByTerms, type LogBounds, shownEntry } from '../logs/entry';
import type { LogCell } from '../parts/log-cell';
import type { LogRow, LogTable } from '../parts/log-table';
import type { Column, Columns } from './comparison';
import { entriesOf, numberOf } from './fields';
import { CARD } from './texts/en';

/** Whether any log has the entry among those that the cluster has committed. */
function isCommittedNow(run: Run, { index, term }: EntryState): boolean {
  const servers = Array.from({ length: run.look().serverCount }, (_, before) => before + 1);
  return servers.some(
    (id) => index <= (run.logFacts(id)?.committed_up_to ?? 0) && run.entries(id, index, 1)[0]?.term === term,
  );
}

const hasOnlyTerms = (log: readonly EntryState[]): boolean =>
  isGivenByTerms(
    log.map(({ term }) => term),
    (at) => log[at]?.command === null && !log[at].configuration,
  );

export function messageLogs(run: Run, reading: MessageReading, columns: Columns): LogTable {
  const words = CARD.table;
  const { to, status, reception } = reading;
  const receiver = reception?.before;
  // The card of an ended message shows a past log, and the run knows only what is committed now.
  const isPresent = status !== 'delivered' && status !== 'lost';
  const lacksCommands = [receiver?.log ?? [], entriesOf(reading)].some(hasOnlyTerms);
  const entryCell = (state: EntryState, bounds: Omit<LogBounds, 'committedUpTo'>): LogCell => {
    const isCommitted = isPresent && (state.index <= bounds.commitIndex || isCommittedNow(run, state));
    const isGiven = lacksCommands || run.givenTerms.has(state.term);
    const entry = shownEntry(state, { ...bounds, committedUpTo: isCommitted ? state.index : 0 }, isGiven);
    return { kind: 'entry', entry };
  };

  const inMessage = ({ index, named, carried }: Column): LogCell | undefined => {
    if (named) return { kind: 'named', field: named.label, index, term: named.term };
    return carried && entryCell(carried, { commitIndex: numberOf(reading, 'leaderCommit'), durableIndex: Infinity });
  };
  const rows: LogRow[] = [
    {
      key: 'message',
      name: html`<small>${words.message}</small>`,
      cells: columns.map((it) => (it ? inMessage(it) : undefined)),
    },
  ];
  if (receiver) {
    const inLog = ({ own }: Column): LogCell => {
      if (!own) return { kind: 'vacant' };
      if (own === 'snapshot') return { kind: 'snapshot', upTo: receiver.snapshot?.index ?? 0, isCommitted: isPresent };
      return entryCell(own, { commitIndex: receiver.commit_index, durableIndex: receiver.durable_index });
    };
    const withMark = (column: Column): LogCell => ({
      ...inLog(column),
      note: column.mark && html`<small class="mark" data-mark=${column.mark}>${words.marks[column.mark]}</small>`,
    });
    const condition = !receiver.up ? 'crashed' : receiver.role === 'leader' ? 'leader' : undefined;
    rows.push({ key: to, name: `S${to}`, condition, cells: columns.map((it) => (it ? withMark(it) : undefined)) });
  }
  return { rows, label: words.name(to), indexes: columns.map((column) => column?.index ?? null) };
}
