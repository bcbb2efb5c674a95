"""Prints the public names of the package's source, one per line. It needs neither a wheel nor the dependencies.

tests/workshop/releases.test.mjs compares them with those of each release.
"""

import contextlib
import dataclasses
import inspect
import io
import re
import sys
from collections.abc import Iterator
from importlib import import_module
from pathlib import Path
from unittest import mock

PACKAGE = Path(__file__).parents[1]
# The dependencies that the package imports before its first figure.
ABSENT = ["psutil", "resvg_py"]
# Sphinx and IPython call these.
HOOKS = ["setup", "load_ipython_extension", "unload_ipython_extension"]


def installed_names() -> Iterator[str]:
    project = import_module("tomllib").loads((PACKAGE / "pyproject.toml").read_text("utf-8"))["project"]
    yield f"package {project['name']}"
    for group, entries in {"command": project["scripts"], **project["entry-points"]}.items():
        yield from (f"{group} {name}" for name in entries)


def names_in(path: str, value: object) -> Iterator[str]:
    """The path, and those of a function's parameters or of a class's members."""
    yield path
    if inspect.isfunction(value):
        yield from (f"{path}({name})" for name in inspect.signature(value).parameters if name != "self")
    if dataclasses.is_dataclass(value):
        yield from (f"{path}.{field.name}" for field in dataclasses.fields(value))
    if inspect.isclass(value):
        yield from (f"{path} is {base.__name__}" for base in value.__mro__[1:] if issubclass(base, Exception))
        for name, method in inspect.getmembers(value, inspect.isfunction):
            if not name.startswith("_"):
                yield from names_in(f"{path}.{name}", method)


def flags() -> list[str]:
    with (
        mock.patch("importlib.metadata.version", return_value=""),
        mock.patch("sys.argv", ["raft-figure", "--help"]),
        contextlib.redirect_stdout(io.StringIO()) as help_text,
        contextlib.suppress(SystemExit),
    ):
        import_module("raft_figure.command").main()
    # Only the list of options indents a flag by two spaces.
    starts = re.findall(r"^  (-\S.*?)(?:  |$)", help_text.getvalue(), re.MULTILINE)
    return [f"raft-figure {flag}" for start in starts for flag in re.findall(r"--?[a-z-]+", start)]


def main() -> None:
    sys.path.insert(0, str(PACKAGE))
    sys.modules.update({name: mock.Mock() for name in ABSENT})
    package = import_module("raft_figure")
    print(*installed_names(), *flags(), sep="\n")
    for name in [*package.__all__, *HOOKS]:
        print(*names_in(f"raft_figure.{name}", getattr(package, name)), sep="\n")


if __name__ == "__main__":
    main()
