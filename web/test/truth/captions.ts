/** What must be true of a moment for each text of i18n/en/captions.ts. A text without a condition does not compile. */

import type { Tally } from '../../src/engine-data';
import { propertyName } from '../../src/engine/properties';
import type { EntryState, ServerState } from '../../src/engine/types';
import type { CAPTIONS } from '../../src/i18n/en/captions';
import { has, isNamed, isQuorum, type Moment } from './moment';
import { each, sameSet } from './span';

/** `subject` is the first server that the caption names, which its later sentences call "it". */
export interface Context {
  readonly now: Moment;
  readonly subject: number;
  /** The caption's first word. A sentence about an entry begins with its value. */
  readonly value: string;
  readonly isPlaying: boolean;
}

/** A label, a part of another sentence, or a rule of Raft that says nothing about this moment. */
export const GENERAL = 'general';

export type Conditions<Texts> = Texts extends string
  ? typeof GENERAL | ((context: Context) => boolean)
  : Texts extends (...values: infer Values) => string
    ? typeof GENERAL | ((context: Context, ...values: Values) => boolean)
    : { readonly [Key in keyof Texts]: Conditions<Texts[Key]> };

const idsIn = (names: string): number[] => [...names.matchAll(/S(\d+)/g)].map(([, id]) => Number(id));
function valuesIn(list: string): string[] {
  const [, first = 0, last = 0] = /^Entries (\d+) (?:and|to) (\d+)$/.exec(list)?.map(Number) ?? [];
  if (first > 0) return Array.from({ length: last - first + 1 }, (_, at) => `Entry ${first + at}`);
  return list.split(/, | and /).filter((it) => it !== 'more');
}

/** A guarantee of Raft needs all rules, and honest disks. */
const isSound = ({ now }: Context): boolean => !now.hasRuleOff && !now.everyState.some(({ disk }) => disk.lies);

/** The running candidates, grouped by term. */
function races({ servers }: Moment): ServerState[][] {
  const candidates = servers.filter(({ up, role }) => up && role === 'candidate');
  return candidates.map(({ current_term }) => candidates.filter((rival) => rival.current_term === current_term));
}

/** The servers that granted their vote during a leader's election, with itself. */
function electors(now: Moment, id: number): ServerState[] {
  const start = now.decided('became_candidate', id).at(-1)?.number ?? 0;
  const grants = now.decided('vote_granted').filter(({ candidate, number }) => candidate === id && number > start);
  return now.servers.filter((voter) => voter.id === id || grants.some(({ server }) => server === voter.id));
}

const isNewest = (now: Moment, id: number): boolean =>
  now.leads(id) && now.leaders.every((other) => other.id === id || other.current_term < now.server(id).current_term);

const leadsTerm = ({ now }: Context, id: number, term: number): boolean =>
  now.leads(id) && now.server(id).current_term === term;

/** Whether the subject won this long after an event. */
function wonAfter({ now, subject }: Context, ms: number, event: { time_us: number } | undefined): boolean {
  const win = now.decided('became_leader', subject).at(-1);
  return !!win && !!event && Math.abs((win.time_us - event.time_us) / 1_000 - ms) <= 0.5;
}

const took = (it: Context, ms: number): boolean =>
  wonAfter(it, ms, it.now.decided('became_candidate', it.subject).at(-1));

const steppedDownFor =
  (cause: string) =>
  ({ now, subject }: Context): boolean =>
    now.decided('became_follower', subject).findLast(({ from }) => from === 'leader')?.reason.because === cause;

const votesForItself = ({ now, subject }: Context): boolean => now.votersOf(subject).includes(subject);

/** Exactly `have` of these servers are the subject's voters, and it needs more. */
const fallsShort = ({ now, subject }: Context, servers: ServerState[], have: number, needed: number): boolean =>
  servers.filter(({ id }) => now.votersOf(subject).includes(id)).length === have &&
  have < needed &&
  needed === now.server(subject).votes.needed;

