"""Reads text as editors and shells save it."""

import os
from pathlib import Path
from typing import BinaryIO

import webencodings

from .errors import FigureError

StrPath = str | os.PathLike[str]

BYTES_MAX = 4_000_000
_ADVICE = "Save the file as UTF-8."


def read_stream(stream: BinaryIO, name: str) -> str:
    """Takes UTF-8, and UTF-16 with a byte order mark, which Windows PowerShell writes."""
    data = stream.read(BYTES_MAX + 1)
    if len(data) > BYTES_MAX:
        raise FigureError(f"The file is too large; expected at most {BYTES_MAX:,} bytes.", name)
    try:
        text: str = webencodings.decode(data, webencodings.UTF8, errors="strict")[0]
    except UnicodeDecodeError as error:
        line = error.object.count(b"\n", 0, error.start) + 1
        raise FigureError(f"Found the byte {error.object[error.start]:#04x}. {_ADVICE}", name, line) from None
    if "\0" in text:
        raise FigureError(f"Found zero bytes, as in UTF-16 without a byte-order mark. {_ADVICE}", name)
    return text


def read_file(path: Path) -> str:
    if not os.path.isfile(path):
        raise FigureError("There is no such file.", str(path))
    try:
        with path.open("rb") as stream:
            return read_stream(stream, str(path))
    except OSError as error:
        raise FigureError(f"Cannot read the file: {error.strerror}.", str(path)) from None
