"""Figure 2 with snapshots, like reference.js. It passes all stages."""

from __future__ import annotations

from typing import Any

from adapter import Server, random


class Raft(Server):
    snapshot: Any = None

    def onStart(self) -> None:
        if self.snapshotIndex > 0:
            self.restore(self.snapshotIndex, self.snapshot)
        self.commitIndex = self.lastApplied = self.snapshotIndex
        self.resetElectionTimer()

    def lastIndex(self) -> int:
        return self.snapshotIndex + len(self.log) - 1

    def entry(self, index: int) -> dict[str, Any]:
        return self.log[index - self.snapshotIndex]

    def isMajority(self, count: int) -> bool:
        return count * 2 > len(self.peers) + 1

    def resetElectionTimer(self) -> None:
        self.setTimer("election", 150 + random() * 150)

    def persist(self) -> None:
        self.save(
            {name: getattr(self, name) for name in ("currentTerm", "votedFor", "log", "snapshotIndex", "snapshot")}
        )

    def seeTerm(self, term: int) -> None:
        if term <= self.currentTerm:
            return
        if self.role == "leader":
            self.resetElectionTimer()
        self.currentTerm, self.votedFor, self.role = term, None, "follower"
        self.persist()

    def onTimer(self, name: str) -> None:
        if name == "heartbeat" and self.role == "leader":
            self.broadcast()
        if name != "election" or self.role == "leader":
            return
        self.role, self.votedFor, self.votes = "candidate", self.id, {self.id}
        self.currentTerm += 1
        self.persist()
        self.resetElectionTimer()
        for peer in self.peers:
            self.send(
                peer,
                {
                    "type": "RequestVote",
                    "term": self.currentTerm,
                    "lastLogIndex": self.lastIndex(),
                    "lastLogTerm": self.log[-1]["term"],
                },
            )

    def onRequestVote(self, sender: int, request: dict[str, Any]) -> dict[str, Any]:
        self.seeTerm(request["term"])
        isUpToDate = (request["lastLogTerm"], request["lastLogIndex"]) >= (self.log[-1]["term"], self.lastIndex())
        granted = request["term"] == self.currentTerm and self.votedFor in (None, sender) and isUpToDate
        if granted:
            self.votedFor = sender
            self.persist()
            self.resetElectionTimer()
        return {"term": self.currentTerm, "voteGranted": granted}

    def onRequestVoteReply(self, sender: int, reply: dict[str, Any], request: dict[str, Any]) -> None:
        self.seeTerm(reply["term"])
        if self.role != "candidate" or request["term"] != self.currentTerm:
            return
        if reply["voteGranted"]:
            self.votes.add(sender)
        if not self.isMajority(len(self.votes)):
            return
        self.role = "leader"
        self.nextIndex = {peer: self.lastIndex() + 1 for peer in self.peers}
        self.matchIndex = {peer: 0 for peer in self.peers}
        self.broadcast()

    def onPropose(self, command: str) -> None:
        if self.role != "leader":
            return
        self.log.append({"term": self.currentTerm, "command": command})
        self.persist()
        self.broadcast()

    def broadcast(self) -> None:
        for peer in self.peers:
            self.replicate(peer)
        self.setTimer("heartbeat", 50)

    def replicate(self, peer: int) -> None:
        prev = self.nextIndex[peer] - 1
        if prev < self.snapshotIndex:
            self.send(
                peer,
                {
                    "type": "InstallSnapshot",
                    "term": self.currentTerm,
                    "lastIncludedIndex": self.snapshotIndex,
                    "lastIncludedTerm": self.log[0]["term"],
                    "data": self.snapshot,
                },
            )
        else:
            self.send(
                peer,
                {
                    "type": "AppendEntries",
                    "term": self.currentTerm,
                    "prevLogIndex": prev,
                    "prevLogTerm": self.entry(prev)["term"],
                    "entries": self.log[prev + 1 - self.snapshotIndex :],
                    "leaderCommit": self.commitIndex,
                },
            )

    def onAppendEntries(self, sender: int, request: dict[str, Any]) -> dict[str, Any]:
        self.seeTerm(request["term"])
        no = {"term": self.currentTerm, "success": False}
        if request["term"] < self.currentTerm:
            return no
        self.role = "follower"
        self.resetElectionTimer()
        index = request["prevLogIndex"]
        if index > self.lastIndex() or (
            index >= self.snapshotIndex and self.entry(index)["term"] != request["prevLogTerm"]
        ):
            return no
        for entry in request["entries"]:
            index += 1
            if index <= self.snapshotIndex:
                continue
            if index <= self.lastIndex() and self.entry(index)["term"] != entry["term"]:
                del self.log[index - self.snapshotIndex :]
            if index > self.lastIndex():
                self.log.append(entry)
        if request["entries"]:
            self.persist()
        self.commitUpTo(min(request["leaderCommit"], index))
        return {"term": self.currentTerm, "success": True}

    def onAppendEntriesReply(self, sender: int, reply: dict[str, Any], request: dict[str, Any]) -> None:
        self.seeTerm(reply["term"])
        if self.role != "leader" or request["term"] != self.currentTerm:
            return
        if reply["success"]:
            return self.matched(sender, request["prevLogIndex"] + len(request["entries"]))
        if request["prevLogIndex"] != self.nextIndex[sender] - 1:
            return
        self.nextIndex[sender] = max(self.matchIndex[sender] + 1, request["prevLogIndex"])
        self.replicate(sender)

    def matched(self, peer: int, index: int) -> None:
        self.matchIndex[peer] = max(self.matchIndex[peer], index)
        self.nextIndex[peer] = self.matchIndex[peer] + 1
        n = self.lastIndex()
        while n > self.commitIndex and self.entry(n)["term"] == self.currentTerm:
            if self.isMajority(1 + sum(1 for other in self.peers if self.matchIndex[other] >= n)):
                self.commitUpTo(n)
            n -= 1

    def commitUpTo(self, index: int) -> None:
        self.commitIndex = max(self.commitIndex, index)
        while self.lastApplied < self.commitIndex:
            self.lastApplied += 1
            self.apply(self.lastApplied, self.entry(self.lastApplied)["command"])

    def onCompact(self, index: int, data: Any) -> None:
        self.log, self.snapshotIndex, self.snapshot = self.log[index - self.snapshotIndex :], index, data
        self.persist()

    def onInstallSnapshot(self, sender: int, request: dict[str, Any]) -> dict[str, Any]:
        self.seeTerm(request["term"])
        reply = {"term": self.currentTerm}
        if request["term"] < self.currentTerm:
            return reply
        self.role = "follower"
        self.resetElectionTimer()
        index, term = request["lastIncludedIndex"], request["lastIncludedTerm"]
        if index <= self.commitIndex:
            return reply
        kept = index <= self.lastIndex() and self.entry(index)["term"] == term
        self.log = self.log[index - self.snapshotIndex :] if kept else [{"term": term, "command": None}]
        self.snapshotIndex = self.commitIndex = self.lastApplied = index
        self.snapshot = request["data"]
        self.persist()
        self.restore(index, request["data"])
        return reply

    def onInstallSnapshotReply(self, sender: int, reply: dict[str, Any], request: dict[str, Any]) -> None:
        self.seeTerm(reply["term"])
        if self.role == "leader" and request["term"] == self.currentTerm:
            self.matched(sender, request["lastIncludedIndex"])
