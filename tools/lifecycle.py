"""`python -m tools.lifecycle [--check]`: the table of an item's states in ARCHITECTURE.md."""

import sys

from libdnsapi.ledger.lifecycle import LIFE_CYCLE, ItemState, StateRow
from tools.generated import ROOT, run, with_table

PAGE = ROOT / "ARCHITECTURE.md"


def page() -> str:
    """Return the page with today's table."""
    rows = ((state or "removed", row.meaning, _sources(state, row)) for state, row in LIFE_CYCLE.items())
    return with_table(PAGE.read_text(), ("state", "meaning", "comes from"), rows)


def _sources(state: ItemState | None, row: StateRow) -> str:
    known = [each for each in ItemState if each in row.sources]
    others = [each for each in ItemState if each is not state and each not in known]
    text = ", ".join(known) if len(others) > 1 else " but ".join(("any state", *others))
    return f"new; {text}" if None in row.sources else text


if __name__ == "__main__":
    sys.exit(run("tools.lifecycle", {PAGE: page()}))
