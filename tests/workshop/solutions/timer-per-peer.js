// Differs from the textbook: timeouts of 220-420 ms, one heartbeat timer per peer, at most four entries
// per message, conflict hints for backtracking, applying from a timer, and ballot and log saved apart.
const BATCH = 4;

class Raft extends Server {
  onStart() {
    this.applied = 0;
    if (this.snapshotIndex > 0) this.loadSnapshot();
    this.waitForLeader();
  }

  onTimer(name) {
    if (name === 'patience') {
      if (this.role !== 'leader') this.campaign();
    } else if (name === 'apply') {
      this.applyCommitted();
    } else if (this.role === 'leader') {
      this.contact(Number(name.slice('peer'.length)));
    }
  }

  waitForLeader() {
    this.setTimer('patience', 220 + Math.random() * 200);
  }

  campaign() {
    this.role = 'candidate';
    this.currentTerm += 1;
    this.votedFor = this.id;
    this.saveBallot();
    this.backers = new Set([this.id]);
    this.waitForLeader();
    for (const peer of this.peers) {
      this.send(peer, {
        type: 'RequestVote',
        term: this.currentTerm,
        lastLogIndex: this.lastIndex(),
        lastLogTerm: this.log.at(-1).term,
      });
    }
  }

  observe(term) {
    if (term <= this.currentTerm) return;
    this.currentTerm = term;
    this.votedFor = null;
    this.saveBallot();
    if (this.role === 'leader') this.waitForLeader();
    this.role = 'follower';
  }

  onRequestVote(from, request) {
    this.observe(request.term);
    const free = this.votedFor === null || this.votedFor === from;
    const lead =
      request.lastLogTerm - this.log.at(-1).term || request.lastLogIndex - this.lastIndex();
    const voteGranted = request.term === this.currentTerm && free && lead >= 0;
    if (voteGranted) {
      this.votedFor = from;
      this.saveBallot();
      this.waitForLeader();
    }
    return { term: this.currentTerm, voteGranted };
  }

  onRequestVoteReply(from, reply, request) {
    this.observe(reply.term);
    if (this.role !== 'candidate' || request.term !== this.currentTerm) return;
    if (reply.voteGranted) this.backers.add(from);
    if (this.backers.size >= 3) this.takeOffice();
  }

  takeOffice() {
    this.role = 'leader';
    this.progress = new Map();
    for (const peer of this.peers) {
      this.progress.set(peer, { next: this.lastIndex() + 1, match: 0 });
      this.contact(peer);
    }
  }

  contact(peer) {
    this.setTimer(`peer${peer}`, 70);
    const { next } = this.progress.get(peer);
    if (next <= this.snapshotIndex) {
      this.send(peer, {
        type: 'InstallSnapshot',
        term: this.currentTerm,
        lastIncludedIndex: this.snapshotIndex,
        lastIncludedTerm: this.log[0].term,
        data: this.snapshot,
      });
      return;
    }
    const start = next - this.snapshotIndex;
    this.send(peer, {
      type: 'AppendEntries',
      term: this.currentTerm,
      prevLogIndex: next - 1,
      prevLogTerm: this.entry(next - 1).term,
      entries: this.log.slice(start, start + BATCH),
      leaderCommit: this.commitIndex,
    });
  }

  // Follows the sender of a leader's request, unless its term is over.
  follow(request) {
    this.observe(request.term);
    if (request.term < this.currentTerm) return false;
    this.role = 'follower';
    this.waitForLeader();
    return true;
  }

  onAppendEntries(_from, request) {
    if (!this.follow(request)) return { term: this.currentTerm, success: false };
    let index = request.prevLogIndex;
    if (!this.holds(index, request.prevLogTerm)) {
      return { term: this.currentTerm, success: false, retryFrom: this.retryPoint(index) };
    }
    for (const entry of request.entries) {
      index += 1;
      if (this.holds(index, entry.term)) continue;
      this.log.length = index - this.snapshotIndex;
      this.log.push(entry);
    }
    if (request.entries.length > 0) this.saveLog();
    this.commit(Math.min(request.leaderCommit, index));
    return { term: this.currentTerm, success: true };
  }

  onAppendEntriesReply(from, reply, request) {
    this.observe(reply.term);
    if (this.role !== 'leader' || request.term !== this.currentTerm) return;
    if (reply.success) this.confirm(from, request.prevLogIndex + request.entries.length);
    else this.backUp(from, reply.retryFrom);
  }

  confirm(peer, index) {
    const progress = this.progress.get(peer);
    if (index <= progress.match) return;
    progress.match = index;
    progress.next = index + 1;
    const matches = [...this.progress.values()].map(({ match }) => match);
    const onMajority = matches.sort((a, b) => b - a)[1];
    if (this.entry(onMajority)?.term === this.currentTerm) this.commit(onMajority);
    if (index < this.lastIndex()) this.contact(peer);
  }

  onPropose(command) {
    if (this.role !== 'leader') return;
    this.log.push({ term: this.currentTerm, command });
    this.saveLog();
  }

  lastIndex() {
    return this.snapshotIndex + this.log.length - 1;
  }

  entry(index) {
    return this.log[index - this.snapshotIndex];
  }

  // What the snapshot covers is committed, so it agrees with every current leader.
  holds(index, term) {
    return index < this.snapshotIndex || this.entry(index)?.term === term;
  }

  commit(index) {
    if (index <= this.commitIndex) return;
    this.commitIndex = index;
    this.setTimer('apply', 3);
  }

  applyCommitted() {
    while (this.applied < this.commitIndex) {
      this.applied += 1;
      this.apply(this.applied, this.entry(this.applied).command);
    }
  }

  // Where the leader should try next: after our log, or at the start of the term that differs.
  retryPoint(index) {
    if (index > this.lastIndex()) return this.lastIndex() + 1;
    const { term } = this.entry(index);
    let first = index;
    while (first - 1 > this.commitIndex && this.entry(first - 1).term === term) first -= 1;
    return first;
  }

  backUp(peer, retryFrom) {
    const progress = this.progress.get(peer);
    const next = Math.max(retryFrom, progress.match + 1);
    if (next >= progress.next) return;
    progress.next = next;
    this.contact(peer);
  }

  saveBallot() {
    this.save({ currentTerm: this.currentTerm, votedFor: this.votedFor });
  }

  saveLog() {
    this.save({ log: this.log });
  }

  onCompact(index, data) {
    if (index <= this.snapshotIndex) return;
    this.keepSnapshot(index, data, this.log.slice(index - this.snapshotIndex));
  }

  onInstallSnapshot(_from, request) {
    const { lastIncludedIndex: index, lastIncludedTerm: term, data } = request;
    if (this.follow(request) && index > this.commitIndex) {
      const log = this.holds(index, term)
        ? this.log.slice(index - this.snapshotIndex)
        : [{ term, command: null }];
      this.keepSnapshot(index, data, log);
      this.loadSnapshot();
    }
    return { term: this.currentTerm };
  }

  onInstallSnapshotReply(from, reply, request) {
    this.observe(reply.term);
    if (this.role !== 'leader' || request.term !== this.currentTerm) return;
    this.confirm(from, request.lastIncludedIndex);
  }

  keepSnapshot(snapshotIndex, snapshot, log) {
    this.snapshotIndex = snapshotIndex;
    this.snapshot = snapshot;
    this.log = log;
    this.save({ snapshotIndex, snapshot, log });
  }

  loadSnapshot() {
    this.restore(this.snapshotIndex, this.snapshot);
    this.commitIndex = this.snapshotIndex;
    this.applied = this.snapshotIndex;
  }
}
