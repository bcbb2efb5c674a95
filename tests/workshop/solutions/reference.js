// A Raft by Figure 2. A comment such as //7 marks a line that stage 7 adds; //3-4 marks one that stage 5 removes.
class Raft extends Server {
  lastApplied = 0; //6
  snapshot = null; //11

  onStart() {
    if (this.snapshotIndex > 0) this.restore(this.snapshotIndex, this.snapshot); //11
    this.commitIndex = this.lastApplied = this.snapshotIndex; //11
    this.resetElectionTimer();
  }

  lastIndex() { return this.snapshotIndex + this.log.length - 1; }
  entry(index) { return this.log[index - this.snapshotIndex]; }
  isMajority(count) { return count > (this.peers.length + 1) / 2; }

  resetElectionTimer() {
    this.setTimer('election', 150 + Math.random() * 150);
  }

  persist() { //10
    const { currentTerm, votedFor, log, snapshotIndex, snapshot } = this; //10
    this.save({ currentTerm, votedFor, log, snapshotIndex, snapshot }); //10
  } //10

  seeTerm(term) { //2
    if (term <= this.currentTerm) return; //2
    if (this.role === 'leader') this.resetElectionTimer(); //4
    this.currentTerm = term; //2
    this.votedFor = null; //2
    this.role = 'follower'; //2
    this.persist(); //10
  } //2

  onTimer(name) {
    if (name === 'election' && this.role !== 'leader') this.startElection();
    if (name === 'heartbeat' && this.role === 'leader') this.broadcast(); //3
  }

  startElection() {
    this.role = 'candidate';
    this.currentTerm += 1;
    this.votedFor = this.id;
    this.votes = new Set([this.id]); //2
    this.persist(); //10
    this.resetElectionTimer();
    const lastLogIndex = this.lastIndex(), lastLogTerm = this.log.at(-1).term;
    for (const peer of this.peers) this.send(peer, { type: 'RequestVote', term: this.currentTerm, lastLogIndex, lastLogTerm });
  }

  onRequestVote(from, request) { //2
    this.seeTerm(request.term); //2
    const no = { term: this.currentTerm, voteGranted: false }; //2
    if (request.term < this.currentTerm) return no; //2
    if (this.votedFor !== null && this.votedFor !== from) return no; //2
    const lastTerm = this.log.at(-1).term; //8
    if (request.lastLogTerm < lastTerm) return no; //8
    if (request.lastLogTerm === lastTerm && request.lastLogIndex < this.lastIndex()) return no; //8
    this.votedFor = from; //2
    this.persist(); //10
    this.resetElectionTimer(); //2
    return { term: this.currentTerm, voteGranted: true }; //2
  } //2

  onRequestVoteReply(from, reply, request) { //2
    this.seeTerm(reply.term); //2
    if (this.role !== 'candidate' || request.term !== this.currentTerm) return; //2
    if (reply.voteGranted) this.votes.add(from); //2
    if (!this.isMajority(this.votes.size)) return; //2
    this.role = 'leader'; //2
    this.nextIndex = Object.fromEntries(this.peers.map((peer) => [peer, this.lastIndex() + 1])); //5
    this.matchIndex = Object.fromEntries(this.peers.map((peer) => [peer, 0])); //5
    this.broadcast(); //3
  } //2

  onPropose(command) { //5
    if (this.role !== 'leader') return; //5
    this.log.push({ term: this.currentTerm, command }); //5
    this.persist(); //10
    this.broadcast(); //5
  } //5

  broadcast() { //3
    for (const peer of this.peers) this.replicate(peer); //3
    this.setTimer('heartbeat', 50); //3
  } //3

