"""A release's notes are its section of the changelog."""

import re

from libdnsapi import __version__
from tools.release.identity import Release
from tools.release.inputs import ReleaseError

_RELATIVE_LINK = re.compile(r"\]\((?![a-z]+:)(?P<target>[^)]+)\)")


def write_notes(changelog: str, release: Release) -> str:
    """Return the notes, with links that work outside of the repository. Raises ReleaseError without a section."""
    section = _find_section(changelog, __version__)
    if not section and not release.is_final:
        section = _find_section(changelog, "Unreleased")
    if not section:
        raise ReleaseError(
            f'CHANGELOG.md has no section "## {__version__}". Give "## Unreleased" that name, commit it, and tag again'
        )

    def make_absolute(link: re.Match[str]) -> str:
        target = link["target"]
        if target.startswith("#"):
            target = f"CHANGELOG.md{target}"
        return f"]({release.source}/blob/{release.revision}/{target})"

    return _RELATIVE_LINK.sub(make_absolute, section) + "\n"


def _find_section(changelog: str, name: str) -> str:
    """Return the text below the heading that begins with a name, or "". A date may follow the name."""
    for section in changelog.split("\n## ")[1:]:
        heading, _, text = section.partition("\n")
        if heading.split()[:1] == [name]:
            return text.strip()
    return ""
