"""Uses the installed package raft-figure: its functions, its command and each of its plugins.

The test runs it in a copy of this folder. It needs MkDocs, Sphinx, Pandoc and IPython, and raises at the first fault.
"""

import subprocess
from pathlib import Path

from IPython.core.interactiveshell import InteractiveShell
from IPython.utils.capture import capture_output
from traitlets.config import Config

import raft_figure

BLOCK = "servers: 3\ncaption: One write.\n\nelect S1; write x=1\n"
NOTES = f"# Notes\n\n```raft\n{BLOCK}```\n"
PLAYGROUND = "https://raft.example/"
PNG = b"\x89PNG"


def write(name: str, text: str) -> None:
    Path(name).parent.mkdir(exist_ok=True)
    Path(name).write_text(text, "utf-8")


def run(command: str, stdin: str = "", code: int = 0) -> str:
    result = subprocess.run(command.split(), input=stdin, capture_output=True, encoding="utf-8")
    assert result.returncode == code, f"{command}: {result.stderr}"
    return result.stdout + result.stderr


def assert_linked_figure(page: str) -> None:
    html = Path(page).read_text("utf-8")
    assert "<raft-figure " in html and "One write." in html and f'playground="{PLAYGROUND}"' in html, page


def check_render() -> None:
    figure = raft_figure.render(BLOCK, file="notes.md", first_line=4, width=400, lang="en", playground=PLAYGROUND)
    assert isinstance(figure, raft_figure.Figure)
    assert "<raft-figure " in figure.html and "<svg" in figure.svg and "S1" in figure.alt
    assert (figure.caption, figure.attributes["playground"]) == ("One write.", PLAYGROUND)
    assert (figure.source, figure.file, figure.first_line) == (None, "notes.md", 4)
    assert 0 < figure.width <= 400 and figure.height > 0
    assert figure.png(scale=1, fonts=[]).startswith(PNG)
    assert raft_figure.render("src: run.json", folder=".").source == Path("run.json")
    assert raft_figure.SCRIPT.is_file()


def check_errors() -> None:
    try:
        raft_figure.render("servers: 3\ncrash S9", file="notes.md", first_line=4)
        raise AssertionError("a wrong block is drawn")
    except raft_figure.FigureError as error:
        assert isinstance(error, ValueError)
        assert (error.file, error.line, "S9" in error.message) == ("notes.md", 5, True)
    assert issubclass(raft_figure.FontError, raft_figure.FigureError)


def check_command() -> None:
    """This release saved logs.svg and logs.png. The command replaces only its own pictures."""
    write("logs.raft", "servers: 2\nview: logs\nelect S1; write later=1")
    run("raft-figure logs.raft -o logs.svg --width 400 --lang zh-Hans")
    assert "later=1" in Path("logs.svg").read_text("utf-8")
    released = Path("logs.png").read_bytes()
    run("raft-figure - --output logs.png --scale 1", stdin=BLOCK)
    assert Path("logs.png").read_bytes().startswith(PNG) and Path("logs.png").read_bytes() != released
    assert "absent.ttf" in run("raft-figure - -o other.png --lang zh-Hans --font absent.ttf", "view: logs\nelect S1", 2)
    assert run("raft-figure --version").startswith("raft-figure ")


def check_mkdocs() -> None:
    write("docs/index.md", NOTES)
    write("mkdocs.yml", f"site_name: Notes\nplugins:\n  - raft: {{playground: '{PLAYGROUND}'}}\n")
    run("mkdocs build --strict")
    assert_linked_figure("site/index.html")


def check_sphinx() -> None:
    write("source/conf.py", f"extensions = ['raft_figure']\nraft_playground = '{PLAYGROUND}'\n")
    write("source/index.rst", ".. raft::\n   :name: first\n   :class: wide\n\n   caption: One write.\n   elect S1\n")
    run("sphinx-build -W source out")
    assert_linked_figure("out/index.html")


def check_pandoc() -> None:
    write("notes.md", NOTES)
    run(f"pandoc -F raft-figure notes.md -M raft-playground={PLAYGROUND} -o notes.html")
    assert_linked_figure("notes.html")
    assert "raft-figures/" in run("pandoc -F raft-figure notes.md -t latex")


def check_ipython() -> None:
    shell = InteractiveShell.instance(ipython_dir=".", config=Config(HistoryManager={"enabled": False}))
    with capture_output() as captured:
        for cell in ("%load_ext raft_figure", f"%%raft\n{BLOCK}", "%unload_ext raft_figure"):
            assert shell.run_cell(cell).success, cell
    assert "<raft-figure " in captured.outputs[-1].data["text/html"] and "image/png" in captured.outputs[-1].data


for check in (check_render, check_errors, check_command, check_mkdocs, check_sphinx, check_pandoc, check_ipython):
    check()
