/** Lays out the table of logs for a room. Nothing here knows of a canvas or of the page. */

import { LOGS } from '../../i18n/en/logs';
import { columnsOf } from './index-columns';
import { placeLegend } from './legend';
import { namesWidth, selectedLeader } from './log-lines';
import type { Logs } from './logs';
import { placePart } from './part';
import { pointedTone, type Sheet, words } from './sheet';
import { formsFor, type Sizes, stepForms } from './sizes';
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
  const wanted = selectedLeader(sheet) ? (['match', 'next'] as const) : (options.progressSigns ?? []);
  const progressSigns = lines.some(({ progress }) => progress) ? wanted : [];
  const legend = placeLegend(sheet, lines, progressSigns, top - sizes.gap);
  const height = Math.max(top - between, ...legend.map(({ y }) => y + sizes.line / 2));
  const { width, hidesTerms = false } = options;
  return { width, height: Math.ceil(height), sizes, head, parts, legend, progressSigns, hidesTerms };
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

/** The largest form in which each server has its own row. A large text must cost no index and no value. */
function arrangeStep(logs: Logs, options: TableOptions): Table | undefined {
  // What an open question hides keeps its room, so that the answer does not change the form.
  const answered = { ...options, hidesVerdicts: false };
  const [usual] = formsFor(options.width, options.textMin) as [Sizes];
  const columns = ({ head }: Table): string => head.cells.map(({ index, showsValues }) => [index, showsValues]).join();
  const usualColumns = columns(arrangeAs(logs, answered, usual));
  const form = stepForms(options.width, options.textMin).find((sizes) => {
    if (logs.servers.length * sizes.row > options.height) return false;
    const table = arrangeAs(logs, answered, sizes);
    return table.height <= options.height && (sizes.text <= usual.text || columns(table) === usualColumns);
  });
  return form && arrangeAs(logs, options, form);
}

/** The height in which a step's table omits nothing: no lost entry, no count and no legend. */
export function leastStepHeight(logs: Logs, options: TableOptions): number {
  const forms = stepForms(options.width, options.textMin);
  const smallest = forms.findLast(({ legend }) => legend !== 'none') as Sizes;
  return arrangeAs(logs, { ...options, hidesVerdicts: false }, smallest).height;
}

/** Where a guide's text or a server's variables take the table's space, everything else goes before any log does. */
export function arrangeTable(logs: Logs, options: TableOptions): Table {
  const step = options.isStep && (arrangeStep(logs, options) ?? arrangeStep(logs, { ...options, hidesLost: true }));
  if (step) return step;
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
