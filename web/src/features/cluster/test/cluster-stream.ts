/** A made-up stream of `raft-sim cluster`: three servers, of which S1 leads term 1 and commits one entry per write. */

import type { Input } from '../../../engine/types';
import type { Status, StreamLine } from '../engine/protocol';

export const STATUS: Status = {
  slowdown: 1,
  dir: 'data',
  inputs: ['crash', 'restart', 'pause', 'wall', 'move', 'heal', 'new_server', 'set_members', 'hold'],
  link: { delay_us_min: 1_000, delay_us_max: 2_000, delay_tail_us: 0, loss_ppm: 0, duplicate_ppm: 0, in_order: true },
  contradictions: [],
  violations: [],
  servers: [],
};

/** Five hours after the command's start. */
export const FIRST_US = 18_000_000_000;

export class MadeUpStream {
  us = FIRST_US;
  /** The last index of all logs, which snapshots cover at each start. */
  index = 1_000_000;

  start(inputs: Input[] = []): StreamLine {
    const header = JSON.stringify({ raft_trace: 1, servers: 3, observed: [] });
    const state = { term: 1, snapshot: [this.index, 1], entries: [], commit: this.index };
    const begins = [1, 2, 3].map((server) => this.event(server, 'begin', { ...state, leads: server === 1 }));
    return { us: this.us, start: { lines: [header, ...begins.map(({ trace }) => trace ?? '')], inputs, slowdown: 1 } };
  }

  /** Takes 100 ms. */
  write(): StreamLine[] {
    this.us += 100_000;
    this.index += 1;
    const entry = { from: this.index, entries: [[1, `x=${this.index}`]] };
    return [
      ...[1, 2, 3].map((server) => this.event(server, 'append', entry)),
      this.event(1, 'commit', { index: this.index }),
    ];
  }

  input(input: Input): StreamLine {
    return { us: (this.us += 1), input };
  }

  event(server: number, event: string, fields: object = {}): StreamLine {
    return { us: this.us, server, event, trace: JSON.stringify({ time_us: this.us, server, event, ...fields }) };
  }
}
