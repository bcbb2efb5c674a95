/** Reasons why the engine refuses an input, by kind. */

import type { InputErrors, Rejections, TextTable } from '../engine-values';
import { told, word } from '../event-fields';
import { spoken } from '../registry';

const rejections: TextTable<Rejections> = {
  not_leader: ({ leader }) => (leader === null ? 'not the leader; no leader is known' : `not the leader; try S${leader}`),
  transfer_under_way: ({ to }) => `a leadership transfer to S${to} is in progress`,
  no_transfer_to: ({ to }) => `cannot transfer leadership to S${to}; expected another voter`,
  leader_has_no_election_timer: () => 'a leader has no election timer',
  lease_may_run: ({ us_ago }) => `a lease from ${us_ago} µs ago may be valid; wait for the election timeout`,
  not_a_voter: () => 'not a voter',
  change_under_way: ({ index, learner }) =>
    learner ? `the promotion of S${learner} is waiting; try again once it catches up or the leader gives up` : `the membership change at index ${index} is in progress`,
  nothing_committed_in_term: ({ term }) => `no entry of term ${term} is committed yet; change the members after that`,
  nothing_to_change: () => 'the configuration already has these members',
  not_joint: () => 'the configuration is not joint',
  invalid_members: (why) => (why.because === 'empty' ? 'the configuration has no voter; expected at least one' : why.because === 'twice' ? `S${why.server} occurs twice in the configuration; expected each server once` : `S${why.server} is both a voter and a learner; expected one role`),
  batch_size: ({ found }) => `a batch cannot have ${found} commands`,
  too_much_uncommitted: ({ found, limit }) => `${found} bytes would be uncommitted; expected at most ${limit}`,
  cannot_compact: ({ upto, snapshot, applied }) => `snapshot index is ${upto}; expected above ${snapshot} and at most ${applied}`,
  terms_used_up: () => 'the term limit is reached',
  unknown_save: ({ claimed, issued }) => `save number is ${claimed}; expected at most ${issued}`,
};

const unchanged = {
  position: 'the server is already there',
  wall: 'the wall already has these settings',
  partition: 'this partition already exists',
  healed: 'there are no cut links or walls',
  link: 'the link already has these settings',
  flap: 'the link already has these flap settings',
  held: 'the message is held',
  none_to_hold: 'the link has no message to hold',
  not_held: 'the message is not held',
  none_held: 'no message is held',
  delay: 'the message already has this delay',
  paused: 'the server is paused',
  not_paused: 'the server is not paused',
  slow: 'the server already has this processing delay',
  disk: 'the disk already has these settings',
  content: 'the disk already has this content',
  clock: 'the clock already has this rate',
};

const errors: TextTable<InputErrors> = {
  invalid: ({ field, found, expected }) => `${field} is ${found}; expected ${expected}`,
  server_is_down: ({ server }) => `S${server} is crashed; restart it first`,
  server_is_paused: ({ server }) => `S${server} is paused; resume it first`,
  server_is_up: ({ server }) => `S${server} is running; crash it first`,
  refused: ({ server, why }) => `S${server} refuses: ${told(rejections as never, why)}`,
  cannot_start: ({ server, why }) => `S${server} cannot start from its disk: ${why}`,
  already_cut: ({ from, to }) => `the link from S${from} to S${to} is already cut`,
  not_cut: ({ from, to }) => `the link from S${from} to S${to} is not cut manually`,
  no_such_message: ({ message }) => `message ${message} is not in flight`,
  too_many_in_flight: ({ at_most }) => `limit reached: at most ${at_most} messages in flight`,
  no_such_wall: ({ wall }) => `there is no wall ${wall}`,
  too_many_walls: ({ at_most }) => `limit reached: at most ${at_most} walls`,
  too_many_servers: ({ at_most }) => `limit reached: at most ${at_most} servers`,
  nobody_leads: () => 'there is no leader; wait for an election',
  too_many_waiting: ({ at_most }) => `limit reached: at most ${at_most} waiting requests`,
  too_many_inputs: ({ at_most }) => `limit reached: at most ${at_most} inputs`,
  nothing_to_change: ({ because }) => `nothing would change: ${word(unchanged, because)}`,
  stopped: () => 'the run has stopped at a violation',
};

export const ENGINE = spoken('engine', { errors, rejections, unchanged });
