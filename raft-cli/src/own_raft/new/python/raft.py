"""Your Raft. The page of "Build your own Raft" runs this file too."""

from __future__ import annotations

from typing import Any

from adapter import Server, random


class Raft(Server):
    """Has id, peers, currentTerm, votedFor, role, log, commitIndex and snapshotIndex.

    Calls send, setTimer, clearTimer, save, apply and restore; see adapter.py. Messages and entries are dicts.
    """

    def electionTimeout(self) -> float:
        return 150 + random() * 150

    def onStart(self) -> None:
        # Stage 1: start the election timer, with self.setTimer("election", self.electionTimeout()).
        pass

    def onTimer(self, name: str) -> None:
        # Stage 1: become a candidate in the next term, vote for yourself, and start the timer again.
        # Send each peer {"type": "RequestVote", "term", "lastLogIndex", "lastLogTerm"}.
        pass

    def onRequestVote(self, sender: int, request: dict[str, Any]) -> dict[str, Any] | None:
        # Stage 2: return {"term", "voteGranted"}. A granted vote resets the election timer.
        return None

    def onRequestVoteReply(self, sender: int, reply: dict[str, Any], request: dict[str, Any]) -> None:
        # Stage 2: count the votes.
        pass

    def onAppendEntries(self, sender: int, request: dict[str, Any]) -> dict[str, Any] | None:
        # Stage 3: the request is {"type": "AppendEntries", "term", "prevLogIndex", "prevLogTerm", "entries",
        # "leaderCommit"}. Return {"term", "success"}.
        return None

    def onAppendEntriesReply(self, sender: int, reply: dict[str, Any], request: dict[str, Any]) -> None:
        # Stage 4: step down for a higher term.
        pass

    def onPropose(self, command: str) -> None:
        # Stage 5: a leader appends {"term", "command"} to its log.
        pass

    def onCompact(self, index: int, data: Any) -> None:
        # Stage 11: replace the log up to `index` by the snapshot `data`.
        pass

    def onInstallSnapshot(self, sender: int, request: dict[str, Any]) -> dict[str, Any] | None:
        # Stage 11: the request is {"type": "InstallSnapshot", "term", "lastIncludedIndex", "lastIncludedTerm",
        # "data"}. Return {"term"}.
        return None

    def onInstallSnapshotReply(self, sender: int, reply: dict[str, Any], request: dict[str, Any]) -> None:
        # Stage 11: the follower now has the log up to the snapshot.
        pass
