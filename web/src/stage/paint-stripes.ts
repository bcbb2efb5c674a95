/** From the second cycle of colours on, stripes tell apart the terms that share a colour. */

import { mixed, termHatch } from '../ui/theme';
import type { Box, Layout } from './geometry';

/** The distance between two stripes along the upper edge, in units. */
const PITCH = 9;

/** Stripes the current path, which lies within the box. */
export function paintStripes(
  ctx: CanvasRenderingContext2D,
  term: number,
  box: Box,
  ink: string,
  layout: Pick<Layout, 'unit'>,
): void {
  const hatch = termHatch(term);
  if (hatch === 0) return;
  const [left, top, width, height] = box;
  ctx.save();
  ctx.clip();
  ctx.beginPath();
  for (let x = left - height; x < left + width; x += PITCH * layout.unit) {
    if (hatch !== 2) {
      ctx.moveTo(x, top + height);
      ctx.lineTo(x + height, top);
    }
    if (hatch !== 1) {
      ctx.moveTo(x, top);
      ctx.lineTo(x + height, top + height);
    }
  }
  ctx.strokeStyle = mixed(ink, 0.15);
  ctx.lineWidth = 1.7 * layout.unit;
  ctx.stroke();
  ctx.restore();
}
