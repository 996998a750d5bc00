"""Bulks: many record sets that change at the same time. DNS comes first then, and statuses follow.

The API server needs as long for a status as for the claim itself, and the ledger waits for the same processors. So in a
bulk

- no status says that a record set is being published: its result says both, or some minutes pass;
- results wait up to a minute while the bulk grows, or while their namespace adds to a bulk in another Zone;
- Events on the Zone tell the progress, not Events on each claim.

A bulk begins when more than twenty record sets of a Zone change at once; every two seconds one more may change without
being in it. Namespaces that are not in it have the same allowance again, so that their edits do not wait for its end.
If a namespace changes more than forty in several Zones, its further ones are in their Zones' bulks too.
"""

from dataclasses import dataclass, field
from datetime import timedelta
from itertools import islice
from math import inf

from core_controller.zoneunit.pacing.limits import (
    A_SECOND,
    A_SECOND_IN_ALL_ZONES,
    AT_ONCE,
    BULK_END,
    IN_ALL_ZONES,
    LONGEST_RESULT_DELAY,
    PROGRESS_INTERVAL,
)
from libdnsapi.api.meta import ObjectKey
from libdnsapi.runtime.backoff import TokenBucket

IDLE = AT_ONCE / A_SECOND
"""After this many seconds without a change, a Zone's bucket is full again."""
ABANDONED = timedelta(days=1)
"""An unfinished bulk is forgotten after this long without a change, because deleted claims may never leave it."""


@dataclass(slots=True)
class _Bulk:
    bucket: TokenBucket = field(default_factory=lambda: TokenBucket(A_SECOND, AT_ONCE))
    bystanders: TokenBucket = field(default_factory=lambda: TokenBucket(A_SECOND, AT_ONCE))
    """The allowance of the other namespaces while a bulk uses up `bucket`."""
    open: set[ObjectKey] = field(default_factory=set)
    """Claims of the bulk that have no result yet."""
    size: int = 0
    changed_at: float = 0.0
    joined_at: float = 0.0
    told_at: float = 0.0
    held: dict[ObjectKey, float] = field(default_factory=dict)
    """Claims whose results wait, in order, with the start of each wait.

    The first one checks for the end of the bulk.
    """

    def is_report_due(self, now: float) -> bool:
        """Return True if it is time to report progress. A small bulk reports only its end."""
        return self.size > AT_ONCE and now - self.told_at >= PROGRESS_INTERVAL.total_seconds()

    def is_over(self, now: float) -> bool:
        """Return True if this bulk change has been idle long enough to be forgotten."""
        return now - self.changed_at >= (ABANDONED.total_seconds() if self.open or self.held else IDLE)


@dataclass(slots=True)
class _Namespace:
    bucket: TokenBucket = field(default_factory=lambda: TokenBucket(A_SECOND_IN_ALL_ZONES, IN_ALL_ZONES))
    changed_at: float = 0.0
    joined_at: float = -inf
    """When a RecordSet of this namespace last joined a bulk change."""


class Bulks:
    """The bulks of all Zones; used from one event loop. Times are monotonic seconds."""

    def __init__(self) -> None:
        """Start with no bulk changes."""
        self._zones: dict[ObjectKey, _Bulk] = {}
        self._namespaces: dict[str, _Namespace] = {}
        self._swept_at = -inf

    def __len__(self) -> int:
        """Return how many Zones and namespaces are remembered."""
        return len(self._zones) + len(self._namespaces)

    def joined(self, zone: ObjectKey, claim: ObjectKey, now: float) -> bool:
        """Note that a claim's record set is being published; return whether it is in a bulk."""
        self._sweep(now)
        bulk = self._zones.setdefault(zone, _Bulk())
        namespace = self._namespaces.setdefault(claim.namespace, _Namespace())
        bulk.changed_at = namespace.changed_at = now
        if claim not in bulk.open:
            is_bystander = bool(bulk.open) and now - namespace.joined_at >= IDLE
            bucket = bulk.bystanders if is_bystander else bulk.bucket
            if bucket.try_take(now) and namespace.bucket.try_take(now):
                return False
            if not bulk.open:
                bulk.size, bulk.told_at = 0, now
            bulk.open.add(claim)
            bulk.size += 1
            bulk.joined_at = namespace.joined_at = now
        return True

    def left(self, zone: ObjectKey, claim: ObjectKey) -> bool:
        """Remove a finished RecordSet from its Zone's bulk change. Return True if it was part of one."""
        bulk = self._zones.get(zone)
        if bulk is None or claim not in bulk.open:
            return False
        bulk.open.discard(claim)
        return True

    def progress(self, zone: ObjectKey, now: float) -> str:
        """Return the progress of a Zone's bulk if a report is due, else ""."""
        bulk = self._zones.get(zone)
        if bulk is None or (bulk.open and not bulk.is_report_due(now)):
            return ""
        bulk.told_at = now
        return f"{bulk.size - len(bulk.open)} of {bulk.size} record sets that changed together are done."

    def hold(self, zone: ObjectKey, claim: ObjectKey, now: float) -> timedelta:
        """Return how long to delay a RecordSet's final status. Zero if its bulk change has stopped growing."""
        bulk = self._zones[zone]
        if not self._grows(bulk, claim, now):
            return timedelta()
        bulk.held.setdefault(claim, now)
        return BULK_END if next(iter(bulk.held)) == claim else LONGEST_RESULT_DELAY

    def look(self, zone: ObjectKey, claim: ObjectKey, now: float) -> tuple[ObjectKey, ...] | None:
        """Return None if a bulk change still delays a RecordSet's status, else the other RecordSets to queue now."""
        bulk = self._zones.get(zone)
        if bulk is None or claim not in bulk.held:
            return ()
        is_first, grows = next(iter(bulk.held)) == claim, self._grows(bulk, claim, now)
        if is_first and grows and now - bulk.held[claim] < LONGEST_RESULT_DELAY.total_seconds():
            return None
        del bulk.held[claim]
        if not is_first:
            return ()
        if grows:  # Thousands of statuses at once would slow down edits, so each waits for its own time.
            return tuple(islice(bulk.held, 1))
        others = tuple(bulk.held)
        bulk.held.clear()
        return others

    def _sweep(self, now: float) -> None:
        """Forget idle Zones and namespaces, because they may have been deleted."""
        if now - self._swept_at >= IDLE:
            self._swept_at = now
            self._zones = {zone: bulk for zone, bulk in self._zones.items() if not bulk.is_over(now)}
            self._namespaces = {
                name: namespace for name, namespace in self._namespaces.items() if now - namespace.changed_at < IDLE
            }

    def _grows(self, bulk: _Bulk, claim: ObjectKey, now: float) -> bool:
        namespace = self._namespaces.get(claim.namespace)
        return now - max(bulk.joined_at, namespace.joined_at if namespace else -inf) < BULK_END.total_seconds()
