import type { StepPicture } from '../engine-data';
import { COMMIT_UNKNOWN, END_UNKNOWN, type Frame, INFERRED, ROLE_UNKNOWN, TERM_UNKNOWN, VOTE_UNKNOWN } from '../engine/frame';
import { HELD, LAST_INDEX_SHIFT, LETS, LINK, MEMBER, MEMBERS_BIT, MESSAGE, NO_OP_BIT, NO_TIMER, PAUSED, SERVER, WALL } from '../engine/frame-layout';
import type { Role } from '../engine/types';
import { clamp, EDGE_MARGIN, hintTop, type Layout, toPixelX, toPixelY } from './geometry';
import { travelledOf } from './message-way';

export const ROLES: readonly Role[] = ['follower', 'candidate', 'leader', 'pre_candidate'];

/** What a server is to the cluster: an old voter counts only until joint consensus is left, a stranger not at all. */
export type Membership = 'voter' | 'old_voter' | 'learner' | 'none';

/** What a message is about; a request and its reply are of one kind. */
export type MessageKind = 'vote' | 'append' | 'pre_vote' | 'timeout_now' | 'snapshot' | 'read';
/** By the number that the door gives them, and whether they are replies. */
const KINDS: readonly (readonly [MessageKind, reply: boolean])[] = [
  ['vote', false],
  ['vote', true],
  ['append', false],
  ['append', true],
  ['pre_vote', false],
  ['pre_vote', true],
  ['timeout_now', false],
  ['snapshot', false],
  ['snapshot', true],
  ['read', false],
  ['read', true],
];

/** The lanes of a server that its item takes as they are. */
const COPIED = [
  'id', 'ails', 'term', 'votedFor', 'leader', 'commitIndex', 'tailFirst', 'tailCount',
  'lastApplied', 'lastIndex', 'durableIndex', 'votesNeeded', 'oldNeeded', 'snapshotIndex', 'saving',
] as const;

/** Messages on one line keep this far to the right of their way, so that both directions can be told apart. */
const KEEP_RIGHT_PX = 5;
/** More messages than this travel from centre to centre, which is quicker to compute. */
const FROM_RIM_MAX = 500;
/** How long an ended message stays to be seen, in virtual microseconds. */
export const AFTERGLOW_US = 40_000;

/** By how much the ring of a selected server exceeds `EDGE_MARGIN` on a small stage. */
const SELECTION_PX = 3;

/** `Scene.build` sets every field. Those that are only declared cost the first script nothing. */
export class ServerItem {
  id = 0;
  up = true;
  paused = false;
  /** True if a recording does not know its term. It may not know its role either. */
  declare unknown?: boolean;
  declare roleUnknown?: boolean;
  declare inferred?: boolean;
  /** Bits of AILS. */
  ails = 0;
  role: Role = 'follower';
  term = 0;
  votedFor = 0;
  leader = 0;
  commitIndex = 0;
  /** True in a recording without commits, which has no entries either. */
  declare commitUnknown?: boolean;
  /** True if it is down, and a log does not show whether it has crashed. */
  declare endUnknown?: boolean;
  lastApplied = 0;
  lastIndex = 0;
  durableIndex = 0;
  votesNeeded = 0;
  /** The votes that count towards `votesNeeded` and `oldNeeded`. */
  declare votesCounted: number;
  declare oldCounted: number;
  /** Whether it asks for votes, and their number is known. */
  declare countsVotes: boolean;
  membership: Membership = 'voter';
  /** Whether the configuration that it counts by is joint, or not committed yet as far as it knows. */
  changing = false;
  /** By its own configuration, how many votes of the old voters it needs besides; 0 unless that is joint. */
  oldNeeded = 0;
  /** The last index that its snapshot stands for; 0 without one. */
  snapshotIndex = 0;
  /** How many saves its disk has under way. */
  saving = 0;
  /** Virtual place. */
  declare stageX: number;
  declare stageY: number;
  /** Place in CSS pixels. */
  declare x: number;
  declare y: number;
  /** What is left of the election timer, 1 to 0; -1 without one. */
  timer = -1;
  declare timerLeftUs: number;
  declare timerTotalUs: number;
  /** Whether the timer is so long that only an input ends it in practice. */
  declare timerHeld: boolean;
  /** The last entries of its log: terms, and which of them are no-ops or configurations. */
  declare tailFirst: number;
  declare tailCount: number;
  entryTerms = new Uint32Array(12);
  entryNoOps = new Uint8Array(12);
  entryMembers = new Uint8Array(12);
  /** Its value of x, set by `StoreValues`: short for its disc, and longer for screen readers. */
  declare stored?: { readonly disc: string; readonly label: string } | undefined;
}

