"""Each test belongs to a target, and `.ci/run` leaves out only marked tests. make itself says what it would run."""

import os
import re
import shlex
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from itertools import product
from pathlib import Path

import pytest

from tools.generated import ROOT

FILES = sorted(file.relative_to(ROOT) for top in ("tests", "e2e") for file in (ROOT / top).rglob("test_*.py"))
BY_HAND = {
    "e2e/dnssec/test_crashes.py": "dnssec",
    "e2e/dnssec/test_followers.py": "dnssec",
    "e2e/dnssec/test_keys.py": "dnssec",
    "e2e/dnssec/test_long.py": "dnssec",
    "e2e/followers/test_long.py": "followers",
    "e2e/followers/test_moves.py": "followers",
    "e2e/headlamp": "headlamp",
    "e2e/interop": "interop",
}
"""These take long or need programs of other projects, so `make test-all` does not run them."""
ON_A_NODE = "e2e/cluster"
"""`make e2e-cluster` starts pytest from Python."""
MARKERS = ("slow", "needs", "smoke", "repetition", "nightly")
IN_SOURCE = re.compile(rf"\bmark\.({'|'.join(MARKERS)})\b")


@dataclass(frozen=True)
class Run:
    """The arguments of one pytest."""

    paths: tuple[str, ...]
    ignored: tuple[str, ...]
    expression: str

    def has(self, test: str, markers: frozenset[str]) -> bool:
        """`test` is a file, or one test of a file."""
        values = {name: name in markers for name in MARKERS}
        is_chosen = eval(self.expression, {}, values)  # noqa: S307 — the Makefile's words
        return is_chosen and is_below(test, *self.paths) and not is_below(test, *self.ignored)


def is_below(test: str, *paths: str) -> bool:
    return any(test == path or test.startswith((f"{path}/", f"{path}::")) for path in paths)


@cache
def recipe(*targets: str) -> str:
    """Return what make would run. A dry run still starts each line with $(MAKE), so the runner of parts only echoes."""
    command = ["make", "--dry-run", "--no-print-directory", "--old-file=.venv/.synced", "PARTS=echo parts", *targets]
    environment = {"PATH": os.environ["PATH"], "HOME": os.environ.get("HOME", "")}
    # Nested runs get no --old-file, and print the recipe of a stale environment too.
    return subprocess.check_output(command, cwd=ROOT, env=environment, text=True).replace("\\\n", " ")  # noqa: S603 — our own targets


def parts(*targets: str) -> list[str]:
    lines = re.findall(r"^echo parts (.*)", recipe(*targets), re.MULTILINE)
    return [word for line in lines for word in line.split() if not word.startswith("--")]


def runs(*targets: str) -> Iterator[Run]:
    for line in re.findall(r'-m pytest -q ([^&|"\n]*)', recipe(*targets)):
        words = shlex.split(line)
        assert "-k" not in words, "nobody can tell what a name leaves out; use a marker"
        yield Run(
            paths=tuple(word for word in words if word.partition("/")[0] in {"tests", "e2e"}),
            ignored=tuple(word.partition("=")[2] for word in words if word.startswith(("--ignore=", "--deselect="))),
            expression=words[words.index("-m") + 1] if "-m" in words else "True",
        )


def possible_markers(file: Path) -> Iterator[frozenset[str]]:
    """Yield each combination of the markers that a file names. It may take marked parameters from another module."""
    text = (ROOT / file).read_text()
    named = sorted({*IN_SOURCE.findall(text), *(["repetition"] if re.search(r"\brepeated\w*\(", text) else [])})
    of_all_tests = frozenset(re.findall(r"^pytestmark = pytest\.mark\.(nightly)\(", text, re.MULTILINE))
    for choice in product((False, True), repeat=len(named)):
        yield of_all_tests.union(name for name, is_set in zip(named, choice, strict=True) if is_set)


def left_out_by(*targets: str) -> set[tuple[str, frozenset[str]]]:
    """Return the tests that no part of these targets runs."""
    all_runs, found = list(runs(*parts(*targets))), set()
    single_tests = [one for run in all_runs for one in run.ignored if "::" in one]
    for test in (*map(str, FILES), *single_tests):
        for markers in possible_markers(Path(test.partition("::")[0])):
            if not any(run.has(test, markers) for run in all_runs):
                found.add((test, markers))
    return {(test, markers) for test, markers in found if not is_below(test, *BY_HAND, ON_A_NODE)}


def test_test_all_runs_every_test() -> None:
    assert left_out_by("test-all") == set()


def test_ci_calls_make_test_first_and_leaves_out_only_repetitions_and_nightly_tests() -> None:
    called = re.findall(r"^make (\S+)$", (ROOT / ".ci/run").read_text(), re.MULTILINE)
    left_out = left_out_by(*called)

    assert called[0] == "test"
    assert left_out
    assert [test for test, markers in left_out if markers.isdisjoint({"repetition", "nightly"})] == []


def test_what_make_test_leaves_out_is_found() -> None:
    left_out = left_out_by("test")

    assert ("tests/apiserver/test_crds.py", frozenset()) in left_out
    assert ("tests/tools/test_targets.py", frozenset()) not in left_out


@pytest.mark.parametrize("path", BY_HAND)
def test_each_test_outside_test_all_has_its_own_target(path: str) -> None:
    own_runs = list(runs(BY_HAND[path]))
    files = [str(file) for file in FILES if is_below(str(file), path)]
    expanded = {str(file.relative_to(ROOT)) for run in own_runs for one in run.paths for file in ROOT.glob(one)}

    assert files
    assert [file for file in files if not is_below(file, *expanded)] == []


@pytest.mark.parametrize("target", ["test-all", "test-more", "test-repetitions"])
def test_the_needs_are_checked_before_any_test(target: str) -> None:
    printed = recipe(target)

    assert printed.index("-m e2e.needs") < printed.index("echo parts")


@pytest.mark.parametrize("target", ["demo", "demo-certificate", "demo-failover", "demo-switch", "demo-ui"])
def test_each_demo_gets_kubectl(target: str) -> None:
    assert re.search(r"-m e2e\.toolchain\.commands .* kubectl", recipe(target))


def test_make_test_gets_only_the_programs_of_a_stack_and_ends_with_what_it_left_out() -> None:
    printed = recipe("test", *parts("test"))
    started = set(re.findall(r"-m (e2e\.[\w.]+)", printed))

    assert started - {"e2e.toolchain.python"} == {
        "e2e.controlplane",
        "e2e.toolchain",
        "e2e.toolchain.commands",
        "e2e.stack",
        "e2e.leaks",
    }
    assert set(re.findall(r"-m e2e\.toolchain (.+)", printed)) == {"helm"}
    assert re.search(r"Left out: .*make test-all", recipe("test").splitlines()[-1])
