"""Tracks claims that cannot be admitted, because the API server keeps refusing their finalizer or item.

Core retries them in each pass over their name, but newer claims do not wait for them. After a restart they are detected
again.
"""

from collections import OrderedDict
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import timedelta
from http import HTTPStatus

from libdnsapi.api.meta import ObjectKey, ResourceType
from libdnsapi.runtime.admission import find_obstacle, lacks_right, unreachable_webhook
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.errors import (
    ConflictError,
    DnsapiError,
    KubernetesError,
    NotFoundError,
    ThrottledError,
    TooLargeError,
    UnauthorizedError,
)

PATIENCE = timedelta(minutes=2)
"""How long errors other than refusals must last before a claim counts as unwritable."""
PATIENCE_FOR_RIGHTS = timedelta(seconds=8)
"""How long a right must be missing. An old record may go as soon as its successor counts as unwritable."""
REMEMBERED = 1024
"""The maximum number of remembered claims. A forgotten one delays others by one pass."""
_AWAY = frozenset({0, HTTPStatus.BAD_GATEWAY, HTTPStatus.SERVICE_UNAVAILABLE, HTTPStatus.GATEWAY_TIMEOUT})
_REFUSED = range(400, 500)


def is_temporary(error: DnsapiError) -> bool:
    """Return True if an error does not depend on the written object, so that a retry can solve it."""
    return isinstance(error, ConflictError | NotFoundError | ThrottledError | UnauthorizedError)


def is_refusal(error: DnsapiError) -> bool:
    """Return True if the API server will never store this object. One that is too large for etcd gives status 500."""
    if is_temporary(error) or not isinstance(error, KubernetesError):
        return False
    return error.status in _REFUSED or isinstance(error, TooLargeError)


@dataclass(frozen=True, slots=True)
class _Failure:
    uid: str
    since: float
    last: float
    refused: bool
    reason: str


class UnwritableClaims:
    """The failed writes of each Zone or RecordSet. Use it from one event loop only."""

    def __init__(self, clock: Clock) -> None:
        """Start with no failed writes."""
        self._clock = clock
        self._failures: OrderedDict[tuple[str, ObjectKey], _Failure] = OrderedDict()

    def note(self, resource: ResourceType, key: ObjectKey, error: DnsapiError, uid: str = "") -> None:
        """Remember that a write for a Zone or RecordSet failed. `uid` is empty if it is unknown.

        An outage of the API server does not count against a claim.
        """
        if is_temporary(error) or not isinstance(error, KubernetesError) or error.status in _AWAY:
            return
        where, now = (resource.plural, key), self._clock.monotonic()
        old = self._failures.pop(where, None)
        since = old.since if old is not None and old.uid == uid else now
        webhook = unreachable_webhook(error)
        reason = f'it cannot call the webhook "{webhook}"' if webhook else find_obstacle(error) or error.reason
        may_pass = lacks_right(error) and now - since < PATIENCE_FOR_RIGHTS.total_seconds()
        self._failures[where] = _Failure(uid, since, now, is_refusal(error) and not may_pass, reason)
        if len(self._failures) > REMEMBERED:
            self._failures.popitem(last=False)

    def clear(self, resource: ResourceType, keys: Iterable[ObjectKey]) -> None:
        """Forget the failed writes of these Zones or RecordSets after a successful one."""
        if self._failures:
            for key in keys:
                self._failures.pop((resource.plural, key), None)

    def reason(self, resource: ResourceType, key: ObjectKey, uid: str) -> str | None:
        """Return the API server's reason, or the webhook or policy at fault, if a claim is unwritable; else None."""
        failure = self._failures.get((resource.plural, key))
        if failure is None or failure.uid not in ("", uid):
            return None
        lasts = failure.last - failure.since >= PATIENCE.total_seconds()
        return failure.reason if failure.refused or lasts else None
