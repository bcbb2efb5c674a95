"""The JSON filter for Pandoc and Quarto. A block runs in HTML, and is a PNG in every other format."""

import hashlib
import json
import sys
from functools import partial
from pathlib import Path
from typing import Any

from .block_info import is_block_info
from .errors import FigureError
from .figure import Figure, render
from .markup import data_url, inline_script
from .pandoc_files import BlockFinder, current_conversion
from .saving import save

Node = dict[str, Any]

_WITH_SCRIPTS = {"html", "html4", "html5", "revealjs", "slidy", "slideous", "s5", "dzslides"}
# Other formats get files: a .tex silently loses a picture with a data URL, and so does Markdown on GitHub.
_WITH_DATA_URLS = {"docx", "pptx", "odt", "rtf", "epub", "epub2", "epub3", "fb2", "chunkedhtml", "ipynb", "plain"}
_SLIDES = {"beamer", "pptx"}
_PICTURES = Path("raft-figures")

# A narrower drawing would show less of a run, so a small page scales this one down.
_DRAWING_PX = 600
# The width and height in inches that Pandoc's default pages leave for a picture.
_ROOM = {"latex": (4.75, 6.8), "beamer": (4.2, 2.3)}
_OTHER_ROOM = (5.8, 7.8)

_FIRST_API_WITH_FIGURES = [1, 23]


def main(output_format: str) -> int:
    document = json.load(sys.stdin.buffer)
    converter = _Converter(document, output_format)
    document["meta"] = converter.convert(document["meta"])
    document["blocks"] = converter.convert(document["blocks"])
    if converter.errors:
        print(*converter.errors, sep="\n", file=sys.stderr)
        return 2
    # In `header-includes` it would be lost with the option -H, and without -s.
    if converter.block_count and converter.runs_scripts:
        document["blocks"].append(_html(inline_script()))
    sys.stdout.write(json.dumps(document))
    return 0


class _Converter:
    def __init__(self, document: Node, output_format: str) -> None:
        conversion = current_conversion()
        is_pdf = conversion.output.lower().endswith(".pdf")
        self.errors: list[str] = []
        self.block_count = 0
        self.runs_scripts = output_format in _WITH_SCRIPTS and not is_pdf
        self._format = output_format
        self._embeds_pictures = output_format in _WITH_DATA_URLS or is_pdf
        self._has_figures = document["pandoc-api-version"] >= _FIRST_API_WITH_FIGURES
        self._finder = BlockFinder(conversion.inputs)
        self._lang = _plain_text(document["meta"].get("lang")) or None
        self._playground = _plain_text(document["meta"].get("raft-playground"))

    def convert(self, value: Any) -> Any:
        match value:
            # Pandoc has split the info string into classes. Quarto keeps the braces of one like its {mermaid}.
            case {"t": "CodeBlock", "c": [[identifier, classes, pairs], text]} if any(map(is_block_info, classes)):
                others = [name for name in classes if not is_block_info(name)]
                return self._convert_block(text, [identifier, others, pairs])
            case {"t": "RawBlock" | "RawInline", "c": ["html", markup]} if markup.startswith("<raft-figure"):
                if self._format not in _WITH_SCRIPTS:
                    print(f"[WARNING] {markup} gets no picture. Write it as a raft block.", file=sys.stderr)
            case dict():
                return {key: self.convert(child) for key, child in value.items()}
            case list():
                return [self.convert(child) for child in value]
        return value

    def _convert_block(self, text: str, attributes: list[Any]) -> Node | None:
        self.block_count += 1
        file, first_line = self._finder.find_next(text) or (None, 1)
        draw = partial(render, text, file=file, first_line=first_line, lang=self._lang, playground=self._playground)
        try:
            figure = draw(width=_DRAWING_PX)
            if self._format in _SLIDES and figure.height > _DRAWING_PX:
                # Panels are larger on a slide if they form fewer rows.
                figure = draw(width=2 * _DRAWING_PX)
            if self.runs_scripts:
                return _node("Div", attributes, [_html(figure.html)])
            return self._picture(figure, attributes)
        except FigureError as error:
            self.errors.append(str(error) if error.file else f"raft block {self.block_count}, {error}")
            return None

    def _picture(self, figure: Figure, attributes: list[Any]) -> Node:
        address = self._address_of(figure.png())
        room_width, room_height = _ROOM.get(self._format, _OTHER_ROOM)
        inches_per_px = min(room_width / max(_DRAWING_PX, figure.width), room_height / figure.height)
        # Quarto's Typst output takes no pixels.
        size = [["width", f"{figure.width * inches_per_px:.2f}in"]]
        identifier, classes, _ = attributes
        caption = _words(figure.caption)

        def image(name: str, description: list[Node], title: str) -> Node:
            return _node("Image", [name, classes, size], description, [address, title])

        if self._format == "pptx":
            # A slide shows the description as a caption, and takes the title as alternative text.
            return _node("Para", image(identifier, caption, figure.alt))
        if not caption:
            return _node("Para", image(identifier, _words(figure.alt), ""))
        if not self._has_figures:
            return _node("Para", image(identifier, caption, f"fig:{figure.alt}"))
        content = _node("Plain", image("", _words(figure.alt), ""))
        return _node("Figure", attributes, [None, [_node("Plain", *caption)]], [content])

    def _address_of(self, png: bytes) -> str:
        if self._embeds_pictures:
            return data_url(png)
        path = _PICTURES / f"{hashlib.sha256(png).hexdigest()[:16]}.png"
        # The name follows from the content. An existing file stays, since its owner may have optimised it.
        if not path.exists():
            save(png, path)
        return path.as_posix()


def _node(kind: str, *content: object) -> Node:
    return {"t": kind, "c": content}


def _html(markup: str) -> Node:
    return _node("RawBlock", "html", markup)


def _words(text: str) -> list[Node]:
    """Pandoc's writers escape a `Str`, so the text is never markup."""
    return [{"t": "Str", "c": text}] if text else []


def _plain_text(value: object) -> str:
    """Of a metadata value, which Pandoc has read as Markdown."""
    match value:
        case {"t": "MetaString" | "Str", "c": str(text)} | {"t": "Link", "c": [_, _, [str(text), _]]}:
            return text
        case {"t": "MetaInlines" | "MetaBlocks" | "Plain" | "Para", "c": list(children)}:
            # Undoes the extension `smart` in an address such as xn--fiqs8s.
            return "".join(map(_plain_text, children)).replace("\N{EN DASH}", "--")
    return ""
