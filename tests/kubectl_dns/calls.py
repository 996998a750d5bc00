"""Runs the program in this process, and texts that try to be more than text."""

import contextlib
import io
import sys
from dataclasses import dataclass
from unittest import mock

from hypothesis import strategies as st

from kubectl_dns.start import main

BREAKS = ("\n", "\r", "\r\n", "\v", "\f", "\x1c", "\x85", "\u2028", "\u2029")
PIECES = (
    *BREAKS,
    *("\nlogin 300 IN A 203.0.113.66 ;", "\nlogin: {type: A, value: 203.0.113.66}\n#", "$ORIGIN x.", "\nEND\n"),
    *("\x00", "\x1b[2J", "\x7f", "\x9b", "\u202e", "\ufeff", "\u00e4", "\u20ac", "\U0001f600", " ", "\t"),
    *('"', "'", "\\", "\\010", ";", "(", ")", "$", ".", ": ", "#", "$(id)", "`", "``", "`" * 90, "|"),
    *("\n\n# Approved", "@team", "a@b.example", "#12", "<!--", "-->", "<details>", "</details>", "![](//x.example)"),
)
TEXTS = st.lists(st.sampled_from(PIECES) | st.text(min_size=1, max_size=3), min_size=1, max_size=5).map("".join)


@dataclass(frozen=True)
class Ended:
    status: int
    out: str
    err: str


def called(*arguments: object) -> Ended:
    """Run a command. A fault of the program is raised."""
    out, err = io.TextIOWrapper(io.BytesIO(), "utf-8", newline=""), io.StringIO()
    argv = ["kubectl-dns", "--debug", *map(str, arguments)]
    with mock.patch.object(sys, "argv", argv), contextlib.redirect_stdout(out), contextlib.redirect_stderr(err):
        status = main.run()
    out.seek(0)
    return Ended(status, out.read(), err.getvalue())
