/** The one owner of the screen's mode. An activity is what the user has asked for last: a link, a file or a recent run. */

import type { Guide, Narrator } from './guide';
import type { FullPage } from './place';
import type { ShownRecording } from './shown-recording';

/** The parts that have the screen. The free playground has none. */
export interface Modes {
  /** A recording, shown in place of the simulation. */
  recording?: ShownRecording;
  /** A lesson, a story or a question. */
  lesson?: Guide;
  /** The commentary on a built-in scene, or on a history of the solver. */
  narrator?: Narrator;
  /** A page such as Learn, shown in place of the stage. */
  fullPage?: FullPage;
}

export class Activity {
  private readonly parts: Modes = {};
  private cancellation = new AbortController();

  get modes(): Readonly<Modes> {
    return this.parts;
  }

  /**
   * Aborted when the user asks for another activity, or the element is disposed of.
   * Take it before the first `await`, and change nothing on the screen once it is aborted.
   */
  get signal(): AbortSignal {
    return this.cancellation.signal;
  }

  /** Drops the results that are still on their way, and returns the next activity's signal. */
  begin(): AbortSignal {
    this.abort();
    this.cancellation = new AbortController();
    return this.signal;
  }

  abort(): void {
    this.cancellation.abort();
  }

  enter<Mode extends keyof Modes>(mode: Mode, part: Required<Modes>[Mode]): void {
    this.parts[mode] = part;
  }

  /** A part can end only its own mode, so one that closes late leaves its successor alone. */
  leave<Mode extends keyof Modes>(mode: Mode, part: Modes[Mode]): void {
    if (this.parts[mode] === part) delete this.parts[mode];
  }
}
