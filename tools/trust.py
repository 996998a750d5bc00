"""`python -m tools.trust [--check]`: the table of who may set what, in docs/reference/security.md."""

import sys
from collections.abc import Iterable

from tools.generated import ROOT, run, with_table
from tools.trust_rows import IDENTITIES, TRUST_ROWS, TrustRow

PAGE = ROOT / "docs" / "reference" / "security.md"
HEAD = ("on", "names", "meant for", "what enforces that, and what remains")


def render_page() -> str:
    """Return the page with today's table."""
    return with_table(PAGE.read_text(), HEAD, map(_render_row, TRUST_ROWS))


def _render_row(row: TrustRow) -> tuple[str, ...]:
    kinds = dict.fromkeys("identity" if kind in IDENTITIES else kind for kind in row.kinds)
    form = f"{row.form}s" if len(row.names) > 1 else row.form
    defence = f"{row.defence} **{row.remains}**" if row.remains else row.defence
    return ", ".join(kinds), f"{form} {', '.join(_shorten_names(row.names))}", row.writer, defence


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
