/** Draws a message's entries over its receiver's log. */

import { html, nothing, type TemplateResult } from 'lit';
import type { MessageReading } from '../../engine-data';
import type { EntryState } from '../../raft-playground';
import { LOGS } from '../../i18n/en/logs';
import { entryText } from '../../i18n/format';
import type { Column, Columns } from './comparison';
import { entryClasses } from './parts';
import { CARD } from './texts/en';

function cell(term: number, text: string, look: string, about = CARD.table.entry(term, text)): TemplateResult {
  return html`<span class=${entryClasses(term, look)} role="img" aria-label=${about} title=${about}><sup>${term}</sup><span>${text}</span></span>`;
}

function entryCell(entry: EntryState, isCommitted: boolean): TemplateResult {
  const about = [CARD.table.entry(entry.term, entryText(entry)), ...(isCommitted ? [CARD.table.committed] : [])].join(
    ', ',
  );
  const text = entry.configuration ? CARD.table.members : (entry.command ?? LOGS.noOp);
  return cell(entry.term, text, isCommitted ? 'solid' : 'dashed', about);
}

export function logTable({ to, fields, reception }: MessageReading, columns: Columns): TemplateResult {
  const words = CARD.table;
  const receiver = reception?.before;
  const row = (name: string, content: (column: Column) => unknown): TemplateResult =>
    html`<tr><th scope="row">${name}</th>${columns.map((column) => html`<td>${column ? content(column) : nothing}</td>`)}</tr>`;
  const inMessage = ({ named, carried }: Column): unknown =>
    named
      ? cell(named.term, named.label, 'named')
      : carried && entryCell(carried, carried.index <= Number(fields['leaderCommit']));
  const inLog = ({ own }: Column): unknown =>
    own === 'snapshot'
      ? html`<small>${words.snapshot}</small>`
      : own && entryCell(own, own.index <= (receiver?.commit_index ?? 0));
  const withMark = (column: Column): unknown => [
    inLog(column),
    column.mark && html`<small class="mark" data-mark=${column.mark}>${words.marks[column.mark]}</small>`,
  ];
  return html`<table class="message-logs" aria-label=${words.name(to)}>
    <tr><th scope="col">${words.index}</th>${columns.map((column) => html`<th scope="col" class=${column ? '' : 'gap'}>${column?.index ?? '…'}</th>`)}</tr>
    ${row(words.message, inMessage)} ${receiver ? row(words.log(to), withMark) : nothing}
  </table>`;
}
