"""What `.ci/run` must keep: nearly all tests, and above all those of safety rules and of the specification."""

import ast
from functools import cache

import pytest
import yaml

from tools import spec_ledger
from tools.generated import ROOT

SIMULATION = ROOT / "tests" / "simulation"
MARKER = "pytest.mark.nightly"
MOST_NIGHTLY = 100

pytestmark = pytest.mark.slow


def find_nightly(source: str) -> set[str]:
    """Return the tests of a module that have the marker."""
    statements = ast.parse(source).body
    tests = [node for node in statements if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef)]
    tests = [test for test in tests if test.name.startswith("test_")]
    assignments = [ast.unparse(node) for node in statements if isinstance(node, ast.Assign)]
    if any(text.startswith("pytestmark =") and MARKER in text for text in assignments):
        return {test.name for test in tests}
    return {test.name for test in tests if any(MARKER in ast.unparse(line) for line in test.decorator_list)}


@cache
def read_nightly(file: str) -> set[str]:
    source = (ROOT / file).read_text()
    return find_nightly(source) if MARKER in source else set()


def runs_in_ci(proof: str) -> bool:
    """`proof` is `file::test`, or a file whose tests prove a row together."""
    file, _, test = proof.partition("::")
    if test:
        return test not in read_nightly(file)
    return not read_nightly(file)


def test_few_tests_are_nightly() -> None:
    files = [file for top in ("tests", "e2e") for file in (ROOT / top).rglob("test_*.py")]

    assert 0 < sum(len(read_nightly(str(file))) for file in files) <= MOST_NIGHTLY


def test_ci_plays_each_story_that_a_safety_rule_names() -> None:
    named_stories = set()
    for rules in (SIMULATION / "safety_rules").glob("*.yaml"):
        named_stories |= {rule["story"] for rule in yaml.safe_load(rules.read_text()) if "story" in rule}
    nightly = set()
    for file in SIMULATION.glob("stories/*/test_*.py"):
        nightly |= read_nightly(str(file))

    assert named_stories
    assert named_stories & nightly == set()


def test_ci_runs_a_test_of_each_row_of_the_specification() -> None:
    proofs_by_row = spec_ledger.markers()

    assert proofs_by_row
    assert [row for row, proofs in proofs_by_row.items() if not any(map(runs_in_ci, proofs))] == []


@pytest.mark.parametrize(
    ("head", "nightly"),
    [
        ("", set()),
        (f"@{MARKER}('It is slow.')", {"test_first"}),
        (f"pytestmark = [pytest.mark.slow, {MARKER}('It is slow.')]", {"test_first", "test_second"}),
    ],
    ids=["no marker", "a test", "a module"],
)
def test_a_marker_on_a_test_or_its_module_makes_it_nightly(head: str, nightly: set[str]) -> None:
    source = f"{head}\ndef test_first(): ...\nasync def test_second(): ..."

    assert find_nightly(source) == nightly