export class MessageItem {
  id = 0;
  from = 0;
  to = 0;
  kind: MessageKind = 'append';
  reply = false;
  term = 0;
  entries = 0;
  /** The index of an append's last entry, or 0, and the label that `EntryValues` sets for it. */
  lastIndex = 0;
  value = '';
  /** 0 none, 1 yes, 2 no. */
  verdict = 0;
  /** 0 on its way, 1 lost, 2 blocked. */
  state = 0;
  /** Since it ended, 0 to 1; 0 while it travels. */
  gone = 0;
  flags = 0;
  copy = false;
  held = false;
  x = 0;
  y = 0;
  /** The direction it travels in, as a unit vector. */
  dx = 0;
  dy = 0;
  /** How much of its way it has come, from 0 to 1. */
  share = 0;
  /** Its distance from its sender's centre. */
  travelled = 0;
}

export class WallItem {
  declare id: number;
  stage = { ax: 0, ay: 0, bx: 0, by: 0 };
  /** To which side of it, seen from its end a, messages get through: 1 the right, -1 the left, 0 neither. */
  declare free: -1 | 0 | 1;
  /** How many of a thousand of the others get through. */
  declare othersPermille: number;
  declare ax: number;
  declare ay: number;
  declare bx: number;
  declare by: number;
}

/** One direction between two servers that is not as ways are in this run. */
export class LinkItem {
  declare from: number;
  declare to: number;
  /** The longest time that a message takes, in milliseconds; 0 when that and what is lost are as everywhere. */
  declare delayMs: number;
  /** In tenths of a percent. */
  declare lossPermille: number;
  declare flaps: boolean;
}

/** Both directions between two servers. */
export enum Way {
  open = 0,
  cut = 1,
  /** Only from the lower to the higher number. */
  upOnly = 2,
  downOnly = 3,
}

/** Whether a server asks for votes, or whether it would get them. */
export const asksForVotes = (server: { up: boolean; role: Role }): boolean =>
  server.up && (server.role === 'candidate' || server.role === 'pre_candidate');

/** Items that are made once and filled again each frame. */
class Pool<T> {
  readonly items: T[] = [];
  count = 0;
  constructor(private readonly make: () => T) {}
  resize(count: number): void {
    while (this.items.length < count) this.items.push(this.make());
    this.count = count;
  }
  at(which: number): T {
    return this.items[which] as T;
  }
}

/**
 * What is to be seen, decided: a display list in CSS pixels, filled from a frame. Nothing here knows of a canvas, and
 * nothing is allocated once the lists have grown to the size of the run.
 */
export class Scene {
  /** Whether the client is left out, because a guide's sentences mention none. */
  declare withoutClient?: boolean;
  /** Whether a lesson or story leads the run. It speaks of the links between followers. */
  declare guided?: boolean;
  /** The parts that a lesson's step uses. Undefined means all. */
  declare picture?: (StepPicture & { readonly earlierLosses?: readonly string[] }) | undefined;
  /** The run's terms whose entries have no stated value. */
  declare givenTerms?: ReadonlySet<number> | undefined;
  timeUs = 0;
  readonly servers = new Pool(() => new ServerItem());
  readonly messages = new Pool(() => new MessageItem());
  readonly walls = new Pool(() => new WallItem());
  /** How many voters there are, and of the old ones while their majority is needed too. */
  voters = 0;
  oldVoters = 0;
  /** Rises whenever a server has become something else to the cluster. */
  membersVersion = 0;
  /** Messages of these kinds have been seen in this run. */
  readonly seen = { snapshot: false, read: false };
  /** A Way for each pair, row by row: (1,2) (1,3) ... (2,3) ... */
  ways = new Uint8Array(0);
  /** Those with a delay or loss of their own, or that flap: the directions, and for each pair whether one of its two does. */
  readonly links = new Pool(() => new LinkItem());
  own = new Uint8Array(0);

