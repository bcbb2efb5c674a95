/**
 * Chooses random runs. Each run draws its own weights, and leaves some kinds of move out. Most runs go on from the
 * shortest run that has met a rare situation or broken a rule.
 */

import type { Host, Message, Model, Move, Observer, Raft, Run, Saved, World } from './types';

/** A situation, with the shortest run that has met it. */
interface Situation {
  readonly isWarning: boolean;
  /** The number of runs from the start that have met it, and of runs that went on from it. */
  met: number;
  tried: number;
  latestRun: number;
  seed: number;
  moves: readonly Move[];
  length: number;
}

/** What the search knows about clusters of one size. */
interface Knowledge {
  readonly byName: Map<string, Situation[]>;
  readonly all: Situation[];
}

export type Choose = (servers: number, length: number, isGuided: boolean) => readonly [Run, World];

export function chooser(model: Model, random: () => number): Choose {
  'use strict';
  const ALL_ROUNDS = 12;
  const MOVES_AFTER_PREFIX = 8;
  const WARNING_WEIGHT = 30;
  /** The other warnings have lower codes. */
  const LACKS_VOTES = 12;
  const LOST_VOTE = 13;
  const knowledge: Knowledge[] = [];
  /** How often each kind of message has met each situation. */
  const arrivals = new Map<string, number[]>();
  let known: Knowledge;
  let world: World;
  let moves: Move[];
  let runs = 0;
  let isFresh = true;

  const pick = <T>(list: readonly T[]): T => list[Math.floor(random() * list.length)] as T;
  const order = (a: number, b: number): number => (a < b ? 0 : a > b ? 2 : 1);
  const endOf = (raft: Raft): number => raft.snapshotIndex + raft.log.length - 1;
  function weighted<T>(list: readonly T[], weightOf: (item: T) => number): T | undefined {
    const weights = list.map(weightOf);
    let rest = random() * weights.reduce((sum, weight) => sum + weight, 0);
    return list.find((_, at) => {
      rest -= weights[at] as number;
      return rest < 0;
    });
  }

  /** A message as its receiver sees it: the receiver's role, and how terms and indexes compare. */
  function situationOf(raft: Raft, { request, reply }: Message): number {
    const { lastLogIndex, lastIncludedIndex, prevLogIndex = 0, entries } = request;
    const index = lastLogIndex ?? lastIncludedIndex ?? prevLogIndex + (entries?.length ?? 0);
    const says = reply === undefined ? 1 : reply?.success || reply?.voteGranted ? 3 : 2;
    const role = raft.role === 'leader' ? 2 : raft.role === 'candidate' ? 1 : 0;
    const code = ((says * 3 + role) * 3 + order(request.term, raft.currentTerm)) * 3 + order(index, endOf(raft));
    return code * 2 + (index > raft.commitIndex ? 1 : 0);
  }

  function meet(name: string, code: number): void {
    let table = known.byName.get(name);
    if (!table) known.byName.set(name, (table = []));
    let it = table[code];
    if (!it) {
      it = table[code] = {
        isWarning: name === 'warning',
        met: 0,
        tried: 0,
        latestRun: 0,
        seed: world.seed,
        moves,
        length: moves.length,
      };
      known.all.push(it);
    }
    if (it.latestRun === runs) return;
    it.latestRun = runs;
    if (isFresh) it.met += 1;
    // A prefix that has often led nowhere gives way to a longer one.
    if (moves.length > it.length + (it.tried >> 4)) return;
    it.seed = world.seed;
    it.moves = moves;
    it.length = moves.length;
  }

  /** The receiver of the latest message, before its call. */
  const receiver = { situation: 0, end: 0, commit: 0 };
  const observer: Observer = {
    before(raft, message) {
      const situation = situationOf(raft, message);
      const { type } = message.request;
      if (!arrivals.has(type)) arrivals.set(type, []);
      const counts = arrivals.get(type) as number[];
      counts[situation] = (counts[situation] ?? 0) + 1;
      receiver.situation = situation;
      receiver.end = endOf(raft);
      receiver.commit = raft.commitIndex;
    },
    after(raft, { request }) {
      const { situation, end, commit } = receiver;
      // These codes are higher than those of `sent`.
      meet(request.type, situation * 9 + order(endOf(raft), end) * 3 + order(raft.commitIndex, commit));
    },
    sent(raft, first) {
      let previousType;
      for (let at = first; at < world.sent.length; at += 1) {
        const { request, reply } = world.sent[at] as Message;
        if (reply !== undefined || request.type === previousType) continue;
        previousType = request.type;
        meet(request.type, Math.min(2, endOf(raft) - raft.commitIndex) * 3 + Math.min(2, raft.log.length - 1));
      }
    },
    failed: (raft) => meet('failure', raft.votedFor === null ? 1 : 2),
  };

  /** Whether a server leads, although no majority can have voted for it. */
  function lacksVotes({ id, raft: { role, currentTerm: term } }: Host): boolean {
    if (role !== 'leader') return false;
    const mayHaveVoted = ({ raft }: Host): boolean => raft.currentTerm > term || raft.votedFor === id;
    return 2 * world.hosts.filter(mayHaveVoted).length <= world.hosts.length;
  }

  /** Broken rules are no verdict, but they show where to search. */
  function warn(): void {
    const { hosts, applied, winners, hasTwoLeaders } = world;
    const index = applied.length - 1;
    if (hosts.some(lacksVotes)) meet('warning', LACKS_VOTES);
    if (index < 1 && !hasTwoLeaders) return;
    const has = ({ log, snapshotIndex = 0 }: Saved): boolean =>
      index <= snapshotIndex || log?.[index - snapshotIndex]?.command === applied[index];
    const term = Math.max(...winners.keys());
    const leaders = hosts.filter(({ raft }) => raft.role === 'leader' && raft.currentTerm >= term);
    const isRare = 2 * hosts.filter(({ disk }) => has(disk)).length < hosts.length;
    const split = hasTwoLeaders ? Math.max(1, Math.min(2, leaders.length)) : 0;
    const code = split * 4 + (isRare ? 2 : 0) + (leaders.some(({ raft }) => !has(raft)) ? 1 : 0);
    if (code) meet('warning', code);
  }

  /** A torn save can lose a vote within its term. That matters most while a server has yet to reach the term. */
  function performAndWarn(move: Move): void {
    const torn = world.hosts[move.tornServer - 1];
    const { currentTerm = 0, votedFor = null } = torn?.raft ?? {};
    model.perform(move);
    if (votedFor !== null && torn?.raft.currentTerm === currentTerm && torn.raft.votedFor === null)
      meet('warning', LOST_VOTE + (world.hosts.some(({ raft }) => raft.currentTerm < currentTerm) ? 1 : 0));
    warn();
  }

  function prefix(): { seed: number; moves: Move[] } | undefined {
    const it = weighted(
      known.all,
      (it) => (it.isWarning ? WARNING_WEIGHT : 1 / (1 + it.met)) / Math.sqrt(1 + it.tried),
    );
    if (!it) return undefined;
    it.tried += 1;
    return { seed: it.seed, moves: it.moves.slice(0, it.length - (random() < 0.2 ? 1 : 0)) };
  }

  function newStyle() {
    const [elect, propose, timer] = [pick([2, 4]), pick([2, 4]), pick([0, 1, 2])];
    const [late, restart, compact] = [pick([0, 0, 2, 4]), pick([0, 0, 1, 2]), pick([0, 0, 2])];
    const weights = { elect, propose, timer, late, restart, compact };
    const [tears, deafness] = [pick([0, 0, 0, 0.3]), pick([0, 0.15, 0.3])];
    const kinds = Object.keys(weights) as (keyof typeof weights)[];
    return { weights, kinds, tears, deafness, brevity: pick([0.2, 0.5, 0.8]), solitude: pick([0.15, 0.4]) };
  }

  /** The rarer the situation that a message would meet, the likelier it is chosen. */
  function lateMessage(): Message | undefined {
    // A reply that arrives twice meets no rare situation, so the latest replies get a share of their own.
    if (random() < 0.15) return pick(world.sent.filter(({ by, reply }) => reply !== undefined && by === moves.length));
    const allowsCopies = random() < 0.3;
    return weighted(world.sent, (message) => {
      const { to, request, reply, life, hasArrived } = message;
      const host = world.hosts[to - 1] as Host;
      if ((hasArrived && !allowsCopies) || (reply !== undefined && life !== host.life)) return 0;
      return 1 / (1 + (arrivals.get(request.type)?.[situationOf(host.raft, message)] ?? 0));
    });
  }

  function nextMove({
    weights,
    kinds,
    tears,
    deafness,
    brevity,
    solitude,
  }: ReturnType<typeof newStyle>): Move | undefined {
    const { hosts } = world;
    const leaders = hosts.filter(({ raft }) => raft.role === 'leader');
    const kind =
      moves.length === 0 ? 'elect' : weighted(kinds, (it) => (it === 'propose' && !leaders[0] ? 0 : weights[it]));
    const rounds = random() < brevity ? 1 : ALL_ROUNDS;
    const move: Move = {
      id: moves.length + 1,
      kind: 'timer',
      server: 0,
      name: '',
      times: 1,
      random: 1,
      key: undefined,
      reach: 0,
      deaf: 0,
      rounds,
      tornServer: 0,
      tornSaves: 0,
    };
    // The number of servers that hear of it: mostly those that a bare majority needs.
    const bare = hosts.length >> 1;
    let size = bare;
    if (random() < solitude) size = Math.floor(random() * bare);
    else if (random() < 0.2) size += 1 + Math.floor(random() * (hosts.length - 1 - bare));
    if (kind === 'elect' || kind === 'timer') {
      const likely = kind === 'elect' ? hosts.filter((it) => !leaders.includes(it)) : random() < 0.8 ? leaders : hosts;
      const { id, timers } = pick(likely[0] ? likely : hosts);
      // No timer's name is assumed: an election is the longest timer of a server that does not lead.
      const names = [...timers].sort((a, b) => b[1] - a[1]).map(([name]) => name);
      move.name = (kind === 'elect' && random() < 0.8 ? names[0] : pick(names)) ?? '';
      [move.server, move.random] = [id, 1 + Math.floor(random() * 2e9)];
      if (kind === 'elect') move.times = pick([1, 3, 3]);
      if (kind === 'elect' && size < bare && random() < 0.6) size = bare;
    } else if (kind === 'late') {
      const message = lateMessage();
      if (!message) return undefined;
      const { by, from, to, request } = message;
      const reply = message.reply !== undefined;
      const key = { by, from, to, type: request.type, reply, nth: 0 };
      key.nth = world.sent.filter((other) => model.fits(other, key)).indexOf(message);
      [move.kind, move.key, move.server, size] = [kind, key, reply ? to : from, reply ? pick([0, size]) : 0];
      if (!reply && random() < 0.7) move.reach = 1 << to;
    } else if (kind) {
      const isAtLeader = kind === 'propose' || (kind === 'compact' && leaders[0] && random() < 0.7);
      [move.kind, move.server] = [kind, pick(isAtLeader ? leaders : hosts).id];
      if (kind !== 'propose') size = 0;
    }
    for (const peers = hosts.filter(({ id }) => id !== move.server); size > 0 && peers[0]; size -= 1) {
      const [{ id }] = peers.splice(Math.floor(random() * peers.length), 1) as [Host];
      move[random() < deafness ? 'deaf' : 'reach'] |= 1 << id;
    }
    if (random() < tears) {
      const involved = move.reach | move.deaf | (1 << move.server);
      [move.tornServer, move.tornSaves] = [pick(hosts.filter(({ id }) => (involved >> id) & 1)).id, pick([1, 1, 2])];
    }
    return move;
  }

  return (servers, length, isGuided) => {
    runs += 1;
    known = knowledge[servers] ??= { byName: new Map(), all: [] };
    const start = isGuided && random() < 0.6 ? prefix() : undefined;
    const seed = start?.seed ?? runs;
    world = model.reset(servers, seed);
    moves = start?.moves ?? [];
    moves.forEach(model.perform);
    isFresh = moves.length === 0;
    if (isGuided) world.observer = observer;
    const style = newStyle();
    for (let left = isFresh ? length : MOVES_AFTER_PREFIX; left > 0 && !world.isHarmed && !world.hasEnded; left -= 1) {
      const move = nextMove(style);
      if (!move) continue;
      moves.push(move);
      if (isGuided) performAndWarn(move);
      else model.perform(move);
    }
    return [{ servers, seed, moves }, world];
  };
}
