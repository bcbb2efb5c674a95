/** Opening files, the tab "File", and the leaderships of a log. */

import { translatable } from '../../../i18n/feature-texts';

/** A term in a sentence; 0 is unknown. */
const term = (number: number): string => (number > 0 ? `term ${number}` : 'an unknown term');

export const TRACE_FILES = translatable({
  files: (first: string, more: number) => `${first} and ${more} more`,
  formats: {
    raft_trace: 'Raft trace',
    state_lines: 'State lines of a Go lab',
    etcd_tla: 'TLA trace of etcd/raft',
    etcd_log: 'Log of etcd or raft-rs',
    hashicorp: 'Log of hashicorp/raft',
    nats: 'Log of NATS JetStream',
    kraft: 'Log of Kafka in KRaft mode',
    moirae: 'Trace of moirae',
    faultline: 'Trace of faultline',
    text: 'Text',
  },
  file: {
    tab: 'File',
    summary: (format: string, used: number, lines: number, events: number) =>
      `${format}: ${used} of ${lines} lines used, ${events} events.`,
    names: (names: string) => `Names in the file: ${names}.`,
    otherFormat: 'Read as another format',
    search: 'Search your lines',
    searching: 'Searching …',
    found: (count: number) => `Matching lines: ${count}`,
    more: 'Show more',
    noEvent: 'No viewable event comes from this line or an earlier one.',
  },
  opening: {
    reading: (name: string) => `Reading ${name} …`,
    checking: (name: string) => `Checking ${name} …`,
    failed: (name: string) => `${name} cannot be opened`,
    unchanged: 'The current run is unchanged.',
    format: 'Format',
    detect: 'Detect by content',
    pattern: 'Regular expression',
    patternHelp:
      'Each matching line becomes an event. The group “server” is required; “time” and “text” are optional. Nothing is checked.',
    open: 'Open',
    waiting: 'Waiting for the other page to send a trace …',
  },
  errors: {
    tooLarge: (found: number, most: number) =>
      `It has ${found} MB; the page reads at most ${most} MB. Use raft-sim check for larger files.`,
    unpacksTooLarge: (most: number) =>
      `Unpacked, it has more than ${most} MB, the most that the page reads. Use raft-sim check for larger files.`,
    memory: (most: number) =>
      `It needs more than the ${most} MiB of memory that the page has. Use raft-sim check, or record a shorter run.`,
    unknownFormat:
      'Its format was not recognised. Known logs are those of etcd, raft-rs, TiKV, hashicorp/raft, Consul, Nomad, Vault, NATS JetStream and Kafka with KRaft. Choose a format, or describe its lines with a regular expression.',
    badPattern: (why: string) => `Correct the regular expression. ${why}`,
    noGroup: 'The regular expression needs a group named “server”.',
    noMatch: 'No line matches the regular expression.',
    slowPattern: (seconds: number) =>
      `The regular expression made no progress for ${seconds} seconds. Avoid nested repetitions.`,
    noWorker: 'This page may not start the worker that runs regular expressions.',
    otherSite: 'The address belongs to another site. Download the file and drop it here.',
    status: (status: number) => `The server answered with status ${status}.`,
    message: 'The message has no trace; expected an ArrayBuffer, a Blob or a string in “buffer”.',
  },
});

export const LOG_TABLE = translatable({
  leaderships: {
    head: 'Leaderships',
    count: (count: number) => `Leaderships: ${count}`,
    endings: {
      empty: () => 'No leader was recognised',
      leader: (server: number) => `The last known leader is S${server}`,
      unknown: () => 'No leader is known after the last outage',
      no_leader: () => 'The log ends without a leader',
      shutdown: () => 'The log ends with a shutdown',
    },
    changes: (count: number, total: string) =>
      count === 1 ? `One outage took ${total}.` : `The outages took ${total} in total.`,
    range: (least: string, most: string) => `${least} to ${most}`,
    noTimes: 'The lines have no times, so no length is known.',
    unordered: (server: number) =>
      `The table leaves out the log of S${server}, because it lacks the times to order it.`,
    unorderedByClock: (server: number) =>
      `The table leaves out the log of S${server}, because no lines show how its clock compares.`,
    unrelatedClocks: 'No lines show how all clocks compare, so some lengths are left out.',
    oneClock: {
      assumed: 'All servers are assumed to share one clock.',
      contradicted: 'The terms show only that the clocks differ.',
      ignored: 'One clock cannot be assumed, because a lower term would be won after a higher one.',
    },
    shifted: (servers: string) =>
      `The timeline and the diagram shift the times of ${servers}, so that causes come first.`,
    onlyWitness: (server: number) =>
      `This is only the view of S${server}. If it was cut off, others may have had a leader.`,
    mayBeOne: 'A row with “after” and the next row may be one outage.',
    withoutEnd: 'These figures leave out the outage at the end.',
    withoutViews: 'Without the start and “seen by” rows.',
    seenBy: (server: number) => `seen by S${server}`,
    oneView: (server: number) => `If S${server} was cut off, the others may have had a leader.`,
    endsWithout: (server: number) => `At the end of its log, S${server} has no leader`,
    line: 'Line',
    again: 'again',
    id: (id: string) => `(id ${id})`,
    before: (time: string) => `before ${time}`,
    after: (time: string) => `after ${time}`,
    longest: (time: string) => `Longest: ${time}`,
    maybeLongest: (time: string) => `Possibly the longest: ${time}`,
    time: 'Time',
    term: 'Term',
    leader: 'Leader',
    cause: 'Cause',
    without: 'No leader for',
    nobody: 'none',
    unnamed: 'not identified',
    earlier: 'elected earlier',
    inferredLeader: 'Only other servers’ lines show this leader.',
    inferredCause: 'The cause follows from how the election began, or from unconfirmed clocks.',
    bound: (time: string, from: string, to: string) => `From ${from} to ${to}: ${time}.`,
    failedElections: (count: number) => `Elections without a winner: ${count}.`,
    noReasons: 'No recognised line explains this change.',
    repeated: (count: number) => `at least ${count} such lines`,
    why: 'Why?',
    whyAt: (time: string) => `Why? The change at ${time}`,
    goTo: 'Go to this moment',
    rows: (first: number, last: number, count: number) => `${first} to ${last} of ${count}`,
    previous: 'Earlier',
    next: 'Later',
    strip: 'Leaders over time',
    leads: (server: number, number: number) => `S${server} leads ${term(number)}`,
    noLeader: 'no leader',
    doubt: 'The leader may have stopped working in the pale part.',
    legend: '= no leader',
  },
  unused: {
    about_leaders: (count: number) => `Lines not recognised: ${count}`,
    warnings: (count: number) => `Warnings and errors: ${count}`,
    skipped: (count: number) => `Files or lines skipped: ${count}`,
    rest: (count: number) => `Other lines: ${count}. The tab File has them all.`,
  },
  causes: {
    start: 'cluster started',
    timeout: 'timeout',
    transfer: 'transfer',
    lost_quorum: 'lost quorum',
    higher_term: 'higher term',
    restart: 'stop or restart',
    removed: 'old leader left the cluster',
    unknown: 'unknown',
  },
});
