"""Released names."""

from collections.abc import Iterable

from libdnsapi.engine._zone.model.changes import Affected, ChangeGroup
from libdnsapi.engine._zone.model.record_sets import Seen, blocked_by, clash, in_place_of, picked, same_set, without
from libdnsapi.engine._zone.plan.evidence.context import NameContext, is_as_desired, own_mark, programmed_outcome
from libdnsapi.engine._zone.plan.evidence.ownership import as_shown, ours_within, owns
from libdnsapi.engine._zone.plan.names.draft import NameDraft
from libdnsapi.engine._zone.plan.names.pending import busy, decide_busy
from libdnsapi.engine._zone.plan.names.settled import is_settled
from libdnsapi.engine.adapter import RecordSet

__all__ = [
    "MOST_RECORDS",
    "Affected",
    "ChangeGroup",
    "NameContext",
    "NameDraft",
    "Seen",
    "as_shown",
    "blocked_by",
    "busy",
    "clash",
    "decide_busy",
    "in_place_of",
    "is_as_desired",
    "is_settled",
    "ours_within",
    "own_mark",
    "owns",
    "picked",
    "programmed_outcome",
    "same_set",
    "simple",
    "without",
]


MOST_RECORDS = 10
"""Not used any more: our own records are found in record sets of any size."""


def simple(record_sets: Iterable[RecordSet]) -> RecordSet | None:
    """Return the record set without a routing policy, unless it can never be ours."""
    return next((r for r in record_sets if not r.key.set_identifier and not r.foreign), None)
