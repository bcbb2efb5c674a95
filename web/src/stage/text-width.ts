const CACHED_MAX = 500;
const widthsInEm = new Map<string, number>();

/** The width of a text in the context's font, which has `size` pixels. Each text is measured once, not in every frame. */
export function textWidth(ctx: CanvasRenderingContext2D, text: string, size: number): number {
  if (widthsInEm.size > CACHED_MAX) widthsInEm.clear();
  let width = widthsInEm.get(text);
  if (width === undefined) widthsInEm.set(text, (width = ctx.measureText(text).width / size));
  return width * size;
}
