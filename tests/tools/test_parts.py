"""`make test` runs every part, whatever becomes of the others, and its end says which failed."""

import re
import shlex
import subprocess
from pathlib import Path

import pytest

from tools.generated import ROOT
from tools.parts import main

MAKEFILE = """
prepare: ; @touch prepared
good%: ; @test -e prepared && echo output of $@
bad%: ; @echo complaint of $@ >&2; false
"""


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "Makefile").write_text(MAKEFILE)
    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv("MAKEFLAGS", raising=False)


def test_a_failure_hides_no_other_part_and_the_last_line_names_it(capsys: pytest.CaptureFixture[str]) -> None:
    status = main(shlex.split("--first bad1 prepare --waiting bad2 bad3 good1 --computing bad4 missing good2"))

    printed = capsys.readouterr().out
    assert status == 1
    assert {"output of good1", "output of good2", "complaint of bad4"} <= set(printed.splitlines())
    assert printed.endswith("make -k bad1 bad2 bad3 bad4 missing\n")


def test_the_end_has_the_time_of_each_part(capsys: pytest.CaptureFixture[str]) -> None:
    status = main(shlex.split("--first prepare --waiting good1 --computing good2"))

    summary = capsys.readouterr().out.rpartition("\n\n")[2]
    assert status == 0
    assert sorted(re.findall(r"(\w+) +\d+ s  passed", summary)) == ["good1", "good2", "prepare"]


def recipe(*targets: str) -> str:
    """Return what our Makefile would run."""
    command = ["make", "--dry-run", "--no-print-directory", "--old-file=.venv/.synced", *targets]
    return subprocess.check_output(command, cwd=ROOT, text=True)  # noqa: S603 — our own targets


def parts() -> list[str]:
    (line,) = (one for one in recipe("test").splitlines() if "tools.parts" in one)
    return [word for word in line.partition("--first")[2].split() if not word.startswith("--")]


def test_only_the_alerts_wait_for_promtool() -> None:
    assert [part for part in parts() if "promtool" in recipe(part)] == ["alerts"]


def test_what_one_part_leaves_out_another_runs() -> None:
    words = recipe(*parts()).split()
    left_out = {word.partition("=")[2] for word in words if word.startswith(("--ignore=", "--deselect="))}

    assert left_out
    assert {"tests", "e2e/suite", *left_out} <= set(words)
