"""Connects raft.py to `raft-sim test` through the handler protocol. You need not change this file."""

from __future__ import annotations

import io
import json
import random as random_module
import sys
import time
import traceback
from pathlib import Path
from types import CodeType, FrameType
from typing import Any

_STATE = ["currentTerm", "votedFor", "role", "commitIndex", "snapshotIndex"]
_ITEMS_MAX = 1000
_VALUE_LENGTH_MAX = 60

_effects: list[str] = []
_step: dict[str, Any] = {}


def now() -> float:
    """This server's clock, in milliseconds."""
    return float(_step["now_ms"])


def random() -> float:
    """A number between 0 and 1. A replay gets the same numbers."""
    _step["random"] = _step["random"] * 48271 % 2147483647
    return float(_step["random"] / 2147483647)


class Server:
    id: int
    peers: list[int]
    currentTerm: int = 0
    votedFor: int | None = None
    role: str = "follower"  # or "candidate" or "leader"
    log: list[dict[str, Any]]  # log[0] is a placeholder, later the snapshot's last entry
    commitIndex: int = 0
    snapshotIndex: int = 0

    def send(self, to: int, request: dict[str, Any]) -> None:
        """Sends a request. One of the type X calls the receiver's onX, and its result calls onXReply here."""
        _emit("send", to, request)

    def setTimer(self, name: str, ms: float) -> None:
        """Calls onTimer(name) once, after `ms`. Replaces a timer of the same name."""
        _emit("timer", name, ms)

    def clearTimer(self, name: str) -> None:
        _emit("timer", name, None)

    def save(self, fields: dict[str, Any]) -> None:
        """Writes fields to the disk. After a crash, they are restored before onStart."""
        _emit("save", fields)

    def apply(self, index: int, command: str | None) -> None:
        """Passes a committed entry to the state machine."""
        _emit("apply", index, command)

    def restore(self, index: int, data: Any) -> None:
        """Replaces the state machine by a snapshot."""
        _emit("restore", index, data)


class _Watch:
    """The lines of a step that the simulator asks for, with the calls that led to each change and effect."""

    def __init__(self, filename: str) -> None:
        self.filename = filename
        self.raft: Server | None = None
        self.fields: dict[str, str] = {}
        self.calls: list[int] = []  # the line of each unfinished call, outermost first
        self.lines: dict[str, Any] = {name: [] for name in ["ran", "set", "set_callers", "effects", "effect_callers"]}

    def begin(self, raft: Server) -> None:
        self.raft, self.fields = raft, _fields_of(raft)
        sys.settrace(self.trace)

    def trace(self, frame: FrameType, event: str, _argument: Any) -> Any:
        if self.raft is None or frame.f_code.co_filename != self.filename or len(self.lines["ran"]) >= _ITEMS_MAX:
            return None
        before, self.fields = self.fields, _fields_of(self.raft)
        for name, value in self.fields.items():
            if value != before.get(name) and self.calls:
                texts = [text[:_VALUE_LENGTH_MAX] for text in (before.get(name, "undefined"), value)]
                self.lines["set"].append([self.calls[-1], name, *texts])
                self.lines["set_callers"].append(self.calls[:-1])
        stack = [line for each, line in traceback.walk_stack(frame) if each.f_code.co_filename == self.filename]
        self.calls = (stack[1:] if event == "return" and len(stack) > 1 else stack)[::-1]
        if event == "line":
            self.lines["ran"].append(frame.f_lineno)
        return self.trace

    def note_effect(self) -> None:
        self.lines["effects"].append(self.calls[-1] if self.calls else 0)
        self.lines["effect_callers"].append(self.calls[:-1])


def _fields_of(raft: Server) -> dict[str, str]:
    """Each item of a dict, such as matchIndex[2], counts as a field."""
    fields = {**{name: getattr(raft, name) for name in _STATE}, **vars(raft)}
    tables = {name: value for name, value in fields.items() if isinstance(value, dict)}
    items = {f"{name}[{key}]": value for name, table in tables.items() for key, value in table.items()}
    return {name: repr(value) for name, value in {**fields, **items}.items() if name not in tables}


