/**
 * The part of an endless stream that can be viewed: a recording that a newer, overlapping one replaces from time
 * to time. It has to be replaced, because the memory of the checks only grows.
 */

import { push } from '../../../engine/recording/push';
import type { Recording } from '../../../engine/recording/types';
import type { Input } from '../../../engine/types';
import { type Backlog, inputsAt, type Segment } from './backlog';
import type { StreamLine } from './protocol';

/** A window that is not replaced, because somebody looks at its past, stops growing at these sizes. */
const LINES_MAX = 150_000;
const CHARACTERS_MAX = 30_000_000;
/** A window is replaced once it has this many complete segments. The new one has one. */
const SEGMENTS_MAX = 3;
/** The number of lines between two looks at the clock. */
const SLICE_LINES = 64;

/** A recording that begins at a segment and takes all later lines. */
export class StreamWindow {
  readonly firstSegment: number;
  readonly firstUs: number;
  /** The number of events that only describe the initial state. */
  readonly startEvents: number;
  readonly inputs: { readonly us: number; readonly input: Input }[];
  /** The number of servers that have joined. */
  joins = 0;
  /** The number of events that the checks have rejected. */
  rejected = 0;
  /** The next line to read. */
  private segment: number;
  private index = 0;
  private lines = 0;
  private characters = 0;

  constructor(
    readonly recording: Recording,
    private readonly backlog: Backlog,
    { number, start, us }: Segment,
  ) {
    this.firstSegment = this.segment = number;
    for (const trace of start.lines) this.take({ us, trace, event: 'begin' });
    recording.extend(us);
    this.firstUs = recording.simulated_until_us();
    this.startEvents = recording.info().events;
    this.inputs = inputsAt(start).map((input) => ({ us, input }));
  }

  /** False if it is full, or if the backlog has discarded its next line. */
  get canGrow(): boolean {
    const hasRoom = this.lines < LINES_MAX && this.characters < CHARACTERS_MAX;
    return hasRoom && this.backlog.segment(this.segment) !== undefined;
  }

  /** Reads lines while there is time. Returns whether it has read all that it can. */
  read(hasTime: () => boolean): boolean {
    for (let segment; this.canGrow && (segment = this.backlog.segment(this.segment));) {
      const slice = segment.lines.slice(this.index, this.index + SLICE_LINES);
      for (const line of slice) this.take(line);
      this.index += slice.length;
      if (this.index < segment.lines.length) {
        if (!hasTime()) return false;
      } else {
        this.recording.extend(segment.untilUs);
        if (segment === this.backlog.latest) break;
        [this.segment, this.index] = [this.segment + 1, 0];
      }
    }
    return true;
  }

  private take({ us, trace, event, input }: StreamLine): void {
    this.lines += 1;
    if (input) this.inputs.push({ us, input });
    if (!trace) return;
    this.characters += trace.length;
    if (event === 'join') this.joins += 1;
    // An annotation has no event. It may name a message that was sent before this window.
    if (!push(this.recording, trace) && event) this.rejected += 1;
  }
}

export class SlidingWindow {
  shown: StreamWindow;
  /** It reads the lines that it shares with `shown`, and then replaces it. */
  private next: StreamWindow | undefined;

  /** `replaced` gets the previous window, whose recording is freed afterwards. */
  constructor(
    private readonly backlog: Backlog,
    first: Segment,
    private readonly newRecording: () => Recording,
    private readonly replaced: (previous: StreamWindow) => void,
  ) {
    this.shown = this.open(first);
  }

  /** Reads lines while there is time, and returns whether it is done. The window slides only if `mayMove` is set. */
  read(hasTime: () => boolean, mayMove: boolean): boolean {
    const { previous, latest } = this.backlog;
    if (this.next && !(mayMove && this.next.canGrow && this.shown.canGrow)) {
      this.next.recording.free();
      this.next = undefined;
    }
    // The page has fallen behind, and skips to the latest start.
    if (mayMove && !this.shown.canGrow && latest && latest.number > this.shown.firstSegment)
      this.show(this.open(latest));
    if (!this.shown.read(hasTime)) return false;
    if (!mayMove || !previous || previous.number + 1 - this.shown.firstSegment < SEGMENTS_MAX) return true;
    this.next ??= this.open(previous);
    if (!this.next.read(hasTime)) return false;
    this.show(this.next);
    return true;
  }

  private open(segment: Segment): StreamWindow {
    return new StreamWindow(this.newRecording(), this.backlog, segment);
  }

  private show(window: StreamWindow): void {
    const previous = this.shown;
    [this.shown, this.next] = [window, undefined];
    this.replaced(previous);
    previous.recording.free();
  }
}
