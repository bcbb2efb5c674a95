/** Stills and films of a tag, on an engine that the caller has instantiated. */

import type { Attributes, FigureGlue, Mistake } from './data';
import { type Format, WIDTH_MIN, draw } from './draw/drawing';
import { type Panels, drawPanels } from './draw/panels';
import { drawParagraph, paragraphOf } from './draw/paragraph';
import { type Box, LABEL_SIZE, type Sheet } from './draw/sheet';
import { type Theme, toSvg } from './draw/svg';
import { drawWhole } from './draw/whole';
import { Layouts } from './layout';
import { Playback, TagError } from './playback';
import { sizeOf } from './size';
import { type Phrase, isImpossibility, mistakeText, sentenceOf, stepText, textsFor } from './words';

const MARGIN = 8;
const STEP_NAME_HEIGHT = 22;
const PROOF_WIDTH = 420;
const FILM = { frameMs: 80, stepMs: 1_500, endMs: 2_500, framesMax: 150 };

export interface PictureOptions {
  /** The width of the column, at least 300. The picture is cropped to its content, with a margin of 8. Default: 700. */
  readonly width?: number;
  /** The height of the room on a slide. A still then gets the layout that is largest when it is scaled into that room. */
  readonly height?: number;
  /** Whether the still only holds the place of a running figure. A slider then gets one step, and not all as panels. */
  readonly isPlaceholder?: boolean;
  /** `en` (the default) or `zh-Hans`. */
  readonly language?: string;
  /** Default: `light`. */
  readonly theme?: Theme;
  /** The parsed content of the file that `src` names. */
  readonly file?: unknown;
  /** The address of the Playground, which comes before the link's fragment. Default: the attribute, or none. */
  readonly playground?: string;
}

export interface Described {
  /** Of the SVG. */
  readonly width: number;
  readonly height: number;
  /** The height of the running element, without its caption. */
  readonly elementHeight: number;
  /** The telling moment in words. */
  readonly sentence: string;
  /** Opens the telling moment in the Playground. A figure by hand has none. */
  readonly link: string;
  /** The end of `link`, from its `#`. */
  readonly fragment: string;
  /** Slips in the tag that do not keep it from being drawn. */
  readonly notices: readonly Failure[];
}

export interface Still extends Described {
  readonly svg: string;
  /** The same in the theme `page`. */
  readonly inline: string;
}

export interface Film extends Described {
  /** All of one size. A figure that neither moves nor has steps has one frame. */
  readonly frames: readonly { readonly svg: string; readonly ms: number }[];
}

export interface Failure {
  readonly mistake: Mistake;
  /** The mistake in the language asked for. */
  readonly message: string;
}

interface Shot {
  readonly sheet: Sheet;
  readonly sentence: string;
  readonly ms: number;
}

/** What the sheets of all moments cover, with a margin. */
function cropOf(sheets: readonly Sheet[]): Box {
  const xs: number[] = [];
  const ys: number[] = [];
  for (const sheet of sheets) {
    for (const { x, y, width, height } of sheet.taken) {
      xs.push(x, x + width);
      ys.push(y, y + height);
    }
    for (const { tag, attributes } of sheet.shapes) {
      // A line that was moved into a panel lies within that panel's other shapes.
      if (tag !== 'line' || attributes['transform']) continue;
      xs.push(Number(attributes['x1']), Number(attributes['x2']));
      ys.push(Number(attributes['y1']), Number(attributes['y2']));
    }
  }
  const least = (all: number[]): number => Math.floor(all.reduce((a, b) => Math.min(a, b))) - MARGIN;
  const most = (all: number[]): number => Math.ceil(all.reduce((a, b) => Math.max(a, b))) + MARGIN;
  return { x: least(xs), y: least(ys), width: most(xs) - least(xs), height: most(ys) - least(ys) };
}

class Camera {
  private readonly format: Format;

  constructor(
    readonly playback: Playback,
    private readonly attributes: Attributes,
    private readonly options: PictureOptions,
  ) {
    this.format = {
      width: Math.max(WIDTH_MIN, (options.width ?? 700) - 2 * MARGIN),
      size: sizeOf(attributes),
      texts: textsFor(options.language ?? attributes['lang'] ?? 'en'),
    };
  }

  /** `isNamed` writes the step's name underneath, since a film has no slider that shows it. */
  shoot(ms: number, isNamed = false): Shot {
    const { playback, format } = this;
    const { width, size, texts } = format;
    const sheet = draw(playback.state, format);
    if (isNamed && playback.step !== undefined) {
      const line = { x: 0, y: size.drawing + sheet.growth, width, height: STEP_NAME_HEIGHT };
      const forms = [stepText(playback.outline, playback.step, texts)];
      sheet.insist({ forms, tone: 'soft' }, [[width / 2, line.y + line.height / 2]], line, LABEL_SIZE);
    }
    return { sheet, sentence: sentenceOf(playback.state, texts), ms };
  }

