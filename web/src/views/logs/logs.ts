/** The logs of one moment. Entries are read from the engine by index, so the length of a log costs nothing. */

import type { Group, LogFacts, UserRequest } from '../../engine-data';
import { FOLLOWER } from '../../engine/frame-layout';
import type { Run } from '../../engine/run';
import type { EntryState } from '../../engine/types';
import { type Scene, type ServerItem, Way } from '../../stage/scene';
import { isEveryServerAlone, partitionOf } from '../partition/groups';
import { isGivenByTerms, type LogBounds, type ShownEntry, shownEntry } from './entry';

/** What a leader knows of a follower's log. */
export interface Progress {
  readonly leader: number;
  readonly match: number;
  readonly next: number;
}

/** The servers of one group, or all servers of a connected cluster. */
export interface Part {
  readonly group?: Group;
  readonly servers: readonly ServerItem[];
}

export const leads = ({ up, role }: ServerItem): boolean => up && role === 'leader';

const tailHasOnlyTerms = ({ tailCount, entryTerms, entryNoOps, entryMembers }: ServerItem): boolean =>
  isGivenByTerms(entryTerms, (slot) => slot < tailCount && Boolean(entryNoOps[slot]) && !entryMembers[slot]);

/** The engine's record of commits ends at a violation. From then on, an entry is committed if any copy of it is. */
function markedLikeCopies(entry: ShownEntry, column: readonly (ShownEntry | undefined)[]): ShownEntry {
  const { term, command } = entry.state;
  const copies = column.filter((other) => other?.state.term === term && other.state.command === command);
  return { ...entry, isCommitted: copies.some((copy) => copy?.isCommitted) };
}

export class Logs {
  readonly servers: readonly ServerItem[];
  /** The largest comes first. */
  readonly parts: readonly Part[];
  readonly requests: readonly UserRequest[];
  /** The range of indexes that are worth a column. One column stands for what all snapshots cover. */
  readonly first: number;
  readonly last: number;
  readonly hasOnlyTerms: boolean;
  private readonly facts: readonly LogFacts[];
  private readonly isViolated: boolean;
  private readonly columns = new Map<number, (ShownEntry | undefined)[]>();
  private readonly confirmed = new Map<number, Map<number, Progress>>();

  /** `scene` shows the present moment of `run`. */
  constructor(
    readonly run: Run,
    readonly scene: Scene,
  ) {
    const servers = (this.servers = scene.servers.items.slice(0, scene.servers.count));
    const groups = partitionOf(run, scene).sort((a, b) => b.servers.length - a.servers.length);
    const partOf = (group: Group): Part => ({ group, servers: servers.filter(({ id }) => group.servers.includes(id)) });
    // A part for each single server would say nothing, and take far more space.
    const isSplit = groups.length === 2 || !isEveryServerAlone(groups);
    this.parts = isSplit ? groups.map(partOf) : [{ servers }];
    this.requests = run.userRequests?.() ?? [];
    this.isViolated = run.look().violated;
    this.hasOnlyTerms = servers.some(tailHasOnlyTerms);
    this.facts = servers.map(({ id }) => {
      const facts = run.logFacts(id) ?? { committed_up_to: 0, lost: [] };
      // A lesson's step shows only its own losses.
      return scene.picture?.earlierLosses?.[id - 1] === JSON.stringify(facts.lost) ? { ...facts, lost: [] } : facts;
    });
    const lost = this.facts.flatMap((facts) => facts.lost.map(({ index }) => index));
    this.last = Math.max(0, ...servers.map(({ lastIndex }) => lastIndex), ...lost);
    this.first = Math.max(1, Math.min(this.last, ...servers.map(({ snapshotIndex }) => snapshotIndex), ...lost));
  }

  entryAt({ id }: ServerItem, index: number): ShownEntry | undefined {
    if (!this.columns.has(index)) this.columns.set(index, this.readColumn(index));
    return this.columns.get(index)?.[id - 1];
  }

  /** The entry that a leader has just replaced. */
  lostAt({ id }: ServerItem, index: number): ShownEntry | undefined {
    const state = this.facts[id - 1]?.lost.find((entry) => entry.index === index);
    return state && this.shown(state, { commitIndex: 0, committedUpTo: 0, durableIndex: index });
  }

