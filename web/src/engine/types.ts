/** The classes of raft-wasm's first module. The types of their data are generated from Rust. */

import type { Difference, Harm, Tally, TimelineMark as EngineMark, UserRequest } from '../engine-data';
import type { Input } from '../raft-playground';
import type { Playground } from './playground';

export type { Difference, Harm, Playground, UserRequest };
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

/** wasm-bindgen's glue after one evaluation. */
export interface Glue {
  readonly Playground: typeof Playground;
  initSync(options: { module: WebAssembly.Module }): { readonly memory: { readonly buffer: ArrayBuffer } };
}

/** One living instance of the wasm module. */
export interface Instance {
  readonly glue: Glue;
  readonly memory: { readonly buffer: ArrayBuffer };
  /** What the panic hook has said, line by line. */
  readonly said: readonly string[];
}
