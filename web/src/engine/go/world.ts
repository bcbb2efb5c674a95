/** Five Go servers, their disks and their network in virtual time. The same program and schedule give the same lines. */

import type { Input } from '../types';
import type { ProcessImage } from './go-process';
import { GoServer, NO_DATA, placesIn, type Step } from './go-server';
import { changeNetwork, crossings, draw, linkBetween, MILLION, type Network, newNetwork } from './network';
import {
  newObserved,
  newShared,
  Observation,
  type Observed,
  type Outgoing,
  type Shared,
  type TraceEvent,
} from './observer';
import {
  COMMAND,
  type Doubt,
  endsRun,
  type Line,
  type Problem,
  type Program,
  REPORT,
  type Report,
  RUN_LIMITS,
  type Schedule,
  type ScheduledInput,
  SERVER_IDS,
  SERVERS,
  textOf,
} from './protocol';

/** As in the lab, a lost call returns false after a random time. */
const CALL_FAILS_US_MAX = 100_000;
/** A server is reported after GetState has been blocked for this long. */
export const STUCK_US = 3_000_000;
const OUTPUT_LINES_PER_STEP_MAX = 200;
const OUTPUT_LINE_LENGTH_MAX = 500;
const DRAW = { process: 1, message: 2, delay: 3, tail: 4, loss: 5, copy: 6, wall: 7, failure: 8 };

/** A call belongs to one start of its caller. */
interface Call {
  readonly caller: number;
  readonly start: number;
  readonly number: number;
}

interface Message {
  readonly id: number;
  readonly from: number;
  readonly to: number;
  readonly content: Outgoing;
  readonly call: Call;
  readonly random: number;
  sentUs: number;
  arrivesUs: number;
  heldUs: number | null;
  /** When its flight ends, and how unless it arrives. */
  endsUs: number;
  fate: object | null;
}

export interface Machine {
  readonly observed: Observed;
  starts: number;
  disk: Uint8Array;
  stateBytes: number;
  /** Reports from before Make has returned. */
  early: Report[];
  /** Requests without a reply yet, by message id. */
  readonly serving: Map<number, Call>;
  blockedSinceUs: number;
  stuck: boolean;
}

/** Everything except the Go processes, as plain data. */
interface State {
  nowUs: number;
  lineCount: number;
  lastMessage: number;
  ended: boolean;
  layout: readonly number[];
  readonly shared: Shared;
  readonly network: Network;
  readonly machines: readonly Machine[];
  readonly messages: Set<Message>;
  readonly failures: Set<{ readonly us: number; readonly call: Call }>;
  readonly inputs: ScheduledInput[];
}

export interface Checkpoint {
  readonly state: State;
  readonly servers: readonly (readonly [id: number, server: GoServer, image: ProcessImage])[];
}

/** Called before a server's code runs, which may never return. */
export type Entering = (server: number, us: number, inputs: readonly ScheduledInput[]) => void;

export class World {
  state: State;
  private readonly servers = new Map<number, GoServer>();
  private lines: Line[] = [];

  constructor(
    private readonly program: Program,
    private readonly setup: Pick<Schedule, 'seed' | 'link'>,
    private readonly entering?: Entering,
  ) {
    const machines = SERVER_IDS.map((id): Machine => ({
      observed: newObserved(id),
      starts: 0,
      disk: NO_DATA,
      stateBytes: 0,
      early: [],
      serving: new Map(),
      blockedSinceUs: Infinity,
      stuck: false,
    }));
    this.state = {
      nowUs: 0,
      lineCount: 0,
      lastMessage: 0,
      ended: false,
      layout: [],
      shared: newShared(),
      network: newNetwork(setup.link),
      machines,
      messages: new Set(),
      failures: new Set(),
      inputs: [],
    };
    for (const id of SERVER_IDS) this.start(id);
  }

  /** The lines since the last call. */
  takeLines(): Line[] {
    return this.lines.splice(0);
  }

  machine(id: number): Machine {
    return this.state.machines[id - 1] as Machine;
  }

  isUp(id: number): boolean {
    return this.servers.has(id) && this.machine(id).observed.phase === 'up';
  }

  /** The servers that consider themselves leader, highest term first. */
  get leaders(): number[] {
    const leading = this.state.machines
      .map(({ observed }) => observed)
      .filter(({ id, leads }) => leads && this.isUp(id));
    return leading.sort((a, b) => b.term - a.term).map(({ id }) => id);
  }

  get memoryBytes(): number {
    return [...this.servers.values()].reduce((sum, { process }) => sum + process.memory.byteLength, 0);
  }

