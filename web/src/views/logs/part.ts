/** Lays out one part of the table: its label, its lines and its client's answers. */

import { LOGS } from '../../i18n/en/logs';
import { PARTITION } from '../../i18n/en/partition';
import { WORDS } from '../../i18n/format';
import type { ClientRow } from '../../stage/client-rows';
import type { Box } from '../../stage/geometry';
import { toneOf } from '../partition/groups';
import { detailOf, titleOf } from '../partition/label-text';
import { answersOf, isHarmed } from './answers';
import { countLines } from './count-lines';
import { logLines } from './log-lines';
import type { Part } from './logs';
import { fitting, type Sheet } from './sheet';
import { font } from './sizes';
import type { Note, PlacedLine, PlacedPart, Tone } from './types';

/** The least height of something to press. */
const TARGET_PX = 24;
/** A button keeps this distance from the side of its part, whose corners are round. */
const CORNER_PX = 6;

/** A small text at the left of its room. */
function noteIn({ sizes, options }: Sheet, [left, top, , height]: Box, text: string, tone: Tone = 'soft'): Note {
  const small = font(sizes.small, tone === 'soft' ? 400 : 600);
  return { box: [left, top, options.measure(text, small), height], text, font: small, tone };
}

/** The answers side by side, if they fit. `isCut` puts an ellipsis before them. */
function sideBySide(sheet: Sheet, answers: readonly ClientRow[], room: Box, isCut: boolean): Note[] | undefined {
  const [start, top, width, height] = room;
  const { small } = sheet.sizes;
  const ellipsis = noteIn(sheet, room, '…');
  const notes = isCut ? [ellipsis] : [];
  let left = isCut ? start + ellipsis.box[2] + small / 3 : start;
  for (const answer of answers) {
    const text = answer.request + WORDS.sign.colon + answer.result;
    const note = noteIn(sheet, [left, top, width, height], text, answer.tone);
    notes.push({ ...note, answer });
    left += note.box[2] + small;
  }
  return left - small <= start + width ? notes : undefined;
}

/** As many of the latest answers as fit. One that a harm has hit goes last. */
function answerNotes(sheet: Sheet, answers: readonly ClientRow[], room: Box): Note[] {
  for (let kept = answers; kept.length > 0;) {
    const notes = sideBySide(sheet, kept, room, kept !== answers);
    if (notes) return notes;
    // The last answer matters more than the ellipsis.
    if (kept.length === 1) return sideBySide(sheet, kept, room, false) ?? [];
    const dropped = kept.find((answer) => !isHarmed(answer)) ?? kept[0];
    kept = kept.filter((answer) => answer !== dropped);
  }
  return [];
}

function writeButton({ sizes, options }: Sheet, top: number): PlacedPart['button'] {
  if (!options.write) return undefined;
  const text = sizes.isWide ? PARTITION.write(options.write) : PARTITION.writeShort;
  const width = options.measure(text, font(sizes.small, 700)) + 2 * sizes.padding + sizes.small / 2;
  const height = Math.max(TARGET_PX, sizes.heading - sizes.gap);
  return { text, box: [options.width - width - Math.max(CORNER_PX, sizes.gap), top, width, height] };
}

/** The title, and after it the answers or else the detail. */
function headingNotes(sheet: Sheet, { title, detail, tone }: Label, answers: readonly ClientRow[], room: Box): Note[] {
  const { sizes, options } = sheet;
  const [left, top, width, height] = room;
  const bold = font(sizes.text, 700);
  const taken = Math.min(width, options.measure(title, bold));
  const heading: Note = {
    box: [left, top, taken, height],
    text: title,
    font: bold,
    tone: tone === 'soft' ? 'ink' : tone,
  };
  const rest: Box = [left + taken + sizes.text, top, width - taken - sizes.text, height];
  const listed = answerNotes(sheet, answers, rest);
  return [heading, ...(listed.length > 0 ? listed : [noteIn(sheet, rest, fitting(sheet, [detail, ''], rest[2]))])];
}

type Label = Pick<PlacedPart, 'title' | 'detail' | 'tone'>;

function labelOf({ logs, options }: Sheet, { group }: Part): Label {
  if (!group) return { title: '', detail: '', tone: 'soft' };
  const groups = logs.parts.flatMap((part) => part.group ?? []);
  const tone = toneOf(group, groups, options.labels !== 'none');
  if (options.labels === 'none' || options.hidesLabels) return { title: '', detail: '', tone };
  return { title: titleOf(group, options.labels === 'counts'), detail: detailOf(group, logs.scene), tone };
}

export function placePart(sheet: Sheet, part: Part, top: number): PlacedPart {
  const { sizes, options, logs } = sheet;
  const { padding, gap, names } = sizes;
  const label = labelOf(sheet, part);
  const answers = answersOf(sheet, part);
  const inset = label.title ? gap : 2 * gap;
  const notes: Note[] = [];
  let bottom = top + inset;

  // In the smallest forms, a part that cannot get a leader does without its disabled button.
  const savesSpace = sizes.legend === 'none' && label.tone === 'warning' && part.group?.leader === null;
  const button = label.title && !savesSpace ? writeButton(sheet, bottom) : undefined;
  if (label.title) {
    const right = button ? button.box[0] - gap : options.width - padding;
    const room: Box = [padding, bottom, right - padding, button?.box[3] ?? sizes.line];
    notes.push(...headingNotes(sheet, label, sizes.alignsAnswers ? [] : answers.listed, room));
    bottom += button ? sizes.heading : sizes.line + gap;
  }

  const besideNames = (height: number): Box => [padding + names, bottom, options.width - 2 * padding - names, height];
  if (logs.last === 0 && part === logs.parts[0]) {
    const texts = logs.run.origin === 'file' || !logs.run.knowsLogs ? [LOGS.noneRecorded] : LOGS.empty;
    // The note keeps its distance from a role, which can fill the column of names.
    const [left, top, width, height] = besideNames(sizes.row - gap);
    const room: Box = [left + sizes.text / 2, top, width - sizes.text / 2, height];
    notes.push(noteIn(sheet, room, fitting(sheet, [...texts, ''], room[2])));
  }

  const lines: PlacedLine[] = [];
  const counts = options.hidesCounts ? [] : countLines(sheet, part.servers);
  for (const line of [...logLines(sheet, part.servers), ...counts, ...answers.lines]) {
    const height = line.kind === 'log' || line.kind === 'lost' ? sizes.row : sizes.line;
    lines.push({ ...line, top: bottom, height });
    bottom += height;
  }

  if (answers.listed.length > 0 && !notes.some(({ answer }) => answer)) {
    if (answers.lines.length === 0) notes.push(noteIn(sheet, [padding, bottom, names, sizes.line], LOGS.client));
    notes.push(...answerNotes(sheet, answers.listed, besideNames(sizes.line)));
    bottom += sizes.line;
  }
  return { ...label, box: [0, top, options.width, bottom + gap - top], group: part.group, notes, button, lines };
}
