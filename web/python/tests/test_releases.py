"""The programs that were written against each release still work. See tests/releases/README.md."""

import shutil
import subprocess
import sys

from documents import REPOSITORY


def test_released_programs_run() -> None:
    programs = list(REPOSITORY.glob("tests/releases/*/python/use.py"))
    assert programs
    for program in programs:
        release = program.parents[1].name
        shutil.copytree(program.parent, release)
        result = subprocess.run([sys.executable, program.name], cwd=release, capture_output=True, encoding="utf-8")
        assert result.returncode == 0, f"{release}: {result.stderr}"
