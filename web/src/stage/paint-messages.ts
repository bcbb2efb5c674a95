import { FONT, ON_TERM, type Colours, mixed, termColour } from '../ui/theme';
import { READABLE } from './entry-values';
import type { Box, Layout } from './geometry';
import { type Anchor, clears } from './label-places';
import { type Sign, signOf, SIGNS } from './message-signs';
import { lastEntryOf } from './message-texts';
import type { Marks } from './paint';
import { paintPause } from './paint-signs';
import type { MessageItem, Scene } from './scene';
import { textWidth } from './text-width';

const TURN = Math.PI * 2;
/** About this many squares fill the links. Beyond that, an even sample is drawn, chosen by message number so that it is stable. */
const DOTS_MAX = 400;

/** Draws the sign of each message. An append carries its last value. Messages with labels are left to `MessageLabels`. */
export function paintMessages(ctx: CanvasRenderingContext2D, scene: Scene, layout: Layout, colours: Colours, marks: Pick<Marks, 'isLabelled' | 'crowded'>): void {
  const unit = signSize(layout);
  let messages = scene.messages.items.slice(0, scene.messages.count);
  if (marks.crowded) messages = paintDots(ctx, messages, unit, colours);
  const isLabelled = ({ state, id }: MessageItem): boolean => state === 0 && (marks.isLabelled?.(id) ?? false);
  const pills = placePills(ctx, messages.filter((message) => !isLabelled(message)), scene, layout);
  // No sign covers a value.
  messages.sort((a, b) => Number(pills.has(a)) - Number(pills.has(b)));
  for (const message of messages) {
    if (message.state === 1) paintBurst(ctx, message, unit, colours);
    else {
      if (message.state === 2) ctx.globalAlpha = Math.max(0, 0.55 - 3 * message.gone);
      const pill = pills.get(message);
      if (pill) paintPill(ctx, message, pill, layout, colours);
      else if (!isLabelled(message)) paintMessage(ctx, message, layout, colours);
      ctx.globalAlpha = 1;
      if (message.held) paintHeld(ctx, message, unit, colours);
      if (message.state === 2) paintCross(ctx, message, unit, colours);
    }
  }
}

/** On whole pixels, a square costs a fraction of any other shape. */
const paintSquare = (ctx: CanvasRenderingContext2D, x: number, y: number, size: number): void => ctx.fillRect((x - size / 2) | 0, (y - size / 2) | 0, size, size);

/** Draws appends as squares with a tail, and their acceptances as paler ones. Returns the other messages, which then stand out. */
function paintDots(ctx: CanvasRenderingContext2D, messages: readonly MessageItem[], unit: number, colours: Colours): MessageItem[] {
  const others: MessageItem[] = [];
  for (const reply of [true, false]) {
    ctx.globalAlpha = reply ? 0.5 : 1;
    let term = -1;
    for (const message of messages) {
      if (message.reply !== reply) continue;
      if (message.kind !== 'append' || message.state !== 0 || message.held || message.verdict === 2) others.push(message);
      else if (((message.id * 633) & 1023) * messages.length < DOTS_MAX * 1024) {
        // The canvas parses each colour that it is given.
        if (message.term !== term) ctx.fillStyle = hueOf(message, colours);
        term = message.term;
        const { x, y, dx, dy } = message;
        const size = Math.round((reply || message.entries === 0 ? 5 : 9) * unit);
        paintSquare(ctx, x, y, size);
        paintSquare(ctx, x - dx * size, y - dy * size, size >> 1);
      }
    }
  }
  return others;
}

/** Messages grow with the discs, but not as much. */
export function signSize(layout: Layout): number {
  return layout.roomy ? layout.unit : 0.8;
}

export const hueOf = (message: MessageItem, colours: Colours): string => (colours.forced ? colours.ink : termColour(message.term));

function trace(ctx: CanvasRenderingContext2D, { x, y, dx, dy }: Anchor, { outline, size }: Sign, unit: number): void {
  const scale = size * unit;
  ctx.beginPath();
  for (const [along, across] of outline) ctx.lineTo(x + (along * dx - across * dy) * scale, y + (along * dy + across * dx) * scale);
  ctx.closePath();
}

export function paintMessage(ctx: CanvasRenderingContext2D, message: MessageItem, layout: Layout, colours: Colours): void {
  paintSign(ctx, message, SIGNS[signOf(message)], hueOf(message, colours), layout, colours);
}

export function paintSign(ctx: CanvasRenderingContext2D, at: Anchor, sign: Sign, hue: string, layout: Layout, colours: Colours): void {
  const unit = signSize(layout);
  trace(ctx, at, sign, unit);
  ctx.fillStyle = sign.hollow ? colours.panel : hue;
  ctx.fill();
  // The terms' colours are light, so a filled sign has an edge of ink.
  ctx.strokeStyle = sign.hollow ? hue : sign.dashed ? (colours.forced ? colours.stage : colours.ink) : mixed(colours.ink, 0.55);
  ctx.lineWidth = (sign.hollow ? 2 : sign.dashed ? 1.25 : 1) * unit;
  if (sign.dashed) ctx.setLineDash([3 * unit, 2 * unit]);
  ctx.stroke();
  if (sign.dashed) ctx.setLineDash([]);
  if (sign.glyph) label(ctx, sign.glyph, at.x, at.y, Math.max(layout.textMin, 13 * sign.size * unit), sign.hollow ? colours.ink : colours.forced ? colours.stage : ON_TERM);
}

