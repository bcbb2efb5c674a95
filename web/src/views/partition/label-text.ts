/** The words of a group's label. Every verdict in them is the engine's. */

import type { Group } from '../../engine-data';
import { PARTITION } from '../../i18n/en/partition';
import { serverNames } from '../../i18n/format';
import type { Scene } from '../../stage/scene';

const NAMED_SERVERS_MAX = 4;

export const namesOf = (servers: readonly number[]): string =>
  servers.length > NAMED_SERVERS_MAX ? PARTITION.servers(servers.length) : serverNames(servers);

/** A narration may be about an entry that a majority holds and cannot commit (P Fig. 8). Beside it, the title only counts. */
export function titleOf({ voters, old_voters: old, outlook }: Group, isNarrated = false): string {
  if (!voters) return PARTITION.noVoters;
  const count = old
    ? PARTITION.joint(old.have, old.of, voters.have, voters.of)
    : PARTITION.count(voters.have, voters.of);
  return PARTITION.outlooks[isNarrated && outlook === 'commits' ? 'majority' : outlook](count);
}

/** What explains the group's title. */
export function detailOf(group: Group, scene: Scene): string {
  const words = PARTITION.details;
  const members = group.servers.flatMap((id) => scene.server(id) ?? []);
  const stopped = members.filter(({ up, paused }) => !up || paused).length;
  const withoutVote = members.filter(({ membership }) => membership === 'learner' || membership === 'none').length;
  if (stopped > 0) return words.stopped(stopped);
  if (withoutVote > 0) return words.withoutVote(withoutVote);
  if (group.leader === null) return group.outlook === 'can_elect' ? words.noLeaderYet : words.noLeader;
  return group.outlook === 'waits' ? words.stillLeads(group.leader) : words.leads(group.leader);
}
