"""CONTRIBUTING.md sends people to places that exist, and its exercise works."""

import re
import runpy
from typing import Any

from libdnsapi.rules.warnings import advice
from tests.docs.pages import ROOT

PAGE = (ROOT / "CONTRIBUTING.md").read_text()
TABLE = PAGE.partition("## Where to add things")[2].partition("\n## ")[0]
EXERCISE = PAGE.partition("## Your first change")[2].partition("\n## ")[0]
STYLE = PAGE.partition("### Write plain code")[2].partition("\n## ")[0]
PYTHON_BLOCK = re.compile(r"```python\n(.*?)```", re.DOTALL)


def test_each_path_in_the_table_of_places_exists() -> None:
    paths = [re.sub(r"<\w+>", "*", code) for code in re.findall(r"`([^`]+)`", TABLE) if "/" in code]

    assert paths
    assert [path for path in paths if not any(ROOT.glob(path))] == []


def test_each_name_is_in_the_file_that_the_table_gives() -> None:
    named = re.findall(r"`(\w+)` in `([\w/]+\.py)`", TABLE)

    assert named
    assert [(name, file) for name, file in named if not re.search(rf"\b{name}\b", (ROOT / file).read_text())] == []


def test_the_test_of_the_first_change_passes_with_its_rule() -> None:
    names: dict[str, Any] = vars(advice) | runpy.run_path(str(ROOT / "tests/libdnsapi/rules/warnings/test_advice.py"))
    for block in PYTHON_BLOCK.findall(EXERCISE):
        exec(block, names)  # noqa: S102 — our own page
    test = names["test_a_ttl_of_more_than_a_week_gets_a_warning"]
    names["content_advice"] = names["_ttl_advice"]

    for case in test.pytestmark[0].args[1]:
        test(*case)


def test_the_example_of_plain_code_is_in_the_file_that_the_page_gives() -> None:
    (file,) = re.findall(r"`([\w/]+\.py)`", STYLE)
    (example,) = PYTHON_BLOCK.findall(STYLE)

    assert example in (ROOT / file).read_text()