  /** The tag's panels, or else its telling moment. */
  private drawStill(width: number): Panels {
    const { playback } = this;
    const format = { ...this.format, width };
    const { panels, controls } = playback.outline;
    return panels.length > 0 && !(this.options.isPlaceholder && controls.steps)
      ? drawPanels(playback, format)
      : { ...drawWhole(playback.state, format), sentence: sentenceOf(playback.state, format.texts) };
  }

  still(): Still {
    const { playback, format, options } = this;
    playback.goToTellingMoment();
    const room = options.height && { width: format.width, height: options.height };
    const { width } = room ? new Layouts((width) => this.drawStill(width)).bestFor(room) : format;
    const { sheet, height, sentence } = this.drawStill(width);
    // Paper has no other place for it, and the picture alone would teach something false.
    const proofs = playback.outline.notices
      .filter(isImpossibility)
      .map((notice): Phrase => ({ text: format.texts.impossible(notice), tone: 'bad' }));
    const proof = paragraphOf(sheet, proofs, Math.min(width, PROOF_WIDTH));
    drawParagraph(sheet, proof, [(width - proof.width) / 2, height], 0.5);
    if (playback.outline.panels.length > 0) playback.goToTellingMoment();
    const view = cropOf([sheet]);
    const svgIn = (theme: Theme): string => toSvg(sheet.shapes, view, sentence, theme);
    return { ...this.describe(view, sentence), svg: svgIn(options.theme ?? 'light'), inline: svgIn('page') };
  }

  /** Describes the present moment. */
  develop(shots: readonly Shot[]): Film {
    const view = cropOf(shots.map(({ sheet }) => sheet));
    return {
      ...this.describe(view, sentenceOf(this.playback.state, this.format.texts)),
      frames: shots.map(({ sheet, sentence, ms }) => ({
        svg: toSvg(sheet.shapes, view, sentence, this.options.theme ?? 'light'),
        ms,
      })),
    };
  }

  private describe({ width, height }: Box, sentence: string): Described {
    const { attributes, options, format } = this;
    const { fragment, outline } = this.playback;
    return {
      width,
      height,
      elementHeight: format.size.total,
      sentence,
      link: fragment && (options.playground ?? attributes['playground'] ?? '') + fragment,
      fragment,
      notices: outline.notices.map((mistake) => ({ mistake, message: mistakeText(mistake, format.texts) })),
    };
  }
}

function withCamera<T>(
  glue: FigureGlue,
  attributes: Attributes,
  options: PictureOptions,
  use: (camera: Camera) => T,
): T | Failure {
  let playback: Playback | undefined;
  try {
    playback = new Playback(glue, attributes, options.file);
    return use(new Camera(playback, attributes, options));
  } catch (error) {
    if (!(error instanceof TagError)) throw error;
    const texts = textsFor(options.language ?? attributes['lang'] ?? 'en');
    return { mistake: error.mistake, message: mistakeText(error.mistake, texts) };
  } finally {
    playback?.free();
  }
}

function shootMotion(camera: Camera): Shot[] {
  const { playback } = camera;
  const { first_us, last_us, is_live } = playback.outline;
  const play = (fromUs: number, toUs: number): Shot[] => {
    const frameUs = Math.max(FILM.frameMs * 1_000 * playback.speed, (toUs - fromUs) / FILM.framesMax);
    return Array.from({ length: Math.ceil((toUs - fromUs) / frameUs) + 1 }, (_, frame) => {
      playback.goTo(Math.min(toUs, fromUs + frame * frameUs));
      return camera.shoot(FILM.frameMs);
    });
  };
  if (!is_live) return play(first_us, last_us);
  playback.demonstrate();
  const inputUs = playback.moment.at_us;
  playback.settle();
  const settledUs = playback.moment.at_us;
  playback.restart();
  const before = inputUs > first_us ? play(first_us, inputUs) : [camera.shoot(FILM.stepMs)];
  playback.demonstrate();
  return [...before, ...play(inputUs, settledUs)];
}

export function stillOf(glue: FigureGlue, attributes: Attributes, options: PictureOptions = {}): Still | Failure {
  return withCamera(glue, attributes, options, (camera) => camera.still());
}

export function filmOf(glue: FigureGlue, attributes: Attributes, options: PictureOptions = {}): Film | Failure {
  return withCamera(glue, attributes, options, (camera) => {
    const { playback } = camera;
    const { controls, steps, panels, moves, is_by_hand, first_step } = playback.outline;
    const shootStep = (step: number): Shot => {
      playback.goToStep(step);
      return camera.shoot(FILM.stepMs, true);
    };
    const isWholeStory = is_by_hand && panels.length === 0 && first_step === null && steps.length > 1;
    const shownSteps = controls.steps || isWholeStory ? [...steps.keys()] : panels;
    const shots = shownSteps.length > 0 ? shownSteps.map(shootStep) : moves ? shootMotion(camera) : [];
    playback.goToTellingMoment();
    const last = shots.pop() ?? camera.shoot(0);
    return camera.develop([...shots, { ...last, ms: FILM.endMs }]);
  });
}
