/** Divides the picture between the ring, the table of logs and a panel. The ring's share never depends on a panel. */

import { type Box, clamp } from './geometry';

/** The least room in which each is of use, in pixels. */
const RING_MIN = { width: 230, height: 150 } as const;
const TABLE_MIN = { width: 310, height: 150 } as const;
const PANEL_MIN = { width: 390, height: 250 } as const;
/** The ring's share of a wide picture, and of an upright one. */
const RING_SHARE = { beside: 0.44, above: 0.5 } as const;
/** The table's share of its region while a panel is open. */
const TABLE_SHARE = 0.44;

export interface Regions {
  readonly isUpright: boolean;
  readonly ring: Box;
  readonly table: Box;
  /** The place of a message's card or of Details, within the table's region. */
  readonly panel: Box;
  /** What an open panel leaves to the table. In a small region, that is nothing. */
  readonly rest: Box | undefined;
}

function withPanel(table: Box): Pick<Regions, 'table' | 'panel' | 'rest'> {
  const [x, y, width, height] = table;
  if (width >= TABLE_MIN.width + PANEL_MIN.width) {
    const kept = Math.round(width * TABLE_SHARE);
    return { table, rest: [x, y, kept, height], panel: [x + kept, y, width - kept, height] };
  }
  if (height < TABLE_MIN.height + PANEL_MIN.height) return { table, panel: table, rest: undefined };
  const kept = Math.round(Math.min(height * TABLE_SHARE, height - PANEL_MIN.height));
  return { table, rest: [x, y, width, kept], panel: [x, y + kept, width, height - kept] };
}

export function regionsFor(width: number, height: number): Regions {
  const hasWidth = width >= RING_MIN.width + TABLE_MIN.width;
  const isUpright = width < height * (hasWidth ? 1.25 : 1.8);
  if (isUpright) {
    const ring = Math.round(clamp(RING_MIN.height, height * RING_SHARE.above, height * 0.6));
    return { isUpright, ring: [0, 0, width, ring], ...withPanel([0, ring, width, height - ring]) };
  }
  const ring = Math.round(width * RING_SHARE.beside);
  return { isUpright, ring: [0, 0, ring, height], ...withPanel([ring, 0, width - ring, height]) };
}
