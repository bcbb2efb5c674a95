/** The state and the request of a round. All rows share their columns, so an index is in one place throughout. */

import { html, nothing, type TemplateResult } from 'lit';
import type { DrillRound, StepState } from '../../../engine-data';
import { WORDS } from '../../../i18n/format';
import { fieldList } from '../../../views/message/parts';
import { type LogCell, logCell } from '../../../views/parts/log-cell';
import { logLegend, type LogRow, logTable } from '../../../views/parts/log-table';
import { logCells, namedCell, requestCells, type TermLog } from '../log-cells';
import { DRILL } from '../texts/en';
import { type Request, requestOf } from './response';

/** The same in every round, so that the width tells nothing. The column of names stands for index 0. */
export const INDEXES = [1, 2, 3, 4, 5, 6];

/** Copies an entry into the learner's new log. */
export type Take = (index: number, term: number) => void;

export interface Scene {
  /** The logs that show what the cluster has committed. Empty until the answer, which they would give away. */
  readonly cluster: readonly TermLog[];
  readonly take?: Take | undefined;
}

/** A control under each index, from 0. */
export const row = (name: string, control: (index: number) => unknown): TemplateResult =>
  html`<div class="drill-row" data-row=${name}>${[0, ...INDEXES].map(control)}</div>`;

export const logLine = (line: LogRow, hidesIndexes = true): TemplateResult =>
  logTable({ rows: [line], indexes: INDEXES, hidesIndexes });

function takeable(cell: LogCell | undefined, take: Take | undefined): LogCell | undefined {
  if (cell?.kind !== 'entry' || !take) return cell;
  const { index, term } = cell.entry.state;
  return { ...cell, button: { label: DRILL.take(index, term), press: () => take(index, term) } };
}

export function stateRow(key: string, state: TermLog, { cluster, take }: Scene): LogRow {
  return {
    key,
    name: html`<small>${DRILL.log}</small>`,
    cells: logCells(state, cluster).map((it) => takeable(it, take)),
  };
}

/** By default it is a leader's, whose commit index is that of the cluster. */
export function stateView(key: string, state: StepState, scene: Scene = { cluster: [state] }): TemplateResult {
  const { term, voted, commit } = state;
  return html`${fieldList({ currentTerm: term, votedFor: voted === null ? '–' : `S${voted}`, commitIndex: commit })}
    ${logLine(stateRow(key, state, scene), false)}`;
}

function stateCard({ played: { before }, timed_out }: DrillRound, scene: Scene): TemplateResult {
  return html`<section class="drill-card">
    <h2>${DRILL.you(WORDS.roles[before.role])} <small>${timed_out ? DRILL.timedOut : nothing}</small></h2>
    ${stateView('own', before, scene)}
  </section>`;
}

export function requestRow(request: Request, { cluster, take }: Scene): LogRow {
  const [atZero, ...cells] = requestCells(request, cluster);
  const name = atZero ? logCell(atZero) : html`<span class="unseen">${DRILL.requests[request.kind]}</span>`;
  return { key: 'request', name, cells: cells.map((cell) => takeable(cell, take)) };
}

function requestCard(request: Request, scene: Scene): TemplateResult {
  const { field, index, term } = namedCell(request);
  const isAppend = request.kind === 'append_entries';
  const values = { [`${field}LogIndex`]: index, [`${field}LogTerm`]: term };
  const remark = isAppend && request.entries.length === 0 ? DRILL.noEntries : nothing;
  return html`<section class="drill-card drill-request">
    <div class="drill-request-head">
      <h2>${DRILL.from(DRILL.requests[request.kind], request.from)} <small>${remark}</small></h2>
      ${fieldList({ term: request.term })}
    </div>
    ${logLine(requestRow(request, scene))}
    ${fieldList(isAppend ? { ...values, leaderCommit: request.leader_commit } : values)}
  </section>`;
}

export const sceneCards = (round: DrillRound, scene: Scene): TemplateResult =>
  html`${stateCard(round, scene)} ${requestCard(requestOf(round), scene)}`;

/** What the receiver could not see. */
const senderLog = (round: DrillRound): TermLog => ({ log: round.sender_log, commit: round.sender_commit });

export const answeredScene = ({ committed_log: log }: DrillRound): Scene => ({
  cluster: [{ log, commit: log.length }],
});

export function afterCard(round: DrillRound): TemplateResult {
  const { after } = round.played;
  const scene = answeredScene(round);
  const sender = { ...stateRow('sender', senderLog(round), scene), name: `S${requestOf(round).from}` };
  return html`<section class="drill-card drill-after">
    <h2>${DRILL.afterwards(WORDS.roles[after.role])}</h2>
    ${stateView('after', after, scene)}
    <p class="drill-hint">${DRILL.senderLog(requestOf(round).from)}</p>
    ${logLine(sender)} ${logLegend([stateRow('after', after, scene), sender])}
  </section>`;
}