  /** The ranges of indexes that appends carry to a server, over links that are open. */
  arrivingAt({ id, up }: ServerItem): { first: number; last: number }[] {
    const { scene } = this;
    const isOpen = (from: number): boolean =>
      [Way.open, from < id ? Way.upOnly : Way.downOnly].includes(scene.way(from, id));
    return scene.messages.items
      .slice(0, up ? scene.messages.count : 0)
      .filter(({ to, from, state, lastIndex }) => to === id && state === 0 && lastIndex > 0 && isOpen(from))
      .map(({ lastIndex, entries }) => ({ first: lastIndex - entries + 1, last: lastIndex }));
  }

  progressOf(follower: ServerItem, leader: ServerItem | undefined): Progress | undefined {
    if (!leader || leader === follower) return undefined;
    if (!this.confirmed.has(leader.id)) this.confirmed.set(leader.id, this.readProgress(leader.id));
    return this.confirmed.get(leader.id)?.get(follower.id);
  }

  /** The first index with different entries, now or just before. Without one, the first that some log lacks. */
  firstDifference(): number | undefined {
    const [longest] = [...this.servers].sort((a, b) => b.lastIndex - a.lastIndex);
    if (!longest) return undefined;
    const conflicts = this.servers.flatMap((server) => this.firstConflict(server, longest) ?? []);
    const replaced = this.facts.flatMap(({ lost }) => lost[0]?.index ?? []);
    if (conflicts.length + replaced.length > 0) return Math.min(...conflicts, ...replaced);
    const members = this.servers.filter(({ membership }) => membership !== 'none');
    const shortest = Math.min(...members.map(({ lastIndex }) => lastIndex));
    return shortest < longest.lastIndex ? shortest + 1 : undefined;
  }

  private shown(state: EntryState, bounds: LogBounds): ShownEntry {
    return shownEntry(state, bounds, this.hasOnlyTerms || this.run.givenTerms.has(state.term));
  }

  /** Two logs that agree at an index agree before it too (P§5.3), so a binary search finds where they part. */
  private firstConflict(one: ServerItem, longer: ServerItem): number | undefined {
    const differ = (index: number): boolean =>
      this.entryAt(one, index)?.state.term !== this.entryAt(longer, index)?.state.term;
    let agreeing = Math.max(one.snapshotIndex, longer.snapshotIndex);
    let differing = one.lastIndex;
    if (differing <= agreeing || !differ(differing)) return undefined;
    while (differing - agreeing > 1) {
      const middle = Math.floor((agreeing + differing) / 2);
      if (differ(middle)) differing = middle;
      else agreeing = middle;
    }
    return differing;
  }

  /** Index and term identify an entry, so each is read once. After a violation, that may no longer hold. */
  private readColumn(index: number): (ShownEntry | undefined)[] {
    const lanes = this.run.cells(index, 1, 1, this.servers.length);
    const states = new Map<number, EntryState | undefined>();
    const column = this.servers.map(({ id, commitIndex, durableIndex }, at) => {
      const lane = lanes[at];
      if (!lane) return undefined;
      if (this.isViolated || !states.has(lane)) states.set(lane, this.run.entries(id, index, 1)[0]);
      const state = states.get(lane);
      const committedUpTo = this.facts[at]?.committed_up_to ?? 0;
      return state && this.shown(state, { commitIndex, committedUpTo, durableIndex });
    });
    return this.isViolated ? column.map((entry) => entry && markedLikeCopies(entry, column)) : column;
  }

  private readProgress(leader: number): Map<number, Progress> {
    const frame = this.run.look();
    const known = new Map<number, Progress>();
    for (let at = 0; at < frame.followerCount; at += 1) {
      const lane = (name: number): number => frame.follower(at, name);
      if (lane(FOLLOWER.leader) !== leader) continue;
      known.set(lane(FOLLOWER.follower), { leader, match: lane(FOLLOWER.matchIndex), next: lane(FOLLOWER.nextIndex) });
    }
    return known;
  }
}
