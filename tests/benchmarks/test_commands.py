"""Each benchmark has a target of `make` and a trial, and knows the options that its target gives it."""

import argparse
import runpy
import shlex
import sys
from collections.abc import Sequence

import pytest

from tests.benchmarks.targets import SMALLEST, list_commands
from tests.makefiles import TARGETS
from tools.generated import ROOT

COMPARISONS = f"BESIDE=HEAD EXTERNAL_DNS={shlex.quote(sys.executable)}"
"""To parse these options, any program will do."""
STARTED_BY_A_BENCHMARK = {"benchmarks.plugin.stopwatch"}


class ParsedError(Exception):
    """Ends a benchmark before it measures anything."""


def test_each_target_has_a_trial() -> None:
    assert set(SMALLEST) == {target for target in TARGETS if target.startswith("bench-")}


def test_each_program_among_the_benchmarks_belongs_to_a_target_with_a_trial() -> None:
    programs = set()
    for file in (ROOT / "benchmarks").rglob("*.py"):
        if '__name__ == "__main__"' in file.read_text():
            module = ".".join(file.relative_to(ROOT).with_suffix("").parts)
            programs.add(module.removesuffix(".__main__"))
    tried = set()
    for target, variables in SMALLEST.items():
        tried.update(command[0] for command in list_commands(target, variables))

    assert programs - STARTED_BY_A_BENCHMARK == tried


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore:.*found in sys.modules:RuntimeWarning")  # benchmarks import each other
@pytest.mark.parametrize("target", SMALLEST)
def test_the_modules_of_a_target_accept_its_options(target: str, monkeypatch: pytest.MonkeyPatch) -> None:
    parse = argparse.ArgumentParser.parse_args

    def parse_and_end(parser: argparse.ArgumentParser, arguments: Sequence[str] | None = None) -> None:
        parse(parser, arguments)
        raise ParsedError

    monkeypatch.setattr(argparse.ArgumentParser, "parse_args", parse_and_end)
    commands = list_commands(target, f"{SMALLEST[target]} {COMPARISONS}")

    assert commands
    for command in commands:
        monkeypatch.setattr(sys, "argv", command)
        with pytest.raises(ParsedError):
            runpy.run_module(command[0], run_name="__main__")
