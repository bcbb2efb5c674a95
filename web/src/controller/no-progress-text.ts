/** Explains why "Next election" or "Next commit" found nothing. */

import type { ConnectedVoters } from '../engine/types';
import { REFUSALS } from '../i18n/en/actions';
import { PAST } from '../i18n/en/timeline';
import type { Session } from '../engine/session';
import type { ServerItem } from '../stage/scene';

/** The cluster at the moment from which the jump was tried. */
export interface Stall {
  readonly connected: ConnectedVoters | null;
  readonly everyServerVotes: boolean;
  readonly leader: Pick<ServerItem, 'id' | 'commitIndex' | 'lastIndex'> | undefined;
}

export function stallOf(session: Session): Stall {
  return session.guarded(() => {
    const scene = session.look();
    const everyServerVotes = scene.servers.items
      .slice(0, scene.servers.count)
      .every(({ membership }) => membership === 'voter');
    return { connected: session.simulation.connectedVoters(), everyServerVotes, leader: scene.leader() };
  });
}

export function stalledText(wanted: 'leader' | 'commit', { connected, everyServerVotes, leader }: Stall): string {
  const noQuorum = PAST.noQuorum[wanted];
  if (!connected) return noQuorum.voters;
  const { voters, old } = connected;
  if (voters.have < voters.needed)
    return everyServerVotes && voters.needed > 1 ? noQuorum.servers(voters.needed) : noQuorum.voters;
  if (old && old.have < old.needed) return noQuorum.oldVoters;
  if (wanted === 'leader') return REFUSALS.noneAhead.leader;
  if (!leader) return PAST.noCommit.noLeader;
  return leader.lastIndex > leader.commitIndex
    ? PAST.noCommit.waiting(leader.id, leader.commitIndex + 1)
    : REFUSALS.noneAhead.commit;
}
