/** Names a move on its button, such as "Write x=1 to S1". */

import { serverNames } from '../../../i18n/format';
import type { Input } from '../../../raft-playground';
import type { ServerItem } from '../../../stage/scene';
import { crosses } from '../../../views/partition/regions';
import { MOVES } from '../texts/en/moves';
import type { Move } from './moves';

/** A server as it is at the start of the task. */
export type Server = Pick<ServerItem, 'id' | 'membership' | 'stageX' | 'stageY'>;

const nameOf = (server: number | undefined): string | undefined => (server ? `S${server}` : undefined);

export function labelOf(move: Move, servers: readonly Server[]): string {
  const input = move.at(-1) as Input;
  switch (input.kind) {
    case 'propose':
      return MOVES.write(input.value, nameOf(input.server));
    case 'read':
      return MOVES.read(input.key ?? 'x', nameOf(input.server));
    case 'transfer':
      return MOVES.transfer(`S${input.to}`);
    case 'set_members':
      return membersLabel(input, servers);
    case 'wall':
    case 'cut':
    case 'partition':
      return cutLabel(move, servers);
    case 'hold_latest':
      return move.length > 1 ? MOVES.ofMessages.hold(move.length) : MOVES.holdTo(`S${input.to}`);
    case 'hold':
    case 'release':
    case 'drop':
    case 'duplicate':
    case 'deliver':
    case 'set_delay':
      return MOVES.ofMessages[input.kind](move.length);
    case 'set_clock':
      return MOVES.clock(`S${input.server}`, input.rate_ppm / 10_000);
    case 'set_disk':
      return (input.lies ? MOVES.lyingDisk : MOVES.ofServer.set_disk)(`S${input.server}`);
    case 'set_link':
    case 'flap':
      return MOVES.changeLink(`S${input.from}`, `S${input.to}`);
    case 'heal':
    case 'uncut':
    case 'remove_wall':
    case 'set_wall':
    case 'release_all':
    case 'new_server':
    case 'leave_joint':
      return MOVES.ofCluster[input.kind];
    default:
      return MOVES.ofServer[input.kind](`S${input.server}`);
  }
}

/** Names the servers whose membership changes, if it changes in one way for all of them. */
function membersLabel({ voters, learners = [] }: Input & { kind: 'set_members' }, servers: readonly Server[]): string {
  const wanted = (id: number): keyof typeof MOVES.members =>
    voters.includes(id) ? 'voter' : learners.includes(id) ? 'learner' : 'none';
  const changed = servers.filter(({ id, membership }) => membership !== wanted(id)).map(({ id }) => id);
  const [change, ...others] = new Set(changed.map(wanted));
  return change && others.length === 0 ? MOVES.members[change](serverNames(changed)) : MOVES.changeMembers;
}

/** Names the smaller side, if the move divides the cluster in two. */
function cutLabel(move: Move, servers: readonly Server[]): string {
  const isCut = (one: Server, other: Server): boolean => move.some((input) => cuts(input, one, other));
  const far = servers.filter((server) => isCut(servers[0] as Server, server));
  const near = servers.filter((server) => !far.includes(server));
  const divides =
    far.length > 0 &&
    servers.every((one) => servers.every((other) => isCut(one, other) === (far.includes(one) !== far.includes(other))));
  if (divides) return MOVES.cutOff(serverNames((far.length < near.length ? far : near).map(({ id }) => id)));
  return move.some(({ kind }) => kind === 'wall') ? MOVES.drawWall : MOVES.cutLinks;
}

function cuts(input: Input, from: Server, to: Server): boolean {
  if (from === to) return false;
  if (input.kind === 'wall') return crosses(input, { x: from.stageX, y: from.stageY }, { x: to.stageX, y: to.stageY });
  if (input.kind === 'partition')
    return input.groups.some((group) => group.includes(from.id) !== group.includes(to.id));
  return input.kind === 'cut' && input.from === from.id && input.to === to.id;
}
