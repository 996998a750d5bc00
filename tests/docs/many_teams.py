"""The manual's example of a Zone with many teams, which runs through three pages."""

from e2e.pages import section
from tests.docs.pages import ROOT


def read_section(page: str, heading: str) -> str:
    return section((ROOT / "docs" / "how-to" / page).read_text(), heading)


GUIDE = "".join(
    [
        read_section("many-teams.md", "Give each namespace a subdomain"),
        read_section("many-teams.md", "Share a subdomain between namespaces"),
        read_section("quotas.md", "Set a quota"),
        read_section("quotas.md", "Run preview environments"),
        read_section("deletions.md", "Confirm one team's deletions"),
    ]
)
