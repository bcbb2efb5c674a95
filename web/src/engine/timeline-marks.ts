/** Caches the engine's timeline marks, and joins the steps of a drag into one mark. */

import { type Leadership, Leaderships } from './leaderships';
import type { Run } from './run';
import type { Input, JumpKind } from './types';

export interface Mark {
  readonly kind: JumpKind | 'harm';
  /** The start and the end; they differ only for a drag. */
  readonly fromUs: number;
  readonly us: number;
  /** The number of events in the microsecond `fromUs` up to the mark. */
  readonly events: number;
  /** The winner and the term of an election. */
  readonly leader?: number | undefined;
  readonly term?: number | undefined;
  readonly input?: Input | undefined;
  /** The event number of a manual input. */
  readonly number?: number | undefined;
}

/** Steps of one drag follow each other within this. */
const DRAG_US = 20_000;

export class Marks {
  /** For each branch: its marks, how many were read from the engine, and the index of the last manual input. */
  private branches: { marks: Mark[]; read: number; lastManual: number }[] = [];
  private branchLeaderships: Leaderships[] = [];

  constructor(private readonly run: Pick<Run, 'branch' | 'mark' | 'leadChange'>) {}

  /** Empties the cache for a new run. */
  clear(): void {
    this.branches = [];
    this.branchLeaderships = [];
  }

  /** The leaderships of the current branch. */
  get leaderships(): readonly Leadership[] {
    return (this.branchLeaderships[this.run.branch] ??= new Leaderships()).read(this.run);
  }

  /** The marks of the current branch. The engine only appends marks, so each is read once. */
  get all(): readonly Mark[] {
    const cache = (this.branches[this.run.branch] ??= { marks: [], read: 0, lastManual: -1 });
    const { marks } = cache;
    for (let next; (next = this.run.mark(cache.read)); cache.read += 1) {
      const { kind, moment, manual, record } = next;
      const us = moment.time_us;
      const mark = { kind, fromUs: us, us, events: moment.events, leader: record.server, term: record.event?.term, input: record.input };
      const before = marks[cache.lastManual];
      if (!manual) marks.push(mark);
      else if (before && drags(before, mark)) marks[cache.lastManual] = { ...before, us };
      else cache.lastManual = marks.push({ ...mark, number: record.number }) - 1;
    }
    return marks;
  }

  /** Marks a harm of the current branch. It has no event, so the engine has no mark for it. */
  harmed(us: number): void {
    const marks = this.all as Mark[];
    if (!marks.some((mark) => mark.kind === 'harm' && mark.us === us)) marks.push({ kind: 'harm', fromUs: us, us, events: 0xffff_ffff });
  }

  /** The last manual input up to the event with this number. */
  lastDone(upTo: number): Mark | undefined {
    return this.all.filter(({ number = Infinity }) => number <= upTo).pop();
  }
}

/** Whether this goes on with what was dragged before: it counts as one thing that was done. */
function drags(before: Mark, { input, us }: Mark): boolean {
  const done = before.input;
  if (us - before.us > DRAG_US) return false;
  if (input?.kind === 'move') return done?.kind === 'move' && done.server === input.server;
  return input?.kind === 'wall' && done?.kind === 'wall' && done.wall === input.wall;
}
