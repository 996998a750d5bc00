"""A change is listed once, under the release that has it."""

from collections import Counter

from tests.docs.pages import ROOT


def test_no_entry_is_in_the_changelog_twice() -> None:
    """Each release has the same headings, so an edit that looks for one of them can hit them all."""
    lines = (ROOT / "CHANGELOG.md").read_text().splitlines()
    entries = Counter(line for line in lines if line.startswith("- "))

    assert entries
    assert [entry for entry, count in entries.items() if count > 1] == []
