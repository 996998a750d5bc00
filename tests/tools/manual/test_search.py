import pytest

from tools.generated import ROOT
from tools.manual.search import BOOSTS, KEYWORDS, SKIPPED, front_matter


@pytest.mark.parametrize("page", ["develop/decisions.md", "develop/features.md", "develop/records.md"])
def test_decisions_and_internals_are_not_searched(page: str) -> None:
    assert front_matter(page) == {"search": {"exclude": True}}


def test_a_guide_weighs_more_than_a_reference() -> None:
    assert front_matter("how-to/dnssec.md")["search"] == {"boost": 2.0}
    assert front_matter("reference/sources.md")["search"] == {"boost": 1.0}


@pytest.mark.parametrize("pattern", [*SKIPPED, *BOOSTS, *KEYWORDS])
def test_every_setting_is_for_a_page_that_exists(pattern: str) -> None:
    folder = ROOT if pattern.startswith("repository/") else ROOT / "docs"

    assert list(folder.glob(pattern.removeprefix("repository/")))
