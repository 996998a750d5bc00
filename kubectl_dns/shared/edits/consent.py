"""Shows warnings before a write, and decides whether it goes on."""

import sys
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field

import click

from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import CommandError, ExitCode


@dataclass(slots=True)
class Consent:
    """Remembers what the user has seen, so that a further attempt repeats no warning and no question."""

    strict: bool
    asks: bool
    _shown: set[str] = field(default_factory=set)
    _accepted: set[str] = field(default_factory=set)

    def warn(self, warnings: Iterable[str]) -> None:
        """Print the warnings that are new."""
        for warning in warnings:
            if warning not in self._shown:
                output.say(f"Warning: {warning}")
            self._shown.add(warning)

    def require(self, harms: Sequence[str], outcome: str) -> None:
        """Warn of harms. Raises CommandError, which ends with `outcome`, if the write must not go on."""
        self.warn(harms)
        if self._accepted.issuperset(harms):
            return
        if self.strict:
            raise CommandError("--strict refuses a change with such a warning", outcome, code=ExitCode.NO)
        if self.asks and sys.stdin.isatty() and not click.confirm("Continue anyway?", err=True):
            raise CommandError("the change was not confirmed", outcome, code=ExitCode.NO)
        self._accepted.update(harms)