  save(): Checkpoint {
    return {
      state: structuredClone(this.state),
      servers: [...this.servers].map(([id, server]) => [id, server, server.process.save()]),
    };
  }

  restore({ state, servers }: Checkpoint): void {
    for (const running of this.servers.values())
      if (!servers.some(([, server]) => server === running)) running.process.release();
    this.servers.clear();
    for (const [id, server, image] of servers) {
      server.process.restore(image);
      this.servers.set(id, server);
    }
    this.state = structuredClone(state);
    this.lines = [];
  }

  /** Runs up to a time, and applies the inputs that follow those already applied. */
  follow(inputs: readonly ScheduledInput[], untilUs: number): void {
    for (const { at_us, input } of inputs.slice(this.state.inputs.length)) {
      if (at_us > untilUs) break;
      this.runUntil(at_us);
      this.apply(input);
    }
    this.runUntil(untilUs);
  }

  runUntil(untilUs: number): void {
    const { state } = this;
    while (!state.ended) {
      let us = untilUs + 1;
      let next: (() => void) | undefined;
      for (const message of state.messages)
        if (message.endsUs < us) [us, next] = [message.endsUs, () => this.endFlight(message)];
      for (const failure of state.failures)
        if (failure.us < us)
          [us, next] = [failure.us, () => state.failures.delete(failure) && this.answer(failure.call, NO_DATA)];
      for (const [id, { process }] of this.servers) {
        const { blockedSinceUs, stuck } = this.machine(id);
        if (process.timerUs < us) [us, next] = [process.timerUs, () => this.step(id, (server) => server.fireTimer())];
        if (!stuck && blockedSinceUs + STUCK_US < us)
          [us, next] = [blockedSinceUs + STUCK_US, () => this.reportStuck(id)];
      }
      state.nowUs = Math.min(us, untilUs);
      if (!next) return;
      if (state.lineCount > RUN_LIMITS.lines || us > RUN_LIMITS.us) this.report({ kind: 'limit', us, server: 0 });
      else next();
    }
  }

  /** An input that does not fit the state has no effect, so any part of a schedule is a schedule. */
  apply(input: Input): void {
    const { state } = this;
    if (state.ended) return;
    state.inputs.push({ at_us: state.nowUs, input });
    this.write({
      us: state.nowUs,
      isInput: true,
      trace: JSON.stringify({ record: { time_us: state.nowUs, kind: 'input_applied', input } }),
    });
    const messages = [...state.messages];
    switch (input.kind) {
      case 'crash':
        return this.crash(input.server);
      case 'restart':
        return this.start(input.server);
      case 'propose': {
        const id = input.server ?? this.leaders[0] ?? 0;
        if (this.isUp(id))
          this.step(id, (server) => server.execute(COMMAND.propose, [], new TextEncoder().encode(input.value)));
        return;
      }
      case 'compact': {
        const { cursor, base } = this.machine(input.server).observed;
        if (this.isUp(input.server) && cursor > base)
          this.step(input.server, (server) => server.execute(COMMAND.compact, [cursor]), true);
        return;
      }
      case 'hold_latest':
        return this.actOn(
          messages.filter(({ from, to, heldUs }) => from === input.from && to === input.to && heldUs === null).pop(),
          'hold',
        );
      case 'release_all':
        return messages.forEach((message) => this.actOn(message, 'release'));
      default:
        if ('message' in input)
          return this.actOn(
            messages.find(({ id }) => id === input.message),
            input.kind,
            'us' in input ? input.us : 0,
          );
        changeNetwork(state.network, input);
        messages.forEach((message) => this.plan(message));
    }
  }

  // ---- servers ----

  private start(id: number): void {
    if (this.servers.has(id) || this.state.ended) return;
    const machine = this.machine(id);
    const { layout } = this.state;
    machine.starts += 1;
    this.servers.set(
      id,
      new GoServer(
        this.program.module,
        draw(this.setup.seed, DRAW.process, id, machine.starts),
        () => this.state.nowUs,
      ),
    );
    this.step(id, (server) =>
      server.start([id - 1, SERVERS, machine.stateBytes, Number(layout.length > 0), ...layout], machine.disk),
    );
  }

  private crash(id: number): void {
    const machine = this.machine(id);
    this.servers.get(id)?.process.release();
    this.servers.delete(id);
    if (machine.observed.phase !== 'down') this.event(id, { event: 'crash' });
    machine.observed.phase = 'down';
    machine.serving.forEach((call) => this.fail(call));
    machine.serving.clear();
    Object.assign(machine, { early: [], blockedSinceUs: Infinity, stuck: false });
  }

