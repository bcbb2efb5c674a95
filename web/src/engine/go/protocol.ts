/** The interface of a Go server (web/go/labrpc/host.go), and the data that describes a run of such servers. */

import type { LinkSetting } from '../fault-settings';
import { Refusal } from '../refusal';
import type { Input } from '../types';

export const SERVERS = 5;
export const SERVER_IDS: readonly number[] = Array.from({ length: SERVERS }, (_, i) => i + 1);

/** Each comment lists the numbers and, after the semicolon, the data. Go counts servers from 0. */
export const COMMAND = {
  /** me, servers, size of the state, whether a layout follows, the layout; state and snapshot */
  start: 0,
  /** sender, call; request */
  request: 1,
  /** call; reply, empty if the call has failed */
  reply: 2,
  /** ; command */
  propose: 3,
  /** index */
  compact: 4,
  observe: 5,
  stacks: 6,
} as const;

export const REPORT = {
  /** ; text */
  output: 0,
  /** whether fields are guessed, whether the commit index has an unusual name, the layout */
  layout: 1,
  /** ; name of a field that was not found */
  missing: 2,
  /** term; command. Follows `state`. */
  entry: 3,
  /** term, vote, commit index, snapshot index, number of unchanged entries */
  state: 4,
  /** term, whether it leads: the result of GetState */
  role: 5,
  /** size of the state and, once Make has returned, term, vote, last index and last term; state and snapshot */
  save: 6,
  /** receiver, call, kind, whether it is a reply, the request's term, index and entry count, the reply's term and verdict; message */
  send: 7,
  /** the index that Start returned; command */
  proposed: 8,
  /** index; command */
  apply: 9,
  /** index */
  restore: 10,
  /** ; the stacks of all goroutines */
  stacks: 11,
} as const;

export const MESSAGE_KINDS = ['Call', 'RequestVote', 'PreVote', 'AppendEntries', 'InstallSnapshot'] as const;
/** The value of a field that a message does not have. */
export const UNKNOWN = -(2 ** 31);

export interface Report {
  readonly kind: number;
  readonly numbers: readonly number[];
  readonly data: Uint8Array;
}

const decoder = new TextDecoder();
export const textOf = ({ data }: Report): string => decoder.decode(data);

/** The parts of Raft that the code implements, as found by the trial run. */
export interface Abilities {
  readonly saves: boolean;
  readonly restoresVote: boolean;
  readonly snapshots: boolean;
}

export interface Program {
  readonly module: WebAssembly.Module;
  readonly abilities: Abilities;
}

/** It applies after all events of its microsecond. */
export interface ScheduledInput {
  readonly at_us: number;
  readonly input: Input;
}

/** With the code, this determines a run. */
export interface Schedule {
  readonly seed: number;
  /** The initial setting of all links. */
  readonly link: LinkSetting;
  readonly inputs: readonly ScheduledInput[];
}

/** A reason to distrust the state that was read. */
export type Doubt =
  | { readonly kind: 'missing' | 'field'; readonly name: string }
  | { readonly kind: 'start' | 'apply' | 'log_end' | 'snapshot'; readonly index: number };

/** A failure other than a violated property. Places are `file:line` in the user's code. */
export type Problem = { readonly us: number; readonly server: number } & (
  | { readonly kind: 'panic'; readonly text: string; readonly places: readonly string[] }
  | { readonly kind: 'stuck'; readonly sinceUs: number; readonly places: readonly string[] }
  | { readonly kind: 'doubt'; readonly doubt: Doubt; readonly guessed: boolean }
  | { readonly kind: 'loop' | 'flood' | 'memory' | 'limit' }
);

/** The other servers continue after a panic or a deadlock. */
export const endsRun = ({ kind }: Problem): boolean => kind !== 'panic' && kind !== 'stuck';

/** One result of a run: a line for the recording, a line that a server printed, or a problem. */
export interface Line {
  readonly us: number;
  readonly trace?: string;
  readonly isInput?: true;
  readonly output?: { readonly server: number; readonly text: string };
  readonly problem?: Problem;
}

export const traceHeader = ({ saves }: Abilities): string =>
  `${JSON.stringify({ raft_trace: 1, servers: SERVERS, observed: ['send', 'apply', ...(saves ? ['save'] : [])] })}\n`;
export const traceText = (lines: readonly Line[]): string =>
  lines.map(({ trace }) => (trace ? `${trace}\n` : '')).join('');

/** Returns false if the recording rejects a line as impossible for any Raft. */
export function pushTrace(recording: { push(bytes: Uint8Array): number }, text: string): boolean {
  try {
    recording.push(new TextEncoder().encode(text));
    return true;
  } catch (error) {
    if (error instanceof Refusal) return false;
    throw error;
  }
}

export const RUN_LIMITS = { lines: 150_000, us: 600_000_000, inputs: 5_000, messages: 2_000 } as const;
