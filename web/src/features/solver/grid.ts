/** Typed logs as rows of the table of logs, with the solver's own badges: each entry's fate, and who can win. */

import { html, type TemplateResult } from 'lit';
import type { RowCell, RowsAnswer, TypedRow } from '../../engine-data';
import { WORDS } from '../../i18n/format';
import type { Badge, EntryCell, LogCell, Pressable } from '../../views/parts/log-cell';
import { logLegend, type LogRow, logTable } from '../../views/parts/log-table';
import { logCells } from './log-cells';
import { statesCommit, withLabels } from './rows';
import { fateOf } from './sentences';
import { SOLVER } from './texts/en';

export interface Grid {
  readonly rows: readonly TypedRow[];
  /** Gives the fates and the possible winners. */
  readonly answer?: RowsAnswer;
  /** The cells of a proof, or a student's mistakes. */
  readonly blamed?: readonly RowCell[];
  /** The least number of columns. */
  readonly columns?: number;
  /** Logs that do not fit start scrolled to their ends, which decide most answers. */
  readonly showsEnds?: boolean;
  /** The cells that can be pressed. By default, all can. */
  readonly choices?: readonly RowCell[];
  readonly isPressed: (cell: RowCell) => boolean;
  readonly press: (cell: RowCell) => void;
  readonly append?: (server: number) => void;
  /** What stands between a server's row and the next one, if anything. */
  readonly noteBelow?: (server: number) => unknown;
}

/** A padlock, a question mark, a waste bin and a flag. A tick or a cross would read as a quiz's verdict. */
const BADGE_PATHS = {
  certain: 'M3 6h1V4.5a3 3 0 0 1 6 0V6h1v6H3zM5.5 6h3V4.5a1.5 1.5 0 0 0-3 0z',
  open: 'M3.8 5a3.2 3.2 0 1 1 4.7 2.8c-.5.3-.6.5-.6 1.2H6.1c0-1.5.4-2 1.5-2.7A1.4 1.4 0 1 0 5.6 5zM6 10h2v2H6z',
  doomed: 'M2.5 3h3V2h3v1h3v1.5h-9zM3.5 5.5h7L10 12H4z',
  wins: 'M2 14V0l11 4.5L3.5 8.5V14z',
} as const;

const badge = (name: keyof typeof BADGE_PATHS): Badge => ({
  icon: html`<svg class="log-badge" data-badge=${name} viewBox="0 0 14 14" aria-hidden="true"><path fill-rule="evenodd" d=${BADGE_PATHS[name]} /></svg>`,
  text: SOLVER.legend[name],
});

export const isSameCell = (a: RowCell | undefined, b: RowCell): boolean =>
  a?.server === b.server && a.index === b.index;

const isAmong = (cells: readonly RowCell[] | undefined, cell: RowCell): boolean =>
  cells?.some((other) => isSameCell(other, cell)) ?? false;

function pressable(view: Grid, cell: RowCell): Pressable {
  const isEnabled = !view.choices || isAmong(view.choices, cell);
  return { isPressed: view.isPressed(cell), press: isEnabled ? () => view.press(cell) : undefined };
}

function entryCell(view: Grid, row: TypedRow, server: number, { entry }: EntryCell): LogCell {
  const cell = { server, index: entry.state.index };
  const fate = view.answer && fateOf(view.answer, cell);
  // A crash erases the commit index.
  const isKnown = !row.down && entry.isKnown;
  return {
    kind: 'entry',
    entry: { ...entry, isKnown },
    badge: fate && badge(fate),
    isBlamed: isAmong(view.blamed, cell),
    button: pressable(view, cell),
  };
}

function notes(view: Grid, row: TypedRow): string {
  const { log, leader, term, commit } = row;
  const words = SOLVER.notes;
  const role = term !== null && (leader ? words.leader(term) : words.term(term));
  // Beside stated commit indexes, the row's entries would read as `commit 0`.
  const isAmongStated = log && !row.down && view.rows.some(statesCommit);
  const commitNote = statesCommit(row) ? words.commit(commit) : isAmongStated && words.anyCommit;
  return [!log && words.unknown, role, commitNote].filter(Boolean).join(' · ');
}

function gridRow(view: Grid, row: TypedRow, server: number): LogRow {
  const { append } = view;
  const name = row.label ?? `S${server}`;
  const flag = view.answer?.winners?.includes(server) ? badge('wins') : undefined;
  // Impossible logs have no cluster in which an entry could be committed.
  const logged = view.answer?.possible === false ? logCells({ ...row, commit: 0 }, []) : logCells(row, view.rows);
  const cells = logged.map((cell) => entryCell(view, row, server, cell));
  if (append) {
    const label = withLabels(view.rows, SOLVER.edit.append(server));
    cells.push({ kind: 'vacant', button: { label, press: () => append(server) } });
  }
  const note = view.noteBelow?.(server);
  return {
    key: server,
    name,
    label: [name, row.down && WORDS.crashed, flag?.text].filter(Boolean).join(WORDS.sign.list),
    condition: row.down ? 'crashed' : row.leader ? 'leader' : undefined,
    badge: flag,
    isBlamed: isAmong(view.blamed, { server, index: 0 }),
    button: pressable(view, { server, index: 0 }),
    cells,
    remark: notes(view, row),
    below: note && html`<div class="solver-note">${note}</div>`,
  };
}

export const gridRows = (view: Grid): LogRow[] => view.rows.map((row, at) => gridRow(view, row, at + 1));

export function grid(view: Grid): TemplateResult {
  const rows = gridRows(view);
  const length = Math.max(view.columns ?? 0, ...rows.map(({ cells }) => cells.length));
  const indexes = Array.from({ length }, (_, before) => before + 1);
  return html`<div class="solver-scroll solver-grid" ?data-ends=${view.showsEnds}>${logTable({ rows, indexes })}</div>`;
}

export const legend = (view: Grid): TemplateResult => logLegend(gridRows(view));
