/** Turns events into captions. Each is checked against the current state, and is undefined once it is out of date. */

import { propertyName } from '../../engine/properties';
import { CAPTIONS } from '../../i18n/en/captions';
import { because, type DecisionOf, type EntryId, type Fields, n, rounded, tally } from '../../i18n/event-fields';
import { majorityOf } from '../../i18n/majority';
import { serverNames, WORDS } from '../../i18n/format';
import { harmText } from '../../i18n/harm-text';
import type { ServerItem } from '../../stage/scene';
import { cutLinksText, cutOffText, leaderLinksText, lossyWallText, tooFewVotersText } from './connectivity';
import { removed } from './losses';
import {
  catchUpAbandoned,
  membersAppended,
  membersCommitted,
  promotionDropped,
  promotionWaits,
  serverAppeared,
  votersText,
} from './members';
import { type KeyEvent, sameOperation, USER_CLIENT } from './recent-events';
import type { Situation } from './situation';
import { snapshotInstalled, snapshotTaken } from './snapshots';
import { guarantee, SEARCHED_ENTRIES_MAX, valueList, valueText } from './wording';

export interface Caption {
  readonly text: string;
  readonly detail?: string;
  readonly why?: string;
  readonly event?: KeyEvent;
  /** Reports something that is under way, and ends with it. */
  readonly opening?: boolean;
  /** The candidates that it names. */
  readonly candidates?: readonly number[];
  /** The silent learner that it names. */
  readonly learner?: number;
}

const NAMED_SERVERS_MAX = 4;

/** A state that matters more than any event: harm, a violation, or the lack of a majority. */
export function blockingCaption(now: Situation): Caption | undefined {
  const { harm, playsOn } = now.simulation;
  if (harm) return { text: harmText(harm) };
  const violation = !playsOn && now.simulation.look().violated && now.simulation.standing().violation;
  if (violation) return { ...CAPTIONS.violated, text: CAPTIONS.violated.text(propertyName(violation.property)) };
  if (now.servers.every(({ up }) => !up)) return CAPTIONS.allDown;
  // The engine's search tries every server, which is too slow to repeat in each frame of a large, healthy cluster.
  if (now.leaderHasMajority) return undefined;
  const { voters, old } = now.simulation.connectedVoters() ?? { voters: { have: 0, needed: 1 } };
  if (voters.have >= voters.needed && (!old || old.have >= old.needed)) return undefined;
  const words = CAPTIONS.noMajority;
  const parts = now.parts().length;
  const countsServers = now.servers.every((server) => !server.up || now.allVoteFor(server));
  const hasCount = countsServers && voters.have > 1;
  const lead = parts > 1 ? CAPTIONS.network.parts(parts) : hasCount && words.needed(voters.needed);
  return {
    text: hasCount ? words.text(voters.have) : tooFewVotersText(now),
    detail: lead ? `${lead}${WORDS.sign.gap}${words.detail}` : words.detail,
    why: words.why,
  };
}

/** The caption for a moment without a recent event. */
export function stateCaption(now: Situation): Caption {
  const [leader, old] = now.leaders;
  if (leader && old) {
    const words = CAPTIONS.twoLeaders;
    const text = now.leaders.length > 2 ? words.many(now.leaders.length, leader.id) : words.text(leader.id, old.id);
    const why = leader.term > old.term ? words.why : CAPTIONS.ruleOff;
    return { text, detail: guarantee(now, words.detail(old.id, leader.term)), why };
  }
  if (!leader) return CAPTIONS.noLeader;
  if (now.isCutOff(leader))
    return {
      text: cutOffText(now, leader),
      detail: guarantee(now, CAPTIONS.network.detail),
      why: CAPTIONS.noMajority.why,
    };
  const waits = promotionWaits(now);
  if (waits) return waits;
  return {
    text: CAPTIONS.leads.text(leader.id, leader.term),
    detail: leader.paused ? '' : CAPTIONS.leads.detail,
    why: CAPTIONS.leads.why,
  };
}

