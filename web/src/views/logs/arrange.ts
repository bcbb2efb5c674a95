/** Lays out the table of logs for a room. Nothing here knows of a canvas or of the page. */

import { LOGS } from '../../i18n/en/logs';
import { columnsOf } from './index-columns';
import { placeLegend } from './legend';
import { namesWidth, selectedLeader } from './log-lines';
import type { Logs } from './logs';
import { placePart } from './part';
import { pointedTone, type Sheet, words } from './sheet';
import { formsFor, type Sizes } from './sizes';
import { type Cell, linesOf, type PlacedLine, type PlacedPart, type Table, type TableOptions } from './types';

/** What a table can do without, the least important first. */
const OMISSIONS: readonly Partial<TableOptions>[] = [
  { write: '' },
  { hidesClient: true },
  { hidesLabels: true },
  { hidesLost: true },
  { hidesCounts: true },
];

function indexLine(sheet: Sheet): PlacedLine {
  const cells = sheet.columns.map((column): Cell => {
    const { index, width } = column;
    const content = words(sheet, [String(index)], width, sheet.options.entry?.index === index ? 'accent' : 'soft');
    const pointed = pointedTone(sheet, (point) => point.kind === 'index' && point.index === index);
    return { ...column, content, pointed };
  });
  return { kind: 'index', servers: [], name: LOGS.index, cells, top: 0, height: sheet.sizes.line };
}

function arrangeAs(logs: Logs, options: TableOptions, form: Sizes): Table {
  const sizes = { ...form, names: namesWidth(logs, form, options) };
  const sheet = { logs, options, sizes, columns: columnsOf(logs, sizes, options) };
  const head = indexLine(sheet);
  const parts: PlacedPart[] = [];
  const between = Math.max(3, 3 * sizes.gap - 3);
  let top = head.height;
  for (const part of logs.parts) {
    const placed = placePart(sheet, part, top);
    parts.push(placed);
    top += placed.box[3] + between;
  }
  const lines = linesOf({ parts });
  const showsProgress = selectedLeader(sheet) !== undefined && lines.some(({ progress }) => progress);
  const legend = placeLegend(sheet, lines, showsProgress, top - sizes.gap);
  const height = Math.max(top - between, ...legend.map(({ y }) => y + sizes.line / 2));
  return { width: options.width, height: Math.ceil(height), sizes, head, parts, legend, showsProgress };
}

/** The most generous form that fits, or else the smallest. */
function arrangeToFit(logs: Logs, options: TableOptions): Table {
  const mayFit = ({ mergesRows, row }: Sizes): boolean => mergesRows || logs.servers.length * row < options.height;
  const forms = formsFor(options.width, options.textMin).filter(mayFit);
  const smallest = forms.pop() as Sizes;
  for (const sizes of forms) {
    const table = arrangeAs(logs, options, sizes);
    if (table.height <= options.height) return table;
  }
  return arrangeAs(logs, options, smallest);
}

/** Where a guide's text or a server's variables take the table's space, everything else goes before any log does. */
export function arrangeTable(logs: Logs, options: TableOptions): Table {
  const whole = arrangeToFit(logs, options);
  const putsLogsFirst = options.prefersWhole || options.selected?.size === 1;
  if (whole.height <= options.height || !putsLogsFirst) return whole;
  let reduced = options;
  for (const omission of OMISSIONS) {
    reduced = { ...reduced, ...omission };
    const table = arrangeToFit(logs, reduced);
    if (table.height <= options.height) return table;
  }
  return whole;
}
