/** Converts between the window's pixels and an element's own. They differ on a scaled slide and in a zoomed panel. */

interface Point {
  readonly x: number;
  readonly y: number;
}

/** A point in the window, such as a pointer event's. */
export type ClientPoint = Pick<MouseEvent, 'clientX' | 'clientY'>;

/** The element's top left corner in the window, and how many of the window's pixels one of its own takes. */
export function placementOf(element: HTMLElement): { left: number; top: number; scale: number } {
  const { left, top, width } = element.getBoundingClientRect();
  // `offsetWidth` is rounded, so a smaller difference is no scale.
  const isScaled = Math.abs(width - element.offsetWidth) >= 1;
  return { left, top, scale: isScaled ? width / element.offsetWidth : 1 };
}

/** The point in the element's own pixels, from its top left corner. */
export function localPoint(element: HTMLElement, { clientX, clientY }: ClientPoint): Point {
  const { left, top, scale } = placementOf(element);
  return { x: (clientX - left) / scale, y: (clientY - top) / scale };
}

/** The inverse of `localPoint`. */
export function clientPoint(element: HTMLElement, { x, y }: Point): ClientPoint {
  const { left, top, scale } = placementOf(element);
  return { clientX: left + x * scale, clientY: top + y * scale };
}
