"""What `.ci/run` must keep when tests move to the repetitions: the tests of safety rules and of the specification."""

import ast
from functools import cache

import pytest
import yaml

from tools import spec_ledger
from tools.generated import ROOT

SIMULATION = ROOT / "tests" / "simulation"
MARKER = "pytest.mark.repetition"

pytestmark = pytest.mark.slow


def find_repetitions(source: str) -> set[str]:
    """Return the tests of a module that are repetitions with all their parameters."""
    statements = ast.parse(source).body
    tests = [node for node in statements if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef)]
    tests = [test for test in tests if test.name.startswith("test_")]
    assignments = [ast.unparse(node) for node in statements if isinstance(node, ast.Assign)]
    if any(text.startswith("pytestmark =") and MARKER in text for text in assignments):
        return {test.name for test in tests}
    return {test.name for test in tests if MARKER in map(ast.unparse, test.decorator_list)}


@cache
def read_repetitions(file: str) -> set[str]:
    source = (ROOT / file).read_text()
    return find_repetitions(source) if MARKER in source else set()


def runs_in_ci(proof: str) -> bool:
    """`proof` is `file::test`, or a file whose tests prove a row together."""
    file, _, test = proof.partition("::")
    if test:
        return test not in read_repetitions(file)
    return not read_repetitions(file)


def test_ci_plays_each_story_that_a_safety_rule_names() -> None:
    named_stories = set()
    for rules in (SIMULATION / "safety_rules").glob("*.yaml"):
        named_stories |= {rule["story"] for rule in yaml.safe_load(rules.read_text()) if "story" in rule}
    repetitions = set()
    for file in SIMULATION.glob("stories/*/test_*.py"):
        repetitions |= read_repetitions(str(file))

    assert named_stories
    assert named_stories & repetitions == set()


def test_ci_runs_a_test_of_each_row_of_the_specification() -> None:
    proofs_by_row = spec_ledger.markers()

    assert proofs_by_row
    assert [row for row, proofs in proofs_by_row.items() if not any(map(runs_in_ci, proofs))] == []


@pytest.mark.parametrize(
    ("head", "repetitions"),
    [
        ("", set()),
        (f"@{MARKER}", {"test_first"}),
        (f"pytestmark = [pytest.mark.slow, {MARKER}]", {"test_first", "test_second"}),
        (f"@pytest.mark.parametrize('seed', [1, pytest.param(2, marks={MARKER})])", set()),
    ],
    ids=["no marker", "a test", "a module", "a parameter"],
)
def test_a_marker_on_a_test_or_its_module_makes_a_repetition(head: str, repetitions: set[str]) -> None:
    source = f"{head}\ndef test_first(): ...\nasync def test_second(): ..."

    assert find_repetitions(source) == repetitions