  /** Fills the lists. With `steps`, messages and timers move in that many jumps instead of smoothly; 0: smoothly. */
  build(frame: Frame, layout: Layout, steps: number): void {
    if (frame.timeUs < this.timeUs) this.seen.snapshot = this.seen.read = false;
    this.timeUs = frame.timeUs;
    this.servers.resize(frame.serverCount);
    for (let i = 0; i < frame.serverCount; i += 1) this.fillServer(frame, i, layout, steps);
    this.fillMembers(frame);
    this.messages.resize(frame.messageCount);
    for (let i = 0; i < frame.messageCount; i += 1) this.fillMessage(frame, i, layout, steps);
    this.walls.resize(frame.wallCount);
    for (let i = 0; i < frame.wallCount; i += 1) fillWall(this.walls.at(i), frame, i, layout);
    this.fillWays(frame);
  }

  /** The server with this number, if there is one. */
  server(id: number): ServerItem | undefined {
    return id >= 1 && id <= this.servers.count ? this.servers.at(id - 1) : undefined;
  }

  /** The wall with this number, if there is one. */
  wall(id: number): WallItem | undefined {
    for (let i = 0; i < this.walls.count; i += 1) {
      if (this.walls.at(i).id === id) return this.walls.at(i);
    }
    return undefined;
  }

  /** The state of the link between two different servers. */
  way(one: number, other: number): Way {
    const low = Math.min(one, other) - 1;
    return this.ways[low * this.servers.count - (low * (low + 1)) / 2 + Math.abs(one - other) - 1] as Way;
  }

  /** The lowest number that no wall has. */
  get freeWall(): number {
    let wall = 1;
    while (this.wall(wall)) wall += 1;
    return wall;
  }

  /** The message with this number, if the stage shows it. */
  message(id: number): MessageItem | undefined {
    for (let i = 0; i < this.messages.count; i += 1) if (this.messages.at(i).id === id) return this.messages.at(i);
    return undefined;
  }

  /** The leader of the highest term among the servers that are up. */
  leader(): ServerItem | undefined {
    let found: ServerItem | undefined;
    for (let i = 0; i < this.servers.count; i += 1) {
      const server = this.servers.at(i);
      if (server.up && server.role === 'leader' && (!found || server.term > found.term)) found = server;
    }
    return found;
  }

