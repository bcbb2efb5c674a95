"""The command's pictures, and the files that it leaves alone."""

import os
import subprocess
from pathlib import Path
from unittest import mock
from xml.etree import ElementTree

import pytest
from PIL import Image

from raft_figure import render
from raft_figure.command import main

LOGS = "servers: 3\nview: logs\nelect S1\nwrite x=1\n"
BOTH_FORMATS = pytest.mark.parametrize("picture", [Path("a.svg"), Path("a.png")], ids=str)


def draw(block: str | bytes, picture: Path | str, *options: str) -> int:
    Path("a.raft").write_bytes(block.encode() if isinstance(block, str) else block)
    with mock.patch("sys.argv", ["raft-figure", "a.raft", "-o", str(picture), *options]):
        return main()


def test_the_installed_command_reads_standard_input() -> None:
    subprocess.run(["raft-figure", "-", "-o", "new folder/a.svg"], input=LOGS, text=True, check=True)
    assert "x=1" in ElementTree.parse("new folder/a.svg").getroot().itertext()


def test_a_png_has_the_width_and_scale_asked_for() -> None:
    assert draw("view: sequence\nelect S1", "a.PNG", "--width", "320", "--scale", "2") == 0
    with Image.open("a.PNG") as picture:
        assert 320 < picture.width <= 640
        picture.verify()


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_files_from_windows_give_the_same_picture(encoding: str) -> None:
    assert draw(LOGS, "a.svg") == draw(LOGS.replace("\n", "\r\n").encode(encoding), "b.svg") == 0
    assert Path("a.svg").read_bytes() == Path("b.svg").read_bytes()


@BOTH_FORMATS
def test_its_own_picture_is_replaced(picture: Path) -> None:
    draw(LOGS, picture)
    first = picture.read_bytes()
    assert draw(f"{LOGS}write y=2", picture) == 0
    assert picture.read_bytes() != first
    assert sorted(os.listdir()) == sorted(["a.raft", picture.name])


@BOTH_FORMATS
def test_any_other_file_stays(picture: Path, capsys: pytest.CaptureFixture[str]) -> None:
    draw(LOGS, picture)
    own = picture.read_bytes()
    edited = own[:500] + bytes([own[500] ^ 1]) + own[501:]
    for content in (edited, own + b"more", render(LOGS).png(), render(LOGS).svg.encode(), b""):
        picture.write_bytes(content)
        assert draw(LOGS, picture) == 2
        assert picture.read_bytes() == content
        assert capsys.readouterr().err.startswith(f"{picture}: raft-figure did not write this file")


@pytest.mark.parametrize(
    ("block", "said"),
    [
        pytest.param(f"{LOGS}crash S9", "a.raft:5: ", id="mistake"),
        pytest.param(f"lang: zh-Hans\n{LOGS}", "a.raft:1: No font has", id="font"),
        pytest.param(f"{LOGS}caption: é".encode("latin-1"), "a.raft:5: Found the byte 0xe9", id="encoding"),
        pytest.param(LOGS.encode("utf-16-le"), "a.raft: Found zero bytes, as in UTF-16 without", id="no mark"),
        pytest.param(b" " * 4_000_001, "a.raft: The file is too large", id="size"),
    ],
)
def test_an_error_keeps_the_earlier_picture(block: str | bytes, said: str, capsys: pytest.CaptureFixture[str]) -> None:
    draw(LOGS, "a.png")
    earlier = Path("a.png").read_bytes()
    assert draw(block, "a.png") == 2
    assert capsys.readouterr().err.startswith(said)
    assert Path("a.png").read_bytes() == earlier


def test_a_place_that_cannot_be_written_is_named(capsys: pytest.CaptureFixture[str]) -> None:
    assert draw(LOGS, "a.raft/a.svg") == 2
    assert "a.svg: Cannot write the file" in capsys.readouterr().err


@pytest.mark.parametrize("words", [["a.pdf"], ["a.svg", "--width", "10"]])
def test_a_wrong_option_says_what_is_expected(words: list[str], capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit, match="2"):
        draw(LOGS, *words)
    assert f"found {words[-1]}; expected" in capsys.readouterr().err
