/** The steps of a counterexample and the sentences of its description, by kind. */

import type { EntryRange, Sentences, TextTable } from '../engine-values';
import { spoken } from '../registry';

const servers = (ids: readonly number[]): string => ids.map((id) => `S${id}`).join(', ');
const range = ({ first, last }: EntryRange): string =>
  first === last ? `entry ${first}` : `entries ${first} to ${last}`;

export const COUNTEREXAMPLE = spoken<TextTable<Sentences>>('counterexample', {
  deliver: ({ to, name, from }) => `S${to} receives ${name} from S${from}`,
  drop: ({ name, from, to }) => `${name} from S${from} to S${to} is lost`,
  duplicate: ({ name, from, to }) => `${name} from S${from} to S${to} is duplicated`,
  time_out: ({ server }) => `S${server} times out`,
  heartbeat: ({ server }) => `S${server} sends heartbeats`,
  propose: ({ server }) => `a client writes to S${server}`,
  read: ({ server }) => `a client reads from S${server}`,
  crash: ({ server }) => `S${server} crashes`,
  restart: ({ server }) => `S${server} restarts`,
  transfer: ({ server, to }) => `S${server} transfers leadership to S${to}`,
  compact: ({ server }) => `S${server} takes a snapshot`,
  set_voters: ({ server, voters }) => `S${server} changes the voters to ${servers(voters)}`,
  set_members: ({ server, voters, learners }) =>
    `S${server} changes the voters to ${servers(voters)} and the learners to ${servers(learners)}`,
  set_clock: ({ server, percent }) => `S${server} runs its clock at ${percent} %`,
  wait: ({ ms }) => `${ms} ms pass`,
  became_candidate: ({ server, term }) => `S${server} starts an election in term ${term}`,
  became_leader: ({ server, term }) => `S${server} becomes leader of term ${term}`,
  elected_by: ({ server, term, voters }) => `S${server} becomes leader of term ${term}, elected by ${servers(voters)}`,
  appended: ({ server, entries, term }) => `S${server} appends ${range(entries)} in term ${term}`,
  copied: ({ server, entries, leader }) => `S${server} copies ${range(entries)} from S${leader}`,
  removed: ({ server, entries, term }) => `S${server} removes ${range(entries)} (term ${term})`,
  committed: ({ server, entries, replicas }) => `S${server} commits ${range(entries)} (replicas: ${replicas})`,
  commit_learned: ({ server, entries }) => `S${server} marks ${range(entries)} as committed`,
  configuration_adopted: ({ server, index }) => `S${server} uses the configuration of entry ${index}`,
  configuration_reverted: ({ server }) => `S${server} reverts to the previous configuration`,
  compacted: ({ server, index }) => `S${server} takes a snapshot up to entry ${index}`,
  snapshot_installed: ({ server, leader, index }) =>
    `S${server} installs a snapshot from S${leader} up to entry ${index}`,
  transfer_ready: ({ server, to }) => `S${server} asks S${to} to start an election`,
  lease_read: ({ server }) => `S${server} serves a lease read`,
  read_value: ({ server, value, key }) => `S${server} returns ${value} for a read of ${key}`,
  read_no_value: ({ server, key }) => `S${server} returns no value for a read of ${key}`,
});
