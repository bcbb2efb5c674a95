/** Sends inputs one at a time and in order. Of the steps of a drag, it sends only the latest. */

import { Refusal } from '../../../engine/refusal';
import { sleep } from '../../../engine/scheduler';
import type { Input } from '../../../engine/types';

/** The pause after each step of a drag. */
const DRAG_GAP_MS = 50;

/** The view lags, so a second click can ask for a state that the cluster has reached. These refusals say so. */
const REACHED: Partial<Record<Input['kind'], string>> = { crash: 'server_is_down', restart: 'server_is_up' };

const isDrag = ({ kind }: Input): boolean => kind === 'move' || kind === 'wall';

function supersedes(later: Input, earlier: Input | undefined): boolean {
  if (later.kind === 'move') return earlier?.kind === 'move' && earlier.server === later.server;
  return later.kind === 'wall' && earlier?.kind === 'wall' && earlier.wall === later.wall;
}

export class Outbox {
  private waiting: Input[] = [];
  /** Sent, and not yet seen in the stream. */
  private sent: Input[] = [];
  private isSending = false;

  /** After a call of `withdrawn`, `unconfirmed` lacks inputs that will never apply. It has no error if they would change nothing. */
  constructor(
    private readonly send: (input: Input) => Promise<void>,
    private readonly withdrawn: (error?: unknown) => void,
  ) {}

  /** The inputs that the stream has not shown yet, in order. */
  get unconfirmed(): Input[] {
    return [...this.sent, ...this.waiting];
  }

  add(input: Input): void {
    if (supersedes(input, this.waiting.at(-1))) this.waiting.pop();
    this.waiting.push(input);
    if (!this.isSending) void this.drain();
  }

  /** The stream has shown an input. The cluster may have completed its fields, so only the kind is compared. */
  confirm({ kind }: Input): void {
    this.sent.splice(0, this.sent.findIndex((input) => input.kind === kind) + 1);
  }

  clear(): void {
    [this.sent, this.waiting] = [[], []];
  }

  private async drain(): Promise<void> {
    this.isSending = true;
    for (let input; (input = this.waiting.shift());) {
      this.sent.push(input);
      await this.send(input).catch(this.refused(input));
      if (isDrag(input)) await sleep(DRAG_GAP_MS);
    }
    this.isSending = false;
  }

  private refused(input: Input): (error: unknown) => void {
    return (error) => {
      this.sent = this.sent.filter((other) => other !== input);
      const changesNothing = REACHED[input.kind] ?? 'nothing_to_change';
      if (error instanceof Refusal && error.refusal['kind'] === changesNothing) return this.withdrawn();
      // Later inputs may rely on this one.
      this.waiting = [];
      this.withdrawn(error);
    };
  }
}
