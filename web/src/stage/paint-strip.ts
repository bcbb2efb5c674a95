/** Draws the end of a server's log below its disc. */

import { ENTRY_RADIUS, NO_OP, STROKES, TINT } from '../ui/look';
import { type Colours, FONT, ON_TERM, TEXT_PX_MIN } from '../ui/theme';
import { clamp, type Layout, type Point } from './geometry';
import { fillWithTerm, strokePath } from './paint-signs';
import type { ServerItem } from './scene';
import { textWidth } from './text-width';

/** Stands in place of a configuration's value. */
const CONFIGURATION = '•••';
/** The width of an older entry that has given its room to newer values, in font sizes. */
const SLIVER = 0.45;
/** Leaves room for a group's outline at the edge of the stage. */
const MARGIN_PX = 6;

interface Cell {
  /** The value. If that is unknown or has no room: the term, or nothing. */
  text: string;
  /** The small term before the value, at the first entry of each term. */
  tag: string;
  width: number;
}

export const stripTop = (server: Point & Pick<ServerItem, 'stripShift'>, layout: Layout): number =>
  server.y + (server.stripShift?.y ?? 0) + layout.radius + Math.max(14, layout.radius * 0.45);

/** Sets the font of values, and returns its size. */
export function setEntryFont(ctx: CanvasRenderingContext2D, { slot }: Layout): number {
  const size = Math.max(12, Math.round(slot * 0.62));
  ctx.font = `500 ${size}px ${FONT}`;
  return size;
}

/** The value or sign of each shown entry; empty if only its term is known. */
export function stripValues({ shown, entryTerms, entryNoOps, entryMembers, entryValues }: ServerItem): string[] {
  const values = entryValues.slice(0, shown);
  const isNoOp = (slot: number): boolean => entryNoOps[slot] === 1 && !entryMembers[slot];
  // A leader's no-op opens its term. A log with other empty entries was given by its terms alone, as in Figure 7.
  const hasOnlyTerms = values.some((_, slot) => isNoOp(slot) && entryTerms[slot] === entryTerms[slot - 1]);
  return values.map((value, slot) =>
    entryMembers[slot] ? CONFIGURATION : isNoOp(slot) && !hasOnlyTerms ? NO_OP : value,
  );
}

/**
 * The newest entries get their values first. Older ones shrink to make room, and only the first of a term keeps its
 * number. In a lesson all do, because the student selects single entries.
 */
function cellsOf(
  ctx: CanvasRenderingContext2D,
  server: ServerItem,
  layout: Layout,
  fontSize: number,
  inLesson: boolean,
): Cell[] {
  const { entryTerms, entryWidth, shown } = server;
  const values = stripValues(server);
  const cells = values.map((value, slot): Cell => {
    const text = value && !inLesson && entryTerms[slot] === entryTerms[slot - 1] ? '' : String(entryTerms[slot]);
    return { text, tag: '', width: Math.min(entryWidth, (text.length * 0.65 + SLIVER) * fontSize) };
  });
  // Lessons compare long logs by their terms and lengths, which values would distort.
  if (inLesson && entryWidth < layout.slot) values.fill('');
  // A phone has five slots, and must show two terms with a no-op and a value each.
  let spare = (layout.slots + (layout.slots === 5 ? 1.7 : 1)) * layout.slot - widthOf(cells);
  for (let slot = shown - 1; slot >= 0; slot -= 1) {
    const [cell, text] = [cells[slot] as Cell, values[slot]];
    if (!text) continue;
    const tag = entryTerms[slot] === entryTerms[slot - 1] ? '' : cell.text;
    const width = textWidth(ctx, text, fontSize) + fontSize * 0.8 + tagWidth(tag, fontSize);
    if (width - cell.width > spare) break;
    spare -= width - cell.width;
    cells[slot] = { text, tag, width };
  }
  // Shrunken entries share the room that the values have left.
  for (const cell of cells) cell.width = Math.max(cell.width, Math.min(entryWidth, cell.width + spare / shown));
  return cells;
}

const widthOf = (cells: readonly Cell[]): number => cells.reduce((sum, { width }) => sum + width, 0);
const tagWidth = (tag: string, fontSize: number): number => tag.length * fontSize * 0.65;

interface Strip {
  readonly fontSize: number;
  /** Stands for the entries before the cells, in a room of `lead` pixels. */
  readonly elided: string;
  readonly lead: number;
  readonly cells: readonly Cell[];
  readonly width: number;
}

/** Also sets the font. */
export function stripOf(ctx: CanvasRenderingContext2D, server: ServerItem, layout: Layout, inLesson: boolean): Strip {
  const fontSize = setEntryFont(ctx, layout);
  // A snapshot has a last index, and no number of entries.
  const elided = server.elided === 0 ? '' : `${server.elided === server.snapshotIndex ? '…' : '+'}${server.elided}`;
  const lead = elided ? textWidth(ctx, elided, fontSize) + 5 : 0;
  const cells = cellsOf(ctx, server, layout, fontSize, inLesson);
  return { fontSize, elided, lead, cells, width: lead + widthOf(cells) };
}

/** The left edge of a log of this width. */
export const stripLeft = (server: ServerItem, layout: Layout, width: number): number =>
  clamp(server.x + (server.stripShift?.x ?? 0) - width / 2, MARGIN_PX, layout.width - width - MARGIN_PX);

/** Also sets `server.entryEdges`. */
export function paintStrip(
  ctx: CanvasRenderingContext2D,
  server: ServerItem,
  layout: Layout,
  colours: Colours,
  inLesson: boolean,
): void {
  if (layout.slots === 0 || server.lastIndex === 0) return;
  const { fontSize, elided, lead, cells, width: whole } = stripOf(ctx, server, layout, inLesson);
  const top = stripTop(server, layout);
  const middle = top + layout.slot / 2 + 0.5;
  let x = lead + stripLeft(server, layout, whole);
  server.entryEdges[0] = x;
  ctx.fillStyle = colours.soft;
  if (elided) ctx.fillText(elided, x - lead / 2, middle);
  for (const [slot, { text, tag, width }] of cells.entries()) {
    const isCommitted = server.shownFirst + slot <= Math.max(server.commitIndex, server.committedUpTo);
    ctx.beginPath();
    ctx.roundRect(x + 1, top, width - 2, layout.slot, ENTRY_RADIUS * layout.unit);
    fillWithTerm(ctx, server.entryTerms[slot] as number, isCommitted ? 1 : TINT, colours);
    if (!isCommitted) strokePath(ctx, STROKES.uncommitted, colours.ink, layout);
    else if (colours.forced) strokePath(ctx, STROKES.timer, colours.ink, layout);
    ctx.fillStyle = isCommitted && !colours.forced ? ON_TERM : colours.ink;
    const indent = tagWidth(tag, fontSize);
    if (text) ctx.fillText(text, x + (width + indent) / 2, middle, width - 3);
    if (tag) {
      ctx.font = `400 ${Math.max(TEXT_PX_MIN, Math.round(fontSize * 0.7))}px ${FONT}`;
      ctx.fillText(tag, x + 2.5 + indent / 2, top + layout.slot * 0.36);
      setEntryFont(ctx, layout);
    }
    server.entryEdges[slot + 1] = x += width;
  }
}
