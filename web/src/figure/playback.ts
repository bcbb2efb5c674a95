/** One tag on the engine: its moment, its step and the run that it shows. It needs no browser. */

import { fromBase64 } from '../engine/base64';
import { writeFragment } from '../storage/format-link';
import type { Attributes, EngineFigure, FigureGlue, FigureState, InputControl, Mistake, Moment, Outline } from './data';
import { hasNotes } from './size';

const SPEED = { min: 0.001, max: 100, usual: 0.05, wall: 0.15 };
/** A long run plays faster than usual, so that it ends within this real time. */
const LOOP_US_MAX = 30_000_000;
/** The `events` of a step that comes after all events of its time. */
const ALL_EVENTS = 0xffff_ffff;
const EVEN_STEP_US = 10_000;

/** storage/parse-link.ts reads more forms, but its texts would add 1 kB to the script. */
const FRAGMENT = /^#r=([\w-]+)&t=(\d{1,16})(?:&n=\d+)?$/;

export class TagError extends Error {
  constructor(readonly mistake: Mistake) {
    super(mistake.attribute);
  }
}

export function mistakeIn(attribute: string, text: string, expected: Mistake['expected'], detail: string): TagError {
  return new TagError({ attribute, found: text.length > 48 ? `${text.slice(0, 48)}…` : text, expected, detail });
}

/** The scenario that a tag names, and its attributes with the moment of a link as the end of the range. */
function resolve(glue: FigureGlue, attributes: Attributes, file: unknown): [Attributes, unknown] {
  const [name, src] = [attributes['scenario']?.trim(), attributes['src']?.trim()];
  if (src && name) throw mistakeIn('src', src, 'without', 'scenario');
  if (src && file === undefined) throw mistakeIn('src', src, 'file', '');
  if (!name) return [attributes, file];
  const scene = glue.Figure.scene(name);
  if (scene !== undefined) return [attributes, JSON.parse(scene)];
  if (!name.startsWith('#')) throw mistakeIn('scenario', name, 'one_of', glue.Figure.scene_names());
  const [, data, us] = FRAGMENT.exec(name) ?? [];
  if (!data || data.length % 4 === 1) throw mistakeIn('scenario', name, 'like', '#r=…&t=…');
  const bytes = fromBase64(data);
  return [Number(us) > 0 ? { range: `* ${Number(us) / 1_000}`, ...attributes } : attributes, bytes];
}

function speedOf(text: string | undefined): number | undefined {
  if (!text?.trim()) return undefined;
  const speed = Number(text);
  if (speed >= SPEED.min && speed <= SPEED.max) return speed;
  throw mistakeIn('speed', text, 'like', `${SPEED.min} … ${SPEED.max}`);
}

function timesOf({ pictures }: Moment): number[] {
  const times = pictures.flatMap(({ arrows, notes, marks, phases, servers }) => [
    ...arrows.flatMap((arrow) => [arrow.sent_us, arrow.arrives_us]),
    ...notes.map((note) => note.at_us),
    ...marks.flatMap(([us, , mark]) => (mark === 'lease_ended' || mark === 'erased' ? us : [])),
    // Each server's first phase is no event.
    ...phases.slice(servers.length).map((phase) => phase.at_us),
  ]);
  return [...new Set(times)].sort((a, b) => a - b);
}

/** Clocks need an axis that is to scale, so its times are too close for any part to be shortened as idle. */
function evenTimes(fromUs: number, untilUs: number): number[] {
  const length = Math.ceil((untilUs - fromUs) / EVEN_STEP_US) + 1;
  return Array.from({ length }, (_, step) => fromUs + step * EVEN_STEP_US);
}

/** The steps that a reader can see, if the layout depends on them. */
function stepsAhead(outline: Outline): readonly number[] {
  const { view, controls, moves, shows_voters, steps, panels } = outline;
  const measuresEntries = view === 'cluster' || (view === 'logs' && shows_voters);
  const showsSteps = controls.steps || panels.length > 0;
  if (!hasNotes(outline) && view !== 'terms' && !(measuresEntries && showsSteps)) return [];
  return controls.steps || controls.time || moves ? [...steps.keys()] : panels;
}

