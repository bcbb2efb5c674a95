/** Messages travel from rim to rim, so that no server hides one that has just been sent. */

import type { Layout } from './geometry';

/** Half a sign, in units. */
const SIGN = 12;
/** A server with its timer, in radii. */
const RIM = 1.2;
/** At most this share of a link lies before a message's start and after its end, together. */
const GAPS_SHARE_MAX = 0.8;

/** How far from a server's centre a sign clears its ring. */
export const rimGap = ({ radius, roomy, unit }: Layout): number => radius * RIM + (roomy ? SIGN * unit : SIGN / 2);

/**
 * The distance from its sender at which a message is drawn. The engine measures from centre to centre, and walls stand
 * on that scale. So only the two ends of the way are compressed, and a message does not pass the share `end`.
 */
export function travelledOf(share: number, length: number, layout: Layout, end: number): number {
  const leaves = share < 0.5;
  const part = length / 2;
  const gap = Math.min(rimGap(layout), part * GAPS_SHARE_MAX);
  const fromCentre = length * (leaves ? share : 1 - share);
  const push = gap * Math.max(0, 1 - fromCentre / Math.min(2 * gap, part));
  return Math.min(share * length + (leaves ? push : -push), Math.max(end * length, layout.radius * RIM));
}
