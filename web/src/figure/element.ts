/** `<raft-figure>` (docs/figures.md). It starts when it comes near the viewport, and moves only while it is in view. */

import styles from '../styles/figure.css';
import { prefersStill } from '../ui/motion';
import { ATTRIBUTES } from './attribute-names';
import { bindClicker, shareStep } from './clicker';
import { FigureControls } from './controls';
import type { Attributes, FigureGlue, Mistake, Outline } from './data';
import { forgetWidths, make, makeSvg, measureIn, setAttributes, setText, showShapes } from './dom';
import { WIDTH_MIN } from './draw/drawing';
import { type Panels, drawPanels } from './draw/panels';
import { type Measure, clamp } from './draw/sheet';
import { drawFitted, drawWhole } from './draw/whole';
import { Layouts, SCALE_MAX } from './layout';
import { engineEvents, fetchFile, loadEngine, playgroundOf } from './loading';
import { Playback, TagError } from './playback';
import { RunningFigure } from './running-figure';
import { sizeOf } from './size';
import { type SlideFigure, fitSlide, slideFigures, slideOf } from './slide';
import { inBlock, isImpossibility, mistakeText, sentenceOf, textsFor } from './words';

/** In larger text, a figure grows in proportion, as long as it keeps this width for its layout. */
const GROWTH = { fromFontPx: 20, max: 2, widthMin: 400 };
/** On a slide, a figure grows until text of this size is as large as the slide's. */
const TEXT_PX = 14;
/** A wider drawing would shrink on paper, and its text with it. */
const PRINT_WIDTH_MAX = 700;
/** A higher drawing would be cut at the end of a sheet of A4 or Letter. */
const PRINT_HEIGHT_MAX = 880;

/** The key of a figure's `SourceBlock`. It is registered, because another copy of the script may have defined the element. */
export const SOURCE_BLOCK = Symbol.for('raft-figure');

/** The fenced block from which a figure was made. */
export interface SourceBlock {
  /** Why the block could not be read. */
  readonly mistake?: Mistake;
  /** The words before a mistake, which name its line. */
  locate(mistake: Mistake, language: string): string;
}

type Loaded = readonly [glue: FigureGlue, file: unknown, playground: string];

/** A constructed style sheet works only in the document that made it. */
const sheets = new WeakMap<Document, CSSStyleSheet>();

function sheetFor(view: typeof window): CSSStyleSheet {
  let sheet = sheets.get(view.document);
  if (!sheet) {
    sheet = new view.CSSStyleSheet();
    sheet.replaceSync(styles);
    sheets.set(view.document, sheet);
  }
  return sheet;
}

export class RaftFigure extends HTMLElement {
  static readonly observedAttributes = ATTRIBUTES;

  declare [SOURCE_BLOCK]?: SourceBlock | undefined;

