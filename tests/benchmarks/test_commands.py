"""Each `bench-` target of `make` reaches its modules with options that they know. Those in memory also run."""

import argparse
import json
import runpy
import shlex
import subprocess
import sys
from collections.abc import Sequence

import pytest

from tests.makefiles import TARGETS
from tools.generated import ROOT

PEER = f"EXTERNAL_DNS={shlex.quote(sys.executable)}"
"""To parse this option, any program will do."""
IN_MEMORY = {
    "bench-files": "N=20 BENCH_ARGS=--format=bind",
    "bench-namespaces": "RUNS=1 BENCH_ARGS='--namespaces 2'",
    "bench-plan": "BENCH_ARGS='--sizes 10 20 --runs 1'",
    "bench-preview": "RUNS=1 BENCH_ARGS='--teams 2'",
    "bench-rules": "RUNS=1 BENCH_ARGS='--teams 2'",
    "bench-protection": "BENCH_ARGS='--records 10 20 --runs 1'",
    "bench-takeover": "BENCH_ARGS='--records 10 20 --runs 1'",
    "bench-unmanaged": "N=100 BENCH_ARGS='--runs 1'",
    "bench-zones": "ZONES=5",
}
WITH_SERVERS = {
    "bench-certificates": "MODEL=all-at-once INSYNC=1 SLEEP=1 BENCH_ARGS='--renewals 2'",
    "bench-change": "BENCH_ARGS='--sizes 100 110'",
    "bench-cluster": "ZONES=4 RECORDS=80 BENCH_ARGS='--steps 2'",
    "bench-console": "N=200",
    "bench-failover": f"SHAPE=4/2 RUNS=1 BESIDE=HEAD {PEER}",
    "bench-failover-flood": "RUNS=1 BENCH_ARGS='--routes 4 --flood 100'",
    "bench-first-address": f"RUNS=1 BESIDE=HEAD {PEER} BENCH_ARGS='--routes 8'",
    "bench-followers": "BENCH_ARGS='--sizes 10 --edits 1'",
    "bench-grants": "BENCH_ARGS='--namespaces 2 --records 5'",
    "bench-history": "BENCH_ARGS='--changes 300'",
    "bench-import": "N=20",
    "bench-large-namespace": "BENCH_ARGS='--small 100 --large 2'",
    "bench-large-objects": "SHAPE=deep-json ONLY=server",
    "bench-pace": "N=110 BENCH_ARGS='--each 1'",
    "bench-peer": f"N=10 {PEER}",
    "bench-plugin": "RUNS=1 BESIDE=HEAD BENCH_ARGS='--records 20 --distances 80 --commands help records'",
    "bench-rebuild": "NAMES=8 RUNS=1",
    "bench-servers": "SERVER=bind BENCH_ARGS='--records 30'",
    "bench-sources": "BENCH_ARGS='--routes 100 --sizes 60,70'",
    "bench-start": "RUNS=1 BESIDE=HEAD BENCH_ARGS='--records 30 --per-zone 10'",
    "bench-switch": "NAMES=4 RUNS=1",
    "bench-teams": f"RUNS=1 {PEER} BENCH_ARGS='--teams 45 --flood 100'",
    "bench-webhook": "RUNS=1 BENCH_ARGS='--sizes 10 20'",
    "bench-zone": "N=30 BENCH_ARGS='--rounds 1'",
}
"""Even at these sizes, most take minutes, so no test runs them. Use the sizes to try one by hand."""
SMALL = IN_MEMORY | WITH_SERVERS


class ParsedError(Exception):
    """Ends a benchmark before it measures anything."""


def list_commands(target: str) -> list[list[str]]:
    """Return the module and the options of each command that `make` would run for a small size."""
    command = ["make", "--dry-run", "--no-print-directory", "--old-file=.venv/.synced", target]
    printed = subprocess.check_output([*command, *shlex.split(SMALL[target])], cwd=ROOT, text=True)  # noqa: S603 — the user's make
    return [shlex.split(line.partition(" -m ")[2]) for line in printed.splitlines()]


def test_each_target_has_a_small_size() -> None:
    assert set(SMALL) == {target for target in TARGETS if target.startswith("bench-")}


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore:.*found in sys.modules:RuntimeWarning")  # benchmarks import each other
@pytest.mark.parametrize("target", SMALL)
def test_the_modules_of_a_target_accept_its_options(target: str, monkeypatch: pytest.MonkeyPatch) -> None:
    parse = argparse.ArgumentParser.parse_args

    def parse_and_end(parser: argparse.ArgumentParser, arguments: Sequence[str] | None = None) -> None:
        parse(parser, arguments)
        raise ParsedError

    monkeypatch.setattr(argparse.ArgumentParser, "parse_args", parse_and_end)
    commands = list_commands(target)

    assert commands
    for command in commands:
        monkeypatch.setattr(sys, "argv", command)
        with pytest.raises(ParsedError):
            runpy.run_module(command[0], run_name="__main__")


@pytest.mark.repetition
@pytest.mark.slow
@pytest.mark.parametrize("target", IN_MEMORY)
def test_a_benchmark_in_memory_prints_its_figures(target: str) -> None:
    (command,) = list_commands(target)

    printed = subprocess.check_output([sys.executable, "-m", *command], cwd=ROOT, text=True)  # noqa: S603 — this very Python

    rows = [json.loads(line) for line in printed.splitlines()]
    assert any("bench" in row for row in rows)
