"""`python -m tools.dnssec_states [--check]`: the tables of states and causes in the reference of DNSSEC."""

import sys

from libdnsapi.api.status.dnssec import CAUSES, STATES
from tools.generated import ROOT, run, with_table

PAGE = ROOT / "docs" / "reference" / "dnssec.md"
_DS = {True: "the keys", False: "empty", None: "unchanged"}


def page() -> str:
    """Return the page with today's tables."""
    states = ((f"`{state}`", row.meaning, _DS[row.has_ds], row.ends) for state, row in STATES.items())
    causes = ((f"`{one}`", "yes" if row.needs_person else "no", row.message.format("…")) for one, row in CAUSES.items())
    text = with_table(PAGE.read_text(), ("state", "meaning", "`ds`", "ends when"), states)
    return with_table(text, ("cause", "needs a person", "message"), causes)


if __name__ == "__main__":
    sys.exit(run("tools.dnssec_states", {PAGE: page()}))
