/** What a worker does that tries everything: piece by piece, and between two of them whatever it is told. Knows nothing of workers. */

import { attempt, type Surroundings } from './random-worker';
import type { BeginAll, Bounds, Came, WorkerRequest, Story } from './worker-messages';

/** The engine's search: raft-wasm's `Everything`. */
export interface Thorough {
  go_on(chunks: number, maxMs: number): Came;
  story(): Story | null;
}

/** So long nothing is heard at most, and so seldom it is said how far it came. */
const PIECE_MS = 100;
/** Only the time and the end of a level end a piece. */
const CHUNKS = Number.MAX_SAFE_INTEGER;

export class ExhaustiveWorker {
  private readonly thorough: Thorough | undefined;
  private paused = false;
  private waits = false;

  constructor(
    { bounds }: BeginAll,
    private readonly around: Surroundings<Bounds, Thorough>,
  ) {
    this.thorough = attempt(around.post, () => around.open(bounds));
    this.goOn();
  }

  hear(order: WorkerRequest): void {
    this.paused = order.kind === 'pause';
    this.goOn();
  }

  private goOn(): void {
    const { thorough, around } = this;
    if (this.waits || this.paused || !thorough) return;
    this.waits = true;
    around.later(() => {
      this.waits = false;
      if (this.paused) return;
      const came = attempt(around.post, () => this.piece(thorough));
      if (came?.ended === null) this.goOn();
      if (came?.ended !== 'violation') return;
      const story = attempt(around.post, () => thorough.story());
      if (story !== undefined) around.post({ kind: 'story', at: 0, story });
    });
  }

  /** Goes on for a while. What each number of steps came to is said, and how far it is at the end. */
  private piece(thorough: Thorough): Came {
    const came = thorough.go_on(CHUNKS, PIECE_MS);
    this.around.post({ kind: 'came', came });
    return came;
  }
}
