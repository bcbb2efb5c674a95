/** The classes of raft-wasm's first module. The types of their data are generated from Rust. */

import type { Difference, Group, Harm, LeadChange, LogFacts, MessageReading, Stroke, Tally, TimelineMark as EngineMark, UserRequest } from '../engine-data';
import type {
  Branch,
  ClusterState,
  EntryState,
  EventRecord,
  Input,
  JumpKind,
  Linearizability,
  Reason,
  Scenario,
  ServerState,
  WorldOptions,
} from '../raft-playground';

export type { Difference, Harm, UserRequest };
export type {
  Branch,
  ClusterState,
  EntryState,
  EventRecord,
  Input,
  JumpKind,
  Linearizability,
  Moment,
  Reason,
  Role,
  Scenario,
  ServerState,
  Violation,
  WallStops,
  WorldOptions,
} from '../raft-playground';

/** The voters that the best-connected server can exchange messages with, and the quorum size. */
export type ConnectedVoters = Tally;

/** Something other than an event that can be explained. */
export type Question =
  | { readonly about: 'message'; readonly message: number }
  | { readonly about: 'vote' | 'term' | 'role'; readonly server: number }
  | { readonly about: 'entry'; readonly server: number; readonly index: number };

/** A message between servers, a client's message, or the message of an event. */
export interface MessageRef {
  readonly by: 'message' | 'client' | 'event';
  readonly number: number;
}

/** A marked event. Elections have `server` and `event`; inputs have `input`. */
export interface TimelineMark extends Omit<EngineMark, 'record'> {
  readonly record: { readonly number: number; readonly server?: number; readonly event?: { readonly term?: number }; readonly input?: Input };
}

/** The class that raft-wasm exports. */
export interface Playground {
  advance(us: number, maxEvents: number): number;
  step(): number;
  play_on(): void;
  harm(): Harm | null;
  user_requests(): UserRequest[];
  time_us(): number;
  event_count(): number;
  fingerprint(): string;
  apply(input: Input): void;
  frame(): number;
  state(): ClusterState;
  /** The same with empty logs and no fingerprint. */
  standing(): ClusterState;
  /** How the clients' history stands, without the rest. */
  linearizability(): Linearizability;
  connected_voters(): ConnectedVoters | null;
  groups(): Group[];
  read_stroke(path: Uint16Array, discs: Uint16Array, radius: number): Stroke;
  /** One server of it, with an empty log. */
  server(server: number): ServerState | null;
  /** The cells of a window on the logs, log by log: each a lane as in a frame, 0 where there is no entry. */
  cells(first: number, count: number, server: number, servers: number): Uint32Array;
  entries(server: number, first: number, count: number): EntryState[];
  log_facts(server: number): LogFacts | null;
  confirmations(server: number, index: number): Tally | null;
  events(after: number, max: number): EventRecord[];
  notable_events(after: number, max: number): EventRecord[];
  scenario(): Scenario;
  /** The run so far as few bytes, for a link, with what is kept beside it: left out, what came with the scenario. */
  encode(page?: NonNullable<Scenario['page']>): Uint8Array;
  /** Goes to a moment that this branch has lived: after so many events of that microsecond, or after all of them. */
  seek(timeUs: number, events?: number): void;
  events_of_now(): number;
  step_back(): boolean;
  /** Goes to the next such event that this branch has lived, or the last one; its number, or 0. */
  jump(kind: JumpKind, forward: boolean): number;
  lived_us(): number;
  branch(): number;
  branches(): Branch[];
  switch_branch(branch: number): void;
  rename_branch(branch: number, name: string): void;
  diff(a: number, b: number): Difference;
  /** With an entry, how that came with the event. */
  why(event: number, entry?: number): Reason[] | null;
  why_leader(server: number): Reason[] | null;
  why_committed(index: number): Reason[] | null;
  links(): Uint32Array;
  options(): WorldOptions;
  input_count(): number;
  origin(about: Question['about'], server: number, number: number): number;
  message(by: MessageRef['by'], number: number): MessageReading | null;
  mark(index: number): TimelineMark | null;
  lead_change(index: number): LeadChange | null;
  commit_count(): number;
  lease_until(server: number): number;
  free(): void;
}

/** wasm-bindgen's glue after one evaluation. */
export interface Glue {
  readonly Playground: {
    new (scenario: Scenario): Playground;
    fresh_seed(): number;
    /** The scenario that the bytes of `encode` stand for; throws a TypeError that names the byte or the field. */
    decode(bytes: Uint8Array): Scenario;
  };
  initSync(options: { module: WebAssembly.Module }): { readonly memory: { readonly buffer: ArrayBuffer } };
}

/** One living instance of the wasm module. */
export interface Instance {
  readonly glue: Glue;
  readonly memory: { readonly buffer: ArrayBuffer };
  /** What the panic hook has said, line by line. */
  readonly said: readonly string[];
}
