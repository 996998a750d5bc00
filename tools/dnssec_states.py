"""`python -m tools.dnssec_states [--check]`: the table of states in the reference of DNSSEC."""

import sys

from libdnsapi.api.status.dnssec import STATES
from tools.generated import ROOT, run, with_table

PAGE = ROOT / "docs" / "reference" / "dnssec.md"
_DS = {True: "the keys", False: "empty", None: "unchanged"}


def page() -> str:
    """Return the page with today's table."""
    states = ((f"`{state}`", row.meaning, _DS[row.has_ds], row.ends) for state, row in STATES.items())
    return with_table(PAGE.read_text(), ("state", "meaning", "`ds`", "ends when"), states)


if __name__ == "__main__":
    sys.exit(run("tools.dnssec_states", {PAGE: page()}))