const awaits = (now: Moment, id: number, value: string): boolean =>
  now.leads(id) &&
  now.server(id).log.some((entry) => isNamed(entry, value) && entry.index > now.server(id).commit_index);

const committedAs = (now: Moment, value: string): EntryState[] =>
  now.entries(value).filter(({ isCommitted }) => isCommitted);

/** The commits that a leader made by counting the confirmations of this index. */
const commitsUpTo = (now: Moment, index: number) =>
  now
    .decided('committed')
    .flatMap(({ reason, ...commit }) =>
      reason.because === 'quorum_holds' && commit.to === index ? { ...commit, ...reason.holders } : [],
    );

/** `quorum` has one number, or those of the old and the new voters. */
const needs = ({ old, voters }: Tally, quorum: string): boolean =>
  quorum.match(/\d+/g)?.join() === (old ? [old.needed, voters.needed] : [voters.needed]).join();

const majorityOf = (voters: readonly unknown[]): number => Math.floor(voters.length / 2) + 1;

const newestLeader = (now: Moment): ServerState | undefined =>
  now.leaders.toSorted((a, b) => b.current_term - a.current_term)[0];

/** The members according to the newest leader. */
const membersAt = (now: Moment): Partial<NonNullable<ServerState['configuration']>> =>
  newestLeader(now)?.configuration ?? {};

const isChanging = ({ log, commit_index }: ServerState): boolean =>
  log.some(({ configuration, index }) => configuration && index > commit_index);

const isLearner = ({ now }: Context, id: number): boolean => !!membersAt(now).learners?.includes(id);

/** Whether a majority confirmed the entry at an index to the leader of that entry's term. */
const isOfOwnTerm = (now: Moment, index: number, id: number, term: number): boolean =>
  now.entries(`Entry ${index}`).some((entry) => entry.isCommitted && entry.term === term) &&
  commitsUpTo(now, index).some(({ server, number, voters }) => {
    const then = now.history.states.findLast((it) => it.server.id === id && it.eventCount < number)?.server;
    return server === id && voters.have >= voters.needed && then?.current_term === term;
  });

/** An entry is lost once no log has it, or a committed entry leaves no place for it (P§5.3). */
function lostEntries(now: Moment): EntryState[] {
  const all = now.entries();
  const isDisplaced = (entry: EntryState): boolean =>
    all.some(
      (other) =>
        other.isCommitted && (other.index === entry.index || (other.index < entry.index && other.term > entry.term)),
    );
  return all.filter(
    (entry) => !entry.isCommitted && (isDisplaced(entry) || !now.servers.some((server) => has(server, entry))),
  );
}

/** A value that a client has repeated, and that is committed in another entry, is not lost. */
const isLost = (now: Moment, name: string): boolean =>
  lostEntries(now).some((entry) => isNamed(entry, name)) &&
  (name.startsWith('Entry') || committedAs(now, name).length === 0);

const isLostAndKept = ({ now }: Context, lost: string, kept: string): boolean =>
  isLost(now, lost) && committedAs(now, kept).length > 0;

/** For each server that is awake, those awake that it exchanges messages with. */
const circles = (now: Moment): { id: number; peers: ServerState[] }[] =>
  now.servers
    .filter(({ up, paused }) => up && !paused)
    .map(({ id }) => ({ id, peers: now.answering(id).filter(({ paused }) => !paused) }));

const hasMajority = ({ now }: Context): boolean => circles(now).some(({ id, peers }) => now.isMajority(id, peers));

/** A server needs a majority in its reach. Those with a newer log neither vote for it nor follow it. */
function lacksMajority({ now }: Context): boolean {
  const rank = ({ log, snapshot }: ServerState): number => {
    const { term = 0, index = 0 } = log.at(-1) ?? snapshot ?? {};
    return term * 1e6 + index;
  };
  return !circles(now).some(({ id, peers }) => {
    const willing = peers.filter((peer) => rank(peer) <= rank(now.server(id)));
    return (now.leads(id) || now.votersOf(id).includes(id)) && now.isMajority(id, willing);
  });
}

