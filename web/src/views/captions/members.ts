/** The captions of a change of members. Each describes the configuration that the newest leader uses now. */

import { CAPTIONS } from '../../i18n/en/captions';
import { type EntryId, n } from '../../i18n/event-fields';
import { serverNames } from '../../i18n/format';
import { majorityOf } from '../../i18n/majority';
import type { Members } from '../../raft-playground';
import type { ServerItem } from '../../stage/scene';
import { cutOffText } from './connectivity';
import type { KeyEvent } from './recent-events';
import type { Caption } from './sentences';
import type { Situation } from './situation';

/** A change is out of date once the log has grown by this many entries. */
const LATER_ENTRIES_MAX = 16;
const NAMED_VOTERS_MAX = 7;
/** After one of these events, an earlier promotion has failed or is replaced. */
const ENDS_OF_CATCH_UP = new Set(['catch_up_abandoned', 'set_members']);

/** Names the voters, or counts them if they are many. */
export function votersText(voters: readonly number[]): string {
  const words = CAPTIONS.members;
  const count = voters.length;
  const needed = majorityOf(count);
  return count > NAMED_VOTERS_MAX ? words.voters(count, needed) : words.named(serverNames(voters), count, needed);
}

/** The configuration of the newest leader, if it comes from an entry between these indexes. */
function membersSetIn(first: number, last: number, now: Situation, leader: ServerItem): Members | undefined {
  if (now.leaders[0] !== leader) return undefined;
  const entries = now.simulation.entries(leader.id, first, LATER_ENTRIES_MAX);
  const latest = entries.filter(({ configuration }) => configuration).pop();
  if (!latest || latest.index > last || entries.length === LATER_ENTRIES_MAX) return undefined;
  // With a rule disabled, a server may use another configuration than its latest.
  const used = now.simulation.server(leader.id)?.configuration;
  return used && JSON.stringify(used) === JSON.stringify(latest.configuration) ? used : undefined;
}

const newestServer = (now: Situation): number =>
  now.events.filter(({ kind }) => kind === 'server_appeared').pop()?.server ?? 0;

/** Names one of these servers that is a learner, and that the leader cannot reach. */
function silentLearner(ids: readonly number[], now: Situation, leader: ServerItem): Caption | undefined {
  const peers = now.peers(leader);
  const learner = now.servers.find(
    (server) => server.membership === 'learner' && ids.includes(server.id) && !peers.includes(server),
  );
  if (!learner) return undefined;
  const { waits, unreachable, promotionWhy } = CAPTIONS.members;
  return { text: waits(learner.id), detail: unreachable(leader.id), why: promotionWhy, learner: learner.id };
}

/** Joint consensus and a new server that only learns matter more than the `usual` text. */
function membersCaption({ voters, old_voters, learners }: Members, usual: string, now: Situation): Caption {
  const words = CAPTIONS.members;
  const { why } = words;
  if (old_voters)
    return {
      text: words.joint,
      detail: words.bothMajorities(majorityOf(old_voters.length), majorityOf(voters.length)),
      why,
    };
  const newcomer = newestServer(now);
  const text = learners.includes(newcomer) ? words.learns(newcomer) : usual;
  return { text, detail: words.voters(voters.length, majorityOf(voters.length)), why };
}

export function membersAppended({ fields }: KeyEvent, now: Situation, leader: ServerItem): Caption | undefined {
  const { index, term } = fields['first'] as EntryId;
  const members = leader.term === term && leader.commitIndex < index && membersSetIn(index, index, now, leader);
  if (!members) return undefined;
  const silent = !members.old_voters && silentLearner([newestServer(now)], now, leader);
  if (silent) return silent;
  const caption = membersCaption(members, CAPTIONS.members.changing(leader.id, members.voters.length), now);
  return now.isCutOff(leader) ? { ...caption, detail: cutOffText(now, leader) } : { ...caption, opening: true };
}

export function membersCommitted(
  { fields, number }: KeyEvent,
  now: Situation,
  leader: ServerItem,
): Caption | undefined {
  // A new leader's commit index can lag. What its predecessor has committed is no news.
  const earlier = now.events.filter((event) => event.kind === 'committed' && event.number < number);
  const first = Math.max(n(fields['from']), ...earlier.map((event) => n(event.fields['to']))) + 1;
  const members = membersSetIn(first, Math.min(n(fields['to']), leader.commitIndex), now, leader);
  if (!members) return undefined;
  const silent = !members.old_voters && silentLearner([newestServer(now)], now, leader);
  if (silent) return silent;
  const caption = membersCaption(members, CAPTIONS.members.changed(members.voters.length), now);
  return members.old_voters ? caption : { ...caption, detail: votersText(members.voters) };
}

export function serverAppeared(event: KeyEvent, now: Situation, { id, membership }: ServerItem): Caption | undefined {
  const mayHaveJoined = now.events.some(({ kind, number }) => kind === 'set_members' && number > event.number);
  if (mayHaveJoined || membership !== 'none') return undefined;
  return { text: CAPTIONS.members.outside(id), detail: CAPTIONS.members.outsideDetail, why: CAPTIONS.members.why };
}

/** A promotion of a learner that the newest leader cannot reach. Others usually end within one round trip. */
export function promotionWaits(now: Situation): Caption | undefined {
  const [leader] = now.leaders;
  if (!leader || now.allVote) return undefined;
  return silentLearner(now.simulation.server(leader.id)?.awaited_learners ?? [], now, leader);
}

/** At a new leader's first commit: a promotion that was still waiting when its predecessor's term ended. */
export function promotionDropped(commit: KeyEvent, now: Situation, leader: ServerItem): Caption | undefined {
  if (now.leaders[0] !== leader || now.allVote) return undefined;
  const election = now.before(commit, ({ kind }) => kind === 'became_leader' || kind === 'committed');
  if (election?.kind !== 'became_leader') return undefined;
  const started = now.before(election, ({ kind }) => kind === 'catch_up_started' || kind === 'became_leader');
  if (started?.kind !== 'catch_up_started') return undefined;
  if (now.events.some(({ kind, number }) => ENDS_OF_CATCH_UP.has(kind) && number > started.number)) return undefined;
  const voters = (now.before(started, ({ kind }) => kind === 'set_members')?.fields['voters'] ?? []) as number[];
  const learner = voters.find((id) => now.scene.server(id)?.membership === 'learner');
  const words = CAPTIONS.members;
  return learner ? { text: words.dropped(learner), detail: words.askAgain, why: words.droppedWhy } : undefined;
}

export function catchUpAbandoned({ fields }: KeyEvent, now: Situation, leader: ServerItem): Caption | undefined {
  const learner = n(fields['learner']);
  if (now.leaders[0] !== leader || now.scene.server(learner)?.membership !== 'learner') return undefined;
  if (now.simulation.server(leader.id)?.awaited_learners.length) return undefined;
  const words = CAPTIONS.members;
  return { text: words.abandoned(learner), detail: words.gaveUp(leader.id), why: words.promotionWhy };
}