  readonly #root = this.attachShadow({ mode: 'open' });
  /** As wide as the figure and as high as its font, whatever is drawn. */
  readonly #ruler = make('div', { class: 'ruler' });
  readonly #svg = makeSvg('svg', { class: 'drawing', part: 'drawing', role: 'img' });
  readonly #body = make('div', { class: 'body' });
  readonly #frame = make('div', { class: 'frame' }, this.#body);
  readonly #status = make('div', { class: 'status', role: 'status' });
  readonly #children = make('slot', { class: 'caption', part: 'caption' }) as HTMLSlotElement;
  readonly #caption = make('div', { class: 'caption', part: 'caption' });
  readonly #notice = make('div', { class: 'notice', part: 'notice', role: 'note' });
  /** Ends the observers and listeners when the element leaves its document. */
  #connection: AbortController | undefined;
  #attributes: Attributes = {};
  #figure: RunningFigure | undefined;
  #controls: FigureControls | undefined;
  #loading: Promise<void> | undefined;
  #loaded: Loaded | undefined;
  /** Rises with each reset, so that an earlier download is discarded. */
  #version = 0;
  #texts = textsFor('en');
  #measure: Measure | undefined;
  #width = 0;
  #isNear = false;
  #isInView = false;
  /** Whether the reader has used a control. */
  #isTouched = false;
  #isPrinted = false;
  #frameRequest = 0;
  #slide: HTMLElement | null = null;
  #layouts: Layouts | undefined;
  readonly #onSlide: SlideFigure = {
    element: this,
    resize: (heightMax) => this.#resize(heightMax),
    draw: () => this.#draw(),
    step: () => this.#figure?.waitingStep,
    goToStep: (step) => this.#goToStep(step),
    enter: (isBackwards) =>
      void this.ready.then(() => {
        this.#figure?.enter(isBackwards);
        this.#fit();
      }),
  };

  constructor() {
    super();
    this.#root.append(this.#ruler, this.#frame, this.#status, this.#children, this.#caption, this.#notice);
    this.#children.addEventListener('slotchange', () => this.#showCaption());
  }

  /** Loads the figure wherever it is. Resolves when it is drawn, or shows its mistake. */
  get ready(): Promise<void> {
    return this.isConnected ? this.#load().then(() => this.#start()) : Promise.resolve();
  }

  /** With the control `steps`, goes one step forward. Returns false if there is none. */
  next(): boolean {
    return this.#stepBy(1);
  }

  /** With the control `steps`, goes one step back. Returns false if there is none. */
  previous(): boolean {
    return this.#stepBy(-1);
  }

  connectedCallback(): void {
    const view = this.ownerDocument.defaultView;
    if (!view) return;
    this.#root.adoptedStyleSheets = [sheetFor(view)];
    this.#connection = new AbortController();
    this.#observe(view, this.#connection.signal);
    this.#joinSlide(this.#connection.signal);
    // A figure that was only moved goes on where it was.
    if (!this.#figure || this.#texts !== textsFor(this.#language())) this.#reset();
  }

  /** The run stays, since the node may return. The engine's bindings free it when the node is collected. */
  disconnectedCallback(): void {
    this.#connection?.abort();
    this.#connection = undefined;
    this.#isNear = this.#isInView = false;
  }

  attributeChangedCallback(name: string, before: string | null, value: string | null): void {
    if (name === 'caption') this.#showCaption();
    else if (before !== value) {
      this.#reset();
      // Several attributes often change at once.
      queueMicrotask(() => this.#prepare());
    }
  }

  #observe(view: typeof window, signal: AbortSignal): void {
    const on = (target: EventTarget, type: string, act: () => void): void =>
      target.addEventListener(type, act, { signal });
    const watch = (target: Element, observer: IntersectionObserver | ResizeObserver): void => {
      observer.observe(target);
      signal.addEventListener('abort', () => observer.disconnect());
    };
    const whenSeen = (rootMargin: string, act: (isSeen: boolean) => void): void =>
      watch(
        this.#frame,
        new view.IntersectionObserver((entries) => act(entries.at(-1)?.isIntersecting ?? false), { rootMargin }),
      );
    whenSeen('100%', (isNear) => {
      this.#isNear = isNear;
      this.#prepare();
    });
    whenSeen('0px', (isInView) => {
      this.#isInView = isInView;
      this.#keepMoving();
    });
    watch(this.#ruler, new view.ResizeObserver(() => this.#fit()));
    on(engineEvents, 'load', () => this.#prepare());
    on(view, 'online', () => this.#prepare());
    on(view, 'beforeprint', () => this.#setPrinted(true));
    on(view, 'afterprint', () => this.#setPrinted(false));
    on(view.document.fonts, 'loadingdone', () => {
      forgetWidths();
      this.#layouts = undefined;
      this.#fit();
    });
  }

  #joinSlide(signal: AbortSignal): void {
    this.#slide = slideOf(this);
    this.toggleAttribute('data-on-slide', this.#slide !== null);
    if (!this.#slide) return;
    slideFigures.set(this, this.#onSlide);
    // A picture takes its room only when it has loaded.
    this.#slide.addEventListener('load', () => this.#fit(), { capture: true, signal });
    bindClicker();
  }

  /** Takes the height that the attributes ask for, and shows the still until the engine is there. */
  #reset(): void {
    this.#version += 1;
    this.#figure?.free();
    this.#figure = this.#controls = this.#layouts = this.#loading = this.#loaded = undefined;
    this.#isTouched = false;
    this.#attributes = Object.fromEntries([...this.attributes].map(({ name, value }) => [name, value]));
    this.#setHeight(sizeOf(this.#attributes));
    this.#frame.replaceChildren(make('slot', { name: 'still' }));
    setText(this.#notice, '');
  }

  #setHeight(size: { total: number; drawing: number }): void {
    this.#frame.style.setProperty('--height', `${size.total}px`);
    this.#frame.style.setProperty('--drawing', `${size.drawing}px`);
  }

  /** Children take precedence over the attribute. A slot's own fallback would also yield to a line break. */
  #showCaption(): void {
    const hasChildren = this.#children.assignedNodes().some((node) => node.textContent?.trim());
    setText(this.#caption, hasChildren ? '' : (this.getAttribute('caption') ?? ''));
  }

  /** A distant figure loads too, without running, because printing waits for no download. */
  #prepare(): void {
    if (this.#connection) void (this.#isNear ? this.ready : this.#load());
  }

  #load(): Promise<void> {
    const version = this.#version;
    const src = this.#attributes['src']?.trim();
    return (this.#loading ??= Promise.all([loadEngine(), src ? fetchFile(src) : undefined, playgroundOf(this)]).then(
      (loaded) => {
        if (version === this.#version) this.#loaded = loaded;
      },
      (error: unknown) => {
        if (version !== this.#version) return;
        this.#loading = undefined;
        this.#fail(error);
      },
    ));
  }

  /** Runs the figure, if all is loaded. */
  #start(): void {
    const loaded = this.#loaded;
    if (!loaded) return;
    this.#loaded = undefined;
    try {
      const mistake = this[SOURCE_BLOCK]?.mistake;
      if (mistake) throw new TagError(mistake);
      this.#run(loaded);
    } catch (error) {
      this.#fail(error);
    }
  }

  #run([glue, file, playground]: Loaded): void {
    const texts = (this.#texts = textsFor(this.#language()));
    this.#figure = new RunningFigure({
      open: (timeoutMs, changed) => new Playback(glue, { ...this.#attributes, ...changed }, file, timeoutMs),
      playground,
      prefersStill: prefersStill(),
      isOnSlide: this.#slide !== null,
      onChange: () => {
        this.#isTouched = true;
        if (this.#slide) shareStep(this.#onSlide);
        this.#draw();
        this.#keepMoving();
      },
    });
    const { overlay, bars } = (this.#controls = new FigureControls(this.#figure, texts));
    this.#body.replaceChildren(make('div', { class: 'stage' }, this.#svg, ...overlay), ...bars);
    this.#frame.replaceChildren(this.#body);
    const { notices } = this.#figure.playback.outline;
    setText(
      this.#notice,
      notices.map((notice) => (isImpossibility(notice) ? texts.impossible(notice) : this.#describe(notice))).join('\n'),
    );
    this.#layouts = undefined;
    this.#fit();
    this.#keepMoving();
  }

  #language(): string {
    return this.closest('[lang]')?.getAttribute('lang') ?? this.ownerDocument.documentElement.lang;
  }

  #describe(mistake: Mistake): string {
    const language = this.#language();
    const place = this[SOURCE_BLOCK]?.locate(mistake, language) ?? '';
    return place + mistakeText(place ? inBlock(mistake) : mistake, textsFor(language));
  }

  /** A mistake is the author's to mend, so it replaces the still. Without an engine the still serves the reader. */
  #fail(error: unknown): void {
    const isMistake = error instanceof TagError;
    const text = isMistake
      ? this.#describe(error.mistake)
      : textsFor(this.#language()).failed((error as Error).message);
    if (!isMistake) console.error(error);
    if (isMistake || !this.querySelector(':scope > [slot=still]'))
      this.#frame.replaceChildren(make('div', { class: 'mistake', part: 'mistake', role: 'note' }, text));
  }

  /** Paper shows the moment that the reader has chosen, or else the still. */
  #setPrinted(isPrinted: boolean): void {
    this.#start();
    this.#isPrinted = isPrinted;
    // The step at which a talk has left a figure is no choice for the handout.
    if (this.#slide && this.#figure?.waitingStep !== undefined) this.#isTouched = false;
    if (!this.#isTouched) {
      if (isPrinted) this.#figure?.playback.goToTellingMoment();
      else this.#figure?.reopen();
    }
    this.#layouts = undefined;
    if (this.#slide) this.#fit();
    else this.#draw();
    this.#keepMoving();
  }

  #stepBy(by: number): boolean {
    return this.#goToStep((this.#figure?.playback.step ?? 0) + by);
  }

  #goToStep(step: number): boolean {
    const playback = this.#figure?.playback;
    if (!playback?.outline.controls.steps || !playback.outline.steps[step]) return false;
    this.#figure?.goToStep(step);
    return true;
  }

  #fit(): void {
    if (this.#figure) this.#measure = measureIn(getComputedStyle(this).fontFamily);
    if (this.#slide) fitSlide(this.#slide);
    else this.#fitColumn();
  }

  #fitColumn(): void {
    // A figure that is hidden only during printing gets no resize event afterwards, so it keeps its width.
    const available = this.#ruler.clientWidth || this.#width || WIDTH_MIN;
    const wanted = Math.min(this.#ruler.clientHeight / GROWTH.fromFontPx, available / GROWTH.widthMin);
    const scale = Math.min(clamp(wanted, 1, GROWTH.max), available / WIDTH_MIN);
    this.#width = Math.round(available / scale);
    this.#frame.style.setProperty('--scale', String(scale));
    this.#draw();
  }

  /** Takes the size of the best layout for a slide, without drawing it. */
  #resize(heightMax: number): void {
    const figure = this.#figure;
    this.#layouts ??= new Layouts((width) => {
      if (!figure) return { height: this.#stillHeightIn(width) };
      const { sheet, total } = this.#drawingOf(figure.sample, width);
      return { sheet, height: total };
    });
    const { clientWidth, clientHeight: fontPx } = this.#ruler;
    const scaleMax = fontPx > GROWTH.fromFontPx ? Math.min(fontPx / TEXT_PX, SCALE_MAX) : 1;
    const room = { width: clientWidth || WIDTH_MIN, height: heightMax };
    const { width, height, scale } = this.#layouts.bestFor(room, scaleMax);
    this.#width = width;
    this.#frame.style.setProperty('--width', `${width}px`);
    this.#frame.style.setProperty('--height', `${height}px`);
    this.#frame.style.setProperty('--scale', String(scale));
  }

  /** Marp may print its PDF before the engine has arrived. The still then needs the room, not the running figure. */
  #stillHeightIn(width: number): number {
    const still = this.querySelector<SVGSVGElement>(':scope > svg[slot=still]')?.viewBox.baseVal;
    return still?.width ? still.height * Math.min(1, width / still.width) : sizeOf(this.#attributes).total;
  }

  /** Controls need a single moment, so with them only the still has panels. */
  #showsPanels({ panels, controls }: Outline): boolean {
    const { compare, rule, ...others } = controls;
    const hasControls = (rule && !compare) || Object.values(others).some(Boolean);
    return panels.length > 0 && (!hasControls || (this.#isPrinted && !this.#isTouched));
  }

  /** `total` is the height with the controls. */
  #drawingOf(playback: Playback, width: number): Panels & { readonly total: number } {
    const [texts, measure, size] = [this.#texts, this.#measure, sizeOf(this.#attributes)];
    const format = { width, size, texts, corner: this.#controls?.corner ?? 0, ...(measure && { measure }) };
    const hasPanels = this.#showsPanels(playback.outline);
    const { state } = playback;
    const isStill = this.#isPrinted && !this.#isTouched;
    const { sheet, height, sentence } = hasPanels
      ? drawPanels(playback, format)
      : { ...(isStill ? drawWhole : drawFitted)(state, format), sentence: sentenceOf(state, texts) };
    return { sheet, height, sentence, total: height + (hasPanels ? 0 : size.total - size.drawing) };
  }

  #layoutOnPaper(playback: Playback): { width: number; scale: number } {
    const width = Math.min(this.#width, PRINT_WIDTH_MAX);
    if (this.#drawingOf(playback, width).height <= PRINT_HEIGHT_MAX) return { width, scale: 1 };
    const layouts = new Layouts((tried) => this.#drawingOf(playback, tried));
    return layouts.bestFor({ width: PRINT_WIDTH_MAX, height: PRINT_HEIGHT_MAX }, 1);
  }

  #draw(): void {
    const [figure, controls] = [this.#figure, this.#controls];
    if (!figure || !controls) return;
    const { width, scale } =
      this.#isPrinted && !this.#slide ? this.#layoutOnPaper(figure.playback) : { width: this.#width, scale: 1 };
    const { sheet, height, sentence, total } = this.#drawingOf(figure.playback, width);
    this.#body.classList.toggle('panels', this.#showsPanels(figure.playback.outline));
    this.#setHeight({ drawing: height * scale, total: total - height * (1 - scale) });
    setAttributes(this.#svg, { viewBox: `0 0 ${width} ${height}`, 'aria-label': sentence });
    showShapes(this.#svg, sheet.shapes);
    controls.update(sheet);
    // Only a reader who has used the figure hears of its changes, and of a loop not at all.
    if (this.#isTouched && (!figure.isPlaying || figure.hasInput)) setText(this.#status, sentence);
  }

  #keepMoving(previousMs?: number): void {
    cancelAnimationFrame(this.#frameRequest);
    if (!this.#isInView || this.#isPrinted || !this.#figure?.isPlaying) return;
    this.#frameRequest = requestAnimationFrame((nowMs) => {
      if (this.#figure?.pass(nowMs - (previousMs ?? nowMs))) this.#draw();
      this.#keepMoving(nowMs);
    });
  }
}