/** Whether a server in joint consensus exchanges messages with one majority, but not with the other. */
function lacksOnly(now: Moment, id: number, lacksOld: boolean): boolean {
  const { voters = [], old_voters } = now.server(id).configuration ?? {};
  const reaches = (ids: number[]): boolean =>
    now.answering(id).filter((peer) => ids.includes(peer.id)).length >= majorityOf(ids);
  return !!old_voters && reaches(voters) === lacksOld && reaches(old_voters) !== lacksOld;
}

const lacksOneMajority = (it: Context, lacksOld: boolean): boolean =>
  lacksMajority(it) && it.now.servers.some(({ id, up }) => up && lacksOnly(it.now, id, lacksOld));

/** The voters according to the newest leader, or else to the subject. There are none during joint consensus. */
function plainVoters({ now, subject }: Context): number[] {
  const { voters = [], old_voters } = (newestLeader(now) ?? now.server(subject)).configuration ?? {};
  return old_voters ? [] : voters;
}

/** Whether a majority of a server's voters has reached a term. In joint consensus, either majority blocks a commit. */
function isOutvoted(now: Moment, id: number, term: number): boolean {
  const { voters = [], old_voters } = now.server(id).configuration ?? {};
  return [voters, old_voters ?? voters].some(
    (ids) => now.servers.filter((it) => ids.includes(it.id) && it.current_term >= term).length >= majorityOf(ids),
  );
}

const cutLinks = ({ state }: Moment): number =>
  new Set(state.links_cut.map(({ from, to }) => [from, to].sort().join())).size;

const hasRefused = (now: Moment, id: number): boolean =>
  now.past.some((it, at, all) => {
    if (it.kind === 'input_refused') return it.input.kind === 'propose' && it.input.server === id;
    if (it.kind !== 'client_retries' || it.why !== 'not_leader') return false;
    const attempts = all
      .slice(0, at)
      .filter((other) => other.kind === 'client_requested' || other.kind === 'client_retries');
    return attempts.findLast(({ client }) => client === it.client)?.server === id;
  });