export class Playback {
  readonly outline: Outline;
  /** Virtual seconds per real second. */
  readonly speed: number;
  /** 1 while the rule is switched off. */
  run: number;
  /** The step that is shown, if the figure stands at one. */
  step: number | undefined;
  moment: Moment;
  private readonly figure: EngineFigure;
  /** The last moment of a fixed `sequence`, for which all earlier ones leave room. */
  private readonly end: Moment | undefined;
  private readonly ahead: Moment[];
  private readonly steps: Moment[];

  /** `file` is the parsed content of `src`. Throws a `TagError` for a mistake. */
  constructor(glue: FigureGlue, attributes: Attributes, file?: unknown, timeoutMs?: number) {
    const speed = speedOf(attributes['speed']);
    try {
      this.figure = new glue.Figure(...resolve(glue, attributes, file), timeoutMs);
    } catch (error) {
      const { refusal } = error as { refusal?: Mistake };
      throw refusal?.attribute ? new TagError(refusal) : error;
    }
    this.outline = this.figure.outline();
    const { view, is_live, first_us, last_us, starts_without_rule } = this.outline;
    // Beside a wall no messages are drawn, so there is only the outcome to wait for.
    const usual = this.outline.controls.wall ? SPEED.wall : SPEED.usual;
    this.speed = speed ?? Math.max(usual, is_live ? 0 : (last_us - first_us) / LOOP_US_MAX);
    this.run = Number(starts_without_rule);
    if (view === 'sequence' && !is_live) {
      this.figure.go_to(last_us);
      this.end = this.figure.moment();
      this.figure.restart();
    }
    this.steps = this.outline.is_by_hand ? this.momentsAt([...this.outline.steps.keys()]) : [];
    this.ahead = this.momentsAt(stepsAhead(this.outline));
    this.moment = this.figure.moment();
  }

  get state(): FigureState {
    const { outline, moment, run, ahead, steps } = this;
    const whole = this.end ?? moment;
    const hasClient = whole.pictures.some(({ arrows }) => arrows.some(({ from, to }) => from === 0 || to === 0));
    const times = timesOf(whole);
    const axis = outline.shows_clocks ? evenTimes(outline.first_us, Math.max(whole.at_us, ...times)) : times;
    return { outline, moment, run, ahead, steps, axis, hasClient: hasClient || outline.controls.write };
  }

  /** The fragment of a link to this moment in the Playground. A comparison opens the run without the rule. */
  get fragment(): string {
    // The Playground counts only majorities, and picks its own messages.
    if (this.outline.quorums || this.outline.is_by_hand) return '';
    const bytes = this.figure.link(this.outline.controls.compare ? 1 : this.run);
    const events = this.outline.steps[this.step ?? -1]?.events ?? ALL_EVENTS;
    return writeFragment({ bytes, time_us: this.moment.at_us, ...(events === ALL_EVENTS ? {} : { events }) });
  }

  goTo(us: number): void {
    this.figure.go_to(Math.max(0, Math.round(us)));
    this.moved();
  }

  goToStep(step: number): void {
    this.figure.go_to_step(step);
    this.moved(step);
  }

  goToTellingMoment(): void {
    this.moved(this.figure.go_to_telling_moment());
  }

  restart(): void {
    this.figure.restart();
    this.moved();
  }

  act(control: InputControl, number = 0, other = 0): void {
    this.figure.act(control, number, other);
    this.moved();
  }

  demonstrate(): void {
    this.figure.demonstrate();
    this.moved();
  }

  settle(): void {
    this.figure.settle();
    this.moved();
  }

  free(): void {
    this.figure.free();
  }

  private momentsAt(steps: readonly number[]): Moment[] {
    const moments = steps.map((step) => {
      this.figure.go_to_step(step);
      return this.figure.moment();
    });
    if (steps.length > 0) this.figure.restart();
    return moments;
  }

  private moved(step?: number): void {
    this.step = step;
    this.moment = this.figure.moment();
  }
}
