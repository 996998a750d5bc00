"""What the copy button of each block of commands gives is complete shell code."""

import subprocess
from pathlib import Path

import pytest
from markdown_it import MarkdownIt

from tests.docs.pages import ROOT
from tools.manual.clipboard import copied, is_session

PAGES = sorted([ROOT / "README.md", *(ROOT / "docs").rglob("*.md")])
SHELL = {"", "sh", "bash"}
"""The languages of blocks that have only commands. An indented block has none."""


def blocks(page: Path) -> list[tuple[str, str]]:
    """Return the language and the text of each block."""
    tokens = MarkdownIt().parse(page.read_text())
    return [(token.info, token.content) for token in tokens if token.type in {"fence", "code_block"}]


def complaint(script: str) -> str:
    """Return what bash says about the syntax. It runs nothing. An unfinished here-document is only a warning."""
    done = subprocess.run(["bash", "-n"], input=script, capture_output=True, text=True, check=False)  # noqa: S607 — the user's bash
    return done.stderr


@pytest.mark.parametrize("page", [page for page in PAGES if blocks(page)], ids=lambda page: str(page.relative_to(ROOT)))
def test_each_block_of_commands_can_be_pasted(page: Path) -> None:
    found = blocks(page)
    scripts = [copied(text) for language, text in found if language in SHELL or is_session(text)]

    assert [text for language, text in found if language == "console" and not is_session(text)] == [], "use `text`"
    assert [script for script in scripts if script.rstrip().endswith("\\")] == []
    assert [(script, said) for script in scripts if (said := complaint(script))] == []


@pytest.mark.parametrize("script", ["kubectl get zone <name>", "echo 'open", "cat <<EOF\nno end", "kubectl get zone |"])
def test_a_broken_command_is_found(script: str) -> None:
    assert complaint(script)


def test_the_site_begins_with_the_example_of_the_readme() -> None:
    _make_targets, example, *_ = blocks(ROOT / "README.md")

    assert blocks(ROOT / "docs" / "index.md")[0] == example
