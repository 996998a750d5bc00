"""Which Python make gives to the environment. A script stands in for uv and for the search."""

import os
import subprocess
from pathlib import Path

import pytest

from tools.generated import ROOT

FINDS = "echo searched >> calls; echo /images/python"
FINDS_NOTHING = "exit 1"
SYNC = "uv sync --frozen --all-extras --quiet --python"
UV = """#!/bin/sh
if [ "$1" = run ]; then {search}; else echo "uv $*" >> calls; mkdir -p .venv/bin; touch .venv/bin/python; fi
"""


def make(folder: Path, target: str, search: str = FINDS, **variables: str) -> tuple[int, list[str]]:
    """Run a target in a folder that is no checkout. Return the exit code, and the searches and calls of uv."""
    (folder / "uv").write_text(UV.format(search=search))
    (folder / "uv").chmod(0o755)
    (folder / "calls").write_text("")
    (folder / "Makefile").write_text(f"include {ROOT}/make/environment.mk\ndemo test: $(VENV)\n")
    for name in ("pyproject.toml", "uv.lock"):
        (folder / name).touch()
        os.utime(folder / name, (1, 1))

    environment = {"PATH": f"{folder}:{os.environ['PATH']}", **variables}
    ended = subprocess.run(["make", target], cwd=folder, env=environment, capture_output=True, check=False)  # noqa: S603, S607 — the user's make
    return ended.returncode, (folder / "calls").read_text().splitlines()


@pytest.mark.parametrize("target", ["env", "demo", "test"])
def test_each_target_makes_the_environment_with_the_python_that_was_found(tmp_path: Path, target: str) -> None:
    assert make(tmp_path, target) == (0, ["searched", f"{SYNC} /images/python"])


def test_only_the_tests_search_again_once_the_environment_exists(tmp_path: Path) -> None:
    make(tmp_path, "env")

    assert make(tmp_path, "demo") == (0, [])
    assert make(tmp_path, "test") == (0, ["searched", f"{SYNC} /images/python"])


def test_uv_python_takes_precedence(tmp_path: Path) -> None:
    assert make(tmp_path, "demo", UV_PYTHON="3.15") == (0, [f"{SYNC} 3.15"])


def test_nothing_is_installed_without_a_suitable_python(tmp_path: Path) -> None:
    assert make(tmp_path, "demo", FINDS_NOTHING) == (2, [])


def test_the_search_runs_with_any_recent_python_and_without_the_environment(tmp_path: Path) -> None:
    status, (search, sync) = make(tmp_path, "demo", 'echo "$*" >> calls; echo /images/python')

    assert status == 0
    assert search.endswith("--frozen --isolated --only-group conda --python >=3.14 python -m e2e.toolchain.python")
    assert sync == f"{SYNC} /images/python"
