"""`make demos`, with a program in place of the make that it calls."""

import subprocess
import sys
from pathlib import Path

from libdnsapi.api.provider_table import BUILT_IN
from tools.generated import ROOT


def run_demos(folder: Path, failing: str) -> tuple[int, list[str]]:
    """Return the exit status, and the calls of the inner make. It fails for the target `failing`."""
    (folder / "inner").write_text(f'echo "$@"\n[ "$1" != "{failing}" ]\n')
    command = ["make", "--silent", f"--file={ROOT}/make/workflows.mk", "demos", "AGAIN=sh inner"]
    command.append(f"PY=PYTHONPATH='{ROOT}' '{sys.executable}'")
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)  # noqa: S603 — our own target
    return done.returncode, done.stdout.splitlines()


def test_each_provider_has_its_demo_and_the_kept_stack_ends_after_a_failure(tmp_path: Path) -> None:
    each = [f"demo PROVIDER={row.name} KEEP=" for row in BUILT_IN]

    assert run_demos(tmp_path, failing="status") == (2, [*each, "demo PROVIDER= KEEP=1", "status", "down"])


def test_a_failed_demo_ends_the_run(tmp_path: Path) -> None:
    assert run_demos(tmp_path, failing="demo") == (2, [f"demo PROVIDER={BUILT_IN[0].name} KEEP="])


def test_a_stack_that_runs_already_is_left_alone(tmp_path: Path) -> None:
    (tmp_path / ".local").mkdir()
    (tmp_path / ".local/env").touch()

    assert run_demos(tmp_path, failing="") == (2, [])