  private fillServer(frame: Frame, which: number, layout: Layout, steps: number): void {
    const item = this.servers.at(which);
    const lane = (name: number): number => frame.server(which, name);
    for (const name of COPIED) item[name] = lane(SERVER[name]);
    item.stored = undefined;
    item.up = lane(SERVER.up) !== 0;
    item.paused = lane(SERVER.up) === PAUSED;
    item.unknown = (frame.unknown(which) & TERM_UNKNOWN) !== 0;
    item.roleUnknown = (frame.unknown(which) & ROLE_UNKNOWN) !== 0;
    item.inferred = (frame.unknown(which) & INFERRED) !== 0;
    item.commitUnknown = (frame.unknown(which) & COMMIT_UNKNOWN) !== 0;
    item.endUnknown = (frame.unknown(which) & END_UNKNOWN) !== 0;
    item.role = ROLES[lane(SERVER.role)] ?? 'follower';
    // A candidate's own vote is shown at once. The engine counts it when it is saved, before any other can arrive.
    const ownVote = item.votedFor === item.id ? lane(SERVER.member) : 0;
    item.votesCounted = lane(SERVER.votesCounted) || ownVote & MEMBER.voter;
    item.oldCounted = lane(SERVER.oldCounted) || Math.sign(ownVote & MEMBER.oldVoter);
    item.stageX = lane(SERVER.x);
    item.stageY = lane(SERVER.y);
    // Random faults and files can put a server on the very edge. It is drawn whole, with its timer and crown.
    const margin = layout.radius * EDGE_MARGIN.side;
    item.x = clamp(toPixelX(layout, item.stageX), margin + SELECTION_PX, layout.width - margin - SELECTION_PX);
    item.y = clamp(toPixelY(layout, item.stageY), layout.radius * EDGE_MARGIN.top, hintTop(layout) - margin);
    const left = lane(SERVER.timerLeft);
    const total = lane(SERVER.timerTotal);
    item.timerLeftUs = left;
    item.timerTotalUs = total;
    item.timer = left === NO_TIMER || total === 0 || !item.up ? -1 : inSteps(Math.min(1, left / total), steps * 2);
    item.timerHeld = lane(SERVER.timerHeld) === 1;
    item.countsVotes = asksForVotes(item) && (frame.unknown(which) & VOTE_UNKNOWN) === 0;
    item.changing = item.oldNeeded > 0;
    for (let slot = 0; slot < item.tailCount; slot += 1) {
      const entry = frame.entry(which, slot);
      item.changing ||= item.tailFirst + slot > item.commitIndex && isMembers(entry);
      item.entryTerms[slot] = entry % MEMBERS_BIT;
      item.entryNoOps[slot] = entry >= NO_OP_BIT ? 1 : 0;
      item.entryMembers[slot] = isMembers(entry) ? 1 : 0;
    }
  }

  /**
   * Who counts, as the leader has it; without one, as whoever knows most to be committed has it. A server that was removed
   * may never hear of it.
   */
  private fillMembers(frame: Frame): void {
    let by = this.leader();
    for (let i = 0; i < this.servers.count && by?.role !== 'leader'; i += 1) {
      const server = this.servers.at(i);
      const knows = frame.server(i, SERVER.votersLo) !== 0 || frame.server(i, SERVER.votersHi) !== 0;
      if (server.up && knows && (!by || server.commitIndex > by.commitIndex)) by = server;
    }
    // While all are down, what was known last stands.
    if (!by) return;
    const which = by.id - 1;
    this.voters = 0;
    this.oldVoters = 0;
    for (let i = 0; i < this.servers.count; i += 1) {
      const now = holds(frame, which, SERVER.votersLo, i);
      const old = holds(frame, which, SERVER.oldVotersLo, i);
      if (now) this.voters += 1;
      if (old) this.oldVoters += 1;
      const membership = now ? 'voter' : old ? 'old_voter' : holds(frame, which, SERVER.learnersLo, i) ? 'learner' : 'none';
      const server = this.servers.at(i);
      if (server.membership !== membership) this.membersVersion += 1;
      server.membership = membership;
    }
  }

  private fillMessage(frame: Frame, which: number, layout: Layout, steps: number): void {
    const item = this.messages.at(which);
    const lane = (name: number): number => frame.message(which, name);
    item.id = lane(MESSAGE.id);
    item.from = lane(MESSAGE.from);
    item.to = lane(MESSAGE.to);
    const kind = KINDS[lane(MESSAGE.kind)];
    item.kind = kind?.[0] ?? 'append';
    item.reply = kind?.[1] ?? false;
    if (item.kind === 'snapshot' || item.kind === 'read') this.seen[item.kind] = true;
    item.term = lane(MESSAGE.term);
    item.entries = lane(MESSAGE.entries);
    item.flags = lane(MESSAGE.flags);
    item.lastIndex = item.entries > 0 ? item.flags >>> LAST_INDEX_SHIFT : 0;
    item.value = '';
    item.verdict = lane(MESSAGE.verdict);
    item.state = lane(MESSAGE.state);
    item.copy = (lane(MESSAGE.flags) & 1) !== 0;
    item.held = (lane(MESSAGE.flags) & HELD) !== 0;
    const ended = item.state !== 0;
    item.gone = ended ? Math.min(1, lane(MESSAGE.sinceEnd) / AFTERGLOW_US) : 0;
    const whole = Math.max(1, lane(MESSAGE.wholeWay));
    const share = Math.min(1, (ended ? lane(MESSAGE.untilEnd) : lane(MESSAGE.sinceSent)) / whole);
    const t = ended ? share : inSteps(share, steps);
    const from = this.server(item.from);
    const to = this.server(item.to);
    if (!from || !to) return;
    const dx = to.x - from.x;
    const dy = to.y - from.y;
    const length = Math.sqrt(dx * dx + dy * dy) || 1;
    item.dx = dx / length;
    item.dy = dy / length;
    item.share = t;
    const end = item.state === 1 || item.held ? 1 : Math.max(t, lane(MESSAGE.untilEnd) / whole);
    item.travelled = item.state === 2 || this.messages.count > FROM_RIM_MAX ? t * length : travelledOf(t, length, layout, end);
    item.x = from.x + item.dx * item.travelled - item.dy * KEEP_RIGHT_PX;
    item.y = from.y + item.dy * item.travelled + item.dx * KEEP_RIGHT_PX;
  }

