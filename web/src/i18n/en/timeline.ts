/** The texts of the timeline, and of jumps along it. */

import { spoken } from '../registry';

/** "412.3 ms", or "12 412.3 ms". */
export const PAST = spoken('past', {
  line: 'Timeline',
  moment: 'Moment',
  of: (now: string, lived: string) => `${now} of ${lived} simulated`,
  leads: (leader: number, term: number) => `S${leader} leads term ${term}`,
  wins: (leader: number) => `S${leader} wins`,
  noLeader: 'no leader',
  /** Above the bars, by the kind of the input or mark. A write is named by its value. */
  names: {
    crash: (id: number) => `crash S${id}`,
    restart: (id: number) => `restart S${id}`,
    pause: (id: number) => `pause S${id}`,
    resume: (id: number) => `resume S${id}`,
    slow: (id: number) => `speed of S${id}`,
    set_disk: (id: number) => `disk of S${id}`,
    edit_disk: (id: number) => `edit S${id}`,
    set_clock: (id: number) => `clock of S${id}`,
    time_out: (id: number) => `time out S${id}`,
    compact: (id: number) => `snapshot S${id}`,
    heartbeat: 'heartbeat',
    transfer: 'transfer',
    new_server: 'add server',
    set_members: 'members',
    leave_joint: 'members',
    read: 'read',
    cut: 'cut',
    partition: 'cut',
    wall: 'cut',
    set_wall: 'wall',
    remove_wall: 'remove wall',
    uncut: 'reconnect',
    heal: 'heal',
    flap: 'flap',
    set_link: 'link',
    hold: 'hold',
    hold_latest: 'hold',
    release: 'release',
    release_all: 'release',
    drop: 'drop',
    duplicate: 'duplicate',
    deliver: 'deliver',
    set_delay: 'delay',
    violation: 'violation',
    harm: 'harm',
  },
  /** The same action on two or more servers. */
  several: {
    crash: (count: number) => `${count} crashes`,
    restart: (count: number) => `${count} restarts`,
    pause: (count: number) => `${count} pauses`,
    resume: (count: number) => `${count} resumed`,
    slow: (count: number) => `${count} speeds`,
    set_disk: (count: number) => `${count} disks`,
    edit_disk: (count: number) => `${count} edits`,
    set_clock: (count: number) => `${count} clocks`,
    time_out: (count: number) => `${count} timeouts`,
    compact: (count: number) => `${count} snapshots`,
  },
  nameSeparator: ', ',
  andMore: (name: string, count: number) => `${name}, ${count} more`,
  elected: (leader: number, term: number) => `S${leader} is elected in term ${term}`,
  committed: 'an entry is committed',
  /** Told where one has gone to a commit. */
  committedHere: (server: number, first: number, last: number, entries: string, nobodys: boolean) =>
    `S${server} commits ${first === last ? `entry ${first}` : `entries ${first} to ${last}`}: ${entries}.${nobodys ? ' A new leader appends this entry itself (§8). M goes to the next commit, P writes a value.' : ''}`,
  /** Why a jump found no election or commit. */
  noQuorum: {
    leader: {
      servers: (needed: number) => `No leader can be elected: no ${needed} servers can reach each other.`,
      voters: 'No leader can be elected: no majority of the voters can reach each other.',
      oldVoters: 'No leader can be elected: joint consensus also needs a majority of the old voters, which cannot be reached.',
    },
    commit: {
      servers: (needed: number) => `Nothing can be committed: no ${needed} servers can reach each other.`,
      voters: 'Nothing can be committed: no majority of the voters can reach each other.',
      oldVoters: 'Nothing can be committed: joint consensus also needs a majority of the old voters, which cannot be reached.',
    },
  },
  noCommit: {
    noLeader: 'Nothing is committed in the next ten virtual seconds: there is no leader.',
    waiting: (leader: number, index: number) => `Nothing is committed in the next ten virtual seconds: S${leader} is waiting to commit entry ${index}. Check its links and the disks.`,
  },
  outrun: (server: number, key: string, value: string) => `S${server} already holds ${key} = ${value}. That write had not been answered when the read began, so the read may be ordered before it.`,
  violated: 'a property is violated',
  harmed: 'harm is done',
  branches: {
    head: 'Branches',
    about: 'A change at an earlier moment starts a new branch. Each keeps its own history.',
  },
});
