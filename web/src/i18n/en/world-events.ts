/** What happens around the servers, and what is done to the run, in whole sentences. */

import { type EntryId, type InputOf, n, s, told, word, type RecordOf } from '../event-fields';
import { serverNames, settingText } from '../format';
import { spoken } from '../registry';
import { plural } from './grammar';
import { PROPERTIES, type Property } from './properties';
import { REFUSED } from './rejected-messages';
import { entries, entry } from './event-helpers';

const milliseconds = (us: number): string => `${settingText(us / 1000)} ms`;
const quoted = (value: unknown): string => `“${String(value ?? '')}”`;

const ends = (r: { from: number; to: number }): string => (r['from'] && r['to'] ? ` from ${s(r['from'])} to ${s(r['to'])}` : '');
const client = (r: { client: number }): string => (n(r['client']) <= 1 ? 'Your client' : `Client ${n(r['client'])}`);

export const HAPPENINGS = spoken('happenings', {
  sent: (r: RecordOf<'sent'>) => `${s(r['from'])} sends ${String(r['name'])} to ${s(r['to'])} in term ${n(r['term'])}.`,
  delivered: (r: RecordOf<'delivered'>) => `A message${ends(r)} arrives.`,
  lost: (r: RecordOf<'lost'>) => {
    const why: Record<string, string> = { receiver_down: ': its receiver has crashed', too_many_in_flight: ': too many are in flight', by_hand: ': it was dropped', backlog_full: ': its receiver’s queue is full' };
    return `A message${ends(r)} is lost${why[String(r['why'])] ?? ''}.`;
  },
  blocked: (r: RecordOf<'blocked'>) => `A message${ends(r)} is stopped ${n(r['wall']) > 0 ? `by wall ${n(r['wall'])}` : 'by a cut link'}.`,
  duplicated: (r: RecordOf<'duplicated'>) => `A message${ends(r)} is duplicated.`,
  waits: (r: RecordOf<'waits'>) => `A message${ends(r)} arrives and is queued at ${s(r['to'])}.`,
  held: (r: RecordOf<'held'>) => `A message${ends(r)} is held.`,
  released: (r: RecordOf<'released'>) => `A message${ends(r)} is released.`,
  link_turned: (r: RecordOf<'link_turned'>) => `The link${ends(r)} ${r['cut'] === true ? 'breaks' : 'is restored'}.`,
  crashed: (r: RecordOf<'crashed'>) => n(r['written']) > 0
      ? `${s(r['server'])} crashes in the middle of a save: ${plural(n(r['written']), 'piece', 'pieces')} of it reached the disk. It keeps only what is on its disk.`
      : `${s(r['server'])} crashes. It keeps only what is on its disk.`,
  restarted: (r: RecordOf<'restarted'>) => `${s(r['server'])} restarts from its disk.`,
  refused: (r: RecordOf<'refused'>) => `${s(r['server'])} refuses a message from ${s(r['from'])}: ${told(REFUSED, r['why'])}.`,
  server_appeared: (r: RecordOf<'server_appeared'>) => `${s(r['server'])} starts with an empty disk. It is not a member yet, and waits for the log.`,
  leadership_lost: (r: RecordOf<'leadership_lost'>) => {
    const [from, last] = [n(r['uncertain_from']), n((r['last'] as EntryId | undefined)?.index)];
    return from > last
        ? `${s(r['server'])} is no longer the leader. All its entries are committed.`
        : `${s(r['server'])} is no longer the leader. Its ${entries(from, last)} may be lost.`;
  },
  // The leader has told why.
  change_abandoned: (r: RecordOf<'change_abandoned'>) => `${s(r['server'])} does not change the members: ${s(r['learner'])} did not catch up.`,
  snapshot_unreadable: (r: RecordOf<'snapshot_unreadable'>) => `${s(r['server'])} cannot read the snapshot up to ${entry(r['last_included'])}, and continues with an empty state.`,
  read_answered: (r: RecordOf<'read_answered'>) => `${s(r['server'])} reads ${quoted(r['key'])} as of index ${n(r['index'])}: ${typeof r['value'] === 'string' ? quoted(r['value']) : 'nothing was written to it'}.`,
  read_failed: (r: RecordOf<'read_failed'>) => {
    const why: Record<string, string> = {
      leadership_lost: 'the leader it asked appears to have stepped down',
      timed_out: 'no answer came within an election timeout',
      not_leader: 'the server that it asked does not lead',
      crashed: 'it crashed',
    };
    return `${s(r['server'])} does not answer the read of ${quoted(r['key'])}: ${word(why, r['why'])}.`;
  },
  client_requested: (r: RecordOf<'client_requested'>) => {
    const text = String(r['value'] ?? '');
    const append = /^([^=]*)\+=(.*)$/s.exec(text);
    let what = `to write ${quoted(text)}`;
    if (r['reads']) what = `for ${quoted(text.slice(0, -1))}`;
    else if (append) what = `to append ${quoted(append[2])} to ${quoted(append[1])}`;
    return `${client(r)} asks ${s(r['server'])} ${what}.`;
  },
  client_answered: (r: RecordOf<'client_answered'>) => {
    const answer = typeof r['value'] === 'string' ? `it read ${quoted(r['value'])}` : 'its request was applied';
    return `${client(r)} gets an answer from ${s(r['server'])}: ${answer}.`;
  },
  client_gave_up: (r: RecordOf<'client_gave_up'>) => `${client(r)} gives up waiting for ${s(r['server'])}; its request may or may not be applied.`,
  client_retries: (r: RecordOf<'client_retries'>) => {
    const why: Record<string, string> = {
      no_answer: 'no answer came in time',
      not_leader: 'the previous server is not the leader',
      replaced: 'its entry was overwritten',
      not_read: 'the previous server could not answer the read',
      unknown: 'the previous server cannot determine the outcome',
    };
    return `${client(r)} asks ${s(r['server'])} now: ${why[String(r['why'])] ?? 'it tries again'}.`;
  },
  input_refused: (r: RecordOf<'input_refused'>) => `An input could not be carried out: ${String(r['why'])}.`,
  violated: (r: RecordOf<'violated'>) => `${PROPERTIES.list[r['property'] as Property]?.[0] ?? String(r['property'])} is violated.`,
});

