"""Raft as in Figure 2 of the paper, without snapshots. Run `raft-sim test -- python3 raft.py`."""

from raft_sim import Json, Server, serve

HEARTBEAT_US = 50_000
TIMEOUT_US = (150_000, 300_000)


class Raft(Server):
    def on_start(self) -> None:
        self.applied = 0
        self.votes: set[int] = set()
        self.next_index: dict[int, int] = {}
        self.match_index: dict[int, int] = {}
        self.reset_timer()

    def on_timer(self) -> None:
        if self.role == "leader":
            self.replicate()
            return
        self.role, self.term, self.vote = "candidate", self.term + 1, self.id
        self.votes = {self.id}
        self.save()
        self.reset_timer()
        for peer in self.peers:
            self.send(peer, "RequestVote", {"last": self.log_end()}, vote=self.id)
        self.count_votes()

    def on_propose(self, command: str) -> None:
        if self.role == "leader":
            self.log.append((self.term, command))
            self.save()
            self.replicate()

    def on_message(self, sender: int, message: Json) -> None:
        if message["term"] > self.term:
            if self.role == "leader":
                self.reset_timer()
            self.role, self.term, self.vote = "follower", message["term"], None
            self.save()
        kind, is_current = message["kind"], message["term"] == self.term
        if kind == "RequestVote":
            self.on_request_vote(sender, message, is_current)
        elif kind == "AppendEntries" and is_current:
            self.on_append_entries(sender, message)
        elif kind == "AppendEntries":
            self.send(sender, "AppendEntriesReply", {})
        elif kind == "RequestVoteReply" and is_current and self.role == "candidate" and message["granted"]:
            self.votes.add(sender)
            self.count_votes()
        elif kind == "AppendEntriesReply" and is_current and self.role == "leader":
            self.on_append_reply(sender, message)

    def on_request_vote(self, candidate: int, message: Json, is_current: bool) -> None:
        granted = is_current and self.vote in (None, candidate) and message["last"] >= self.log_end()
        if granted:
            self.vote = candidate
            self.save()
            self.reset_timer()
        self.send(candidate, "RequestVoteReply", {"granted": granted}, vote=candidate if granted else None)

    def on_append_entries(self, leader: int, message: Json) -> None:
        self.role = "follower"
        self.reset_timer()
        index = message["previous"]
        if index > len(self.log) or self.term_at(index) != message["previous_term"]:
            self.send(leader, "AppendEntriesReply", {"refused": index}, refuses=index)
            return
        for term, command in message["entries"]:
            index += 1
            if index > len(self.log) or self.term_at(index) != term:
                self.log[index - 1 :] = [(term, command)]
        if message["entries"]:
            self.save()
        self.commit_up_to(min(message["commit"], index))
        self.send(leader, "AppendEntriesReply", {"match": index}, match=index)

    def on_append_reply(self, peer: int, message: Json) -> None:
        if "match" in message:
            self.match_index[peer] = max(self.match_index[peer], message["match"])
            self.next_index[peer] = self.match_index[peer] + 1
            self.count_copies()
        elif message.get("refused") == self.next_index[peer] - 1:
            self.next_index[peer] -= 1
            self.append_to(peer)

    def count_votes(self) -> None:
        if len(self.votes) > (len(self.peers) + 1) // 2:
            self.role = "leader"
            self.next_index = dict.fromkeys(self.peers, len(self.log) + 1)
            self.match_index = dict.fromkeys(self.peers, 0)
            self.replicate()

    def count_copies(self) -> None:
        matches = sorted([len(self.log), *self.match_index.values()])
        index = matches[len(self.peers) // 2]
        if self.term_at(index) == self.term:
            self.commit_up_to(index)

    def replicate(self) -> None:
        self.timer_us = self.now_us + HEARTBEAT_US
        for peer in self.peers:
            self.append_to(peer)
        self.count_copies()

    def append_to(self, peer: int) -> None:
        previous = self.next_index[peer] - 1
        place = {"previous": previous, "previous_term": self.term_at(previous)}
        self.send(peer, "AppendEntries", {**place, "entries": self.log[previous:], "commit": self.commit})

    def commit_up_to(self, index: int) -> None:
        self.commit = max(self.commit, index)
        while self.applied < self.commit:
            self.applied += 1
            self.apply(self.applied, self.log[self.applied - 1][1])

    def reset_timer(self) -> None:
        self.timer_us = self.now_us + self.random.randint(*TIMEOUT_US)

    def term_at(self, index: int) -> int:
        return self.log[index - 1][0] if index > 0 else 0

    def log_end(self) -> list[int]:
        """The last term and index, in the order in which logs are compared."""
        return [self.term_at(len(self.log)), len(self.log)]


if __name__ == "__main__":
    serve(Raft)
