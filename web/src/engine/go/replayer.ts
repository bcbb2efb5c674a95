/** Produces any part of any branch of a run, by continuing from the latest checkpoint that the branch shares. */

import type { Line, ScheduledInput } from './protocol';
import type { Checkpoint, World } from './world';

const CHECKPOINT_US = 2_000_000;
/** An input is often followed by more, as in a drag. It gets a checkpoint unless there is one this recent. */
const INPUT_CHECKPOINT_US = 300_000;
const CHECKPOINTS_MAX = 8;

export interface Stretch {
  readonly inputs: readonly ScheduledInput[];
  /** The number of lines that the caller has already. */
  readonly fromLine: number;
  readonly untilUs: number;
}

function leadsTo(
  { nowUs, lineCount, inputs: applied }: Checkpoint['state'],
  { inputs, fromLine, untilUs }: Stretch,
): boolean {
  const isEarlier = lineCount <= fromLine && nowUs <= Math.min(untilUs, inputs[applied.length]?.at_us ?? Infinity);
  return isEarlier && JSON.stringify(applied) === JSON.stringify(inputs.slice(0, applied.length));
}

export class Replayer {
  private readonly firstLines: readonly Line[];
  private readonly first: Checkpoint;
  /** Those of the world's current branch, in order. */
  private later: Checkpoint[] = [];

  constructor(private readonly world: World) {
    this.firstLines = world.takeLines();
    this.first = world.save();
  }

  get checkpointBytes(): number {
    const blocks = new Set(
      [this.first, ...this.later].flatMap(({ servers }) => servers.flatMap(([, , image]) => image.blocks)),
    );
    return [...blocks].reduce((sum, block) => sum + block.byteLength, 0);
  }

  lines(stretch: Stretch): Line[] {
    const { world } = this;
    const { inputs, fromLine, untilUs } = stretch;
    if (!leadsTo(world.state, stretch)) {
      this.later = this.later.filter(({ state }) => leadsTo(state, stretch));
      world.restore(this.later.at(-1) ?? this.first);
    }
    const known = Math.max(0, fromLine - world.state.lineCount);
    const inputUs = inputs.at(-1)?.at_us ?? 0;
    do {
      const lastUs = (this.later.at(-1) ?? this.first).state.nowUs;
      const dueUs = Math.min(
        lastUs + CHECKPOINT_US,
        inputUs >= Math.max(world.state.nowUs, lastUs + INPUT_CHECKPOINT_US) ? inputUs : Infinity,
      );
      world.follow(inputs, Math.min(dueUs, untilUs));
      if (world.state.nowUs === dueUs) this.keep(world.save());
    } while (world.state.nowUs < untilUs && !world.state.ended);
    return [...this.firstLines.slice(fromLine), ...world.takeLines().slice(known)];
  }

  /** Above the limit, checkpoints are dropped so that their spacing grows with age. */
  private keep(checkpoint: Checkpoint): void {
    if (this.later.push(checkpoint) <= CHECKPOINTS_MAX) return;
    const us = (i: number): number => this.later[i]?.state.nowUs ?? 0;
    const costs = this.later.map((_, i) => Math.abs(us(i + 1) - us(i - 1)) / (checkpoint.state.nowUs - us(i)));
    this.later.splice(costs.indexOf(Math.min(...costs)), 1);
  }
}