/** The inputs of a run. None says "You", because a scene, a link or a search may have made it. */
export const INPUTS = spoken('inputs', {
  crash: (input: InputOf<'crash'>) => `S${input.server} is made to crash.`,
  restart: (input: InputOf<'restart'>) => `S${input.server} is restarted.`,
  pause: (input: InputOf<'pause'>) => `S${input.server} is paused: its events are queued.`,
  resume: (input: InputOf<'resume'>) => `S${input.server} is resumed: it handles its queued events.`,
  slow: (input: InputOf<'slow'>) => input.step_us > 0 ? `S${input.server} is slowed down: it needs ${milliseconds(input.step_us)} per event.` : `S${input.server} now works at its normal speed.`,
  set_disk: (input: InputOf<'set_disk'>) => `S${input.server}'s disk is changed: a save takes ${milliseconds(input.us_min)} to ${milliseconds(input.us_max)}${input.lies ? ', and is confirmed although a crash would lose it' : ''}.`,
  edit_disk: (input: InputOf<'edit_disk'>) => {
      const { term, voted_for: vote, keep, log } = input;
      const changes = [
        term === undefined ? '' : `term ${term}`,
        vote === undefined ? '' : vote > 0 ? `a vote for S${vote}` : 'no vote',
        keep === undefined ? '' : keep > 0 ? `its log up to index ${keep}` : 'an empty log',
        log?.length ? 'new entries appended' : '',
      ];
      return `S${input.server}'s disk is edited: ${changes.filter(Boolean).join(', ')}.`;
  },
  set_clock: (input: InputOf<'set_clock'>) => `S${input.server}'s clock now runs at ${settingText(input.rate_ppm / 10_000)} % of true time${input.ahead_us ? `, and is advanced by ${milliseconds(input.ahead_us)}` : ''}.`,
  time_out: (input: InputOf<'time_out'>) => `S${input.server} is made to time out.`,
  heartbeat: (input: InputOf<'heartbeat'>) => `S${input.server} is made to send its heartbeats.`,
  compact: (input: InputOf<'compact'>) => `S${input.server} is asked to take a snapshot.`,
  new_server: () => 'A new server is started.',
  set_members: (input: InputOf<'set_members'>) => `${input.server ? s(input.server) : 'The leader'} is asked to change the members: ${serverNames(input.voters)} to vote${input.learners?.length ? `, ${serverNames(input.learners)} to learn` : ''}.`,
  leave_joint: (input: InputOf<'leave_joint'>) => `${input.server ? s(input.server) : 'The leader'} is asked to leave joint consensus.`,
  read: (input: InputOf<'read'>) => `A client asks ${input.server ? s(input.server) : 'the cluster'} for ${quoted(input.key ?? 'x')}.`,
  transfer: (input: InputOf<'transfer'>) => `S${input.server} is asked to transfer leadership to S${input.to}.`,
  propose: (input: InputOf<'propose'>) => `A client writes ${quoted(input.value)} to ${input.server ? s(input.server) : 'the cluster'}.`,
  cut: (input: InputOf<'cut'>) => `The link from S${input.from} to S${input.to} is cut.`,
  uncut: (input: InputOf<'uncut'>) => `The link from S${input.from} to S${input.to} is repaired.`,
  partition: (input: InputOf<'partition'>) => `The network splits: ${input.groups.map((group) => serverNames(group)).join(' | ')}${input.groups.length === 1 ? ' cannot reach the rest' : ''}.`,
  heal: () => 'The network heals: all walls are removed and all links repaired.',
  flap: (input: InputOf<'flap'>) => `The link from S${input.from} to S${input.to} starts to flap.`,
  hold: (input: InputOf<'hold'>) => `Message ${input.message} is held.`,
  release: (input: InputOf<'release'>) => `Message ${input.message} is released.`,
  drop: (input: InputOf<'drop'>) => `Message ${input.message} is dropped.`,
  deliver: (input: InputOf<'deliver'>) => `Message ${input.message} is delivered at once.`,
  duplicate: (input: InputOf<'duplicate'>) => `Message ${input.message} is duplicated.`,
  set_delay: (input: InputOf<'set_delay'>) => `Message ${input.message} is set to arrive ${milliseconds(input.us)} from now.`,
  hold_latest: (input: InputOf<'hold_latest'>) => `The latest message from S${input.from} to S${input.to} is held.`,
  release_all: () => 'All held messages are released.',
  set_link: (input: InputOf<'set_link'>) => `The link from S${input.from} to S${input.to} is changed.`,
  move: (input: InputOf<'move'>) => `S${input.server} is moved.`,
  wall: (input: InputOf<'wall'>) => `Wall ${input.wall} is placed: it cuts the links that cross it.`,
  set_wall: (input: InputOf<'set_wall'>) => {
      const share = (input.loss_ppm ?? 1_000_000) / 10_000;
      return `Wall ${input.wall} is changed: it stops ${share === 100 ? 'every message' : `${share} % of the messages`}${(input.stops ?? 'both') === 'both' ? '' : ' that come from one side'}.`;
  },
  remove_wall: (input: InputOf<'remove_wall'>) => `Wall ${input.wall} is removed.`,
});
