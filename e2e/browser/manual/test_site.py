# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The site as a reader meets it: search, copy buttons, tables and links."""

import json
import re
from itertools import pairwise
from pathlib import Path
from urllib.parse import unquote, urlsplit

import pytest
from playwright.sync_api import Page, expect

from e2e.browser.manual.searches import NAMES, SEARCHES

_EMPTY_RESULTS = "document.querySelector('.md-search-result__list').children.length === 0"
_BROKEN_WORDS = """cells => cells.flatMap(cell => [...cell.childNodes]).filter(node => {
    const range = document.createRange();
    range.selectNode(node);
    return node.nodeType === Node.TEXT_NODE && range.getClientRects().length > 1;
}).map(node => node.textContent)"""


def first_results(tab: Page, words: str) -> list[str]:
    """Search, and return the first three pages, such as `how-to/zones`."""
    box = tab.get_by_role("textbox", name="Search")
    box.fill("")
    box.press("End")  # the theme reads the box when a key is released
    tab.wait_for_function(f"() => {_EMPTY_RESULTS}")

    box.fill(words)
    box.press("End")
    results = tab.locator(".md-search-result__item > a:first-child")
    results.first.wait_for()
    addresses = results.evaluate_all("links => links.slice(0, 3).map(link => link.href)")
    return [urlsplit(address).path.strip("/") for address in addresses]


@pytest.mark.sample(5)
@pytest.mark.parametrize("words", SEARCHES)
def test_a_right_page_is_among_the_first_three(tab: Page, words: str) -> None:
    found = first_results(tab, words)

    assert set(found) & set(SEARCHES[words]), found


@pytest.mark.sample(5)
@pytest.mark.parametrize("name", NAMES)
def test_the_page_with_a_whole_name_is_among_the_first_three(tab: Page, name: str) -> None:
    assert NAMES[name] in first_results(tab, name)


def test_the_first_screen_shows_the_example_and_the_console(tab: Page, address: str) -> None:
    tab.goto(address)

    expect(tab.locator("pre").first).to_be_in_viewport(ratio=1)
    expect(tab.get_by_role("img", name="The console")).to_be_in_viewport()


def test_the_search_has_no_decisions_or_internals(site: Path) -> None:
    index = json.loads((site / "search" / "search_index.json").read_text())
    places = [entry["location"] for entry in index["docs"]]
    unwanted = ("develop/decisions/", "develop/features/", "develop/records/")

    assert "how-to/migrate/" in places
    assert [place for place in places if place.startswith(unwanted)] == []


@pytest.mark.sample(1)
@pytest.mark.parametrize("page", ["tutorial", "how-to/install", "how-to/uninstall"])
def test_a_copy_button_gives_the_commands_without_prompts_and_output(tab: Page, address: str, page: str) -> None:
    tab.goto(f"{address}{page}/")
    sessions = tab.locator("pre").filter(has=tab.locator("code", has_text=re.compile(r"^\$ "))).all()
    assert sessions

    for block in sessions:
        shown = block.locator("code").inner_text().splitlines()
        block.get_by_title("Copy to clipboard").click()
        pasted = tab.evaluate("navigator.clipboard.readText()").splitlines()

        commands = [line.removeprefix("$ ") for line in shown if line.startswith("$ ")]
        continuations = [line for before, line in pairwise(shown) if before.endswith("\\")]
        if any("<<" in command for command in commands):
            assert set(pasted) > {*commands, "EOF"}
        else:
            assert sorted(pasted) == sorted(commands + continuations)


@pytest.mark.sample(1)
@pytest.mark.parametrize("kind", ["recordset", "zone", "clusterdnsprovider", "providers/route53", "internal/provider"])
def test_no_field_name_breaks_in_a_word_and_no_table_scrolls(tab: Page, address: str, kind: str) -> None:
    tab.goto(f"{address}reference/fields/{kind}/")
    names = tab.locator("td:first-child code")
    frames = tab.locator(".md-typeset__scrollwrap")
    frames.first.wait_for()

    assert names.count() > 20
    assert names.evaluate_all(_BROKEN_WORDS) == []
    assert set(frames.evaluate_all("frames => frames.map(frame => frame.scrollWidth - frame.clientWidth)")) == {0}


def test_every_link_leads_to_a_file_of_the_site(site: Path) -> None:
    dead: list[str] = []
    for page in site.rglob("index.html"):
        for link in set(re.findall(r'<(?:a|img) [^>]*?(?:href|src)="(?!\w+:)([^"#]+)', page.read_text())):
            target = (page.parent / unquote(link)).resolve()
            exists = target.is_file() or (target / "index.html").is_file()
            if not exists or not target.is_relative_to(site):
                dead.append(f"{page.relative_to(site)}: {link}")

    assert (site / "repository" / "CONTRIBUTING" / "index.html").is_file()
    assert dead == []
