"""`python -m tools.lifecycle [--check]`: the table of an item's states in ARCHITECTURE.md."""

import re
import sys

from libdnsapi.api._lifecycle import LIFE_CYCLE, ItemState, StateRow
from tools.generated import ROOT, run

PAGE = ROOT / "ARCHITECTURE.md"
HEAD = "| state | meaning | comes from |\n| --- | --- | --- |\n"


def page() -> str:
    """Return the page with today's table. Raises ValueError if it does not have the table's head once."""
    rows = "".join(
        f"| {state or 'removed'} | {row.meaning} | {_sources(state, row)} |\n" for state, row in LIFE_CYCLE.items()
    )
    text, count = re.subn(rf"{re.escape(HEAD)}(\|.*\n)*", HEAD + rows, PAGE.read_text())
    if count != 1:
        raise ValueError(f"{PAGE.name} must have one table that begins with {HEAD!r}")
    return text


def _sources(state: ItemState | None, row: StateRow) -> str:
    known = [each for each in ItemState if each in row.sources]
    others = [each for each in ItemState if each is not state and each not in known]
    text = ", ".join(known) if len(others) > 1 else " but ".join(("any state", *others))
    return f"new; {text}" if None in row.sources else text


if __name__ == "__main__":
    sys.exit(run("tools.lifecycle", {PAGE: page()}))
