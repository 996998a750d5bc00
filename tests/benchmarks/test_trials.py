"""Each benchmark runs at its smallest size, and prints its JSON lines. No test here judges a figure."""

import json
import subprocess
import sys

import pytest

from benchmarks import trial
from tests.benchmarks.targets import FURTHER, SMALLEST, list_commands
from tools.generated import ROOT

pytestmark = pytest.mark.nightly("Most benchmarks start a stack.")

HANGS_AFTER_SECONDS = 1200
"""The first benchmark with a stack may have to compile etcd."""
TRIALS = [
    *(pytest.param(target, variables, id=target) for target, variables in SMALLEST.items()),
    *(pytest.param(target, variables, marks=pytest.mark.repetition) for target, variables in FURTHER),
]


def run_module(command: list[str]) -> str:
    """Return what a benchmark prints."""
    with subprocess.Popen([sys.executable, "-m", *command], cwd=ROOT, stdout=subprocess.PIPE, text=True) as process:  # noqa: S603 — this very Python
        try:
            printed, _ = process.communicate(timeout=HANGS_AFTER_SECONDS)
        finally:
            process.terminate()  # If it were killed, it would leave its servers running.
    assert process.returncode == 0, printed
    return printed


@pytest.mark.parametrize(("target", "variables"), TRIALS)
def test_a_benchmark_prints_the_machine_and_then_its_figures(
    target: str, variables: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv(trial.VARIABLE, "1")
    commands = list_commands(target, variables)

    assert commands
    for command in commands:
        first, *rows = map(json.loads, run_module(command).splitlines())
        assert (first.get("fact"), first.get("trial")) == ("machine", True)
        assert any("bench" in row for row in rows)
