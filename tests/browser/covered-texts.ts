/** Follows what is painted on each canvas, and finds the texts that later shapes or elements cover. */

interface PaintedText {
  readonly text: string;
  /** Its painted width over its natural width. */
  readonly squeeze: number;
  /** Points spread over its ink, in the canvas's pixels, each with what has been painted over it. */
  readonly samples: { readonly x: number; readonly y: number; coveredBy?: string }[];
}

type WatchedCanvas = HTMLCanvasElement & { paintedTexts?: PaintedText[] };

/** For `addInitScript`, so it uses nothing outside itself. Lines and translucent fills cover nothing. */
export function watchCanvases(): void {
  const [COLUMNS, ROWS] = [12, 3];
  type Context = CanvasRenderingContext2D;
  type Area = (x: number, y: number) => boolean;
  const { prototype } = CanvasRenderingContext2D;
  const { fill, fillRect, fillText } = prototype;

  const textsOf = ({ canvas }: Context): PaintedText[] => ((canvas as WatchedCanvas).paintedTexts ??= []);
  const isOpaque = ({ globalAlpha, fillStyle }: Context): boolean => globalAlpha > 0.8 && /^#/.test(String(fillStyle));

  function inPixels(ctx: Context, x: number, y: number, width: number, height: number): DOMRect {
    const { a, d, e, f } = ctx.getTransform();
    return new DOMRect(a * x + e, d * y + f, a * width, d * height);
  }

  function areaOf({ left, right, top, bottom }: DOMRect): Area {
    return (x, y) => x > left && x < right && y > top && y < bottom;
  }

  function cover(ctx: Context, contains: Area, name: string): void {
    for (const { samples } of textsOf(ctx))
      for (const sample of samples) if (contains(sample.x, sample.y)) sample.coveredBy ??= name;
  }

  prototype.fillRect = function (...rectangle): void {
    const box = inPixels(this, ...rectangle);
    const isWhole = box.width >= this.canvas.width - 2 && box.height >= this.canvas.height - 2;
    if (isWhole) textsOf(this).length = 0;
    else if (isOpaque(this)) cover(this, areaOf(box), 'a plate');
    fillRect.apply(this, rectangle);
  };

  prototype.fill = function (this: Context, ...given: unknown[]): void {
    const [path] = given;
    const contains: Area = (x, y) =>
      path instanceof Path2D ? this.isPointInPath(path, x, y) : this.isPointInPath(x, y);
    if (isOpaque(this)) cover(this, contains, 'a shape');
    Reflect.apply(fill, this, given);
  };

  prototype.fillText = function (text, x, y, widthMax): void {
    fillText.call(this, text, x, y, widthMax);
    if (!text.trim()) return;
    const ink = this.measureText(text);
    const squeeze = Math.min(1, (widthMax ?? ink.width) / ink.width);
    const [left, right] = [ink.actualBoundingBoxLeft * squeeze, ink.actualBoundingBoxRight * squeeze];
    const [above, below] = [ink.actualBoundingBoxAscent, ink.actualBoundingBoxDescent];
    const box = inPixels(this, x - left, y - above, left + right, above + below);
    cover(this, areaOf(box), `"${text}"`);
    const samples = Array.from({ length: COLUMNS * ROWS }, (_, at) => ({
      x: box.x + (box.width * ((at % COLUMNS) + 0.5)) / COLUMNS,
      y: box.y + (box.height * (Math.floor(at / COLUMNS) + 0.5)) / ROWS,
    }));
    textsOf(this).push({ text, squeeze, samples });
  };
}

/** Runs in the page. Names each text of a visible canvas that is covered, cut off or squeezed. */
export function unreadableTexts(host: Element): string[] {
  const [HIDDEN_SHARE_MAX, SQUEEZE_MIN] = [1 / 6, 0.7];
  const all = [...(host.shadowRoot?.querySelectorAll('*') ?? [])];
  const visible = all.filter((it) => it.checkVisibility({ opacityProperty: true, visibilityProperty: true }));
  const has = (box: DOMRect, x: number, y: number): boolean =>
    x > box.left && x < box.right && y > box.top && y < box.bottom;

  /** The boxes outside of which nothing of an element is seen. */
  function clipsOf(element: Element | null): DOMRect[] {
    if (!element) return [];
    const { display, overflow, clipPath } = getComputedStyle(element);
    const clips = display !== 'contents' && (overflow !== 'visible' || clipPath !== 'none');
    return [...(clips ? [element.getBoundingClientRect()] : []), ...clipsOf(element.parentElement)];
  }

  /** Its background if that is opaque, and otherwise its lines of text. */
  function inkOf(element: Element): DOMRect[] {
    if (element.matches('.unseen')) return [];
    if (getComputedStyle(element).backgroundColor.startsWith('rgb(')) return [element.getBoundingClientRect()];
    return [...element.childNodes].flatMap((node) => {
      if (!(node instanceof Text) || !node.data.trim()) return [];
      const range = new Range();
      range.selectNode(node);
      return [...range.getClientRects()];
    });
  }
  const inks = visible.flatMap((element) =>
    inkOf(element).map((box) => ({ element, boxes: [box, ...clipsOf(element)] })),
  );

  function faultsOf(canvas: WatchedCanvas): string[] {
    if (!canvas.paintedTexts?.length) return ['a canvas has no text'];
    const place = canvas.getBoundingClientRect();
    const edges = [place, ...clipsOf(canvas)];
    const scale = place.width / canvas.width;
    const others = inks.filter(({ element }) => !element.contains(canvas));
    const obstacleAt = (sample: PaintedText['samples'][number]): string | undefined => {
      const hasSample = (box: DOMRect): boolean => has(box, place.x + sample.x * scale, place.y + sample.y * scale);
      if (!edges.every(hasSample)) return 'the edge';
      const above = others.find(({ boxes }) => boxes.every(hasSample));
      return above?.element.closest('[class]')?.classList[0] ?? sample.coveredBy;
    };
    return canvas.paintedTexts.flatMap(({ text, squeeze, samples }) => {
      const obstacles = samples.flatMap((sample) => obstacleAt(sample) ?? []);
      if (obstacles.length >= samples.length * HIDDEN_SHARE_MAX) return `"${text}" is hidden by ${obstacles[0]}`;
      return squeeze < SQUEEZE_MIN ? `"${text}" is squeezed` : [];
    });
  }

  return visible
    .filter((it): it is WatchedCanvas => it.matches('.stage canvas, .logs canvas, .story-cluster canvas'))
    .flatMap(faultsOf);
}
