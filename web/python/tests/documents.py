"""Inputs and checks that the tests of MkDocs, Sphinx, Pandoc and IPython share."""

import json
import re
import subprocess
from html.parser import HTMLParser
from pathlib import Path

REPOSITORY = Path(__file__).parents[3]
EXAMPLES = REPOSITORY / "examples" / "notes"
NOTES = (EXAMPLES / "notes.md").read_text("utf-8")
CAPTIONS = ["After a crash, an election begins.", "A follower catches up.", "One write."]
SCENARIO = (REPOSITORY / "scenarios" / "figure-8.json").read_text("utf-8")
MARKUP = r"<b>x</b> *y* $z$ & 5% \input{a_b}"
PNG_SIGNATURE = b"\x89PNG"


def fenced(*lines: str) -> str:
    return "\n".join(["```raft", *lines, "```", "", ""])


def fence_cases(reader: str) -> tuple[str, list[str]]:
    """Notes with each case of tests/fences.json at the top, in a list and in a quotation, and the blocks' captions."""
    parts, captions = [], []
    for at, case in enumerate(json.loads((REPOSITORY / "tests" / "fences.json").read_text("utf-8"))):
        if reader in case.get("lostBy", []):
            continue
        for place, indent in {"Top": "", "- List": "    ", "Quotation": "> "}.items():
            caption = f"case-{at}-{len(indent)}"
            lines = [f"```{case['info']}", "servers: 1", f"caption: {caption}", "```"]
            parts.append(f"{place}\n\n" + "".join(f"{indent}{line}\n" for line in lines))
            if case["block"]:
                captions.append(caption)
    return "\n".join(parts), captions


def drawn_cases(html: str) -> list[str]:
    """A fence that stays code still has the word `caption`."""
    return re.findall(r"(?<!caption: )case-\d+-\d", Page(html).text)


def write(name: str, text: str) -> None:
    Path(name).parent.mkdir(parents=True, exist_ok=True)
    Path(name).write_bytes(text.encode())


def read(name: str) -> str:
    return Path(name).read_text("utf-8")


def run(command: str, *, fails: bool = False, stdin: str = "") -> subprocess.CompletedProcess[str]:
    """The time limit only ends a hang."""
    result = subprocess.run(command.split(), input=stdin, capture_output=True, encoding="utf-8", timeout=300)
    assert (result.returncode != 0) == fails, result.stderr
    assert "Traceback" not in result.stderr
    return result


class Page(HTMLParser):
    """The elements of some HTML, and its text without the scripts."""

    def __init__(self, html: str) -> None:
        super().__init__()
        self.text = ""
        self._elements: list[tuple[str, dict[str, str]]] = []
        self.feed(html)

    def all(self, tag: str) -> list[dict[str, str]]:
        return [attributes for name, attributes in self._elements if name == tag]

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self._elements.append((tag, {name: value or "" for name, value in attrs}))

    def handle_data(self, data: str) -> None:
        if self.cdata_elem is None:
            self.text += data