  private fillWays(frame: Frame): void {
    const n = frame.serverCount;
    const pairs = (n * (n - 1)) / 2;
    if (this.ways.length !== pairs) {
      this.ways = new Uint8Array(pairs);
      this.own = new Uint8Array(pairs);
    }
    this.links.resize(0);
    let pair = 0;
    for (let low = 0; low < n; low += 1) {
      for (let high = low + 1; high < n; high += 1) {
        const up = frame.isCut(low, high);
        const down = frame.isCut(high, low);
        this.ways[pair] = up ? (down ? Way.cut : Way.downOnly) : down ? Way.upOnly : Way.open;
        const own = this.fillLink(frame, low, high);
        this.own[pair] = this.fillLink(frame, high, low) || own ? 1 : 0;
        pair += 1;
      }
    }
  }

  /** Whether this direction is not as all are; then it is listed. */
  private fillLink(frame: Frame, from: number, to: number): boolean {
    const lane = frame.link(from, to);
    if ((lane & (LINK.own | LINK.flaps)) === 0) return false;
    this.links.resize(this.links.count + 1);
    const item = this.links.at(this.links.count - 1);
    item.from = from + 1;
    item.to = to + 1;
    item.delayMs = lane >>> LINK.delayShift;
    item.lossPermille = (lane >>> LINK.lossShift) & 0x3ff;
    item.flaps = (lane & LINK.flaps) !== 0;
    return true;
  }
}

/** Whether a set of servers in two lanes holds one; it counts from 0. */
function holds(frame: Frame, which: number, low: number, server: number): boolean {
  return ((frame.server(which, low + (server >> 5)) >>> (server & 31)) & 1) === 1;
}

const isMembers = (entry: number): boolean => entry % NO_OP_BIT >= MEMBERS_BIT;

function fillWall(item: WallItem, frame: Frame, which: number, layout: Layout): void {
  item.id = frame.wall(which, WALL.id);
  item.stage.ax = frame.wall(which, WALL.ax);
  item.stage.ay = frame.wall(which, WALL.ay);
  item.stage.bx = frame.wall(which, WALL.bx);
  item.stage.by = frame.wall(which, WALL.by);
  const lets = frame.wall(which, WALL.lets);
  item.free = (lets & LETS.rightward) !== 0 ? 1 : (lets & LETS.leftward) !== 0 ? -1 : 0;
  item.othersPermille = lets >>> LETS.othersShift;
  item.ax = toPixelX(layout, item.stage.ax);
  item.ay = toPixelY(layout, item.stage.ay);
  item.bx = toPixelX(layout, item.stage.bx);
  item.by = toPixelY(layout, item.stage.by);
}

/** The middle of the step that a share of the whole falls into; with 0 steps the share itself. */
export function inSteps(share: number, steps: number): number {
  if (steps <= 0) return share;
  return (Math.min(steps - 1, Math.floor(share * steps)) + 0.5) / steps;
}
