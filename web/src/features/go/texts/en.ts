/** Compiling and running the user's Go code. */

import { timeText } from '../../../i18n/format';
import { translatable } from '../../../i18n/feature-texts';
import type { StallFact } from '../engine/stall/record';

function timeoutText(server: number, { leader, gapUs, hasHeard, intervalUs }: StallFact & { kind: 'timeout' }): string {
  const since = hasHeard ? `a heartbeat of S${leader}` : `S${leader} had won, without a heartbeat from it`;
  const heartbeats = intervalUs
    ? `Heartbeats came up to ${timeText(intervalUs)} apart.`
    : 'No leader sent a periodic heartbeat.';
  return `S${server} started an election ${timeText(gapUs)} after ${since}. ${heartbeats} Check that several heartbeats fit into the shortest election timeout, and that each resets the election timer.`;
}

function stallFact(server: number, fact: StallFact): string {
  switch (fact.kind) {
    case 'unanswered':
      return `S${server} has left its latest requests unanswered for several election timeouts.`;
    case 'unfinished':
      return `S${server} leaves some requests without a reply: their handlers still wait when the run ends.`;
    case 'hasty':
      return `S${server} started an election only ${timeText(fact.gapUs)} after its previous one. Check that a candidate resets its election timer, and that the timeout is long enough.`;
    case 'timeout':
      return timeoutText(server, fact);
    case 'stays':
      return `S${server} gets heartbeats of term ${fact.seen}, but stays in term ${fact.term}.`;
    case 'restless':
      return `S${server} led term ${fact.term}, and started the next election itself. A leader must ignore its election timer.`;
    case 'resigns':
      return `S${server} stopped leading in term ${fact.term}, without moving to a higher term.`;
    case 'uncounted':
      return `S${server} had ${fact.votes} votes in term ${fact.term}, with its own, but did not become leader.`;
    case 'ungranted':
      return 'No reply grants a vote.';
  }
}

