"""Which pages the site's search finds, and which it prefers. Patterns are those of `fnmatch`, below docs."""

from fnmatch import fnmatch

SKIPPED = (
    "develop/decisions.md",
    "develop/features.md",
    "develop/records.md",
    "repository/ARCHITECTURE.md",
    "repository/CHANGELOG.md",
    "repository/CONTRIBUTING.md",
)
BOOSTS = {
    "develop/testing.md": 0.2,
    "reference/api.md": 0.2,
    "reference/fields/internal/*": 0.2,
    "reference/*": 1.0,
    "teams/*": 3.0,
    "*": 2.0,
}
"""The factor for a page's score. The first pattern that matches counts."""
KEYWORDS = {
    "how-to/kubectl-dns.md": ("CLI", "dry run", "diff"),
    "how-to/many-teams.md": ("multitenancy", "tenants"),
    "how-to/migrate.md": ("migration",),
    "how-to/sources.md": ("split-horizon",),
    "providers/route53.md": ("route53", "AWS"),
    "providers/google.md": ("GCP",),
    "providers/rfc2136.md": ("rfc2136", "BIND", "Knot", "PowerDNS"),
    "reference/fields/recordset.md": ("TTL",),
    "reference/values.md": ("values", "configuration"),
    "teams/help.md": ("resolving", "NXDOMAIN", "debugging"),
    "teams/ingress.md": ("Gateway",),
    "tutorial.md": ("getting started",),
}
"""Words that people type for a page, and that its headings lack.

A keyword outweighs every heading, so it must not be a word of other searches, such as "record" or "zone".
"""


def front_matter(page: str) -> dict[str, object]:
    """Return the settings that the theme's search reads from a page's front matter."""
    if any(fnmatch(page, pattern) for pattern in SKIPPED):
        return {"search": {"exclude": True}}

    boost = next(factor for pattern, factor in BOOSTS.items() if fnmatch(page, pattern))
    settings: dict[str, object] = {"search": {"boost": boost}}
    if page in KEYWORDS:
        settings["tags"] = list(KEYWORDS[page])
    return settings
