import type { LeadershipTable } from '../../engine-data';
import { RECORDING } from '../../i18n/en/recording';
import type { Sentence } from '../../i18n/event-category';
import { RESOLUTION_US } from '../../i18n/format';
import { LogClock } from '../../i18n/log-clock';
import { recordedSentence } from '../../i18n/recorded-event-text';
import type { Settings } from '../fault-settings';
import type { Frame } from '../frame';
import { refuse } from '../refusal';
import { type Origin, Run, type RunEngine, type Standing } from '../run';
import type { Branch, ClusterState, EventRecord, Harm, Input, JumpKind, Playground, Reason } from '../types';
import { type Capabilities, type Operation, refusalOf } from './capabilities';
import { messageIn } from './log-message';
import type {
  RecordedServer,
  RecordedViolation,
  Recording,
  RecordingInfo,
  Source,
  SourceLines,
  Verdict,
} from './types';

/** The faults of a growing recording that its trace does not show. */
interface AddedFaults {
  view(): unknown;
  addTo<T extends Standing>(read: () => T): T;
  settings(state: Standing): Settings;
}

/** The trace of any Raft implementation, as a run that can be viewed but not changed. */
export class RecordedRun extends Run {
  readonly origin: Origin = 'file';
  override readonly resolutionUs: number;
  override readonly endUs: number;
  override readonly hasLogs: boolean;
  /** Null unless the files are ordinary logs. */
  readonly leaderships: LeadershipTable | null;
  /** Undefined if the times of the files count from some origin. */
  readonly clock: LogClock | undefined;
  sources: SourceLines | undefined;
  /** Completes the line of an event in a list. */
  finishLine: ((record: EventRecord, item: HTMLLIElement) => void) | undefined;
  /** The address of the frame. Reset it after every change of the engine. */
  protected framePointer: number | undefined;
  /** Only a recording that grows has them. */
  protected readonly wired: AddedFaults | undefined;
  private readonly firstEvent: number;
  private readonly startUs: number;

  constructor(
    protected engine: Recording,
    protected memory: { readonly buffer: ArrayBuffer },
  ) {
    super();
    this.endUs = engine.simulated_until_us();
    const { first_event, start_us, clock, origin_us, events, content } = engine.info();
    this.hasLogs = content === 'full';
    // The times of a trace may only count its events, which would then all seem to be at the same time.
    this.resolutionUs = this.endUs > 0 && this.endUs < events * RESOLUTION_US ? 1 : RESOLUTION_US;
    [this.firstEvent, this.startUs] = [first_event, start_us];
    this.leaderships = engine.leaderships();
    const hasTimes = this.leaderships?.has_times ?? true;
    this.clock =
      clock.kind === 'relative' && hasTimes ? undefined : new LogClock(clock, origin_us, this.endUs, hasTimes);
  }

  override get isLog(): boolean {
    return this.leaderships !== null;
  }

  /** A moment, by the clock of the files if they have one. */
  override timeText(us: number): string {
    return this.clock?.text(us) ?? this.elapsedText(us);
  }

  /** The time of a server's line. It differs from the moment if the server's events are shifted. */
  lineTimeText(us: number, server: number): string {
    return this.timeText(us - (this.leaderships?.shifts_us[server - 1] ?? 0));
  }

  /** The servers whose events are shifted in time, so that they follow their causes on other clocks. */
  get shifted(): number[] {
    return this.leaderships?.shifts_us.flatMap((us, at) => (us === 0 ? [] : at + 1)) ?? [];
  }

  /** A span of time, in the units of the files' clock if they have one. */
  durationText(us: number): string {
    return this.clock ? this.engine.duration_text(us) : this.elapsedText(us);
  }

  get capabilities(): Capabilities {
    const { change, scenario, share } = RECORDING.refusals;
    const changes = { inputs: change, restarts: change, snapshots: change, requests: change, hardware: change };
    return { ...changes, scenario, reruns: scenario, sharing: share };
  }

  override refusal(what: Operation): string | null {
    return refusalOf(what, this.capabilities);
  }

  advance(us: number, maxEvents: number): number {
    return this.changing().advance(us, maxEvents);
  }

  step(): number {
    return this.changing().step();
  }

  stepBack(): boolean {
    return this.changing().step_back();
  }

  seek(timeUs: number, events?: number): void {
    this.changing().seek(timeUs, events);
  }

  seekEvent(event: number): void {
    this.changing().seek_event(event);
  }

  jump(kind: JumpKind, forward: boolean): boolean {
    return this.changing().jump(kind, forward) > 0;
  }

  /** Servers can be dragged, which changes only the picture. */
  apply(input: Input): void {
    if (input.kind !== 'move') throw refuse(Error, RECORDING.refusals.change);
    this.changing().move_server(input.server, input.x, input.y);
  }

  get branch(): number {
    return 0;
  }

  branches(): Branch[] {
    return [
      { branch: 0, name: 'run', parent: null, forked_at: null, lived: { time_us: this.livedUs, events: 0xffff_ffff } },
    ];
  }

