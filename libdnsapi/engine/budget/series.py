"""The series of a budget's metrics. They have the name of the first of its identities that still exists.

A budget outlives its identities, or deleting one would end a pause that the provider has asked for.
"""

from collections.abc import Callable

from prometheus_client import Gauge, Histogram


class BudgetSeries:
    """The series of one budget. An identity is named `namespace/name`."""

    def __init__(self, tokens: Gauge, share: Gauge, waits: Histogram, identity: str) -> None:
        """Start with one identity, and without values."""
        self._tokens = tokens
        self._share = share
        self._waits = waits
        self._identities = {identity: None}
        """A set that keeps its order."""
        self._read_tokens: Callable[[], float] | None = None
        self._last_share: float | None = None

    def add_identity(self, identity: str) -> None:
        """Note that an identity uses the budget."""
        was_unused = not self._identities
        self._identities[identity] = None
        if was_unused:
            self._show()

    def remove_identity(self, identity: str) -> None:
        """Forget a deleted identity. If the series had its name, they get that of the next."""
        had_its_name = identity == self._name
        self._identities.pop(identity, None)
        if had_its_name:
            for metric in (self._tokens, self._share, self._waits):
                metric.remove_by_labels({"budget": identity})
            self._show()

    def show_tokens(self, tokens: Callable[[], float]) -> None:
        """Show the current number of tokens whenever the metrics are read."""
        self._read_tokens = tokens
        self._show()

    def show_share(self, share: float) -> None:
        """Show the part of the configured rate that is in use."""
        self._last_share = share
        self._show()

    def note_wait(self, group: str, seconds: float) -> None:
        """Record how long a call waited."""
        if self._name is not None:
            self._waits.labels(self._name, group).observe(seconds)

    @property
    def _name(self) -> str | None:
        return next(iter(self._identities), None)

    def _show(self) -> None:
        if self._name is None:
            return
        if self._read_tokens is not None:
            self._tokens.labels(self._name).set_function(self._read_tokens)
        if self._last_share is not None:
            self._share.labels(self._name).set(self._last_share)
