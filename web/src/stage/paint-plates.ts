/** Small labels at a server's shoulder: the steps of an explanation, or the sign that it differs between two branches. */

import { type Colours, FONT } from '../ui/theme';
import type { Layout } from './geometry';
import type { Scene } from './scene';

export type Plates = ReadonlyMap<number, string>;

export function paintPlates(
  ctx: CanvasRenderingContext2D,
  scene: Scene,
  { radius, textMin }: Layout,
  colours: Colours,
  plates: Plates,
): void {
  for (const [id, text] of plates) {
    const server = scene.server(id);
    if (!server) continue;
    ctx.font = `700 ${textMin}px ${FONT}`;
    const half = Math.max(8, ctx.measureText(text).width / 2 + 5);
    // Beside a crown, and not under the menu button.
    const x = Math.max(half + 2, server.x - radius * 0.55 - half);
    const y = Math.max(12, server.y - radius * 1.1 - 6);
    ctx.beginPath();
    ctx.roundRect(x - half, y - (textMin + 5) / 2, 2 * half, textMin + 5, 8);
    ctx.fillStyle = colours.panel;
    ctx.fill();
    ctx.strokeStyle = colours.accent;
    ctx.lineWidth = 2;
    ctx.stroke();
    ctx.fillStyle = colours.accent;
    ctx.fillText(text, x, y + 0.5);
  }
}
