"""Finds `raft` blocks in Python-Markdown, with the fence parser that the site already uses.

A block first becomes a marker, and is drawn only if that reaches the HTML. SuperFences also formats fences that
later prove to be examples in indented code, and it swallows a formatter's errors.
"""

import html
import re
from collections.abc import Callable

from markdown import Extension, Markdown
from markdown.extensions.attr_list import get_attrs
from markdown.extensions.fenced_code import FencedBlockPreprocessor
from markdown.postprocessors import Postprocessor
from markdown.preprocessors import Preprocessor

from .block_info import is_block_info, words_of

_MARKER = re.compile(r'<div data-raft-block="([0-9a-f]*)"></div>')
_OPENING_FENCE = re.compile(r"(```|~~~).*\braft\b", re.IGNORECASE)
_FENCE = re.compile(
    r"^(?P<start>[> \t]*(?:`{3,}(?!.*`)|~{3,}(?!~)))(?P<info>.*)(?P<rest>\n(?:.*\n)*?(?P=start)[ \t]*$)",
    re.MULTILINE,
)
_RESPELLED_INFO = re.compile(r"\{\.raft \.raft-info-([0-9a-f]*)[^}\n]*\}")

# Python-Markdown runs higher priorities first.
_AFTER_SNIPPETS = 31.5
_BEFORE_FENCED_CODE = 26
_AFTER_RAW_HTML = 5


def _marker(text: str, *_: object, id_value: str = "", **__: object) -> str:
    marker = f'<div data-raft-block="{text.encode().hex()}"></div>'
    return f'<div id="{html.escape(id_value)}">{marker}</div>' if id_value else marker


CUSTOM_FENCE = {"name": "raft", "class": "raft", "format": _marker}
"""For the setting `custom_fences` of SuperFences."""


class RaftFences(Extension):
    """Replaces each block by the HTML that `draw` returns for its text."""

    def __init__(self, draw: Callable[[str], str]) -> None:
        super().__init__()
        self._draw = draw

    def extendMarkdown(self, md: Markdown) -> None:
        md.preprocessors.register(_RespellInfo(md), "raft-info", _AFTER_SNIPPETS)
        md.preprocessors.register(_MarkPlainFences(md), "raft", _BEFORE_FENCED_CODE)
        md.postprocessors.register(_DrawMarkers(self._draw), "raft", _AFTER_RAW_HTML)


class _RespellInfo(Preprocessor):
    """Gives each block an info string that both fence parsers take. It holds the original, for an indented example."""

    def run(self, lines: list[str]) -> list[str]:
        return _FENCE.sub(self._respell, "\n".join(lines)).split("\n")

    def _respell(self, fence: re.Match[str]) -> str:
        info = fence["info"]
        if info == "raft" or not is_block_info(info):
            return fence[0]
        ids = " ".join(word for word in words_of(info) if word.startswith(("#", "id=")))
        return f"{fence['start']}{{.raft .raft-info-{info.encode().hex()} {ids}}}{fence['rest']}"


class _MarkPlainFences(Preprocessor):
    """The built-in `fenced_code` has no custom fences, so its own pattern is applied ahead of it."""

    def run(self, lines: list[str]) -> list[str]:
        parser = self.md.preprocessors["fenced_code_block"]
        if not isinstance(parser, FencedBlockPreprocessor):
            return lines
        return parser.FENCED_BLOCK_RE.sub(self._mark, "\n".join(lines)).split("\n")

    def _mark(self, fence: re.Match[str]) -> str:
        # Reversed, because the first class is the language.
        attributes = {name: value or "" for name, value in get_attrs(fence["attrs"] or "")[::-1]}
        if (fence["lang"] or attributes.get(".")) != "raft":
            return fence[0]
        marker = _marker(fence["code"].removesuffix("\n"), id_value=attributes.get("id", ""))
        return f"\n{self.md.htmlStash.store(marker)}\n"


class _DrawMarkers(Postprocessor):
    def __init__(self, draw: Callable[[str], str]) -> None:
        super().__init__()
        self._draw = draw

    def run(self, text: str) -> str:
        text = _RESPELLED_INFO.sub(lambda info: html.escape(bytes.fromhex(info[1]).decode()), text)
        return _MARKER.sub(lambda marker: self._draw(bytes.fromhex(marker[1]).decode()), text)


def fence_line(block: str, notes: str) -> int | None:
    """The line of a block's opening fence. Python-Markdown keeps no positions, so the block's text is searched."""

    def words_by_line(text: str) -> list[str]:
        return [" ".join(line.lstrip("> \t").split()) for line in text.split("\n")]

    wanted, lines = words_by_line(block) if block else [], words_by_line(notes)
    for number, (opening, closing) in enumerate(zip(lines, lines[len(wanted) + 1 :], strict=False), 1):
        is_fenced = _OPENING_FENCE.search(opening) and closing.startswith(("```", "~~~"))
        if is_fenced and lines[number : number + len(wanted)] == wanted:
            return number
    return None
