/** Go servers as a program of the hosted world: their processes and disks, and the watch on their locks. */

import type { Command, Program, Report, TimedAction } from '../hosted/types';
import type { ProcessImage } from './go-process';
import { GoServer, NO_DATA, placesIn, type Step } from './go-server';
import { newObserved, newShared, Observation, type Observed, type Shared } from './observer';
import { type Build, COMMAND, type GoReport, type GoTrouble, REPORT, textOf } from './protocol';

/** A server is reported after GetState has been blocked for this long. */
const STUCK_US = 3_000_000;

export interface Machine {
  readonly observed: Observed;
  disk: Uint8Array;
  stateBytes: number;
  /** Reports from before Make has returned. */
  early: GoReport[];
  /** The time of its latest step, and the timer that it asked for then. */
  nowUs: number;
  timerUs: number;
  /** For how long GetState has been blocked while the server was not paused; undefined if it has returned. */
  blockedUs: number | undefined;
}

/** Everything except the processes, as plain data. */
interface State {
  layout: readonly number[];
  readonly shared: Shared;
  readonly machines: Machine[];
}

export interface Image {
  readonly state: State;
  readonly servers: readonly (readonly [id: number, server: GoServer, image: ProcessImage])[];
}

/** Called before a server's code runs, which may never return. */
export type Entering = (server: number, us: number, inputs: readonly TimedAction[]) => void;

const UNREAD: Report = { unread: true, term: 0, role: 'follower', commit: 0 };
const encoder = new TextEncoder();

function bytesOf(base64: string): Uint8Array {
  const text = atob(base64);
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i += 1) bytes[i] = text.charCodeAt(i);
  return bytes;
}

export class GoProgram implements Program {
  state: State = { layout: [], shared: newShared(), machines: [] };
  private readonly servers = new Map<number, GoServer>();
  private readonly actions: TimedAction[] = [];

  constructor(
    private readonly build: Build,
    private readonly entering?: Entering,
  ) {}

  machine(id: number): Machine {
    return this.state.machines[id - 1] as Machine;
  }

  get memoryBytes(): number {
    return [...this.servers.values()].reduce((sum, { process }) => sum + process.memory.byteLength, 0);
  }

  step(id: number, ownUs: number, text: string, worldUs: number): string {
    const command = JSON.parse(text) as Command;
    this.entering?.(id, worldUs, this.actions);
    if (command.do === 'start') this.prepare(id, command);
    const machine = this.machine(id);
    if (machine.blockedUs !== undefined) machine.blockedUs += Math.min(ownUs, machine.timerUs) - machine.nowUs;
    machine.nowUs = ownUs;
    const server = this.servers.get(id) as GoServer;
    const step = this.execute(id, server, command);
    const report = step.failure === undefined ? this.observe(id, step, command) : failed(step);
    if (step.output) report.output = step.output;
    if (!report.trouble) this.watchLock(server, machine, step, report, worldUs);
    return JSON.stringify(report);
  }

  crash(id: number): void {
    this.servers.get(id)?.process.release();
    this.servers.delete(id);
    const machine = this.machine(id);
    if (machine.observed.phase === 'up') machine.observed.phase = 'down';
    Object.assign(machine, { early: [], blockedUs: undefined });
  }

  save(): Image | undefined {
    return {
      state: structuredClone(this.state),
      servers: [...this.servers].map(([id, server]) => [id, server, server.process.save()]),
    };
  }

  restore({ state, servers }: Image): void {
    for (const running of this.servers.values())
      if (!servers.some(([, server]) => server === running)) running.process.release();
    this.servers.clear();
    for (const [id, server, image] of servers) {
      server.process.restore(image);
      this.servers.set(id, server);
    }
    this.state = structuredClone(state);
  }

  acted(kept: number, added: string): void {
    this.actions.length = kept;
    for (const action of JSON.parse(added) as TimedAction[]) this.actions.push(action);
  }