export const CONDITIONS: Conditions<typeof CAPTIONS> = {
  why: GENERAL,
  back: GENERAL,
  entry: GENERAL,
  ruleOff: (it) => !isSound(it),
  tooFast: { text: ({ isPlaying }) => isPlaying, detail: GENERAL },
  noLeader: { text: ({ now }) => now.leaders.length === 0, detail: GENERAL, why: GENERAL },
  leads: {
    text: leadsTerm,
    detail: ({ now, subject }) => now.leads(subject) && !now.server(subject).paused,
    why: GENERAL,
  },
  candidate: {
    text: ({ now }, id) => races(now).flat().includes(now.server(id)),
    detail: ({ now }, needed, term) =>
      races(now).some((rivals) =>
        rivals.every((it) => it.current_term === term && it.votes.needed === needed && !it.configuration?.old_voters),
      ),
    joint: ({ now }) =>
      races(now)
        .flat()
        .some(({ configuration }) => configuration?.old_voters),
    why: GENERAL,
  },
  cannotWin: {
    text: ({ now }, id) =>
      !now.isMajority(id, now.answering(id)) && !now.winnersOf(now.server(id).current_term).includes(id),
    detail: (it, have, needed) => votesForItself(it) && fallsShort(it, it.now.reachedBy(it.subject), have, needed),
    answers: (it, have, needed) => votesForItself(it) && fallsShort(it, it.now.answering(it.subject), have, needed),
    outside: (it, have, needed) => !votesForItself(it) && fallsShort(it, it.now.answering(it.subject), have, needed),
  },
  rivals: {
    text: ({ now }, names) =>
      races(now).some(
        (rivals) => rivals.length >= parseInt(names) || each(idsIn(names), (id) => rivals.includes(now.server(id))),
      ),
    many: GENERAL,
    unlike: ({ now }) =>
      races(now).some((rivals) => new Set(rivals.map(({ configuration }) => JSON.stringify(configuration))).size > 1),
  },
  splitVote: {
    text: ({ now }, candidates, needed) =>
      races(now).some(
        (rivals) =>
          rivals.length === candidates &&
          rivals.every((it) => it.votes.needed === needed && now.winnersOf(it.current_term).length === 0),
      ),
    detail: GENERAL,
    why: GENERAL,
  },
  elected: {
    text: ({ now }, id, needed) =>
      isNewest(now, id) && electors(now, id).length >= needed && needed === majorityOf(now.votersOf(id)),
    joint: ({ now }, id) =>
      isNewest(now, id) &&
      now.everyState.some(
        (then) =>
          then.id === id && then.current_term === now.server(id).current_term && isQuorum(then, electors(now, id)),
      ),
    unproven: ({ now }, id) => isNewest(now, id),
    term: leadsTerm,
    took,
    afterCrash: (it, ms, crashed, sinceMs) =>
      took(it, ms) &&
      it.now.past.some((crash) => crash.kind === 'crashed' && crash.server === crashed && wonAfter(it, sinceMs, crash)),
    why: isSound,
  },
  twoLeaders: {
    text: ({ now }, id, old) => now.leaders.length === 2 && isNewest(now, id) && id !== old && now.leads(old),
    many: ({ now }, leaders, id) => now.leaders.length === leaders && isNewest(now, id),
    detail: ({ now }, old, term) => now.leads(old) && now.server(old).current_term < term && isOutvoted(now, old, term),
    why: ({ now }) => new Set(now.leaders.map(({ current_term }) => current_term)).size === now.leaders.length,
  },
  steppedDown: {
    text: ({ now }, id) => !now.leads(id) && now.decided('became_follower', id).some(({ from }) => from === 'leader'),
    removed: (it, id) => !it.now.leads(id) && steppedDownFor('removed')(it),
    noQuorum: (it, id) => !it.now.leads(id) && steppedDownFor('no_quorum')(it),
    newerTerm: (it, term) =>
      steppedDownFor('higher_term')(it) && it.now.decided('term_adopted', it.subject).some(({ to }) => to === term),
    why: {
      higher_term: steppedDownFor('higher_term'),
      no_quorum: steppedDownFor('no_quorum'),
      removed: steppedDownFor('removed'),
    },
  },
  sent: {
    text: ({ now }, id, value) => awaits(now, id, value),
    detail: GENERAL,
    oldLeader: ({ now, subject }, old, values) =>
      now.server(old).current_term < now.server(subject).current_term &&
      !now.isMajority(old, now.answering(old)) &&
      each(
        valuesIn(values),
        (value) =>
          awaits(now, old, value) &&
          now
            .entries(value)
            .some((entry) => !entry.isCommitted && has(now.server(old), entry) && !has(now.server(subject), entry)),
      ),
    why: GENERAL,
  },
  stuck: {
    text: ({ now }, id, value) => awaits(now, id, value) && !now.isMajority(id, now.answering(id)),
    reaches: (it, have, voters, needed) =>
      it.now.servers.length === voters && fallsShort(it, it.now.reachedBy(it.subject), have, needed),
    answers: (it, have, voters, needed) =>
      it.now.servers.length === voters && fallsShort(it, it.now.answering(it.subject), have, needed),
    unanswered: ({ now }, id) => now.leads(id) && !now.isMajority(id, now.answering(id)),
    joint: ({ now }, id, lacksOld) => now.leads(id) && lacksOnly(now, id, lacksOld),
    cutOff: ({ now }, id) => now.leads(id) && !now.isMajority(id, now.reachedBy(id)),
  },
  committed: {
    text: ({ now }, value) =>
      committedAs(now, value).some(({ index }) =>
        commitsUpTo(now, index).some(({ voters }) => voters.have >= voters.needed),
      ),
    servers: GENERAL,
    joint: GENERAL,
    detail: (it, quorum) =>
      isSound(it) &&
      committedAs(it.now, it.value).some(({ index, term }) =>
        commitsUpTo(it.now, index).some(
          (commit) => needs(commit, quorum) && isOfOwnTerm(it.now, index, commit.server, term),
        ),
      ),
    along: ({ now }, value, index) =>
      committedAs(now, value).some(
        (entry) => entry.index < index && commitsUpTo(now, index).some(({ from }) => from < entry.index),
      ),
    alongDetail: ({ now }, index, id, term) => isOfOwnTerm(now, index, id, term),
    unproven: ({ now }, id, value, count) =>
      now.decided('committed', id).some(({ from, to, reason }) => {
        const entries = now.entries(value).filter(({ index }) => from < index && index <= to);
        return entries.length > 0 && reason.because === 'quorum_holds' && reason.holders.voters.have === count;
      }),
    why: isSound,
  },
  withheld: {
    text: ({ now }, index) =>
      now
        .entries(`Entry ${index}`)
        .some((entry) => !entry.isCommitted && now.leaders.some(({ id }) => now.isMajority(id, now.holders(entry)))),
    detail: ({ now }, term, current) =>
      term < current &&
      now.leaders.some(
        (it) =>
          it.current_term === current && it.log.some((entry) => entry.term === term && entry.index > it.commit_index),
      ),
    why: GENERAL,
  },
  lost: {
    text: ({ now }, value) => isLost(now, value),
    kept: isLostAndKept,
    keptDetail: isLostAndKept,
    several: ({ now }, values, count) =>
      lostEntries(now).length >= count && valuesIn(values).every((value) => isLost(now, value)),
    severalKept: ({ now }, values) => each(valuesIn(values), (value) => committedAs(now, value).length > 0),
    uncommitted: ({ now }, count) => lostEntries(now).length >= count,
    entries: GENERAL,
    others: GENERAL,
    deleted: ({ now }, value, id) =>
      now
        .entries(value)
        .some((entry) => !has(now.server(id), entry) && now.everyState.some((old) => old.id === id && has(old, entry))),
    detail: ({ now }) => now.decided('entries_removed').some(({ first, leaders_term }) => leaders_term !== first.term),
    why: isSound,
  },
  snapshot: {
    taken: ({ now }, id, index) =>
      now.server(id).snapshot?.index === index &&
      now.decided('log_compacted', id).some(({ last_included }) => last_included.index === index),
    takenDetail: GENERAL,
    installed: ({ now }, id, leader) => now.decided('snapshot_installed', id).at(-1)?.leader === leader,
    installedDetail: ({ now, subject }, index) => now.server(subject).snapshot?.index === index,
    why: GENERAL,
  },
  members: {
    outside: (it, id) => !isLearner(it, id) && it.now.servers.every((other) => !it.now.votersOf(other.id).includes(id)),
    outsideDetail: GENERAL,
    changing: (it, id, count) => it.now.leads(id) && isChanging(it.now.server(id)) && plainVoters(it).length === count,
    changed: (it, count) => {
      const { now } = it;
      const leader = newestLeader(now);
      const isCommitted = now.entries().some((entry) => entry.configuration && entry.isCommitted);
      return !!leader && !isChanging(leader) && isCommitted && plainVoters(it).length === count;
    },
    joint: ({ now }) => !!membersAt(now).old_voters,
    learns: isLearner,
    waits: (it, id) =>
      isLearner(it, id) && !it.now.answering(newestLeader(it.now)?.id ?? id).some((other) => other.id === id),
    dropped: (it, id) => {
      const leader = newestLeader(it.now);
      const elected = it.now.decided('became_leader').at(-1)?.number ?? 0;
      const wasAskedBefore = (it.now.decided('catch_up_started').at(-1)?.number ?? Infinity) < elected;
      return isLearner(it, id) && wasAskedBefore && leader?.awaited_learners.length === 0;
    },
    gaveUp: ({ now }, leader) => now.leads(leader) && now.server(leader).awaited_learners.length === 0,
    askAgain: GENERAL,
    droppedWhy: GENERAL,
    promotionWhy: GENERAL,
    unreachable: ({ now, subject }, leader) =>
      now.leads(leader) && !now.answering(leader).some(({ id }) => id === subject),
    abandoned: (it, id) =>
      isLearner(it, id) && it.now.decided('catch_up_abandoned').some(({ learner }) => learner === id),
    voters: (it, count, needed) => plainVoters(it).length === count && needed === majorityOf(plainVoters(it)),
    named: (it, names, count, needed) => {
      const voters = plainVoters(it);
      return sameSet(idsIn(names), voters) && voters.length === count && needed === majorityOf(voters);
    },
    bothMajorities: ({ now }, old, needed) => {
      const { voters = [], old_voters } = membersAt(now);
      return !!old_voters && old === majorityOf(old_voters) && needed === majorityOf(voters);
    },
    why: GENERAL,
  },
  redirect: {
    text: ({ now }, id, leader) =>
      hasRefused(now, id) &&
      now.server(id).role === 'follower' &&
      now.server(id).leader === leader &&
      now.leads(leader),
    unknown: ({ now }, id) => hasRefused(now, id),
    detail: GENERAL,
    why: GENERAL,
  },
  crashed: {
    text: ({ now }, id) => !now.server(id).up,
    leader: ({ now }, id) =>
      !now.server(id).up && now.everyState.findLast((it) => it.id === id && it.up)?.role === 'leader',
    noHeartbeats: ({ now }) => now.leaders.length === 0,
    detail: hasMajority,
  },
  restarted: {
    text: ({ now }, id) => now.server(id).up && now.past.some((it) => it.kind === 'restarted' && it.server === id),
    detail: GENERAL,
    why: isSound,
  },
  network: {
    split: ({ now }, names) => now.parts().length === 2 && now.parts().some((part) => sameSet(part, idsIn(names))),
    parts: ({ now }, parts) => now.parts().length === parts,
    detail: isSound,
    link: ({ now }, a, b) => now.isCut(a, b) && now.isCut(b, a),
    links: ({ now }, count) => cutLinks(now) === count,
    oneWayLink: ({ now }, from, to) => now.isCut(from, to) && !now.isCut(to, from),
    oneWayLinks: ({ now }, count) =>
      cutLinks(now) === count && now.state.links_cut.every(({ from, to }) => !now.isCut(to, from)),
    connected: ({ now }, id) => now.leads(id) && now.isMajority(id, now.answering(id)),
    lossy: ({ now }, percent, isOneWay) =>
      now.state.walls.some(({ loss_ppm, stops }) => loss_ppm === percent * 10_000 && isOneWay === (stops !== 'both')),
    lossyDetail: GENERAL,
    lossyWhy: GENERAL,
    healed: ({ now }) => cutLinks(now) === 0 && now.state.walls.length === 0,
    healedDetail: ({ now }) => cutLinks(now) === 0,
    healedWhy: GENERAL,
  },
  allDown: { text: ({ now }) => !now.servers.some(({ up }) => up), detail: GENERAL, why: GENERAL },
  noMajority: {
    text: ({ now }, have) =>
      have < majorityOf(now.servers) && have === Math.max(...circles(now).map(({ peers }) => peers.length)),
    needed: ({ now }, needed) => needed === majorityOf(now.servers),
    voters: lacksMajority,
    lacksOld: (it) => lacksOneMajority(it, true),
    lacksNew: (it) => lacksOneMajority(it, false),
    detail: lacksMajority,
    why: GENERAL,
  },
  violated: {
    text: ({ now }, property) =>
      now.past.some((it) => it.kind === 'violated') && propertyName(now.state.violation?.property ?? '') === property,
    detail: ({ now }) => now.state.time_ms === now.state.violation?.time_ms,
  },
};
