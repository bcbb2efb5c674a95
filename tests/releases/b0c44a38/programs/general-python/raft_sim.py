"""Connects a Python Raft to `raft-sim test`. Copy this file. See docs/any-language.md."""

from __future__ import annotations

import io
import json
import random
import sys
import traceback
from typing import Any

Json = dict[str, Any]
Entry = tuple[int, "str | None"]


class Server:
    """Define on_start, on_timer, on_message and on_propose in a subclass, and keep the fields below current."""

    def __init__(self, request: Json, disk: str) -> None:
        self.id: int = request["server"]
        self.peers = [peer for peer in range(1, request["servers"] + 1) if peer != self.id]
        self.random = random.Random(request["seed"])
        self.now_us: int = request["now_us"]
        self.timer_us: int | None = None
        self.role = "follower"
        self.commit = 0
        self.term: int = 0
        self.vote: int | None = None
        self.log: list[Entry] = []
        self.disk = disk
        if disk:
            self.term, self.vote, saved_log = json.loads(disk)
            self.log = [(term, command) for term, command in saved_log]
        self._report: Json = {}
        self._reported_log: list[Entry] = []

    def save(self) -> None:
        """Writes term, vote and log to the disk."""
        self.disk = json.dumps([self.term, self.vote, self.log])
        last = [len(self.log), self.log[-1][0] if self.log else 0]
        self._report["saved"] = {"term": self.term, "vote": self.vote, "last": last}

    def send(self, to: int, kind: str, data: Json, **facts: int | None) -> None:
        """`facts` are `vote`, `match` and `refuses`. The receiver gets `data` with `kind` and `term`."""
        message = {"to": to, "kind": kind, **facts, "data": {"kind": kind, "term": self.term, **data}}
        self._report.setdefault("send", []).append(message)

    def apply(self, index: int, command: str | None) -> None:
        self._report.setdefault("apply", []).append([index, command])

    def take_report(self) -> Json:
        report, self._report = self._report, {}
        report.update(term=self.term, vote=self.vote, role=self.role, commit=self.commit, timer_us=self.timer_us)
        if self.log != self._reported_log:
            pairs = list(zip(self.log, self._reported_log))
            same = next((at for at, (new, old) in enumerate(pairs) if new != old), len(pairs))
            report["log"] = {"from": same + 1, "entries": self.log[same:]}
            self._reported_log = list(self.log)
        return report


def _use_utf8() -> None:
    """On Windows, pipes have the system's code page by default."""
    for stream in (sys.stdin, sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(encoding="utf-8", errors=stream.errors)


def serve(server_class: type[Server]) -> None:
    """Answers the lines of the standard input until it ends. `print` goes to the standard error."""
    _use_utf8()
    answers, sys.stdout = sys.stdout, sys.stderr
    servers: dict[int, Any] = {}
    for line in sys.stdin:
        request = json.loads(line)
        number, command = request["server"], request["do"]
        try:
            if command == "start":
                servers[number] = server_class(request, "" if request["fresh"] else servers[number].disk)
            server = servers[number]
            server.now_us = request["now_us"]
            if command == "start":
                server.on_start()
            elif command == "timer":
                server.timer_us = None
                server.on_timer()
            elif command == "receive":
                server.on_message(request["from"], request["data"])
            elif command == "propose":
                server.on_propose(request["command"])
            answer = {"step": request["step"], "report": server.take_report()}
        except Exception:
            answer = {"step": request["step"], "error": traceback.format_exc(limit=-3).strip()}
        print(json.dumps(answer), file=answers, flush=True)
