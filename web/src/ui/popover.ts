/** Places popovers. They are in the top layer, so they are placed in the window's pixels. */

import { placementOf } from './local-point';

const GAP_PX = 6;
const HEIGHT_PX_MIN = 240;
const MARGIN_PX = 12;
/** The size of text for which the widths are given. Presenting enlarges it. */
const FONT_PX = 14;

/**
 * Enlarges a popover as much as `model` is enlarged, as on a scaled slide, and returns the factor.
 * It never shrinks, because its items must stay large enough for a finger.
 */
export function enlargeLike(popover: HTMLElement, model: HTMLElement): number {
  const scale = Math.max(1, placementOf(model).scale);
  const parent = popover.parentElement ?? (popover.getRootNode() as ShadowRoot).host;
  // The top layer ignores an ancestor's transform, but inherits its zoom, which would multiply `left` and `top` too.
  // Older browsers lack `currentCSSZoom`.
  popover.style.zoom = String(1 / (parent.currentCSSZoom || 1));
  popover.style.scale = scale > 1 ? String(scale) : '';
  return scale;
}

/** Puts a sheet on the side of its button that has more room, or below it if `enoughPx` are free there. */
export function hang(sheet: HTMLElement, button: HTMLElement, widthPx: number, enoughPx = Infinity): void {
  const scale = enlargeLike(sheet, button);
  const { left, top, bottom } = button.getBoundingClientRect();
  const room = document.documentElement.clientWidth - 2 * MARGIN_PX;
  const textScale = Math.max(1, parseFloat(getComputedStyle(sheet).fontSize) / FONT_PX);
  const width = Math.min(widthPx * textScale * scale, room);
  const below = innerHeight - bottom - GAP_PX - MARGIN_PX;
  const above = top - GAP_PX - MARGIN_PX;
  const isBelow = below >= Math.min(above, enoughPx * scale) || above < Math.min(HEIGHT_PX_MIN, enoughPx);
  const { style } = sheet;
  style.width = `${width / scale}px`;
  style.maxHeight = `${Math.max(HEIGHT_PX_MIN, below, above) / scale}px`;
  style.left = `${scrollX + Math.max(MARGIN_PX, Math.min(left, MARGIN_PX + room - width))}px`;
  style.top = isBelow ? `${scrollY + bottom + GAP_PX}px` : 'auto';
  style.bottom = isBelow ? 'auto' : `${innerHeight - scrollY - top + GAP_PX}px`;
  style.transformOrigin = isBelow ? '0 0' : '0 100%';
}
