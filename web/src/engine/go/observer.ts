/** Turns what a Go server did in one step into a report for the hosted world, after checking that its state was read correctly. */

import type { Entry, EntryId, Outgoing, Report } from '../hosted/types';
import { type Abilities, type Doubt, type GoReport, MESSAGE_KINDS, REPORT, SERVERS, textOf, UNKNOWN } from './protocol';

/** Votes count servers from 1; 0 is no vote. */
interface Reading {
  term: number;
  vote: number;
  commit: number;
  base: number;
  /** The entries after `base`. */
  tail: Entry[];
}

/** A server as the trace describes it. Logs start at index 1, also below a snapshot. */
export interface Observed extends Reading {
  readonly id: number;
  phase: 'new' | 'up' | 'down';
  role: Report['role'];
  log: readonly Entry[];
  savedLog: readonly Entry[];
  /** The highest applied index, and the state machine's index, which an old snapshot can lower. */
  applied: number;
  cursor: number;
}

/** Knowledge about the whole cluster. */
export interface Shared {
  guessed: boolean;
  commitGuessed: boolean;
  committed: Entry[];
  termsLed: Set<number>;
  /** The difference between indexes in messages and indexes that count from 1. */
  indexOffset?: number;
}

export const newObserved = (id: number): Observed => ({
  id,
  phase: 'new',
  term: 0,
  vote: 0,
  commit: 0,
  base: 0,
  tail: [],
  role: 'follower',
  log: [],
  savedLog: [],
  applied: 0,
  cursor: 0,
});
export const newShared = (): Shared => ({ guessed: true, commitGuessed: false, committed: [], termsLed: new Set() });

const voteOf = (peer: number): number => (peer >= 0 && peer < SERVERS ? peer + 1 : 0);
const idAt = (log: readonly Entry[], index: number): EntryId => [index, log[index - 1]?.[0] ?? 0];

function commonLength(a: readonly Entry[], b: readonly Entry[]): number {
  const differs = a.findIndex(([term, command], i) => b[i]?.[0] !== term || b[i]?.[1] !== command);
  return differs < 0 ? a.length : differs;
}

function base64Of(bytes: Uint8Array): string {
  let text = '';
  for (const byte of bytes) text += String.fromCharCode(byte);
  return btoa(text);
}

/** The interpretation of one step. If it has a `doubt`, its report must not be used. */
export class Observation {
  readonly report: Report;
  doubt: Doubt | undefined;
  private readonly earlier: Report[] = [];
  /** What the server has done since the last of the earlier states. */
  private done: Partial<Report> = {};
  private readonly termBefore: number;
  private readonly baseBefore: number;

  constructor(
    private readonly server: Observed,
    private readonly shared: Shared,
    private readonly abilities: Abilities,
    private readonly reports: readonly GoReport[],
    compacted = false,
  ) {
    this.termBefore = server.term;
    this.baseBefore = server.base;
    const now = this.read();
    if (now) this.update(now, compacted);
    else this.updateRole(server.log);
    const saved = this.last(REPORT.save);
    if (saved) this.save(saved);
    if (now) this.commit(now.commit);
    for (const report of reports) {
      const [index = 0] = report.numbers;
      if (report.kind === REPORT.send) this.send(report);
      else if (report.kind === REPORT.apply) this.apply(index, textOf(report));
      else if (report.kind === REPORT.restore) this.restore(index);
      else if (report.kind === REPORT.proposed) this.checkStart(index, report);
    }
    this.report = this.takeState();
    if (this.earlier.length > 0) this.report.earlier = this.earlier;
  }

  private takeState(): Report {
    const { term, vote, role, commit, base, log } = this.server;
    const state = { term, vote: vote || undefined, role, commit, snapshot: idAt(log, base), ...this.done };
    this.done = {};
    return state;
  }

  /** Makes sure that everything so far is checked before what follows. */
  private endPart(): void {
    this.earlier.push(this.takeState());
  }

  /** Several calls of Start can return in one step, after they have waited for the lock. */
  private checkStart(index: number, report: GoReport): void {
    const { log } = this.server;
    this.checkGuess(
      log[index - 1]?.[1] === textOf(report) && (index === log.length || report !== this.last(REPORT.proposed)),
      { kind: 'start', index },
    );
  }