/** The running candidates of a term. */
const candidatesOf = (now: Situation, term: number): ServerItem[] =>
  now.servers.filter((rival) => rival.up && rival.role === 'candidate' && rival.term === term);

const namesOf = (servers: readonly ServerItem[]): string =>
  servers.length > NAMED_SERVERS_MAX ? CAPTIONS.rivals.many(servers.length) : serverNames(servers.map(({ id }) => id));

/** Whether a server that can still answer has a vote request of this term coming, or a candidate a vote. */
function isVoting(now: Situation, term: number): boolean {
  // A request or a vote leaves only after it is saved.
  if (now.servers.some((server) => server.term === term && server.saving > 0)) return true;
  const { items, count } = now.scene.messages;
  return items.slice(0, count).some((message) => {
    const inFlight = message.state === 0 && !message.held && now.scene.server(message.to)?.up;
    // With a rule disabled, even a refusal may count as a vote.
    const mayGiveVote = !message.reply || message.verdict === 1 || !now.sound;
    return inFlight && message.kind === 'vote' && message.term === term && mayGiveVote;
  });
}

/** The latest leader, if it has crashed while it led, and is still down. */
function crashedLeader(event: KeyEvent, now: Situation): number | undefined {
  const previous = now.before(event, ({ kind }) => kind === 'became_leader');
  if (!previous || now.scene.server(previous.server)?.up) return undefined;
  const later = now.events.filter(({ number, server }) => number > previous.number && server === previous.server);
  const hadStopped = later.some(({ kind }) => kind === 'became_follower' || kind === 'restarted');
  return hadStopped ? undefined : previous.server;
}

function candidate(event: KeyEvent, now: Situation, server: ServerItem): Caption | undefined {
  const { id, term, votesNeeded } = server;
  if (!server.up || server.role !== 'candidate' || term !== event.fields['term']) return undefined;
  const votesInReach = (rival: ServerItem): number => {
    const peers = now.peers(rival);
    return now.servers.filter((voter) =>
      voter.term === term && voter.votedFor > 0
        ? voter.votedFor === rival.id
        : voter.term > term || peers.includes(voter),
    ).length;
  };
  if (now.hasTooFewPeers(server) && votesInReach(server) < votesNeeded) {
    const ownVoters = now.votersOf(server);
    const voters = now.peers(server).filter((peer) => ownVoters.includes(peer.id)).length;
    const { detail, answers, outside } = CAPTIONS.cannotWin;
    const countingItself = now.missesAnswers(server) ? answers : detail;
    return {
      text: CAPTIONS.cannotWin.text(id),
      detail: (ownVoters.includes(id) ? countingItself : outside)(voters, votesNeeded),
      why: CAPTIONS.noMajority.why,
    };
  }
  if (now.leaders.some((leader) => leader.term >= term)) return undefined;
  const rivals = candidatesOf(now, term);
  const words = CAPTIONS.candidate;
  const needs = server.oldNeeded > 0 ? words.joint : words.detail(votesNeeded, term);
  if (rivals.length > 1) {
    // During a change of members, rivals can need different numbers of votes, and the sentence names one.
    const fallsShort = (rival: ServerItem): boolean =>
      rival.votesNeeded === votesNeeded && votesInReach(rival) < votesNeeded;
    if (!isVoting(now, term) && rivals.every(fallsShort))
      return { ...CAPTIONS.splitVote, text: CAPTIONS.splitVote.text(rivals.length, votesNeeded) };
    const crashed = crashedLeader(event, now);
    const needAlike = rivals.every(
      (rival) => rival.votesNeeded === votesNeeded && rival.oldNeeded === server.oldNeeded,
    );
    const details = [crashed && CAPTIONS.crashed.leader(crashed), needAlike ? needs : CAPTIONS.rivals.unlike];
    return {
      text: CAPTIONS.rivals.text(namesOf(rivals)),
      detail: details.filter(Boolean).join(WORDS.sign.gap),
      why: CAPTIONS.splitVote.why,
      opening: true,
      candidates: rivals.map((rival) => rival.id),
    };
  }
  return { text: words.text(id), detail: needs, why: words.why, opening: true, candidates: [id] };
}

