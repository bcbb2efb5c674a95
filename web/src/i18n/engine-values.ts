/** Values that the engine returns instead of sentences, by kind. test/engine.test.ts compares the kinds with the Rust sources. */

import type { Violation } from '../raft-playground';

/** The union `{ kind, ...values }` of a table of kinds. */
export type Tagged<Table> = { [Kind in keyof Table]: Readonly<{ kind: Kind } & Table[Kind]> }[keyof Table];

/** One text for each kind of a table. */
export type TextTable<Table> = { readonly [Kind in keyof Table]: (values: Table[Kind]) => string };

type NoValues = object;
type Server = { server: number };
type Link = { from: number; to: number };
type Limit = { at_most: number };
export type EntryRange = { first: number; last: number };

/** The variants of raft-core's `Rejected` that do not concern a received message. */
export interface Rejections {
  not_leader: { leader: number | null };
  transfer_under_way: { to: number };
  no_transfer_to: { to: number };
  leader_has_no_election_timer: NoValues;
  lease_may_run: { us_ago: number };
  not_a_voter: NoValues;
  change_under_way: { index: number };
  nothing_committed_in_term: { term: number };
  nothing_to_change: NoValues;
  not_joint: NoValues;
  invalid_members: { because: 'empty' } | ({ because: 'twice' | 'voter_and_learner' } & Server);
  batch_size: { found: number };
  too_much_uncommitted: { found: number; limit: number };
  cannot_compact: { upto: number; snapshot: number; applied: number };
  terms_used_up: NoValues;
  unknown_save: { claimed: number; issued: number };
}

/** raft-sim's `InputError`. `found`, `expected` and the `why` of `cannot_start` are English texts. */
export interface InputErrors {
  invalid: { field: string; found: string; expected: string };
  server_is_down: Server;
  server_is_paused: Server;
  server_is_up: Server;
  refused: Server & { why: Tagged<Rejections> };
  cannot_start: Server & { why: string };
  already_cut: Link;
  not_cut: Link;
  no_such_message: { message: number };
  too_many_in_flight: Limit;
  no_such_wall: { wall: number };
  too_many_walls: Limit;
  too_many_servers: Limit;
  nobody_leads: NoValues;
  too_many_waiting: Limit;
  too_many_inputs: Limit;
  nothing_to_change: { because: string };
  stopped: NoValues;
}

/** raft-sim's `explore::Sentence`: the steps of a counterexample and the sentences of its description. */
export interface Sentences {
  deliver: Link & { name: string };
  drop: Link & { name: string };
  duplicate: Link & { name: string };
  time_out: Server;
  heartbeat: Server;
  propose: Server;
  read: Server;
  crash: Server;
  restart: Server;
  transfer: Server & { to: number };
  compact: Server;
  set_voters: Server & { voters: readonly number[] };
  set_members: Server & { voters: readonly number[]; learners: readonly number[] };
  set_clock: Server & { percent: string };
  wait: { ms: number };
  became_candidate: Server & { term: number };
  became_leader: Server & { term: number };
  elected_by: Server & { term: number; voters: readonly number[] };
  appended: Server & { entries: EntryRange; term: number };
  copied: Server & { entries: EntryRange; leader: number };
  removed: Server & { entries: EntryRange; term: number };
  committed: Server & { entries: EntryRange; replicas: number };
  commit_learned: Server & { entries: EntryRange };
  configuration_adopted: Server & { index: number };
  configuration_reverted: Server;
  compacted: Server & { index: number };
  snapshot_installed: Server & { leader: number; index: number };
  transfer_ready: Server & { to: number };
  lease_read: Server;
  read_value: Server & { key: string; value: string };
  read_no_value: Server & { key: string };
}

export type CounterexampleSentence = Tagged<
  Sentences & { violated: Pick<Violation, 'property' | 'text' | 'servers' | 'indexes' | 'terms'> }
>;
