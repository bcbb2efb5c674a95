/** Divides the picture between the ring, the table of logs and a panel. The ring's share never depends on a panel. */

import { type Box, clamp } from './geometry';

/** The least room in which each is of use, in pixels. */
const RING_MIN = { width: 230, height: 130 } as const;
const TABLE_MIN = { width: 310, height: 206 } as const;
const PANEL_MIN = { width: 390, height: 220 } as const;
/** In a laptop's low window, a table with few indexes is better than none. */
const SHARED_WIDTH_MIN = 610;
/** The ring's share of a wide picture, and of an upright one. */
const RING_SHARE = { beside: 0.44, above: 0.5 } as const;
/** The table's share of its region while a panel is open. */
const TABLE_SHARE = 0.44;
/** A ring of this height leaves room for a wall between any two of five servers. */
const RING_AMPLE_PX = 200;
/** Its height over its width, with the legend. */
const RING_ASPECT_MAX = 1.25;
/** The smallest row of a log, and the lines above and below the logs. */
const TABLE_ROW_PX = 21;
const TABLE_FRAME_PX = 38;

export interface Regions {
  readonly isUpright: boolean;
  readonly ring: Box;
  readonly table: Box;
  /** The place of a message's card or of Details, within the table's region. */
  readonly panel: Box;
  /** What an open panel leaves to the table. In a small region, that is nothing. */
  readonly rest: Box | undefined;
}

function withPanel(table: Box, isUpright: boolean): Pick<Regions, 'table' | 'panel' | 'rest'> {
  const [x, y, width, height] = table;
  const isLow = height < TABLE_MIN.height + PANEL_MIN.height;
  if (width >= (isLow && !isUpright ? SHARED_WIDTH_MIN : TABLE_MIN.width + PANEL_MIN.width)) {
    const kept = Math.round(Math.min(width * TABLE_SHARE, width - PANEL_MIN.width));
    return { table, rest: [x, y, kept, height], panel: [x + kept, y, width - kept, height] };
  }
  if (isLow) return { table, panel: table, rest: undefined };
  const kept = Math.round(Math.max(height * TABLE_SHARE, TABLE_MIN.height));
  return { table, rest: [x, y, width, kept], panel: [x, y + kept, width, height - kept] };
}

/** In a low picture, the ring gets what a row for each server leaves. */
function ringHeight(height: number, servers: number): number {
  const table = TABLE_FRAME_PX + servers * TABLE_ROW_PX;
  const shared = height * RING_SHARE.above;
  if (shared >= RING_AMPLE_PX) return shared;
  return clamp(height - table, Math.min(RING_MIN.height, shared), RING_AMPLE_PX);
}

export function regionsFor(width: number, height: number, servers = 5): Regions {
  const hasWidth = width >= RING_MIN.width + TABLE_MIN.width;
  const isUpright = width < height * (hasWidth ? 1.25 : 1.8);
  if (isUpright) {
    const ring = Math.round(ringHeight(height, servers));
    return { isUpright, ring: [0, 0, width, ring], ...withPanel([0, ring, width, height - ring], isUpright) };
  }
  const ring = Math.round(width * RING_SHARE.beside);
  const round = Math.min(height, Math.round(ring * RING_ASPECT_MAX));
  return { isUpright, ring: [0, 0, ring, round], ...withPanel([ring, 0, width - ring, height], isUpright) };
}
