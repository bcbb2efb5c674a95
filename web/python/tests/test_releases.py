"""The pictures that each release saved are still recognised. See tests/releases/README.md."""

import shutil
from pathlib import Path

from documents import REPOSITORY, run


def test_released_pictures_are_replaced() -> None:
    """The command replaces only its own pictures."""
    pictures = list(REPOSITORY.glob("tests/releases/*/python/logs.*"))
    assert pictures
    for picture in pictures:
        shutil.copy(picture, picture.name)
        run(f"raft-figure - -o {picture.name}", stdin="servers: 2\nview: logs\nelect S1; write later=1")
        assert Path(picture.name).read_bytes() != picture.read_bytes()