export const OWN = translatable({
  label: 'Your Raft',
  tab: 'Code',
  ask: (courses: string) =>
    `Drop the folder with your raft.go onto the page. It is compiled and run in this browser; nothing is uploaded. The known courses are ${courses}.`,
  otherWays: 'Test a Raft in any language',
  askForRun: 'This run needs the code that it was made with. Drop the folder with that raft.go onto the page.',
  pickFolder: 'Choose a folder',
  pickFiles: 'Choose files',
  watchFolder: 'Watch a folder',
  notInPackage:
    'The npm package has no Go compiler. Use the playground’s full site, or run “cargo xtask play” in its repository.',
  noToolchain: 'This site was built without the Go compiler. Ask its owner to build it with Go installed.',
  beingBuilt: 'The Go compiler is being built, which takes a few minutes once. Your code then starts by itself.',
  notOpened: 'This could not be opened.',
  loading: (megabytes: number) => `Loading the Go compiler (${megabytes} MB, downloaded once)…`,
  compiling: 'Compiling your code…',
  starting: 'Starting five servers…',
  copyMethod: 'Copy the method',
  copied: 'The method is copied.',
  notCopied: 'The browser did not allow copying. Select the text and copy it.',
  copyLink: 'Copy link',
  linkCopied: 'The link is copied. It holds the seed and the schedule, but not your code.',
  aboutLink: 'The link holds this run, but not your code. Its reader needs the same raft.go.',
  linkInAddress: 'The link is in the address bar. Copy it from there.',
  linkTooLong: 'This run is too long for a link. Save it as a file.',
  saveRun: 'Save run',
  saveTrace: 'Save trace',
  newRun: 'New run',
  replay: 'Replay schedule',
  otherCode: 'Load another folder',
  filter: 'Filter printed lines by text or server',
  output: (max: number) => `Printed by your servers, newest first (at most ${max} lines).`,
  noOutput: 'No printed lines to show at this moment. Your debug output appears here.',
  views: { source: 'Source', output: 'Output', run: 'Run' },
  source: {
    file: 'Source file',
    rerun: 'Run again',
    download: 'Download file',
    edited: 'Your edits exist only in this tab. Download the file to keep them.',
    wouldBeLost: (files: string) =>
      `The new code would replace the edits that you made here in ${files}. Download them first if you want to keep them.`,
    downloadEdits: 'Download my edits',
    replace: 'Load the new code',
  },
  lines: {
    cause: 'Likely cause',
    failure: 'Failure',
    upTo: (time: string) => `up to ${time}`,
    server: (server: number, id: string) => `S${server} (${id})`,
    open: (place: string, name: string) => `Go to ${place}, in ${name}`,
    more: 'More',
    roles: {
      term: 'The term was changed by',
      vote: 'The vote was set by',
      cleared: 'The vote was cleared by',
      log: 'The log was changed by',
      commit: 'The commit index was changed by',
      snapshot: 'The snapshot’s index was changed by',
      applied: 'The command was applied by',
      assigned: 'The role was set by',
      restored: 'The value after the restart was set by',
      saved: 'The latest save was at',
      erased: 'The state was saved without its snapshot at',
      sent: 'The request was sent by',
      replied: 'A reply arrived at',
      handler: 'The message was handled at',
      unstored: 'Success was answered for entries that the log lacks, at',
      stopped: 'The code stopped at',
      unreached: 'The code does not reach',
      underLock: 'A lock is still held at',
      keptLock: 'No Unlock comes before',
    },
    waiting: (isAlone: boolean, reason: string) =>
      `${isAlone ? 'A goroutine waits' : 'Several goroutines wait'} ${reason} at`,
    waits: {
      reply: 'for a reply',
      send: 'to send on a channel',
      lock: 'for a lock',
      group: 'for a WaitGroup',
      receive: 'to receive from a channel',
      select: 'in a select',
      condition: 'for a condition',
      sleep: 'in Sleep or in a polling loop',
    },
    within: (name: string) => `in ${name}`,
    calledFrom: ', called from',
    caution:
      'The bug may be elsewhere, such as in a missing line or in the sender of a message. You can edit the code below.',
    outdated: 'These lines and their numbers are from before your edits.',
  },
  search: {
    start: 'Find a bug',
    stop: 'Stop',
    tried: (count: number, total: number) => `Trying random faults: ${count} of ${total} schedules`,
    shortening: 'Found a failure. Shortening its schedule…',
    seeds: (count: number, total: number) =>
      `Trying the saved actions with other seeds and times: ${count} of ${total}`,
    left: (minutes: number) => `about ${minutes} min left`,
    onward: 'Find another kind',
  },
  verdict: {
    edited: 'Your edits are not tested yet',
    editedAdvice:
      'The servers on the stage run the code from before your edits. Press “Find a bug” to test the new code.',
    untested: 'Not tested yet',
    untestedAdvice: 'Press “Find a bug” to test your code with random faults.',
    found: 'The search has found a failure',
    failsLater: 'This run fails later',
    failsLaterAdvice: 'The failure is shown here when the run reaches it.',
    fixed: 'The run that failed now passes',
    fixedAdvice: 'A change can also alter the timing, so press “Find a bug” again.',
    stillFails: 'The run that failed still fails',
    stillFailsAdvice: 'To see it, press “Replay schedule” in the tab “Code”, under “Run”.',
    passed: (count: number) => `No bug found in ${count} random schedules`,
    noOtherKind: (count: number) => `No other kind of bug found in ${count} random schedules`,
    nothingCommitted: (count: number) => `Only elections were tested: nothing was committed in ${count} schedules`,
    coverage: (elections: number, committed: number, restarts: number, snapshots: number) =>
      `Elections: ${elections}. Committed entries: ${committed}. Restarts: ${restarts}. Snapshots: ${snapshots}.`,
    passedElections: (count: number) => `No bug found in the elections of ${count} random schedules`,
    cutShort: (count: number) => `Runs that were stopped early for too many messages: ${count}.`,
    passedOutside: (count: number) => `No bug found in ${count} random schedules, without reading your state`,
    elections: (count: number) => `Elections: ${count}.`,
    noProof: 'This does not prove the code correct.',
  },
  notes: {
    seed: (seed: number) => `Seed ${seed}. After changing your code, drop it here again.`,
    found: (seed: number, before: number, after: number) =>
      `Found with seed ${seed}. Actions kept: ${after} of ${before}.`,
    foundPlain: (seed: number) => `Found with seed ${seed}. No fault was needed.`,
    foundByNetwork: (seed: number) => `Found with seed ${seed}. It needs only the faults of that seed’s network.`,
    migrated: (seed: number) =>
      `This run was saved by an earlier version, whose random delays differ. Its actions fail here with seed ${seed}.`,
    migratedHolds: (seeds: number) =>
      `This run was saved by an earlier version, whose random delays differ. If it showed a failure, that was not reproduced in ${seeds} tries with other seeds and times. Search for a bug again.`,
    otherCode: 'This schedule was made with other code or another compiler, so the run may differ.',
    noLeader: 'In a trial run without faults, your servers elected no leader within five seconds.',
    onlyElections: (start: string) =>
      `${start}() accepts no command yet, so only elections and heartbeats are tested. Logs, commits, restarts and snapshots are not.`,
    noCommit: 'In a trial run without faults, a command was not applied on all servers within five seconds.',
    harm: 'More faults turn the bug into harm in this run. “Replay schedule” shows the finding again.',
    standIn: (name: string) =>
      `The package “${name}” is not available here, so it was replaced by one that does nothing.`,
    rerun: 'This is the same schedule with your changed code.',
    fromOutside:
      'The page cannot read your log, so it checks only elections and the applied commands. Restarts and snapshots are not tested.',
    noVote: 'No field behaves like votedFor, so single votes are not checked, and the picture may count too few.',
    testMore: 'Let the page read your state',
    shiftedIndexes: (shift: number) =>
      `Your log starts at ${shift}, as in the raftstore. Add ${shift} to each index that the page shows.`,
    noSaves: 'Your code saves no state yet, so restarts and durability are not tested.',
    restoresLess: 'In a trial run, a restart lost state. Check both what your code saves and what it restores.',
  },
  blocked: 'blocked',
  refusals: {
    write: (start: string) => `Your ${start}() accepts no command yet.`,
    notInLab: 'The lab’s Raft interface has no call for this.',
    notModelled:
      'For your own servers, only “Find a bug” pauses them and changes their clocks. Disk faults and flapping links exist only in the simulation.',
    inTab: 'For your own servers, use “Find a bug” or the buttons in the tab “Code”.',
    unread: 'This is not tested, because the page cannot read your servers’ state.',
    restart: 'Your code saves no state yet, so a server cannot restart.',
    noDisk: 'This course has no saved state and no snapshots, so servers do not restart.',
    snapshot:
      'Snapshots are not tested: your code has none yet, or the page could not see one shorten your log correctly.',
    lostIndex:
      'Snapshots are not tested: in a trial run, a server restarted without its snapshot’s index. Save that index with the log, and restore it at the start.',
    ownFormat:
      'Snapshots are not tested: your Raft seems to read or write their bytes in a format of its own. Pass the bytes on unchanged, and save their index and term with the log.',
    hiddenNoops:
      'Snapshots are not tested: your log seems to have entries that Start() does not count, so the page cannot tell which entries a snapshot covers.',
  },
  stalls: {
    waited: (seconds: string) =>
      `This went on for ${seconds} s on a fast network that loses nothing; the timeline shows the beginning.`,
    notApplied: (start: string) => `A command given to the leader’s ${start}() is never applied.`,
    fact: stallFact,
  },
  problems: {
    vote_reset: 'A vote does not survive a restart.',
    no_raft: 'These files have no Raft of a course that the page knows.',
    partial: (course: string) => `These files are only a part of a Raft for ${course}.`,
    several: (folders: string) => `Several folders have a Raft: ${folders}.`,
    package: (file: string, name: string, through: string | undefined) =>
      through
        ? `${file} imports “${through}”. That needs the package “${name}”, which is not available here.`
        : `${file} imports the package “${name}”, which is not available here.`,
    shared: (name: string) => `Each of your servers adds to the package variable “${name}”.`,
    interface: 'The page cannot call this code: a name or a type differs from the starter code that it knows.',
    compile: 'The page cannot compile this code.',
    memory: 'The browser has run out of memory.',
    loop: (server: number, us: number) => `At ${timeText(us)}, S${server} entered a loop that never waits.`,
    flood: (server: number, max: number) => `S${server} sends too many messages: at most ${max} can be in flight.`,
    limit: (lines: number, seconds: number) =>
      `Limit reached: a run has at most ${lines} events and printed lines, and ${seconds} seconds.`,
    panic: (server: number, us: number) => `S${server} stopped with an error at ${timeText(us)}.`,
    stuck: (server: number, us: number) => `S${server} is blocked: it has not answered since ${timeText(us)}.`,
    diverged: (server: number, other: number, index: number) =>
      `S${server} and S${other} applied different commands at index ${index}.`,
    skipped: (server: number, index: number, before: number) =>
      `S${server} applied index ${index} directly after index ${before}.`,
    lost_snapshot: (server: number, index: number, held: number) =>
      held > 0
        ? `S${server} restarted at index ${index} with the older snapshot of index ${held}.`
        : `S${server} restarted at index ${index} without its snapshot.`,
    wrong_snapshot: (server: number, index: number, held: number) =>
      held > 0
        ? `S${server} gave its service the snapshot of index ${held} as that of index ${index}.`
        : `S${server} gave its service an empty snapshot for index ${index}.`,
    resumed_elsewhere: (server: number, index: number, held: number) =>
      `After a restart, S${server} applied index ${index + 1}, but its service needs index ${held + 1} next.`,
    doubt: 'The page cannot read your servers’ state reliably, so it gives no verdict.',
  },
  advice: {
    courses: (courses: string) =>
      `It knows ${courses}. The command “raft-sim test” tests any other Raft, through a small adapter that you write.`,
    vote_reset: (server: number, make: string) =>
      `In a trial run, a server restarted without its vote. So S${server} could vote twice in this term. Check that the vote is saved, and that ${make} reads it and does not overwrite it.`,
    partial: 'Drop the whole folder that contains them.',
    folder: 'Drop the one folder that contains your raft.go.',
    package:
      'If the package is yours, drop the folder that contains both. Otherwise run “go mod vendor” and drop the folder with go.mod, or remove the import.',
    shared: 'Here each server is a program of its own, so they cannot share it. Move it into your struct.',
    interface: 'Declare it as the starter code does, and drop the whole folder again.',
    compile:
      'If “go build” reports the same errors, correct them. Otherwise drop the whole folder with go.mod. The page replaces the course’s packages, so it lacks your additions to them, and some of their rarer names.',
    edits: 'Correct it in the tab “Code”, and press “Run again”.',
    memory: 'Close other tabs or use a larger device. Also check your code for data that grows without limit.',
    loop: (seconds: number) =>
      `It was stopped after more than ${seconds} seconds. Every long-running loop must sleep, or wait for a channel or a condition.`,
    diverged: 'All servers must apply the same command at each index.',
    lost_snapshot:
      'Its service has lost commands that the log no longer has. Every save must keep the latest snapshot, also after a restart.',
    wrong_snapshot:
      'A snapshot’s bytes and its index must change together: in Snapshot(), in InstallSnapshot, in every save and in Make().',
    unreadSnapshot:
      'It has restarted, and its Persister had the right bytes. Read them in Make(), with ReadSnapshot().',
    resumed_elsewhere:
      'A service restarts with only its saved snapshot. Start lastApplied at that snapshot’s index, or at 0 without one.',
    skipped: 'Each index must be applied once, and in order.',
    flood:
      'Look for a loop that sends without waiting, a timer that is too short, or replies that each send more requests.',
    panic: 'It counts as crashed. Its output is in the tab “Code”.',
    stuck:
      'This may be a deadlock, or a handler that never returns. The tab “Code” shows where each of its goroutines waits.',
    method:
      'Add this method with your own field names. It must list the entries after the snapshot, without taking the lock.',
    ownMethod: 'Check your method PlaygroundState(). If it is right, this is a bug in your Raft.',
  },
  doubts: {
    field: (name: string) => `The value read as ${name} does not match the server’s behaviour.`,
    start: (server: number, index: number, start: string) =>
      `${start}() on S${server} returned index ${index}, but its log does not seem to end there.`,
    apply: (server: number, index: number) =>
      `S${server} applied a command at index ${index} that its log does not seem to have there.`,
    committing: (server: number, index: number) =>
      `S${server} had commitIndex ${index} while its service took a snapshot. That may not be its final value.`,
    log_end: (server: number, index: number) =>
      `S${server} requested votes with last index ${index}, but its log does not seem to end there.`,
    snapshot: (server: number, index: number) =>
      `The snapshot of S${server} at index ${index} does not fit its earlier log.`,
  },
});