def _emit(*effect: Any) -> None:
    _effects.append(json.dumps(effect, allow_nan=False))
    if _step["watcher"]:
        _step["watcher"].note_effect()


def _print(*parts: Any, sep: str = " ", **_options: Any) -> None:
    _emit("print", sep.join(map(str, parts)))


def _create(program: CodeType) -> Server:
    """Runs the source anew, so its variables belong to one server and are lost in a crash."""
    names: dict[str, Any] = {"__name__": "raft", "Server": Server, "random": random, "now": now, "print": _print}
    exec(program, names)
    raft: Server = object.__new__(names["Raft"])
    raft.id, raft.peers, raft.log = _step["server"], _step["peers"], [{"term": 0, "command": None}]
    names["Raft"].__init__(raft)
    for name, value in _step["disk"].items():
        setattr(raft, name, value)
    return raft


def _handle(raft: Server) -> None:
    kind = _step.get("request", {}).get("type")
    name, fields = {
        "start": ("onStart", []),
        "timer": ("onTimer", ["name"]),
        "request": (f"on{kind}", ["from", "request"]),
        "reply": (f"on{kind}Reply", ["from", "reply", "request"]),
        "propose": ("onPropose", ["command"]),
        "compact": ("onCompact", ["index", "data"]),
    }[_step["do"]]
    if _step["watcher"]:
        _step["watcher"].lines["missing"] = not hasattr(raft, name)
        _step["watcher"].begin(raft)
    try:
        result = getattr(raft, name)(*[_step[field] for field in fields]) if hasattr(raft, name) else None
    finally:
        if _step["watcher"]:
            sys.settrace(None)
    if _step["do"] == "request" and result is not None:
        _emit("reply", result)


def _answer(program: CodeType, servers: dict[int, Server]) -> str:
    watcher = _step["watcher"] = _Watch(program.co_filename) if _step.get("watch") else None
    try:
        if _step["do"] == "start":
            servers[_step["server"]] = _create(program)
        raft = servers[_step["server"]]
        _handle(raft)
        state = {name: getattr(raft, name) for name in _STATE}
        state["log"] = [[entry["term"], entry["command"]] for entry in raft.log]
        result = f'"state":{json.dumps(state)}'
    except Exception as error:
        frames = [frame for frame in traceback.extract_tb(error.__traceback__) if frame.filename == program.co_filename]
        place = {"line": frames[-1].lineno, "callers": [frame.lineno for frame in frames[:-1]]} if frames else {}
        failure = {"kind": "exception", "text": f"{type(error).__name__}: {error}", **place}
        result = f'"error":{json.dumps(failure)}'
    lines = f',"lines":{json.dumps(watcher.lines)}' if watcher else ""
    return f'{{{result},"effects":[{",".join(_effects)}]{lines}}}'


def _use_utf8() -> None:
    """On Windows, pipes have the system's code page by default."""
    for stream in (sys.stdin, sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(encoding="utf-8", errors=stream.errors)


def _serve(path: Path) -> None:
    _use_utf8()
    program = compile(path.read_bytes(), str(path), "exec")
    servers: dict[int, Server] = {}
    answers, sys.stdout = sys.stdout, sys.stderr
    time.time = time.monotonic = time.perf_counter = lambda: now() / 1000
    sys.stdin.readline()
    print('{"raft_handlers": 1}', file=answers, flush=True)
    for line in sys.stdin:
        _effects.clear()
        _step.clear()
        _step.update(json.loads(line))
        random_module.seed(_step["random"])
        print(_answer(program, servers), file=answers, flush=True)


if __name__ == "__main__":
    sys.modules["adapter"] = sys.modules[__name__]
    _serve(Path(sys.argv[1]) if len(sys.argv) > 1 else Path(__file__).with_name("raft.py"))
