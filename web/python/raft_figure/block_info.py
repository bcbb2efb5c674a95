"""Which fences are `raft` blocks (docs/formats.md#raft-block)."""

import re


def words_of(info: str) -> list[str]:
    return re.findall(r"[^\s{}]+", info)


def is_block_info(info: str) -> bool:
    """`info` is the text after the opening fence."""
    words = words_of(info.lower())
    return words[:1] == ["raft"] or ".raft" in words
