"""Notices RecordSets that the API server deleted in spite of their new finalizer.

The API server looks for finalizers when a deletion begins. One that is added while the deletion runs does not stop it.
Core may have written the item by then, and the record would be published without an owner.
"""

from collections import OrderedDict

from libdnsapi.api.deletions.delay import DELETE, IMMEDIATE
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION, RECORDSET_FINALIZER
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.store import Change

LONGEST_REQUEST = 60.0
"""Seconds after which the API server ends a request, by default."""


class LateFinalizers:
    """Tracks RecordSets that were deleted just as core added their finalizer.

    It listens to the cache and forgets everything at a restart. The ledger item then keeps its DNS name.
    """

    def __init__(self, clock: Clock) -> None:
        """Start with no remembered RecordSets."""
        self._clock = clock
        self._added_at: OrderedDict[ObjectKey, float] = OrderedDict()
        self._deleted: dict[ObjectKey, RecordSet] = {}

    def note(self, change: Change[RecordSet], *, from_list: bool) -> None:
        """Remember when a claim got its first finalizer, and whether the watch showed its deletion right after that.

        A list proves nothing: it does not show that somebody removed the finalizer.
        """
        self._forget_old()
        old, new = change.old, change.new
        self._deleted.pop(change.key, None)
        if from_list or old is None or (new is not None and new.metadata.uid != old.metadata.uid):
            self._added_at.pop(change.key, None)
        elif new is not None and is_admitted(old, new):
            self._added_at.pop(change.key, None)
            self._added_at[change.key] = self._clock.monotonic()
        elif new is None and change.key in self._added_at and _leaves_only_its_own_record(old):
            self._deleted[change.key] = old

    def deleted(self, key: ObjectKey) -> RecordSet | None:
        """Return the RecordSet with this key if it was deleted just as core added its finalizer."""
        self._forget_old()
        return self._deleted.get(key)

    def _forget_old(self) -> None:
        oldest = self._clock.monotonic() - LONGEST_REQUEST
        while self._added_at and next(iter(self._added_at.values())) < oldest:
            self._deleted.pop(self._added_at.popitem(last=False)[0], None)


def is_admitted(old: RecordSet, new: RecordSet) -> bool:
    """Return whether a claim that never had an item got the finalizer."""
    is_added = RECORDSET_FINALIZER in new.metadata.finalizers and RECORDSET_FINALIZER not in old.metadata.finalizers
    return is_added and not old.shows_item


def _leaves_only_its_own_record(claim: RecordSet) -> bool:
    """Return True if a RecordSet vanished despite its finalizer, and asked for neither adoption nor retention."""
    metadata = claim.metadata
    policy = metadata.annotations.get(DELETION_POLICY_ANNOTATION, DELETE)
    is_plain = claim.spec.adoption is None and policy in (DELETE, IMMEDIATE)
    return is_plain and RECORDSET_FINALIZER in metadata.finalizers and not metadata.deleting
