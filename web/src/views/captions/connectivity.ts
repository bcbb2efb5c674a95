/** Sentences about a damaged network. They state which links work, and predict nothing. */

import { CAPTIONS } from '../../i18n/en/captions';
import type { ServerItem } from '../../stage/scene';
import type { Situation } from './situation';

/** The sentence for a leader that exchanges messages with no majority. */
export function cutOffText(now: Situation, leader: ServerItem): string {
  const missing = now.missingMajority(leader);
  if (missing) return CAPTIONS.stuck.joint(leader.id, missing === 'old');
  return now.missesAnswers(leader) ? CAPTIONS.stuck.unanswered(leader.id) : CAPTIONS.stuck.cutOff(leader.id);
}

/** The sentence for a cluster without a quorum. In joint consensus it names the missing majority, the leader's first. */
export function tooFewVotersText(now: Situation): string {
  const words = CAPTIONS.noMajority;
  for (const server of [...now.leaders, ...now.servers]) {
    const missing = server.up && now.missingMajority(server);
    if (missing) return missing === 'old' ? words.lacksOld : words.lacksNew;
  }
  return words.voters;
}

/** Whether the newest leader has a majority. Empty without a leader, or if counting servers cannot decide it. */
export function leaderLinksText(now: Situation): string {
  const [leader] = now.leaders;
  if (!leader) return '';
  if (now.isCutOff(leader)) return cutOffText(now, leader);
  return now.allVote ? CAPTIONS.network.connected(leader.id) : '';
}

/** Names a single cut link, and counts several. */
export function cutLinksText(now: Situation): string | undefined {
  const words = CAPTIONS.network;
  const cuts = now.cuts();
  const [first] = cuts;
  if (!first) return undefined;
  const links = new Set(cuts.map(({ from, to }) => `${Math.min(from, to)} ${Math.max(from, to)}`)).size;
  const isOneWay = links === cuts.length;
  if (links > 1) return isOneWay ? words.oneWayLinks(links) : words.links(links);
  return isOneWay ? words.oneWayLink(first.from, first.to) : words.link(first.from, first.to);
}

/** The sentence for a wall that stops only some messages. */
export function lossyWallText({ scene: { walls } }: Situation): string | undefined {
  const wall = walls.items.slice(0, walls.count).find(({ othersPermille }) => othersPermille > 0);
  return wall && CAPTIONS.network.lossy((1_000 - wall.othersPermille) / 10, wall.free !== 0);
}
