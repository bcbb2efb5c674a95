import { AILS } from '../../engine/frame-layout';
import type { Simulation } from '../../engine/simulation';
import type { EntryState } from '../../engine/types';
import { majorityOf } from '../../i18n/majority';
import type { Scene, ServerItem } from '../../stage/scene';
import type { KeyEvent } from './recent-events';

const REQUESTS = new Set(['propose', 'compact', 'set_members', 'leave_joint']);

/** The cluster at one moment, with the queries that captions need. */
export class Situation {
  readonly servers: readonly ServerItem[];
  /** The servers that act as leaders, newest term first. */
  readonly leaders: readonly ServerItem[];
  /** Whether Raft's assumptions hold, so that a caption may state its guarantees. */
  readonly sound: boolean;

  constructor(
    readonly simulation: Simulation,
    readonly scene: Scene,
    readonly events: readonly KeyEvent[],
    allRulesOn: boolean,
  ) {
    this.servers = scene.servers.items.slice(0, scene.servers.count);
    this.leaders = this.servers.filter(({ up, role }) => up && role === 'leader').sort((a, b) => b.term - a.term);
    this.sound = allRulesOn && this.servers.every(({ ails }) => (ails & AILS.diskLies) === 0);
  }

  /** Whether every server is a voter, so that "3 of 5 servers" describes a quorum. */
  get allVote(): boolean {
    return this.scene.oldVoters === 0 && this.scene.voters === this.servers.length;
  }

  /** Whether counting servers shows that the newest leader exchanges messages with a majority. */
  get leaderHasMajority(): boolean {
    const [leader] = this.leaders;
    if (!leader || leader.paused || !this.allVote) return false;
    return this.peers(leader).filter(({ paused }) => !paused).length >= leader.votesNeeded;
  }

  /** The voters in a server's own configuration, which may differ from the leader's. */
  votersOf({ id }: ServerItem): readonly number[] {
    return this.simulation.server(id)?.configuration?.voters ?? [];
  }

  /** Like `allVote`, by a server's own configuration. */
  allVoteFor(server: ServerItem): boolean {
    return server.oldNeeded === 0 && this.votersOf(server).length === this.servers.length;
  }

  entry(server: number, index: number): EntryState | undefined {
    return this.simulation.entries(server, index, 1).find((entry) => entry.index === index);
  }

  /** The latest matching event before `event`. */
  before(event: KeyEvent, matches: (earlier: KeyEvent) => boolean): KeyEvent | undefined {
    return this.events.filter((earlier) => earlier.number < event.number && matches(earlier)).pop();
  }

  /** Whether an input to this server caused the event, such as a write to the leader. */
  isRequested({ cause }: KeyEvent): boolean {
    return this.events.some(({ number, kind }) => number === cause && REQUESTS.has(kind));
  }

  /** The running servers that can exchange messages with a server, including itself. */
  peers({ id }: ServerItem): ServerItem[] {
    const frame = this.simulation.look();
    return this.servers.filter(
      (peer) => peer.id === id || (peer.up && !frame.isCut(id - 1, peer.id - 1) && !frame.isCut(peer.id - 1, id - 1)),
    );
  }

  /** In joint consensus, the majority that a server's peers lack, if they have the other one. */
  missingMajority(server: ServerItem): 'old' | 'new' | undefined {
    const members = server.oldNeeded > 0 ? this.simulation.server(server.id)?.configuration : undefined;
    if (!members?.old_voters) return undefined;
    const peers = this.peers(server);
    const [hasOld, hasNew] = [members.old_voters, members.voters].map(
      (voters) => peers.filter(({ id }) => voters.includes(id)).length >= majorityOf(voters.length),
    );
    if (hasOld === hasNew) return undefined;
    return hasOld ? 'new' : 'old';
  }

  hasTooFewPeers(server: ServerItem): boolean {
    return this.peers(server).length < server.votesNeeded;
  }

  isCutOff(server: ServerItem): boolean {
    return this.hasTooFewPeers(server) || this.missingMajority(server) !== undefined;
  }

  /** Whether a running server gets this one's messages, but cannot answer. "Reaches" would then count too few. */
  missesAnswers({ id }: ServerItem): boolean {
    const frame = this.simulation.look();
    return this.servers.some(
      (peer) => peer.up && !frame.isCut(id - 1, peer.id - 1) && frame.isCut(peer.id - 1, id - 1),
    );
  }

  /** The directions in which no message passes. */
  cuts(): { from: number; to: number }[] {
    const frame = this.simulation.look();
    const ids = this.servers.map(({ id }) => id);
    return ids.flatMap((from) => ids.filter((to) => frame.isCut(from - 1, to - 1)).map((to) => ({ from, to })));
  }

  /** The groups of servers between which no message passes, smallest first. */
  parts(): number[][] {
    const frame = this.simulation.look();
    const remaining = new Set(this.servers.map(({ id }) => id));
    const parts: number[][] = [];
    for (const first of remaining) {
      const part = new Set([first]);
      for (const a of part) {
        remaining.delete(a);
        for (const b of remaining) if (!frame.isCut(a - 1, b - 1) || !frame.isCut(b - 1, a - 1)) part.add(b);
      }
      parts.push([...part]);
    }
    return parts.sort((a, b) => a.length - b.length);
  }
}
