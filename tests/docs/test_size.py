"""The manual stays short: every page of docs outside the reference, counted as `wc -w` does, code and tables too."""

from pathlib import Path

import pytest

from tests.docs.test_links import ROOT

DOCS = ROOT / "docs"
MANUAL = sorted(page for page in DOCS.rglob("*.md") if not page.is_relative_to(DOCS / "reference"))
LOOKED_UP = DOCS / "troubleshooting.md"
"""It has a section for each alert, and nobody reads it from the start."""
WORDS_OF_THE_MANUAL = 26_000
WORDS_OF_A_PAGE = 1_200


def length(page: Path) -> int:
    return len(page.read_text().split())


def test_the_manual_is_within_its_limit() -> None:
    assert LOOKED_UP in MANUAL
    assert sum(map(length, MANUAL)) <= WORDS_OF_THE_MANUAL, "cut what another page, --help or the reference says"


@pytest.mark.parametrize("page", sorted({*MANUAL} - {LOOKED_UP}), ids=lambda page: str(page.relative_to(DOCS)))
def test_a_page_is_within_its_limit(page: Path) -> None:
    assert length(page) <= WORDS_OF_A_PAGE, "cut what is said elsewhere, or split a page that has two jobs"