  private prepare(id: number, { seed, fresh }: Command & { do: 'start' }): void {
    if (fresh && id === 1) {
      for (const running of this.servers.keys()) this.crash(running);
      this.state = { layout: [], shared: newShared(), machines: [] };
      this.actions.length = 0;
    }
    if (fresh) {
      const empty = { disk: NO_DATA, stateBytes: 0, early: [], nowUs: 0, timerUs: 0, blockedUs: undefined };
      this.state.machines[id - 1] = { observed: newObserved(id), ...empty };
    }
    this.servers.set(id, new GoServer(this.build.module, seed, () => this.machine(id).nowUs));
  }

  private execute(id: number, server: GoServer, command: Command): Step {
    switch (command.do) {
      case 'start': {
        const [{ stateBytes, disk }, { layout }] = [this.machine(id), this.state];
        return server.start([id - 1, command.servers, stateBytes, Number(layout.length > 0), ...layout], disk);
      }
      case 'timer':
        return server.fireTimer();
      case 'receive':
        return command.request === undefined
          ? server.execute(COMMAND.reply, [command.call ?? 0], bytesOf(command.data))
          : server.execute(COMMAND.request, [command.from - 1, command.request], bytesOf(command.data));
      case 'call_failed':
        return server.execute(COMMAND.reply, [command.call]);
      case 'propose':
        return server.execute(COMMAND.propose, [], encoder.encode(command.command));
      case 'compact': {
        const { cursor, base } = this.machine(id).observed;
        const compacts = this.build.abilities.snapshots && cursor > base;
        return server.execute(compacts ? COMMAND.compact : COMMAND.observe, [cursor]);
      }
    }
  }

  private observe(id: number, { reports }: Step, command: Command): Report {
    const [{ shared }, machine] = [this.state, this.machine(id)];
    for (const report of reports) {
      const { kind, numbers, data } = report;
      if (kind === REPORT.save) Object.assign(machine, { disk: data, stateBytes: numbers[0] });
      else if (kind === REPORT.missing)
        return troubled('run', { kind: 'doubt', doubt: { kind: 'missing', name: textOf(report) }, guessed: true });
      else if (kind === REPORT.layout) {
        Object.assign(shared, { guessed: numbers[0] === 1, commitGuessed: numbers[1] === 1 });
        this.state.layout = numbers.slice(2);
      }
      machine.early.push(report);
    }
    if (machine.observed.phase !== 'up' && !reports.some(({ kind }) => kind === REPORT.state)) return { ...UNREAD };
    const all = machine.early.splice(0);
    const { report, doubt } = new Observation(
      machine.observed,
      shared,
      this.build.abilities,
      all,
      command.do === 'compact',
    );
    return doubt ? troubled('run', { kind: 'doubt', doubt, guessed: shared.guessed }) : report;
  }

  /** Sets the report's timer, and its trouble if the lock has now been held for too long. */
  private watchLock(server: GoServer, machine: Machine, { answered }: Step, report: Report, worldUs: number): void {
    const blockedUs = (machine.blockedUs = answered ? undefined : (machine.blockedUs ?? 0));
    if (blockedUs !== undefined && blockedUs >= STUCK_US) {
      const detail: GoTrouble = { kind: 'stuck', sinceUs: worldUs - blockedUs, places: server.waitingPlaces() };
      report.trouble = { ends: 'nothing', text: detail.kind, detail };
      machine.blockedUs = -Infinity;
    }
    const stuckAtUs = machine.nowUs + STUCK_US - (machine.blockedUs ?? -Infinity);
    machine.timerUs = Math.min(server.process.timerUs, stuckAtUs);
    if (machine.timerUs < Infinity) report.timer_us = machine.timerUs;
  }
}

const troubled = (ends: 'server' | 'run', detail: GoTrouble): Report => ({
  ...UNREAD,
  trouble: { ends, text: detail.kind, detail },
});

/** Nothing of a failed step reaches the disk or the network. */
const failed = ({ failure = '', output }: Step): Report =>
  failure.includes('out of memory')
    ? troubled('run', { kind: 'memory' })
    : troubled('server', { kind: 'panic', text: failure, places: placesIn([output]) });
