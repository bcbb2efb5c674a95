import type { Layout, Point } from '../stage/geometry';
import { stripTop } from '../stage/paint';

/** Half the size of the button on a touch screen. */
const HALF_PX = 22;

/** Where a server's menu button covers the least of the servers and their logs. The upper right is preferred. */
export function handlePosition(server: Point, servers: readonly Point[], layout: Layout): Point {
  const { width, radius, slot, slots } = layout;
  const [diagonal, beside] = [radius + 17, radius * 1.25 + HALF_PX + 4];
  const overlap = (distance: number, half: number): number => Math.max(0, half + HALF_PX - Math.abs(distance));
  const cost = ({ x, y }: Point): number => {
    if (x < HALF_PX || x > width - HALF_PX) return Number.MAX_VALUE;
    return servers.reduce((sum, other) => {
      const disc = other === server ? 0 : overlap(x - other.x, radius) * overlap(y - other.y, radius);
      const log =
        slots && overlap(x - other.x, (slots * slot) / 2) * overlap(y - stripTop(other, layout) - slot / 2, slot / 2);
      return sum + disc + log;
    }, 0);
  };
  const offsets = [
    [diagonal, diagonal],
    [-diagonal, diagonal],
    [beside, 0],
    [-beside, 0],
  ] as const;
  const places = offsets.map(([right, up]) => ({ x: server.x + right, y: Math.max(HALF_PX, server.y - up) }));
  return places.reduce((best, place) => (cost(place) < cost(best) ? place : best));
}