  replicate(peer) { //3
    const term = this.currentTerm; //3
    this.send(peer, { type: 'AppendEntries', term, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 }); //3-4
    const prevLogIndex = this.nextIndex[peer] - 1; //5
    if (prevLogIndex < this.snapshotIndex) { //11
      return this.send(peer, { type: 'InstallSnapshot', term, lastIncludedIndex: this.snapshotIndex, lastIncludedTerm: this.log[0].term, data: this.snapshot }); //11
    } //11
    const entries = this.log.slice(prevLogIndex + 1 - this.snapshotIndex); //5
    this.send(peer, { type: 'AppendEntries', term, prevLogIndex, prevLogTerm: this.entry(prevLogIndex).term, entries, leaderCommit: this.commitIndex }); //5
  } //3

  onAppendEntries(from, request) { //3
    this.seeTerm(request.term); //3
    const no = { term: this.currentTerm, success: false }; //4
    if (request.term < this.currentTerm) return no; //4
    this.role = 'follower'; //3
    this.resetElectionTimer(); //3
    let index = request.prevLogIndex; //5
    if (index > this.lastIndex()) return no; //7
    if (index >= this.snapshotIndex && this.entry(index).term !== request.prevLogTerm) return no; //7
    for (const entry of request.entries) { //5
      index += 1; //5
      if (index <= this.snapshotIndex) continue; //11
      if (index <= this.lastIndex() && this.entry(index).term !== entry.term) this.log.length = index - this.snapshotIndex; //7
      if (index > this.lastIndex()) this.log.push(entry); //5
    } //5
    if (request.entries.length > 0) this.persist(); //10
    this.commitUpTo(Math.min(request.leaderCommit, index)); //6
    return { term: this.currentTerm, success: true }; //3
  } //3

  onAppendEntriesReply(from, reply, request) { //4
    this.seeTerm(reply.term); //4
    if (this.role !== 'leader' || request.term !== this.currentTerm) return; //5
    if (reply.success) return this.matched(from, request.prevLogIndex + request.entries.length); //5
    if (request.prevLogIndex !== this.nextIndex[from] - 1) return; //7
    this.nextIndex[from] = Math.max(this.matchIndex[from] + 1, request.prevLogIndex); //7
    this.replicate(from); //7
  } //4

  matched(peer, index) { //5
    this.matchIndex[peer] = Math.max(this.matchIndex[peer], index); //5
    this.nextIndex[peer] = this.matchIndex[peer] + 1; //5
    for (let n = this.lastIndex(); n > this.commitIndex; n--) { //6
      if (this.entry(n).term !== this.currentTerm) break; //9
      const copies = 1 + this.peers.filter((other) => this.matchIndex[other] >= n).length; //6
      if (this.isMajority(copies)) this.commitUpTo(n); //6
    } //6
  } //5

  commitUpTo(index) { //6
    if (index > this.commitIndex) this.commitIndex = index; //6
    while (this.lastApplied < this.commitIndex) { //6
      this.lastApplied += 1; //6
      this.apply(this.lastApplied, this.entry(this.lastApplied).command); //6
    } //6
  } //6

  onCompact(index, data) { //11
    this.log = this.log.slice(index - this.snapshotIndex); //11
    this.snapshotIndex = index; //11
    this.snapshot = data; //11
    this.persist(); //11
  } //11

  onInstallSnapshot(from, request) { //11
    this.seeTerm(request.term); //11
    const reply = { term: this.currentTerm }; //11
    if (request.term < this.currentTerm) return reply; //11
    this.role = 'follower'; //11
    this.resetElectionTimer(); //11
    const { lastIncludedIndex: index, lastIncludedTerm: term, data } = request; //11
    if (index <= this.commitIndex) return reply; //11
    this.log = this.entry(index)?.term === term ? this.log.slice(index - this.snapshotIndex) : [{ term, command: null }]; //11
    this.snapshotIndex = this.commitIndex = this.lastApplied = index; //11
    this.snapshot = data; //11
    this.persist(); //11
    this.restore(index, data); //11
    return reply; //11
  } //11

  onInstallSnapshotReply(from, reply, request) { //11
    this.seeTerm(reply.term); //11
    if (this.role === 'leader' && request.term === this.currentTerm) this.matched(from, request.lastIncludedIndex); //11
  } //11
}
