/** What the labels of the servers' and the client's messages share: their room on the stage, and their look. */

import { type Colours, FONT } from '../ui/theme';
import { type Box, crownOf, type Layout, NARROW_PX, type Point } from './geometry';
import { disc, type Obstacle, tieEnd } from './label-places';
import { haloOf } from './paint';
import { paintedPlates } from './paint-signs';
import type { Scene } from './scene';
import { textWidth } from './text-width';

const WALL_END_PX = 12;

const fontSize = ({ unit, width, textMin }: Layout): number =>
  Math.max(textMin, Math.round((width < NARROW_PX ? 12 : 13) * unit));
export const labelHeight = (layout: Layout): number => Math.round(fontSize(layout) * 1.75);

export function setLabelFont(ctx: CanvasRenderingContext2D, layout: Layout): void {
  ctx.font = `600 ${fontSize(layout)}px ${FONT}`;
}

/** Also sets the font of labels. */
export function labelWidths(ctx: CanvasRenderingContext2D, texts: readonly string[], layout: Layout): number[] {
  const size = fontSize(layout);
  setLabelFont(ctx, layout);
  return texts.map((text) => Math.ceil(textWidth(ctx, text, ctx.font) + size * 1.3));
}

/** What has to stay readable: servers with their crowns, and the terms and plates as last painted. */
export function writtenOnStage(ctx: CanvasRenderingContext2D, { servers }: Scene, layout: Layout): Obstacle[] {
  const obstacles: Obstacle[] = (paintedPlates.get(ctx) ?? []).map((box) => ({ box, margin: 3 }));
  const { half, base, height } = crownOf(layout);
  for (const server of servers.items.slice(0, servers.count)) {
    obstacles.push(disc(server.x, server.y, layout.radius));
    if (server.up && server.role === 'leader')
      obstacles.push({ box: [server.x - half, server.y - base - height, 2 * half, height], margin: 4 });
  }
  return obstacles;
}

/** Labels also keep clear of the servers' rings, and of the handles of walls. */
export function stageObstacles(ctx: CanvasRenderingContext2D, scene: Scene, layout: Layout): Obstacle[] {
  const { servers, walls } = scene;
  const obstacles = writtenOnStage(ctx, scene, layout);
  // A sign on the ring may be tied across the ring, but not across the disc. So each is an obstacle of its own.
  for (const { x, y } of servers.items.slice(0, servers.count)) obstacles.push(disc(x, y, haloOf(layout)));
  for (const { ax, ay, bx, by } of walls.items.slice(0, walls.count))
    obstacles.push(disc(ax, ay, WALL_END_PX), disc(bx, by, WALL_END_PX));
  return obstacles;
}

/** What is painted next passes behind the plates, and behind `others`. */
export function clipOutPlates(
  ctx: CanvasRenderingContext2D,
  { width, height }: Layout,
  others: readonly Box[] = [],
): void {
  ctx.beginPath();
  // The stage is traced anticlockwise, so the plates are holes in it.
  ctx.rect(width, 0, -width, height);
  for (const plate of [...(paintedPlates.get(ctx) ?? []), ...others]) ctx.rect(...plate);
  ctx.clip();
}

/** The outline of a label, wider by `margin`, as the present path. */
export function traceLabel(ctx: CanvasRenderingContext2D, [x, y, width, height]: Box, margin = 0): void {
  ctx.beginPath();
  ctx.roundRect(x - margin, y - margin, width + 2 * margin, height + 2 * margin, height / 2 + margin);
}

/** The line that joins a label to its sign. Both are painted over it. */
export function paintTie(ctx: CanvasRenderingContext2D, box: Box, sign: Point, colours: Colours): void {
  const end = tieEnd(box, sign);
  ctx.beginPath();
  ctx.moveTo(sign.x, sign.y);
  ctx.lineTo(end.x, end.y);
  ctx.lineWidth = 1.25;
  ctx.strokeStyle = colours.soft;
  ctx.stroke();
}

export interface LabelColours {
  readonly fill: string;
  readonly edge: string;
  readonly ink: string;
}

/** The font of labels has to be set. */
export function paintLabel(
  ctx: CanvasRenderingContext2D,
  box: Box,
  text: string,
  { fill, edge, ink }: LabelColours,
): void {
  traceLabel(ctx, box, -1);
  ctx.fillStyle = fill;
  ctx.fill();
  ctx.lineWidth = 2;
  ctx.strokeStyle = edge;
  ctx.stroke();
  ctx.fillStyle = ink;
  ctx.textAlign = 'center';
  ctx.fillText(text, box[0] + box[2] / 2, box[1] + box[3] / 2 + 0.5);
}
