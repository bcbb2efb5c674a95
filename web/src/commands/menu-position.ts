/** Places a menu in the window, beside the thing that it belongs to. */

const MARGIN_PX = 8;
/** Keeps the menu clear of a finger. */
const GAP_PX = 6;

interface Size {
  readonly width: number;
  readonly height: number;
}

/** The circle that has to stay visible. */
export interface Subject {
  readonly x: number;
  readonly y: number;
  readonly radius: number;
}

interface Position {
  readonly left: number;
  readonly top: number;
  /** A higher menu scrolls. */
  readonly maxHeight: number;
}

/** The start nearest to `wanted` from which `length` fits into `room`. */
const fitted = (wanted: number, length: number, room: number): number =>
  Math.max(MARGIN_PX, Math.min(wanted, room - length - MARGIN_PX));

/** Right of the subject, or left of it. In a narrow window, below or above it. */
export function menuPosition({ x, y, radius }: Subject, menu: Size, room: Size): Position {
  const reach = radius + GAP_PX;
  const fullHeight = room.height - 2 * MARGIN_PX;
  const beside = [x + reach, x - reach - menu.width].find((left) => fitted(left, menu.width, room.width) === left);
  const left = beside ?? fitted(x - menu.width / 2, menu.width, room.width);
  if (beside !== undefined || radius === 0)
    return { left, top: fitted(y - radius, menu.height, room.height), maxHeight: fullHeight };

  const above = y - reach - MARGIN_PX;
  const below = room.height - y - reach - MARGIN_PX;
  const maxHeight = Math.min(fullHeight, Math.max(above, below));
  const height = Math.min(menu.height, maxHeight);
  const top = below >= above ? y + reach : y - reach - height;
  return { left, top: fitted(top, height, room.height), maxHeight };
}