  private step(id: number, action: (server: GoServer) => Step, compacted = false): Step {
    const { state } = this;
    const [machine, us] = [this.machine(id), state.nowUs];
    this.entering?.(id, us, state.inputs);
    const step = action(this.servers.get(id) as GoServer);
    for (const text of step.output.split('\n', OUTPUT_LINES_PER_STEP_MAX))
      if (text) this.write({ us, output: { server: id, text: text.slice(0, OUTPUT_LINE_LENGTH_MAX) } });
    if (step.failure !== undefined) {
      // Nothing of a failed step reaches the disk or the network.
      this.crash(id);
      this.report(
        step.failure.includes('out of memory')
          ? { kind: 'memory', us, server: id }
          : { kind: 'panic', us, server: id, text: step.failure, places: placesIn([step.output]) },
      );
      return step;
    }
    machine.blockedSinceUs = step.answered ? Infinity : Math.min(us, machine.blockedSinceUs);
    machine.stuck &&= !step.answered;
    for (const report of step.reports) {
      const { kind, numbers, data } = report;
      if (kind === REPORT.save) Object.assign(machine, { disk: data, stateBytes: numbers[0] });
      else if (kind === REPORT.missing) this.doubt(id, { kind: 'missing', name: textOf(report) });
      else if (kind === REPORT.layout) {
        Object.assign(state.shared, { guessed: numbers[0] === 1, commitGuessed: numbers[1] === 1 });
        state.layout = numbers.slice(2);
      }
      machine.early.push(report);
    }
    if (!this.isUp(id) && !step.reports.some(({ kind }) => kind === REPORT.state)) return step;
    const { events, messages, doubt } = new Observation(
      machine.observed,
      state.shared,
      this.program.abilities,
      machine.early.splice(0),
      compacted,
    );
    if (doubt) this.doubt(id, doubt);
    else if (state.messages.size + messages.length > RUN_LIMITS.messages)
      this.report({ kind: 'flood', us, server: id });
    else {
      for (const event of events) this.event(id, event);
      for (const content of messages) {
        const call = content.isReply
          ? machine.serving.get(content.call)
          : { caller: id, start: machine.starts, number: content.call };
        if (content.isReply) machine.serving.delete(content.call);
        if (call) this.send(id, content, call);
      }
    }
    return step;
  }

  private reportStuck(id: number): void {
    const machine = this.machine(id);
    const sinceUs = machine.blockedSinceUs;
    machine.stuck = true;
    const { reports } = this.step(id, (server) => server.execute(COMMAND.stacks));
    const goroutines = reports
      .filter(({ kind }) => kind === REPORT.stacks)
      .flatMap((report) => textOf(report).split('\n\n'));
    const places = placesIn(
      goroutines.filter((stack) => !stack.includes('labrpc.observe') && !stack.includes('[sync.Cond.Wait')),
    );
    this.report({ kind: 'stuck', us: this.state.nowUs, server: id, sinceUs, places });
  }

  // ---- messages ----

  private send(from: number, content: Outgoing, call: Call, isCopy = false): void {
    const { state } = this;
    const { nowUs } = state;
    const { to } = content.send;
    const { setting } = linkBetween(state.network, { from, to });
    const earlier = [...state.messages].filter(
      (other) => other.from === from && other.to === to && other.heldUs === null,
    );
    const random = draw(
      this.setup.seed,
      DRAW.message,
      from,
      to,
      nowUs,
      earlier.filter(({ sentUs }) => sentUs === nowUs).length,
    );
    // A geometric number of whole units plus a uniform fraction has the mean 1.5, and needs no logarithm.
    const tail = draw(random, DRAW.tail);
    const tailUs = Math.floor((setting.delay_tail_us * (Math.clz32(tail) * 256 + (tail % 256))) / 384);
    const delayUs =
      setting.delay_us_min + (draw(random, DRAW.delay) % (setting.delay_us_max - setting.delay_us_min + 1)) + tailUs;
    const arrivesUs = Math.max(
      nowUs + Math.max(2, delayUs),
      ...(setting.in_order ? earlier.map((other) => other.arrivesUs) : []),
    );
    const message: Message = {
      id: (state.lastMessage += 1),
      from,
      to,
      content,
      call,
      random,
      sentUs: nowUs,
      arrivesUs,
      heldUs: null,
      endsUs: arrivesUs,
      fate: null,
    };
    state.messages.add(message);
    // The network makes a copy, so it promises nothing new.
    this.event(from, {
      event: 'send',
      ...content.send,
      ...(isCopy ? { vote: undefined, match: undefined } : {}),
      message: message.id,
    });
    this.route(message);
    if (!isCopy && draw(random, DRAW.copy) % MILLION < setting.duplicate_ppm) this.send(from, content, call, true);
  }

