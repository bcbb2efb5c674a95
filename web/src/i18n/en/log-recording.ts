/** The texts of recordings that are ordinary logs: their failures and events. */

import { spoken } from '../registry';

/** A term in a sentence; 0 is unknown. */
const term = (number: number): string => (number > 0 ? `term ${number}` : 'an unknown term');

export const LOG = spoken('logRecording', {
  day: (day: number) => `day ${day}`,
  hint: 'Dashed is inferred; “?” means unknown.',
  thinned: (count: number) =>
    `The log is long, so Events leaves out ${count} ordinary lines. It keeps the elections; the tab File has all lines.`,
  failure: {
    head: (count: number) => (count === 1 ? 'The file records a failure' : `The file records ${count} failures`),
    more: (count: number) => `The tab Checks lists ${count} more.`,
  },
  durations: {
    under: (time: string) => `under ${time}`,
    at_least: (time: string) => `at least ${time}`,
    at_most: (time: string) => `at most ${time}`,
  },
  /** What a line states. `other` is a server, or 0. */
  states: {
    timeout: (server: number) => `S${server} has not heard from a leader in time.`,
    campaign: (server: number) => `S${server} asks for votes.`,
    transfer: (server: number) => `S${server} takes part in a leadership transfer.`,
    lost_quorum: (server: number) => `S${server} has not heard from a majority.`,
    higher_term: (server: number) => `S${server} sees a higher term.`,
    slow_disk: (server: number) => `S${server} has a slow disk write.`,
    failed_contact: (server: number, other: number) =>
      other > 0 ? `S${server} cannot reach S${other}.` : `S${server} cannot reach another server.`,
    late_heartbeat: (server: number) => `S${server} sends a late heartbeat.`,
    overload: (server: number) => `S${server} is running slowly.`,
    removed: (server: number, other: number) => `S${server} reports the removal of S${other > 0 ? other : server}.`,
    restored: (server: number) => `S${server} reports a restore from a backup.`,
    no_leader: (server: number) => `S${server} has no leader.`,
    new_leader: (server: number) => `S${server} hears that a leader was elected.`,
    resigns: (server: number) => `S${server} announces that it steps down.`,
    connected: (server: number) => `S${server} opens a connection to another server.`,
    wrong_cluster: (server: number) => `S${server} and another server are in different clusters.`,
    vote_refused: (server: number, other: number) =>
      other > 0 ? `S${server} refuses its vote to S${other}.` : `S${server} refuses its vote.`,
    disk_error: (server: number) => `S${server} cannot write to its disk.`,
    not_voter: (server: number) => `S${server} is not a voter, and starts no election.`,
    error: (server: number) => `S${server} logs an unusual error.`,
    stopped: (server: number) => `S${server} shuts down.`,
    exited: (server: number) => `S${server} has finished its shutdown.`,
    started_empty: (server: number) => `S${server} starts without a saved term.`,
    panicked: (server: number) => `S${server} ends with a fatal error.`,
    restarted: (server: number) => `S${server} starts again.`,
    last_line: (server: number) => `S${server} writes its last line before a pause.`,
    follower: (server: number) => `S${server} is a follower.`,
    vote_from: (server: number, other: number) => `S${server} has the vote of S${other}.`,
    leader_is: (server: number, other: number) =>
      other === server ? `S${server} names itself as leader.` : `S${server} follows S${other}.`,
    leader_lost: (server: number, other: number) =>
      other > 0 && other !== server ? `S${server} no longer follows S${other}.` : `S${server} knows no leader.`,
  },
  events: {
    term: (server: number, number: number) => `S${server} is in ${term(number)}.`,
    candidate: (server: number) => `S${server} starts an election.`,
    leader: (server: number) => `S${server} becomes leader of an unknown term.`,
    inferredLeader: (server: number, number: number) => `S${server} leads ${term(number)}; this is inferred.`,
    step_down: (server: number) => `S${server} steps down.`,
    start: (server: number, number: number) => `S${server} starts in ${term(number)}.`,
    crash: (server: number) => `The process of S${server} ends.`,
    gap: (server: number) => `No recognised line shows what S${server} does at this time.`,
    gapToRestart: (server: number) => `No recognised line shows what S${server} did from here to its restart.`,
  },
});