/** The size of the event's quorum, if it is a plain majority of the current cluster. */
function plainQuorum(counted: unknown, now: Situation): number | undefined {
  const { voters, old } = tally(counted);
  return now.allVote && !old && voters.needed === majorityOf(now.scene.voters) ? voters.needed : undefined;
}

function elected(event: KeyEvent, now: Situation, server: ServerItem): Caption | undefined {
  const { id, term } = server;
  if (now.leaders[0] !== server || term !== event.fields['term']) return undefined;
  if (now.leaders.length > 1) return stateCaption(now);
  const words = CAPTIONS.elected;
  // More servers may have voted than the winner has counted, so the sentence names only the quorum.
  const votes = plainQuorum(event.fields['votes'], now);
  const start = now.before(event, (earlier) => earlier.kind === 'became_candidate' && earlier.server === id);
  const previous = now.before(event, ({ kind }) => kind === 'became_leader');
  const crash =
    previous &&
    now.before(
      event,
      (earlier) => earlier.kind === 'crashed' && earlier.server === previous.server && earlier.number > previous.number,
    );
  const msSince = ({ timeUs }: KeyEvent): number => rounded(event.timeUs - timeUs);
  const duration = start
    ? [crash ? words.afterCrash(msSince(start), crash.server, msSince(crash)) : words.took(msSince(start))]
    : [];
  // Without a rule, a candidate may count votes that it has not got.
  const electors = now.servers.filter((voter) => voter.term === term && voter.votedFor === id);
  const withoutCount = now.sound ? words.joint(id) : words.unproven(id);
  return {
    text: votes && (now.sound || electors.length >= votes) ? words.text(id, votes) : withoutCount,
    detail: [words.term(id, term), ...duration].join(WORDS.sign.gap),
    why: guarantee(now, words.why),
  };
}

function steppedDown({ fields }: KeyEvent, now: Situation, server: ServerItem): Caption | undefined {
  const words = CAPTIONS.steppedDown;
  if (server.role === 'leader') return undefined;
  const cause = because(fields).because;
  if (cause === 'no_quorum') return { text: words.noQuorum(server.id), why: words.why.no_quorum };
  if (cause === 'removed') {
    // A leader of a later term may have changed the voters again.
    const knowsVoters =
      server.up && now.leaders.length === 0 && now.servers.every(({ term }) => term <= n(fields['term']));
    const detail = knowsVoters ? votersText(now.votersOf(server)) : '';
    return { text: words.removed(server.id), detail, why: words.why.removed };
  }
  return {
    text: words.text(server.id),
    detail: cause === 'higher_term' ? words.newerTerm(n(fields['term'])) : '',
    why: words.why.higher_term,
  };
}

/** Names the values of a cut-off old leader that `leader` lacks. By Leader Completeness, the old one cannot commit them. */
function oldLeaderText(now: Situation, leader: ServerItem): string | undefined {
  const old = now.leaders.find((other) => other.term < leader.term && now.isCutOff(other));
  if (!old || !now.sound) return undefined;
  const known = Math.max(old.commitIndex, leader.snapshotIndex);
  const values = now.simulation
    .entries(old.id, known + 1, SEARCHED_ENTRIES_MAX)
    .filter(({ index, term }) => now.entry(leader.id, index)?.term !== term)
    .flatMap(({ command }) => (command ? valueText(command) : []));
  return values.length > 0 ? CAPTIONS.sent.oldLeader(old.id, valueList(values)) : undefined;
}