  private last(kind: number): GoReport | undefined {
    return this.reports.filter((report) => report.kind === kind).pop();
  }

  private checkGuess(holds: boolean, doubt: Doubt): void {
    if (!holds && this.shared.guessed) this.doubt ??= doubt;
  }

  private read(): Reading | undefined {
    const state = this.last(REPORT.state);
    if (!state) return undefined;
    const [term = 0, vote = -1, commit = 0, base = 0, kept = 0] = state.numbers;
    const added = this.reports
      .filter(({ kind }) => kind === REPORT.entry)
      .map((report): Entry => [report.numbers[0] ?? 0, textOf(report) || null]);
    if (added.some(([entryTerm]) => entryTerm < 1)) this.doubt ??= { kind: 'field', name: 'log' };
    // Many servers restart with commit index 0 although they have a snapshot.
    return {
      term: Math.max(0, term),
      vote: voteOf(vote),
      commit: Math.max(commit, base),
      base,
      tail: [...this.server.tail.slice(0, kept), ...added],
    };
  }

  private update(now: Reading, compacted: boolean): void {
    const { server, shared } = this;
    const log = [...shared.committed.slice(0, now.base), ...now.tail];
    if (server.phase !== 'up') this.start(now, log);
    const changedByCompaction = compacted && commonLength(server.log, log) < Math.max(log.length, server.log.length);
    if (now.base > shared.committed.length || now.base < server.base || changedByCompaction)
      this.doubt ??= { kind: 'snapshot', index: now.base };
    if (now.term !== server.term) {
      // Only a leader can be the first to commit an entry, so that preceded the new term.
      const isFirst = server.role === 'leader' && now.commit > shared.committed.length;
      if (isFirst && now.commit <= commonLength(server.log, log)) {
        this.commit(now.commit);
        this.endPart();
      }
      server.role = now.vote === server.id && now.term > server.term ? 'candidate' : 'follower';
    }
    Object.assign(server, { term: now.term, vote: now.vote, tail: now.tail });
    this.updateRole(log);
    const kept = now.base > server.base ? now.base : commonLength(server.log, log);
    if (kept < Math.max(log.length, server.log.length)) this.done.log = { from: kept + 1, entries: log.slice(kept) };
    Object.assign(server, { log, base: now.base });
  }

  private start({ term, vote, base }: Reading, log: readonly Entry[]): void {
    const { server } = this;
    // Entries that were never saved follow as an append.
    const restored = log.slice(0, Math.max(base, commonLength(server.savedLog, log)));
    this.done.log = { from: base + 1, entries: restored.slice(base) };
    // The initial term needs no save: an empty disk restores it.
    if (server.phase === 'new' && term > 0) this.done.saved = { term, vote: undefined, last: [0, 0] };
    const indexes = { base, commit: base, applied: base, cursor: base };
    Object.assign(server, { phase: 'up', term, vote, role: 'follower', log: restored, savedLog: restored, ...indexes });
    this.endPart();
  }

  private updateRole(log: readonly Entry[]): void {
    const { server, shared } = this;
    const { term } = server;
    const role = this.last(REPORT.role)?.numbers;
    if (role) this.checkGuess(Math.max(0, role[0] ?? 0) === term, { kind: 'field', name: 'currentTerm' });
    // While GetState waits for the lock, the first entry of a term shows its leader.
    const leads = role
      ? role[1] === 1
      : server.role === 'leader' ||
        (!shared.termsLed.has(term) && server.vote === server.id && log.at(-1)?.[0] === term);
    if (leads) shared.termsLed.add(term);
    if (leads || server.role === 'leader') server.role = leads ? 'leader' : 'follower';
  }

