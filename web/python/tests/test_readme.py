"""The package's README and the manual's commands work as written. The other files run examples/notes/."""

import re
from pathlib import Path

from documents import PNG_SIGNATURE, REPOSITORY, run, write


def test_the_example_of_the_readme_saves_a_picture() -> None:
    (example,) = re.findall(r"```python\n(.*?)```", (REPOSITORY / "web/python/README.md").read_text("utf-8"), re.DOTALL)
    write("example.py", example)
    run("python example.py")
    assert Path("logs.png").read_bytes().startswith(PNG_SIGNATURE)


def test_the_commands_of_the_manual_draw_its_block() -> None:
    manual = (REPOSITORY / "docs/notes.md").read_text("utf-8")
    write("logs.raft", re.findall(r"```raft\n(.*?)```", manual, re.DOTALL)[0])
    for command in re.findall(r"^raft-figure [^#\n]*", manual, re.MULTILINE):
        run(command)
    assert Path("logs.png").read_bytes().startswith(PNG_SIGNATURE)
    assert "x=1" in Path("logs.svg").read_text("utf-8")
