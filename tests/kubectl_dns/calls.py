"""Runs the program in this process, and texts that try to be more than text."""

from hypothesis import strategies as st

from e2e.plugin import Ended, called

__all__ = ["Ended", "called"]

BREAKS = ("\n", "\r", "\r\n", "\v", "\f", "\x1c", "\x85", "\u2028", "\u2029")
PIECES = (
    *BREAKS,
    *("\nlogin 300 IN A 203.0.113.66 ;", "\nlogin: {type: A, value: 203.0.113.66}\n#", "$ORIGIN x.", "\nEND\n"),
    *("\x00", "\x1b[2J", "\x7f", "\x9b", "\u202e", "\ufeff", "\u00e4", "\u20ac", "\U0001f600", " ", "\t"),
    *('"', "'", "\\", "\\010", ";", "(", ")", "$", ".", ": ", "#", "$(id)", "`", "``", "`" * 90, "|"),
    *("\n\n# Approved", "@team", "a@b.example", "#12", "<!--", "-->", "<details>", "</details>", "![](//x.example)"),
)
TEXTS = st.lists(st.sampled_from(PIECES) | st.text(min_size=1, max_size=3), min_size=1, max_size=5).map("".join)
