/** The elements over the painted table: a transparent grid for pointers, keys and screen readers, and the buttons. */

import { html, nothing, type TemplateResult } from 'lit';
import type { Group, UserRequest } from '../../engine-data';
import { PARTITION } from '../../i18n/en/partition';
import type { Box } from '../../stage/geometry';
import { namesOf } from '../partition/label-text';
import type { Cursor } from './cursor';
import { commitLook } from './entry';
import { legendSentence } from './legend';
import type { Logs } from './logs';
import { cellLabel, lineLabel } from './spoken';
import { type Cell, covers, linesOf, type Note, type PlacedLine, type PlacedPart, type Table } from './types';

export interface Shown {
  readonly logs: Logs;
  readonly table: Table;
  readonly cursor: Cursor | undefined;
  readonly selected: ReadonlySet<number>;
  /** The servers that the pointer is on, here or on the ring. */
  readonly lit: readonly number[];
}

const PART_CLASSES = { good: 'commits', warning: 'stuck', soft: '' } as const;

const placeOf = ([left, top, width, height]: Box): string =>
  `left:${left}px;top:${top}px;width:${width}px;height:${height}px`;

/** The classes name what is painted. */
function classesOf({ kind }: PlacedLine, { content, marks = [] }: Cell): string {
  if (kind !== 'log') return `logs-${kind}`;
  if (content.kind !== 'entry') return ['cell', content.kind === 'snapshot' ? 'snapshot' : 'none', ...marks].join(' ');
  const { isKnown, isCommitted, isUnsaved } = content.entry;
  const looks = [commitLook(isKnown), isCommitted && 'committed', isUnsaved && 'unsaved'];
  return ['cell', ...looks.filter(Boolean), ...marks].join(' ');
}

function row({ logs, table, cursor, selected, lit }: Shown, line: PlacedLine, position: number): TemplateResult {
  const { kind, servers, top, height } = line;
  const isLog = kind === 'log';
  const isSelected = isLog && servers.some((id) => selected.has(id));
  const isLit = isSelected || (isLog && servers.some((id) => lit.includes(id)));
  const cursorIndex = cursor?.line === position ? cursor.index : -1;
  const cell = (one: Cell): TemplateResult => {
    const label = cellLabel(logs, line, one);
    return html`<div role=${kind === 'index' ? 'columnheader' : 'gridcell'} class=${classesOf(line, one)}
      id=${covers(one, cursorIndex) ? 'log-place' : nothing} data-index=${one.lastIndex ?? one.index} data-pointed=${one.pointed ?? nothing}
      aria-colindex=${one.index + 1} aria-colspan=${one.lastIndex ? one.lastIndex - one.index + 1 : nothing}
      aria-selected=${one.marks?.includes('chosen') ? 'true' : nothing} title=${label}
      .style=${placeOf([one.left, 0, one.width, height])}><span class="unseen">${label}</span></div>`;
  };
  const name = lineLabel(logs, line);
  const partTitle = table.parts.find(({ lines }) => lines.includes(line))?.title;
  return html`<div role="row" class="${isLog ? 'logs-row' : 'logs-line'}${isLit ? ' lit' : ''}" data-line=${position}
    data-servers=${servers.join(' ')} .style=${placeOf([0, top, table.width, height])}>
    <div role=${kind === 'index' ? 'columnheader' : 'rowheader'} class="logs-name" id=${cursorIndex === 0 ? 'log-place' : nothing}
      aria-colindex="1" aria-selected=${isSelected ? 'true' : nothing} aria-description=${partTitle || nothing} title=${name} data-pointed=${line.pointed ?? nothing}
      .style=${placeOf([0, 0, table.sizes.padding + table.sizes.names, height])}><span class="unseen">${name}</span></div>
    ${line.cells.map(cell)}
  </div>`;
}

/** The content of the element with the role `grid`. The line of indexes has the position -1. */
export const gridRows = (shown: Shown): TemplateResult[] =>
  [shown.table.head, ...linesOf(shown.table)].map((line, at) => row(shown, line, at - 1));

export interface PartActions {
  write(group: Group): void;
  read(request: UserRequest): void;
}

/** The parts' labels, buttons and listed answers, and the legend. `value` is what a button writes. */
export function gridSurroundings({ parts, legend, sizes }: Table, value: string, actions: PartActions): TemplateResult {
  const answer = ({ box, text, answer: told }: Note): unknown =>
    told &&
    html`<button type="button" class="logs-answer" .style=${placeOf(box)} @click=${() => told.source && actions.read(told.source)}><span class="unseen">${text}</span></button>`;
  const part = ({ group, title, detail, tone, notes, button, box }: PlacedPart): unknown => {
    if (!group || !title) return notes.map(answer);
    const write =
      button &&
      html`<button type="button" data-control="write" aria-label=${PARTITION.write(value)} aria-disabled=${group.leader === null}
      .style=${`${placeOf(button.box)};font-size:${sizes.small}px`} @click=${() => actions.write(group)}>${button.text}</button>`;
    return html`<div class="group-label ${PART_CLASSES[tone]}" role="group" aria-label=${namesOf(group.servers)} .style=${`margin-top:${box[1]}px;height:${box[3]}px`}>
      <b class="unseen">${title}</b><p class="unseen">${detail}</p>${notes.map(answer)}${write}
    </div>`;
  };
  const signs = legend.map(({ sign }) => html`<li>${legendSentence(sign)}</li>`);
  return html`${parts.map(part)}${signs.length > 0 ? html`<ul class="key unseen">${signs}</ul>` : nothing}`;
}
