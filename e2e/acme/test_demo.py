# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""`make demo-certificate` starts a stack of its own, which lacks the namespaces that the tests' stack has."""

import subprocess
import sys
from pathlib import Path

import pytest

from e2e.toolchain import daemons

pytestmark = pytest.mark.repetition


def test_the_demo_serves_one_team_refuses_the_other_and_leaves_no_process(tmp_path: Path) -> None:
    command = [sys.executable, "-m", "e2e.acme.demo", "--directory", str(tmp_path)]

    done = subprocess.run(command, capture_output=True, text=True, check=False)  # noqa: S603 — our own program

    assert done.returncode == 0, done.stdout + done.stderr
    assert "Pebble issued the certificate" in done.stdout
    assert "team-b" in done.stdout.partition("Refused: ")[2]
    assert not any(daemons.running(file.stem, file.parent) for file in tmp_path.rglob("*.pid"))