function appended({ fields }: KeyEvent, now: Situation, server: ServerItem): Caption | undefined {
  const { index, term } = fields['first'] as EntryId;
  if (!now.leaders.includes(server) || server.term !== term || server.commitIndex >= index || now.servers.length === 1)
    return undefined;
  const value = valueText(now.entry(server.id, index)?.command ?? '');
  if (!value) return undefined;
  if (now.isCutOff(server))
    return {
      text: CAPTIONS.stuck.text(server.id, value),
      detail: now.allVoteFor(server)
        ? CAPTIONS.stuck[now.missesAnswers(server) ? 'answers' : 'reaches'](
            now.peers(server).length,
            now.servers.length,
            server.votesNeeded,
          )
        : cutOffText(now, server),
      why: CAPTIONS.noMajority.why,
    };
  const words = CAPTIONS.sent;
  const detail = oldLeaderText(now, server) ?? words.detail;
  return { text: words.text(server.id, value), detail, why: words.why, opening: true };
}

function committed(event: KeyEvent, now: Situation, server: ServerItem): Caption | undefined {
  const { fields } = event;
  const [from, to] = [n(fields['from']), n(fields['to'])];
  if (!now.sound && server.commitIndex < to) return undefined;
  // A new leader's no-op has no caption, but the value that is committed with it has.
  const index = now.entry(server.id, to)?.command ? to : to - 1;
  const command = now.entry(server.id, index)?.command;
  if (!command || index <= from) return undefined;
  // The previous leader may have committed it without telling this one.
  if (now.sound && now.before(event, (earlier) => earlier.kind === 'committed' && n(earlier.fields['to']) >= index))
    return undefined;
  const words = CAPTIONS.committed;
  const value = valueText(command);
  // The leader's count at the commit. More copies may exist, but they did not commit it.
  const { voters, old } = tally(because(fields as DecisionOf<'committed'>).holders);
  if (!now.sound)
    return { text: words.unproven(server.id, value, voters.have), detail: CAPTIONS.ruleOff, why: CAPTIONS.ruleOff };
  const term = now.entry(server.id, to)?.term ?? 0;
  const quorum = old ? words.joint(old.needed, voters.needed) : words.servers(voters.needed);
  return index === to
    ? { text: words.text(value), detail: words.detail(quorum), why: words.why }
    : { text: words.along(value, to), detail: words.alongDetail(to, server.id, term), why: words.why };
}

function withheld({ fields }: KeyEvent, now: Situation, server: ServerItem): Caption | undefined {
  const { index, term } = fields['entry'] as EntryId;
  if (
    now.leaders[0] !== server ||
    server.term !== fields['current_term'] ||
    now.servers.some(({ commitIndex }) => commitIndex >= index)
  )
    return undefined;
  // An earlier leader may have committed it without telling anyone.
  if (now.events.some((event) => event.kind === 'committed' && n(event.fields['to']) >= index)) return undefined;
  const words = CAPTIONS.withheld;
  return { text: words.text(index), detail: words.detail(term, server.term), why: words.why };
}

function redirect(now: Situation, asked: number, next: number): Caption {
  const words = CAPTIONS.redirect;
  const follower = now.scene.server(asked);
  const namesLeader =
    follower?.up && follower.role === 'follower' && follower.leader === next && now.leaders[0]?.id === next;
  return { text: namesLeader ? words.text(asked, next) : words.unknown(asked), detail: words.detail, why: words.why };
}

function retried(event: KeyEvent, now: Situation): Caption | undefined {
  if (event.fields['client'] !== USER_CLIENT || event.fields['why'] !== 'not_leader' || now.leaders.length === 0)
    return undefined;
  const attempt = now.before(event, (earlier) => sameOperation(earlier, event));
  return attempt && redirect(now, attempt.server, event.server);
}

function refused({ fields }: KeyEvent, now: Situation): Caption | undefined {
  const input = fields['input'] as Fields;
  const why = (fields['refusal'] as Fields | undefined)?.['why'] as Fields | undefined;
  return input['kind'] === 'propose' && why?.['kind'] === 'not_leader'
    ? redirect(now, n(input['server']), n(why['leader']))
    : undefined;
}

