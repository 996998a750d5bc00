"""The Go implementation's plugin for Headlamp drops fields when it saves a Zone. No page may offer it."""

import re

from tests.docs.pages import PAGES, ROOT

MONITOR = ROOT / "docs" / "how-to" / "monitor.md"
OTHER = re.compile(r"dns-api|Go implementation")
"""Our own plugin is called dnsapi."""


def test_every_paragraph_that_names_the_other_plugin_warns_of_it() -> None:
    pages = {*PAGES, *ROOT.glob("charts/**/NOTES.txt")}
    paragraphs = [" ".join(one.split()) for page in pages for one in re.split(r"\n\s*\n|\n(?=- )", page.read_text())]
    naming = [one for one in paragraphs if "headlamp" in one.lower() and OTHER.search(one)]

    assert naming
    assert [one for one in naming if "do not use" not in one.lower()] == []


def test_the_warning_says_what_is_lost_and_how_to_get_it_back() -> None:
    section = MONITOR.read_text().partition("## In a browser")[2]

    for words in ("headlamp-plugin-dns-api", "spec.protection", "matchExpressions", "kubectl apply"):
        assert words in section


def test_each_page_with_the_warning_links_to_our_own_plugin() -> None:
    for page in (MONITOR, ROOT / "docs" / "comparison.md"):
        assert "console.md#in-headlamp" in page.read_text(), page
