const CACHED_MAX = 2_000;
const widths = new Map<string, number>();

/** The width of a text in a font, which it may leave set. Each text is measured once, not in every frame. */
export function textWidth(ctx: CanvasRenderingContext2D, text: string, font: string): number {
  if (widths.size > CACHED_MAX) widths.clear();
  const key = font + text;
  let width = widths.get(key);
  if (width === undefined) {
    ctx.font = font;
    widths.set(key, (width = ctx.measureText(text).width));
  }
  return width;
}

let ruler: CanvasRenderingContext2D | undefined;

/** The same for a layout that is made before anything is painted. */
export function measure(text: string, font: string): number {
  ruler ??= document.createElement('canvas').getContext('2d') ?? undefined;
  return ruler ? textWidth(ruler, text, font) : 0;
}