  /** A server crashes only between steps, so only the last save of a step matters. */
  private save({ numbers: [, term, vote = -1, lastIndex = 0, lastTerm] }: GoReport): void {
    const { server, abilities } = this;
    if (term === undefined || !abilities.saves) return;
    // During a compaction, the log and its offset may not have matched yet. In doubt, the whole log counts as saved.
    const isPrefix =
      server.base === this.baseBefore && (lastIndex === server.base || server.log[lastIndex - 1]?.[0] === lastTerm);
    server.savedLog = isPrefix ? server.log.slice(0, lastIndex) : server.log;
    this.done.saved = {
      term: Math.max(0, term),
      vote: (abilities.restoresVote && voteOf(vote)) || undefined,
      last: idAt(server.log, server.savedLog.length),
    };
  }

  private commit(index: number): void {
    const { server, shared } = this;
    if (index === server.commit) return;
    server.commit = index;
    shared.committed.push(...server.log.slice(shared.committed.length, index));
  }

  private apply(index: number, command: string): void {
    const { server } = this;
    // Some servers apply the placeholder at index 0, which the lab tolerates.
    if (index === 0 && !command) return;
    // Applying an index of the snapshot again is out of order, whatever the command is.
    const repeatsSnapshot = index >= 1 && index <= Math.min(server.base, server.cursor);
    if (!repeatsSnapshot && server.log[index - 1]?.[1] !== (command || null)) this.doubt ??= { kind: 'apply', index };
    this.checkGuess(!this.shared.commitGuessed || index <= server.commit, { kind: 'field', name: 'commitIndex' });
    if (index !== server.cursor + 1 || index > server.applied) (this.done.apply ??= []).push([index, command || null]);
    server.cursor = index;
    server.applied = Math.max(server.applied, index);
  }

  private restore(index: number): void {
    const { server } = this;
    this.checkGuess(index <= server.log.length, { kind: 'snapshot', index });
    if (index > server.applied) {
      if (this.done.apply ?? this.done.restore) this.endPart();
      this.done.restore = index;
    }
    server.cursor = index;
    server.applied = Math.max(server.applied, index);
  }

  /** A message promises a vote or entries only if its fields leave no doubt about that. */
  private send({ numbers, data }: GoReport): void {
    const { server, shared } = this;
    const [
      peer = 0,
      call = 0,
      kindNumber = 0,
      reply,
      requestTerm = UNKNOWN,
      index = UNKNOWN,
      entries = 0,
      replyTerm = UNKNOWN,
      accepted,
    ] = numbers;
    const [kind, isReply] = [MESSAGE_KINDS[kindNumber], reply === 1];
    const term = Math.max(0, Math.min(server.term, isReply && accepted !== 1 ? replyTerm : requestTerm));
    const send: Outgoing = { to: peer + 1, kind: `${kind}${isReply ? 'Reply' : ''}`, term, data: base64Of(data) };
    if (kind === 'RequestVote' && term === requestTerm && term > 0) {
      if (!isReply) send.vote = server.id;
      else if (accepted === 1) send.vote = send.to;
      if (!isReply && term === server.term && term > this.termBefore) this.checkCandidate(index);
    } else if (
      kind === 'AppendEntries' &&
      accepted === 1 &&
      entries > 0 &&
      requestTerm === server.term &&
      shared.indexOffset === 0
    ) {
      if (index >= 0 && index + entries <= server.log.length) send.match = index + entries;
    }
    if (kind === 'AppendEntries' && accepted === 0 && requestTerm === server.term && index >= 0) send.refuses = index;
    if (accepted !== UNKNOWN) send.accepts = accepted === 1;
    if (isReply) send.replies_to = call;
    else Object.assign(send, { call, entries });
    (this.done.send ??= []).push(send);
  }

  /** A new candidate has voted for itself, and its requests state where its log ends. */
  private checkCandidate(lastLogIndex: number): void {
    const { server, shared } = this;
    this.checkGuess(server.vote === server.id, { kind: 'field', name: 'votedFor' });
    if (lastLogIndex === UNKNOWN || server.log.length === 0) return;
    shared.indexOffset ??= lastLogIndex - server.log.length;
    this.checkGuess(Math.abs(shared.indexOffset) <= 1 && lastLogIndex - shared.indexOffset === server.log.length, {
      kind: 'log_end',
      index: lastLogIndex,
    });
  }
}
