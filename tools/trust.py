"""`python -m tools.trust [--check]`: what a team can gain by a name or field, in docs/reference/security.md."""

import sys
from collections.abc import Iterable

from tools.generated import ROOT, run, with_table
from tools.trust_rows import IDENTITIES, TRUST_ROWS, TrustRow

PAGE = ROOT / "docs" / "reference" / "security.md"
HEAD = ("on", "names", "the rule, and what remains")


def render_page() -> str:
    """Return the page with today's table. A row by which a team gains nothing asks for no decision, and is left out."""
    rows = [_render_row(row) for row in TRUST_ROWS if row.remains]
    return with_table(PAGE.read_text(), HEAD, rows)


def _render_row(row: TrustRow) -> tuple[str, ...]:
    kinds = dict.fromkeys("identity" if kind in IDENTITIES else kind for kind in row.kinds)
    form = f"{row.form}s" if len(row.names) > 1 else row.form
    return ", ".join(kinds), f"{form} {', '.join(_shorten_names(row.names))}", f"{row.defence} **{row.remains}**"


def _shorten_names(names: Iterable[str]) -> list[str]:
    """Return names as code. A prefix that the name before has too is left out."""
    shown = []
    last_prefix = None
    for name in names:
        prefix, _, rest = name.rpartition("/")
        shown.append(f"`/{rest}`" if prefix and prefix == last_prefix else f"`{name}`")
        last_prefix = prefix
    return shown


if __name__ == "__main__":
    sys.exit(run("tools.trust", {PAGE: render_page()}))