function crashed(event: KeyEvent, now: Situation, { id, up }: ServerItem): Caption | undefined {
  if (up) return undefined;
  const words = CAPTIONS.crashed;
  const change = now.before(
    event,
    ({ kind, server }) =>
      kind === 'became_leader' || (server === id && (kind === 'became_follower' || kind === 'restarted')),
  );
  const led = change
    ? change.kind === 'became_leader' && change.server === id
    : now.servers.some(({ leader }) => leader === id);
  // The successor's crown is on the stage, so the caption moves on to its election.
  if (led && now.events.some(({ kind, number }) => kind === 'became_leader' && number > event.number)) return undefined;
  if (led && now.leaders.length === 0) {
    const rivals = candidatesOf(now, Math.max(...now.servers.map(({ term }) => term)));
    const detail = rivals.length > 1 ? CAPTIONS.rivals.text(namesOf(rivals)) : words.noHeartbeats;
    return { text: words.leader(id), detail, why: CAPTIONS.noLeader.why };
  }
  const waits = promotionWaits(now);
  if (waits?.learner === id) return { ...waits, text: words.text(id), detail: waits.text };
  // With cut links, a running majority can still be stuck behind a leader that it hears but cannot answer.
  const detail = now.cuts().length > 0 ? leaderLinksText(now) : words.detail;
  return { text: words.text(id), detail, why: CAPTIONS.noMajority.why };
}

function restarted(_event: KeyEvent, now: Situation, { id, up }: ServerItem): Caption | undefined {
  const words = CAPTIONS.restarted;
  return up ? { text: words.text(id), detail: words.detail, why: guarantee(now, words.why) } : undefined;
}

function network(event: KeyEvent, now: Situation): Caption | undefined {
  if (now.events.some(({ kind, number }) => kind === 'network' && number > event.number)) return undefined;
  const words = CAPTIONS.network;
  const { why } = CAPTIONS.noMajority;
  const parts = now.parts();
  const [smallest = []] = parts;
  if (parts.length > 1) {
    const [leader] = now.leaders;
    const text =
      parts.length === 2 && smallest.length <= NAMED_SERVERS_MAX
        ? words.split(serverNames(smallest), smallest.length)
        : words.parts(parts.length);
    return {
      text,
      detail: leader && now.isCutOff(leader) ? cutOffText(now, leader) : guarantee(now, words.detail),
      why,
    };
  }
  const cut = cutLinksText(now);
  if (cut) return { text: cut, detail: leaderLinksText(now), why };
  const lossy = lossyWallText(now);
  if (lossy) return { text: lossy, detail: words.lossyDetail, why: words.lossyWhy };
  const repaired =
    ['heal', 'uncut', 'remove_wall'].includes(String(event.fields['kind'])) && now.scene.walls.count === 0;
  return repaired ? { text: words.healed, detail: words.healedDetail, why: words.healedWhy } : undefined;
}

const OF_SERVER: Readonly<Record<string, typeof candidate>> = {
  became_candidate: candidate,
  became_leader: elected,
  became_follower: steppedDown,
  entries_appended: (...args) => appended(...args) ?? membersAppended(...args),
  entries_removed: removed,
  commit_withheld: withheld,
  client_retries: retried,
  committed: (...args) => membersCommitted(...args) ?? promotionDropped(...args) ?? committed(...args),
  server_appeared: serverAppeared,
  catch_up_started: (_event, now) => promotionWaits(now),
  catch_up_abandoned: catchUpAbandoned,
  log_compacted: snapshotTaken,
  snapshot_installed: snapshotInstalled,
  crashed,
  restarted,
};
const OF_CLUSTER: Readonly<Record<string, typeof network>> = { network, input_refused: refused };

export function eventCaption(event: KeyEvent, now: Situation): Caption | undefined {
  const server = now.scene.server(event.server);
  const caption = server ? OF_SERVER[event.kind]?.(event, now, server) : OF_CLUSTER[event.kind]?.(event, now);
  return caption && { ...caption, event };
}
