"""The plugin as a call in this process, and its messages as the console shows them."""

import contextlib
import io
import sys
from dataclasses import dataclass
from typing import Self
from unittest import mock

from kubectl_dns.start import main


@dataclass(frozen=True)
class Ended:
    """The exit status of a command, and what it printed."""

    status: int
    out: str
    err: str

    def expect(self, status: int) -> Self:
        """Fail on another exit status. A command that has failed also lacks each text that a test does not want."""
        assert self.status == status, f"exit status {self.status}, not {status}:\n{self.out}{self.err}"
        return self


def called(*arguments: object) -> Ended:
    """Run a command. A fault of the program is raised."""
    out, err = io.TextIOWrapper(io.BytesIO(), "utf-8", newline=""), io.StringIO()
    argv = ["kubectl-dns", "--debug", *map(str, arguments)]
    with mock.patch.object(sys, "argv", argv), contextlib.redirect_stdout(out), contextlib.redirect_stderr(err):
        status = main.run()
    out.seek(0)
    return Ended(status, out.read(), err.getvalue())


def without_backticks(message: str) -> str:
    """Return a command's message as a page shows it."""
    return message.replace("`", "")