  private route(message: Message): void {
    this.write({
      us: this.state.nowUs,
      trace: JSON.stringify({
        route: { message: message.id, arrives_us: message.arrivesUs, ...message.content.shown },
      }),
    });
    this.plan(message);
  }

  /** Finds the first obstacle that lies ahead of a message. */
  private plan(message: Message): void {
    const { network, nowUs } = this.state;
    const { sentUs, arrivesUs, random } = message;
    const { cut, setting } = linkBetween(network, message);
    Object.assign(message, { endsUs: message.heldUs === null ? arrivesUs : Infinity, fate: null });
    if (message.heldUs !== null) return;
    const obstacle = (share: number, fate: object): void => {
      const us = sentUs + Math.max(1, Math.floor((arrivesUs - sentUs) * share));
      if (us > nowUs && us <= message.endsUs) Object.assign(message, { endsUs: us, fate });
    };
    if (draw(random, DRAW.loss) % MILLION < setting.loss_ppm) obstacle(0.5, { kind: 'lost', why: 'chance' });
    if (cut) for (const share of [0.5, 1]) obstacle(share, { kind: 'blocked', wall: null });
    for (const { wall, share } of crossings(network, message)) {
      if (draw(random, DRAW.wall, wall.wall) % MILLION < wall.loss_ppm)
        obstacle(share, { kind: 'blocked', wall: wall.wall });
    }
  }

  private actOn(message: Message | undefined, action: Input['kind'], delayUs = 0): void {
    if (!message) return;
    const { nowUs } = this.state;
    if (action === 'hold' && message.heldUs === null) {
      message.heldUs = nowUs;
      this.record({ kind: 'held', message: message.id });
    } else if (action === 'release' && message.heldUs !== null) {
      message.sentUs += nowUs - message.heldUs;
      message.arrivesUs += nowUs - message.heldUs;
      message.heldUs = null;
      this.record({ kind: 'released', message: message.id, arrives_us: message.arrivesUs });
    } else if (action === 'set_delay' && message.heldUs === null) {
      message.arrivesUs = nowUs + Math.max(1, delayUs);
      this.route(message);
    } else if (action === 'duplicate' && this.isUp(message.from)) {
      this.send(message.from, message.content, message.call, true);
    } else if (action === 'drop' || action === 'deliver') {
      message.fate = action === 'drop' ? { kind: 'lost', why: 'by_hand' } : null;
      return this.endFlight(message);
    }
    this.plan(message);
  }

  private endFlight(message: Message): void {
    const { id, from, to, content, call } = message;
    this.state.messages.delete(message);
    if (message.fate || !this.isUp(to)) {
      this.record({ ...(message.fate ?? { kind: 'lost', why: 'receiver_down' }), message: id });
      return this.fail(call);
    }
    this.event(to, { event: 'receive', message: id });
    if (content.isReply) return this.answer(call, content.data);
    this.machine(to).serving.set(id, call);
    this.step(to, (server) => server.execute(COMMAND.request, [from - 1, id], content.data));
  }

  private fail(call: Call): void {
    const { failures, nowUs } = this.state;
    failures.add({
      call,
      us: nowUs + 1 + (draw(this.setup.seed, DRAW.failure, call.caller, nowUs) % CALL_FAILS_US_MAX),
    });
  }

  private answer({ caller, start, number }: Call, data: Uint8Array): void {
    if (this.isUp(caller) && this.machine(caller).starts === start)
      this.step(caller, (server) => server.execute(COMMAND.reply, [number], data));
  }

  // ---- results ----

  private write(line: Line): void {
    this.lines.push(line);
    this.state.lineCount += 1;
  }

  private event(server: number, event: TraceEvent): void {
    this.write({ us: this.state.nowUs, trace: JSON.stringify({ time_us: this.state.nowUs, server, ...event }) });
  }

  private record(fields: object): void {
    this.write({ us: this.state.nowUs, trace: JSON.stringify({ record: { time_us: this.state.nowUs, ...fields } }) });
  }

  private doubt(server: number, doubt: Doubt): void {
    this.report({ kind: 'doubt', us: this.state.nowUs, server, doubt, guessed: this.state.shared.guessed });
  }

  private report(problem: Problem): void {
    this.write({ us: problem.us, problem });
    this.state.ended ||= endsRun(problem);
  }
}
