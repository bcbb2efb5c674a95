/** What must be true of a moment for the label of a partition's group, and for a candidate's tally. */

import type { ServerState } from '../../src/engine/types';
import type { PARTITION } from '../../src/i18n/en/partition';
import { type Conditions, type Context } from './captions';

const members = ({ now, subject }: Context): ServerState[] =>
  (now.parts().find((part) => part.includes(subject)) ?? []).map((id) => now.server(id));

const isAwake = ({ up, paused }: ServerState): boolean => up && !paused;
const peersOf = ({ now }: Context, id: number): ServerState[] => now.answering(id).filter(isAwake);
const leaders = (it: Context): ServerState[] => members(it).filter(({ id }) => it.now.leads(id));
const hasQuorum = (it: Context, { id }: ServerState): boolean => it.now.isMajority(id, peersOf(it, id));
const anyQuorum = (it: Context): boolean => members(it).some((server) => isAwake(server) && hasQuorum(it, server));
const leads = (it: Context, id: number): boolean => leaders(it).includes(it.now.server(id));

/** Whether a member exchanges messages with `have` of the `of` voters that some server of the group knows. */
const reaches = (it: Context, set: 'voters' | 'old_voters', have: number, of: number): boolean =>
  members(it).some(({ configuration }) => {
    const voters = configuration?.[set] ?? [];
    const reached = ({ id }: ServerState): number => peersOf(it, id).filter((peer) => voters.includes(peer.id)).length;
    return voters.length === of && members(it).some((server) => reached(server) === have);
  });

export type LabelTexts = Pick<typeof PARTITION, 'count' | 'joint' | 'noVoters' | 'outlooks' | 'details'>;

/** The subject is the group's first server. raft-sim's tests compare each outlook with the run's future. */
export const LABEL_CONDITIONS: Conditions<LabelTexts> = {
  count: (it, have, of) => reaches(it, 'voters', have, of),
  joint: (it, oldHave, oldOf, have, of) => reaches(it, 'old_voters', oldHave, oldOf) && reaches(it, 'voters', have, of),
  noVoters: (it) => !members(it).some((server) => isAwake(server) && it.now.votersOf(server.id).includes(server.id)),
  outlooks: {
    commits: (it) => leaders(it).some((leader) => isAwake(leader) && hasQuorum(it, leader)),
    can_elect: anyQuorum,
    waits: (it) => {
      const newest = Math.max(...members(it).map(({ current_term }) => current_term));
      const stays = ({ id, current_term }: ServerState): boolean =>
        current_term === newest && it.now.votersOf(id).includes(id);
      return !leaders(it).some((leader) => isAwake(leader) && stays(leader) && hasQuorum(it, leader));
    },
    majority: anyQuorum,
    no_majority: (it) => !anyQuorum(it),
  },
  details: {
    stopped: (it, count) => members(it).filter((server) => !isAwake(server)).length === count,
    withoutVote: (it, count) =>
      it.now.servers.some(({ configuration }) => {
        const voters = [...(configuration?.voters ?? []), ...(configuration?.old_voters ?? [])];
        return configuration && members(it).filter(({ id }) => !voters.includes(id)).length === count;
      }),
    noLeader: (it) => leaders(it).length === 0,
    noLeaderYet: (it) => leaders(it).length === 0,
    leads,
    stillLeads: leads,
  },
};

/** The subject is the candidate. Its own vote is shown before it is saved and counted. */
export const tallyCondition = (
  { now, subject }: Context,
  ...[have, needed, oldHave, oldNeeded]: [number, number, number, number]
): boolean => {
  const { votes, voted_for, configuration } = now.server(subject);
  const granted = new Set([...votes.granted, ...(voted_for === subject ? [subject] : [])]);
  const matches = (voters: readonly number[], counted: number, majority: number): boolean =>
    voters.filter((id) => granted.has(id)).length === counted &&
    majority === (voters.length && Math.floor(voters.length / 2) + 1);
  return (
    matches(configuration?.voters ?? [], have, needed) && matches(configuration?.old_voters ?? [], oldHave, oldNeeded)
  );
};
