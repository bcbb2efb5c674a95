/** Writes rows as text, after an edit on the grid or from a run. The engine reads that text again. */

import type { RowCell, TypedRow } from '../../engine-data';
import type { ServerState } from '../../engine/types';

/** The paper's Figure 7. */
export const FIGURE_7 = `S1: 1 1 1 4 4 5 5 6 6 6 leader term 8
a:  1 1 1 4 4 5 5 6 6
b:  1 1 1 4
c:  1 1 1 4 4 5 5 6 6 6 6
d:  1 1 1 4 4 5 5 6 6 6 7 7
e:  1 1 1 4 4 4 4
f:  1 1 1 2 2 2 3 3 3 3 3`;

export const EMPTY_ROW: TypedRow = {
  label: null,
  log: [],
  term: null,
  leader: false,
  commit: 0,
  is_commit_exact: false,
  down: false,
};

/** Puts the rows' labels into sentences about `S1` to `S9`. */
export const withLabels = (rows: readonly TypedRow[], text: string): string =>
  text.replace(/S(\d)/g, (name, server: string) => rows[Number(server) - 1]?.label ?? name);

/** For the stage and for steps, which number their servers. Two numbers for one server would mislead. */
export const withBothNames = (rows: readonly TypedRow[], text: string): string =>
  text.replace(/S(\d)/g, (name, server: string) => {
    const label = rows[Number(server) - 1]?.label;
    return label && !/\d$/.test(label) ? `${name} (${label})` : name;
  });

export const statesCommit = ({ log, commit, is_commit_exact }: TypedRow): boolean =>
  commit > 0 || (is_commit_exact && log !== null);

function rowText(row: TypedRow, at: number): string {
  const { label, log, term, leader, commit, down } = row;
  const notes = [
    leader && ['leader'],
    term !== null && ['term', term],
    statesCommit(row) && ['commit', commit],
    down && ['down'],
  ];
  const name = `${label ?? `S${at + 1}`}:`.padEnd(3);
  return [name, log ? log.join(' ') || '-' : '?', ...notes.flatMap((words) => words || [])].join(' ');
}

/** Like servers from `S1`, those from `S0` are numbered anew, since a row may have been added or removed. */
export function rowsText(rows: readonly TypedRow[]): string {
  const prefix = rows[0]?.label?.match(/^(\D+)0$/)?.[1];
  return rows.map((row, at) => rowText(prefix ? { ...row, label: prefix + at } : row, at)).join('\n');
}

export const withRow = (rows: readonly TypedRow[], server: number, change: Partial<TypedRow>): TypedRow[] =>
  rows.map((row, at) => (at + 1 === server ? { ...row, ...change } : row));

/** The term of an entry. Within possible logs, an index and a term identify an entry. */
export const termAt = (rows: readonly TypedRow[], { server, index }: RowCell): number | undefined =>
  rows[server - 1]?.log?.[index - 1];

export const entriesOf = (rows: readonly TypedRow[]): RowCell[] =>
  rows.flatMap(({ log }, at) => (log ?? []).map((_, before) => ({ server: at + 1, index: before + 1 })));

/** A log with a snapshot or with unknown entries becomes `?`. */
export function rowOfServer(server: ServerState): TypedRow {
  const row = { ...EMPTY_ROW, term: server.current_term, down: !server.up };
  const isWhole = !server.snapshot && server.log.every(({ index, term }, at) => index === at + 1 && term > 0);
  if (!isWhole) return { ...row, log: null };
  const log = server.log.map(({ term }) => term);
  return {
    ...row,
    log,
    leader: server.up && server.role === 'leader',
    commit: server.commit_index,
    is_commit_exact: true,
  };
}

/** The solver assumes that all servers have always been voters. */
export const hasFixedMembers = (servers: readonly ServerState[]): boolean =>
  servers.every(
    ({ configuration, log }) =>
      (configuration?.voters.length ?? servers.length) === servers.length && !log.some((entry) => entry.configuration),
  );
