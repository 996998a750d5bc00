"""Links between pages, and the addresses that the product prints, lead to files and headings that exist."""

import re
from pathlib import Path

import pytest

from tests.docs.pages import PAGES, ROOT, anchors

SHIPPED = ("charts", "examples", "kubectl_dns", "libdnsapi", "providers", "webhook", "*_controller")
ADDRESS = re.compile(r"\b(docs/[\w/-]+\.md)(?:#([\w-]+))?")


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))
def test_links_to_files_lead_somewhere(page: Path) -> None:
    text = re.sub(r"pattern: '.*'", "", page.read_text())  # a regular expression can look like a link
    targets = re.findall(r"\]\((?!https?:|mailto:|#)([^)#\s]+)", text)

    assert [target for target in targets if not (page.parent / target).exists()] == []


@pytest.mark.slow
@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))
def test_links_to_headings_lead_to_a_heading(page: Path) -> None:
    links = re.findall(r"\]\((?!https?:|mailto:)([^)#\s]*)#([^)\s]+)\)", page.read_text())
    files = [(page.parent / file if file else page, anchor) for file, anchor in links]

    assert [f"{file}#{anchor}" for file, anchor in files if anchor not in anchors(file)] == []


def test_each_address_in_messages_charts_and_examples_exists() -> None:
    files = [file for folder in SHIPPED for file in ROOT.glob(f"{folder}/**/*")]
    texts = [file.read_text() for file in files if file.suffix in {".py", ".tpl", ".txt", ".yaml"}]
    addresses = sorted(set(ADDRESS.findall("\n".join(texts))))

    assert ("docs/how-to/zones.md", "delete-a-zone-and-keep-all-its-records") in addresses
    assert [page for page, _ in addresses if not (ROOT / page).is_file()] == []
    assert [(page, anchor) for page, anchor in addresses if anchor and anchor not in anchors(ROOT / page)] == []
