"""How hints name a page of the manual: by its title, because an installed program has no files of the repository."""

TITLES = {
    "how-to/install.md": "Install",
    "how-to/kubectl-dns.md": "kubectl dns",
    "how-to/migrate.md": "Migrate",
    "how-to/upgrade.md": "Upgrade",
    "how-to/zones.md": "Zones",
    "troubleshooting.md": "Troubleshooting",
}
"""The titles in the manual's navigation."""


def page(path: str) -> str:
    """Return words for a page, given by its path below docs."""
    if path.startswith("runbooks/"):
        return f"the manual's runbook {path.removeprefix('runbooks/').removesuffix('.md')}"
    return f'the manual\'s page "{TITLES[path]}"'
