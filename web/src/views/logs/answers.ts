/** What a part's client was told. An answer stands below its entry if it can, and is listed otherwise. */

import { LOGS } from '../../i18n/en/logs';
import { type ClientRow, clientRows, wrongReadOf } from '../../stage/client-rows';
import type { Part } from './logs';
import { NOTHING, type Sheet, words } from './sheet';
import { font } from './sizes';
import type { Cell, Line } from './types';

/** Of the answers without a column, only those to this many latest requests are listed. */
const LISTED_MAX = 4;

export interface Answers {
  readonly lines: readonly Line[];
  /** Oldest first. */
  readonly listed: readonly ClientRow[];
}

export const isHarmed = ({ tone }: ClientRow): boolean => tone === 'warning';

function hasColumn({ logs, sizes, options, columns }: Sheet, { servers }: Part, row: ClientRow): boolean {
  const entry = row.source?.entry;
  const column = columns.find(({ index }) => index === entry?.index);
  if (!entry || !column?.showsValues || row.source?.reads || isHarmed(row)) return false;
  // Below different entries, nobody could tell which one is meant.
  const terms = new Set(servers.flatMap((server) => logs.entryAt(server, entry.index)?.state.term ?? []));
  return terms.size === 1 && terms.has(entry.term) && options.measure(row.result, font(sizes.small)) < column.width;
}

export function answersOf(sheet: Sheet, part: Part): Answers {
  const { logs, options, columns } = sheet;
  if (options.hidesClient || logs.requests.length === 0) return { lines: [], listed: [] };
  const all = clientRows(logs.requests, logs.run.harm, wrongReadOf(logs.run, logs.requests));
  const isOwn = ({ source }: ClientRow): boolean =>
    source ? part.servers.some(({ id }) => id === source.server) : part === logs.parts[0];
  // An "OK" below a lost entry would look like a broken promise.
  const hasLost = part.servers.some((server) => columns.some(({ index }) => logs.lostAt(server, index)));
  const own = all.filter(isOwn);
  const withColumn = hasLost ? [] : own.filter((row) => hasColumn(sheet, part, row));
  // A small form lists a group's answers in its heading. Without a heading, it has one line for them all.
  const takesOneLine = !part.group && withColumn.length === own.length;
  const aligned = sheet.sizes.alignsAnswers || takesOneLine ? withColumn : [];
  const cells = columns.map((column): Cell => {
    const row = aligned.find(({ source }) => source?.entry?.index === column.index);
    if (!row) return { ...column, content: NOTHING };
    return { ...column, content: words(sheet, [row.result], column.width, row.tone), request: row.source };
  });
  const isRecent = (row: ClientRow): boolean => all.indexOf(row) >= all.length - LISTED_MAX || isHarmed(row);
  return {
    lines: aligned.length > 0 ? [{ kind: 'client', servers: [], name: LOGS.client, cells }] : [],
    listed: own.filter((row) => isRecent(row) && !aligned.includes(row)),
  };
}
