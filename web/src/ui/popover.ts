const GAP_PX = 6;
const HEIGHT_PX_MIN = 240;
const MARGIN_PX = 12;

/** Puts a sheet under its button, or above it where there is more room, and within the page. */
export function hang(sheet: HTMLElement, button: HTMLElement, widthPx: number): void {
  const { left, top, bottom } = button.getBoundingClientRect();
  const room = document.documentElement.clientWidth - 2 * MARGIN_PX;
  const width = Math.min(widthPx, room);
  const below = innerHeight - bottom - GAP_PX - MARGIN_PX;
  const above = top - GAP_PX - MARGIN_PX;
  const { style } = sheet;
  style.width = `${width}px`;
  style.left = `${scrollX + Math.max(MARGIN_PX, Math.min(left, MARGIN_PX + room - width))}px`;
  style.maxHeight = `${Math.max(HEIGHT_PX_MIN, below, above)}px`;
  style.top = below >= above || above < HEIGHT_PX_MIN ? `${scrollY + bottom + GAP_PX}px` : 'auto';
  style.bottom = style.top === 'auto' ? `${innerHeight - scrollY - top + GAP_PX}px` : 'auto';
}
