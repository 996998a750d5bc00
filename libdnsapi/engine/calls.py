"""Counts and times the calls to a provider. An identity has the label `namespace/name`, never an account id."""

import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass

import structlog
from prometheus_client import CollectorRegistry, Counter, Histogram

from libdnsapi.engine._callers import CallerLog
from libdnsapi.engine.errors import ServiceError

SUCCESS = "Success"
SECONDS = (0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 20, 30)
log = structlog.get_logger(__name__)


@dataclass(slots=True)
class CountedCall:
    """A call in progress. A ServiceError sets `outcome`; for any other failure, the caller does."""

    outcome: str = SUCCESS


class CallMetrics:
    """The metrics `<name>s_total` and `<name>_duration_seconds`."""

    def __init__(
        self, registry: CollectorRegistry, name: str, provider: str, outcomes: Mapping[str, str] | None = None
    ) -> None:
        """Register the call counter and duration histogram. `outcomes` has the provider's own names for failures."""
        self._outcomes = outcomes or {}
        self.callers = CallerLog(time.monotonic)
        self.total = Counter(
            f"{name}s",
            f"Calls to {provider} by action, identity (namespace/name) and outcome: Success or the failure.",
            ("action", "identity", "outcome"),
            registry=registry,
        )
        self._seconds = Histogram(
            f"{name}_duration_seconds",
            f"Duration of calls to {provider}, without any wait for the request rate.",
            ("action",),
            buckets=SECONDS,
            registry=registry,
        )

    def forget_identity(self, identity: str) -> None:
        """Remove the series and the caller of a deleted identity."""
        self.total.remove_by_labels({"identity": identity})
        self.callers.forget_caller(identity)

    @contextmanager
    def counted(self, action: str, identity: str) -> Iterator[CountedCall]:
        """Count the block as one call, and log a denial."""
        started, call = time.monotonic(), CountedCall()
        try:
            yield call
        except ServiceError as error:
            call.outcome = error.failure.value
            self.callers.note_failure(identity, action, error)
            raise
        finally:
            self.total.labels(action, identity, self._outcomes.get(call.outcome, call.outcome)).inc()
            self._seconds.labels(action).observe(time.monotonic() - started)


def log_unexpected(action: str, problem: str) -> None:
    """Log the call and what is wrong. `problem` may name a field, never a value."""
    log.warning("unexpected answer", action=action, problem=problem)
