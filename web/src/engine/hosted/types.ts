/** The data of raft-sim's hosted world (raft-sim/src/hosted/), and the wasm classes that run it. */

import type { Cluster, Coverage, Harm, Pattern, Stall, StepClue } from '../../engine-data';
import type { LinkConfig, LinkSetting } from '../fault-settings';
import type { Standing } from '../run';
import type { Input } from '../types';

export type { Cluster, Coverage };

/** All servers of one implementation. Commands and reports are the JSON of docs/any-language.md. */
export interface Program {
  /** `ownUs` is the server's clock, which may drift from `worldUs`. */
  step(server: number, ownUs: number, command: string, worldUs: number): string;
  crash(server: number): void;
  /** An image of all servers and disks. Without images, going back replays the run from its start. */
  save(): unknown;
  restore(image: unknown): void;
  /** The run's actions are now the first `kept` of those so far, and the JSON list `added`. */
  acted(kept: number, added: string): void;
}

export type Command =
  | { readonly do: 'start'; readonly servers: number; readonly seed: number; readonly fresh: boolean }
  | { readonly do: 'timer' }
  | { readonly do: 'receive'; readonly from: number; readonly data: string; request?: number; call?: number }
  | { readonly do: 'call_failed'; readonly call: number }
  | { readonly do: 'propose'; readonly command: string }
  | { readonly do: 'compact'; readonly index: number };

export type Entry = readonly [term: number, command: string | null];
export type EntryId = readonly [index: number, term: number];

export interface Outgoing {
  readonly to: number;
  readonly kind: string;
  readonly term: number;
  readonly data: string;
  vote?: number;
  match?: number;
  refuses?: number;
  call?: number;
  replies_to?: number;
  entries?: number;
  accepts?: boolean;
}

export interface Report {
  term: number;
  vote?: number | undefined;
  role: 'follower' | 'candidate' | 'leader';
  commit: number;
  snapshot?: EntryId;
  log?: { readonly from: number; readonly entries: readonly Entry[] };
  saved?: { readonly term: number; readonly vote: number | undefined; readonly last: EntryId };
  send?: Outgoing[];
  restore?: number;
  apply?: (readonly [index: number, command: string | null])[];
  timer_us?: number;
  earlier?: Report[];
  unread?: true;
  output?: string;
  note?: unknown;
  trouble?: { readonly ends: 'nothing' | 'server' | 'run'; readonly text: string; readonly detail: object };
}

export interface SearchSettings extends Cluster {
  readonly timeout_us: number;
  /** The properties whose violations are passed over. */
  readonly ignored: readonly string[];
  readonly checks_progress: boolean;
  readonly stretch: number;
}

export interface EndFaults {
  readonly kind: 'end_faults';
  readonly timeout_us: number;
  readonly leaves_minority_down: boolean;
  readonly goal?: string;
  /** The servers that must reach the goal while the cuts stay. */
  readonly among?: readonly number[];
}

/** Fires one timer by its name, or lets a server crash between two saves. Only stories of "Change Raft" have these. */
export type Steering =
  | { readonly kind: 'fire_timer'; readonly server: number; readonly name: string; readonly random: number }
  | { readonly kind: 'tear'; readonly server: number; readonly saves: number };

export type Action = Input | EndFaults | Steering;

/** It applies after all events of its microsecond. */
export interface TimedAction {
  readonly at_us: number;
  readonly input: Action;
}

/** With the program, this determines a run. */
export interface Schedule {
  readonly seed: number;
  /** The initial setting of all links. */
  readonly link: LinkSetting;
  readonly lost_call_us_max?: number;
  readonly inputs: readonly TimedAction[];
  readonly time_us: number;
}

export interface StallFacts {
  readonly kind: 'stall';
  readonly stall: Stall;
  readonly pattern: Pattern | null;
  readonly waited_us: number;
}

/** An error without `detail` is a report that cannot be true. */
export type Symptom =
  | StallFacts
  | { readonly kind: 'violation'; readonly violation: { readonly property: string } }
  | {
      readonly kind: 'error';
      readonly server: number;
      readonly text: string;
      readonly detail?: { kind: string; pattern?: Pattern };
    };

/** One result of a run: a line for the recording, a line that a server printed, a report's note or a symptom. */
export interface Line {
  readonly us: number;
  readonly server?: number;
  readonly trace?: string;
  /** The name of the trace event, or `input` for the first line of an action. */
  readonly event?: string;
  readonly output?: string;
  readonly note?: unknown;
  readonly symptom?: Symptom;
  readonly ends?: true;
}

/** The runs that continued a violation, and the most harmful one. Its schedule ends at the harm. */
export interface HarmSearch {
  readonly runs: number;
  /** The number of those that ended early, at an error or a limit. */
  readonly cut_short: number;
  readonly found: { readonly harm: Harm; readonly schedule: Schedule } | null;
}

export interface Failure {
  readonly clue?: StepClue;
  readonly schedule: Schedule;
  readonly symptom: Symptom;
  readonly cause: { readonly kind: string; readonly server: number } | null;
}

export interface Outcome {
  readonly coverage: Coverage;
  /** The number of inputs that had an effect. */
  readonly took_effect: number;
  readonly failure: Failure | null;
  /** The settings that pass over this kind of failure, if that is possible. */
  readonly onward: SearchSettings | null;
}

export interface WiringView extends Pick<Standing, 'walls' | 'links_cut'> {
  readonly links: readonly LinkConfig[];
  readonly paused: readonly number[];
}

/** The faults that are in force after some actions. Invalid data throws a refusal that names the field. */
export interface Wiring {
  header(): string;
  check(action: Action): void;
  apply(action: Action): void;
  add_server(): void;
  reset(): void;
  /** A `WiringView` as JSON. */
  view(): string;
  free(): void;
}

/** Settings and results cross as JSON texts. */
export interface HostedGlue {
  readonly HostedWiring: new (cluster: string, schedule: unknown) => Wiring;
  readonly HostedRun: new (cluster: string) => {
    lines(program: Program, schedule: Schedule, known: number): string;
    free(): void;
  };
  readonly HostedSearch: {
    measure(program: Program, cluster: string): string;
    new (settings: string): {
      empty_schedule(seed: number): string;
      run(program: Program, seed: number): string;
      replay(program: Program, schedule: Schedule): string;
      harm(program: Program, schedule: Schedule): string;
      shorten(program: Program, schedule: Schedule, improved: (failure: string) => void): void;
      free(): void;
    };
  };
}