  switchBranch(branch: number): void {
    if (branch !== 0) throw refuse(RangeError, RECORDING.refusals.change);
  }

  renameBranch(branch: number, name: string): void;
  renameBranch(): void {
    throw refuse(Error, RECORDING.refusals.change);
  }

  leaseUntilUs(): null {
    return null;
  }

  look(): Frame {
    this.wired?.view();
    this.framePointer ??= this.engine.frame();
    return this.frame.read(this.memory.buffer, this.framePointer);
  }

  override state(): ClusterState {
    return this.wired?.addTo(() => super.state()) ?? super.state();
  }

  override standing(): Standing {
    return this.wired?.addTo(() => super.standing()) ?? super.standing();
  }

  override settings(state: Standing): Settings | undefined {
    return this.wired?.settings(state);
  }

  /** Views expect consecutive numbers, so events before the viewable stretch come as placeholders. */
  override events(after: number, max: number): EventRecord[] {
    const length = Math.max(0, Math.min(max, this.firstEvent - 1 - after));
    const omitted = Array.from({ length }, (_, at) => ({
      number: after + at + 1,
      time_us: this.startUs,
      kind: 'recorded',
      trace: 'omitted',
    }));
    return [...omitted, ...(length < max ? super.events(after + length, max - length) : [])].map((record) =>
      this.withSentence(record),
    );
  }

  override why(event: number, entry?: number): Reason[] | null {
    return this.withSentences(super.why(event, entry));
  }

  override whyLeader(server: number): Reason[] | null {
    return this.withSentences(super.whyLeader(server));
  }

  override whyCommitted(index: number): Reason[] | null {
    return this.withSentences(super.whyCommitted(index));
  }

  info(): RecordingInfo {
    return this.engine.info();
  }

  /** The first violation of each property, in order. */
  violations(): RecordedViolation[] {
    return this.engine.violations();
  }

  /** The harm that the whole recording shows. */
  finalHarm(): Harm | null {
    return this.engine.harm();
  }

  verdicts(): Verdict[] {
    return this.engine.verdicts();
  }

  recordedServer(server: number): RecordedServer {
    return { unknown: 0, silent_since_ms: null, ...this.server(server) };
  }

  source(event: number): Source | null {
    return this.engine.source(event);
  }

  /** The last of the consecutive events that come from the line of this one. */
  endOfLine(event: number): number {
    const { file, line } = this.source(event) ?? {};
    const isOfLine = (other: Source | null): boolean => other !== null && other.file === file && other.line === line;
    let last = event;
    while (isOfLine(this.source(last + 1))) last += 1;
    return last;
  }

  eventAt({ file, line }: Source): number {
    return this.engine.event_at(file, line);
  }

  get nextEventUs(): number | undefined {
    return this.engine.next_event_us();
  }

  /** "line 12", or "n1.log:12" among several files. */
  sourceLabel({ file, line }: Source): string {
    const names = this.sources?.names ?? [];
    return names.length > 1 ? `${names[file]}:${line}` : RECORDING.line(line);
  }

  /** A line of the files; of an ordinary log, only its message. */
  message(source: Source): string {
    const line = this.sources?.line(source) ?? '';
    return this.isLog ? messageIn(line) : line;
  }

  /** The engine's memory goes with its instance, once no view or export refers to the run. */
  dispose(): void {
    this.sources = undefined;
  }

  protected call<K extends keyof RunEngine>(method: K, ...args: Parameters<Playground[K]>): ReturnType<Playground[K]> {
    return Reflect.apply(this.engine[method], this.engine, args);
  }

  /** Returns the engine for a call that outdates the frame. */
  protected changing(): Recording {
    this.framePointer = undefined;
    return this.engine;
  }

  private withSentences(reasons: Reason[] | null): Reason[] | null {
    for (const { record } of reasons ?? []) this.withSentence(record);
    return reasons;
  }

  /**
   * Adds the function that `sentence()` calls. It is not enumerable, so the record can still be posted as a message.
   * A recorded event needs its own sentence, because those of the simulation state reasons that a trace lacks.
   */
  private withSentence(record: EventRecord): EventRecord {
    if (record['trace'] === undefined) return record;
    if (record['received'] === false && Number.isFinite(this.endUs)) Object.assign(record, { unreceived: true });
    return Object.defineProperty(record, 'sentence', { value: () => this.sentence(record) });
  }

  private sentence(record: EventRecord): Sentence {
    const finish = (item: HTMLLIElement): void => this.finishLine?.(record, item);
    if (record['trace'] !== 'note') return { ...recordedSentence(record), finish };
    // The engine does not keep the lines of logs and of large files.
    const source = { file: Number(record['file']), line: Number(record['line']) };
    const text = record['text'] ? messageIn(String(record['text'])) : this.message(source);
    return { ...recordedSentence({ ...record, text: this.isLog ? text : record['text'] || text }), finish };
  }
}
