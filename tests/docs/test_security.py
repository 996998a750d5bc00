import re
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
PAGE = (ROOT / "docs" / "reference" / "security.md").read_text()
THREATS = (ROOT / "tests" / "threats.md").read_text()
NAMED = sorted(set(re.findall(r"`(test_[a-z0-9_]+)`", PAGE + THREATS)))


def defined() -> set[str]:
    """Return the names of all tests."""
    files = [*(ROOT / "tests").rglob("test_*.py"), *(ROOT / "e2e" / "suite").glob("test_*.py")]
    files += (ROOT / "libdnsapi" / "testing" / "conformance").glob("*.py")
    return {name for file in files for name in re.findall(r"def (test_\w+)\(", file.read_text())}


def list_threats(text: str) -> list[str]:
    """Return the rows of a text's tables of threats."""
    return [line for line in text.splitlines() if line.startswith("| ") and not line.startswith(("| threat", "| ---"))]


def test_every_test_that_the_threat_model_names_exists() -> None:
    assert len(NAMED) > 20
    known = defined()
    assert [name for name in NAMED if name not in known] == []


def test_every_threat_has_a_proof() -> None:
    rows = list_threats(THREATS)

    assert rows
    assert [row for row in rows if "`test_" not in row] == []


def test_the_page_has_exactly_the_threats_that_have_proofs() -> None:
    table = PAGE.partition("## Threats")[2].partition("## What an operator")[0]
    on_the_page = [row.split("|")[1].strip() for row in list_threats(table)]
    sections = THREATS.split("\n## ")[1:]
    with_proofs = [section.partition("\n")[0] for section in sections if list_threats(section)]

    assert on_the_page == with_proofs


@pytest.mark.parametrize(
    ("repository", "file", "verifies"),
    [("us/dnsapi", "release.yaml", True), ("them/dnsapi", "release.yaml", False), ("us/dnsapi", "release-yaml", False)],
)
def test_only_the_release_workflow_of_one_repository_signs(repository: str, file: str, verifies: bool) -> None:
    (pattern,) = re.findall(r"--certificate-identity-regexp '([^']+)'", PAGE)
    identity = f"https://github.com/{repository}/.github/workflows/{file}@refs/tags/v1.0.0"

    assert bool(re.search(pattern.replace("OWNER/REPOSITORY", "us/dnsapi"), identity)) is verifies
