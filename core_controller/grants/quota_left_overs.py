"""Counts the records that take room in a namespace's quota, although nothing in the namespace shows them. Pure."""

from collections import Counter
from collections.abc import Iterable
from datetime import datetime

from core_controller.grants.deletions import Deletion
from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.api.status.previews import is_preview


def count_unclaimed(ledger: ZoneUnit | ZoneUnitSlice) -> Counter[str]:
    """Return how many records of each namespace stay without a RecordSet, and are not deleted."""
    counts = Counter[str]()
    for item in ledger.spec.record_sets:
        if not (item.kept or item.orphaned) or item.is_delayed:
            continue
        if not (item.acme_tokens or item.undecided or is_preview(item.adoption)):
            counts[item.record_set_namespace] += 1
    return counts


def count_earlier_deletions(deletions: Iterable[Deletion], namespace_created: datetime | None) -> int:
    """Return how many deletions a grant does not list, because they are those of an earlier namespace."""
    if namespace_created is None:
        return 0
    return len({deletion.record_set for deletion in deletions if deletion.left_at <= namespace_created})
