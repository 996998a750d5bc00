"""The metrics of requests to DNS servers, by action and outcome.

Identities are named `namespace/name`; no label holds an address or a key.
"""

from collections.abc import Iterator
from contextlib import contextmanager

from prometheus_client import CollectorRegistry

from libdnsapi.provider import CallMetrics
from rfc2136_controller.exchange import RefusedError

_DENIALS = frozenset({"REFUSED", "NOTAUTH"})


class Rfc2136Metrics:
    """The metrics of all identities in one registry."""

    def __init__(self, registry: CollectorRegistry | None = None) -> None:
        """Register all metrics. Without a registry, create one."""
        self._calls = CallMetrics(registry or CollectorRegistry(), "rfc2136_request", "DNS servers")

    def forget_identity(self, identity: str) -> None:
        """Remove the series of a deleted identity."""
        self._calls.forget_identity(identity)

    @contextmanager
    def request(self, identity: str, action: str) -> Iterator[None]:
        """Count the block as one request. The outcome of a refused one is its DNS code."""
        with self._calls.counted(action, identity) as call:
            try:
                yield
            except RefusedError as error:
                call.outcome = str(error)
                if call.outcome in _DENIALS:
                    self._calls.callers.note_denial(identity, action, f"the DNS server answered {call.outcome}")
                raise