/** The bars of a held message: how far up and to the right they stand, and half their size, in the sign's units. */
export const HELD_MARK = { offset: 14, half: 5 } as const;

/** Beside a message that is held where it is: two bars. */
function paintHeld(ctx: CanvasRenderingContext2D, message: MessageItem, unit: number, colours: Colours): void {
  ctx.fillStyle = colours.ink;
  paintPause(ctx, message.x + HELD_MARK.offset * unit, message.y - HELD_MARK.offset * unit, HELD_MARK.half * unit);
}

/** An append's last value, with the size of its text. */
interface Pill {
  readonly text: string;
  readonly size: number;
  readonly box: Box;
}

/** Where two values would overlap, the newer append shows its own, and the other only its sign. */
function placePills(ctx: CanvasRenderingContext2D, messages: readonly MessageItem[], scene: Scene, { unit, textMin }: Layout): Map<MessageItem, Pill> {
  const pills = new Map<MessageItem, Pill>();
  if (scene.servers.count > READABLE.serversMax) return pills;
  const size = Math.max(textMin, Math.round(12 * unit));
  for (const message of messages.filter(({ state }) => state === 0).sort((a, b) => b.id - a.id)) {
    const value = lastEntryOf(message, scene);
    if (!value) continue;
    const text = message.entries > 1 ? `… ${value}` : value;
    const width = textWidth(ctx, text, `700 ${size}px ${FONT}`) + size;
    const box: Box = [message.x - width / 2, message.y - size * 0.85, width, size * 1.7];
    if ([...pills.values()].every((other) => clears(box, { box: other.box, margin: size / 2 }))) pills.set(message, { text, size, box });
  }
  return pills;
}

/** The append's sign sticks out ahead, so that no server hides the value. */
function paintPill(ctx: CanvasRenderingContext2D, message: MessageItem, { text, size, box }: Pill, layout: Layout, colours: Colours): void {
  const { x, y, dx, dy } = message;
  const [, , width, height] = box;
  const toEdge = Math.min(height / 2 / Math.abs(dy), width / 2);
  paintSign(ctx, { x: x + dx * toEdge, y: y + dy * toEdge, dx, dy }, SIGNS.append, hueOf(message, colours), layout, colours);
  ctx.beginPath();
  ctx.roundRect(...box, size);
  ctx.fillStyle = hueOf(message, colours);
  ctx.fill();
  ctx.stroke();
  label(ctx, text, x, y, size, colours.forced ? colours.stage : ON_TERM);
}

/** A lost message opens like a bubble and is gone. */
function paintBurst(ctx: CanvasRenderingContext2D, message: MessageItem, unit: number, colours: Colours): void {
  const colour = hueOf(message, colours);
  const out = 1 - (1 - message.gone) ** 2;
  ctx.strokeStyle = colour;
  ctx.lineWidth = 2 * unit;
  ctx.globalAlpha = (1 - message.gone) * 0.8;
  ctx.beginPath();
  for (let ray = 0; ray < 8; ray += 1) {
    const cos = Math.cos((ray / 8) * TURN);
    const sin = Math.sin((ray / 8) * TURN);
    const near = (4 + 9 * out) * unit;
    const far = near + 4 * (1 - message.gone) * unit;
    ctx.moveTo(message.x + cos * near, message.y + sin * near);
    ctx.lineTo(message.x + cos * far, message.y + sin * far);
  }
  ctx.stroke();
  ctx.globalAlpha = 1;
}

/** A blocked one ends at the wall, with a cross. */
function paintCross(ctx: CanvasRenderingContext2D, message: MessageItem, unit: number, colours: Colours): void {
  const arm = 6 * unit;
  ctx.globalAlpha = Math.min(1, (1 - message.gone) * 1.6);
  ctx.strokeStyle = colours.warning;
  ctx.lineWidth = 2 * unit;
  ctx.lineCap = 'round';
  ctx.beginPath();
  ctx.moveTo(message.x - arm, message.y - arm);
  ctx.lineTo(message.x + arm, message.y + arm);
  ctx.moveTo(message.x + arm, message.y - arm);
  ctx.lineTo(message.x - arm, message.y + arm);
  ctx.stroke();
  ctx.lineCap = 'butt';
  ctx.globalAlpha = 1;
}

function label(ctx: CanvasRenderingContext2D, text: string, x: number, y: number, size: number, colour: string): void {
  ctx.fillStyle = colour;
  ctx.font = `700 ${Math.round(size)}px ${FONT}`;
  ctx.fillText(text, x, y + 0.5);
}
