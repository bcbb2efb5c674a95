import pathlib

import anywidget
import traitlets


class Raft(anywidget.AnyWidget):
    # Or its https URL, which keeps notebooks small.
    _esm = pathlib.Path("raft-playground.widget.js")
    scenario = traitlets.Unicode(None, allow_none=True).tag(sync=True)
    servers = traitlets.Int(5).tag(sync=True)
    speed = traitlets.Float(0.1).tag(sync=True)
    height = traitlets.Unicode("40rem").tag(sync=True)
    time_ms = traitlets.Float(0.0).tag(sync=True)


raft = Raft(servers=5)
raft
