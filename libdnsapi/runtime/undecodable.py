"""Reports objects of one kind that a cache cannot use. All are counted, and the first twenty are logged.

After a downgrade, all objects of a kind may be affected, which would flood the log. Of a foreign error only the type
and source lines are logged, because its text may contain secrets.
"""

import structlog
from prometheus_client import Counter
from pydantic import ValidationError

from libdnsapi.api.meta import ObjectKey, unfit_fields
from libdnsapi.runtime.errors import frames

UNFIT_LOGGED = 20

log = structlog.get_logger(__name__)


class UnfitReports:
    """The reports for one cache."""

    def __init__(self, kind: str, counter: Counter | None) -> None:
        """Start without reports. `kind` is the name of the objects in the log."""
        self._kind = kind
        self._counter = counter
        self._reported = 0

    def does_not_fit(self, key: ObjectKey, error: ValidationError) -> None:
        """Report the fields that do not fit the model."""
        if self._is_logged():
            log.warning("object does not fit its model", kind=self._kind, key=str(key), fields=unfit_fields(error))

    def failed(self, key: ObjectKey, error: Exception) -> None:
        """Report that our own code fails for an object. The object then counts as one that does not fit its model."""
        if self._is_logged():
            log.error(
                "object cannot be cached",
                kind=self._kind,
                key=str(key),
                error=type(error).__name__,
                frames=frames(error),
            )

    def not_trimmed(self, key: ObjectKey, error: str, where: list[str]) -> None:
        """Report that an object is stored whole because trimming failed, with the reason and the source lines."""
        if self._is_logged():
            log.error("object cannot be trimmed", kind=self._kind, key=str(key), error=error, frames=where)

    def listener_failed(self, key: ObjectKey, error: Exception) -> None:
        """Report that a listener failed for a change. The object itself is stored, so it is not counted."""
        log.error("listener failed", kind=self._kind, key=str(key), error=type(error).__name__)

    def _is_logged(self) -> bool:
        """Count an object that the cache cannot use. Return True if it is among the first ones, which are logged."""
        if self._counter is not None:
            self._counter.inc()
        self._reported += 1
        return self._reported <= UNFIT_LOGGED
