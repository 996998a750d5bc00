"""Keeps the content that an edit replaces in the RecordSet's status.

The field changes only together with observedGeneration, so it never causes a write, even if an older CRD drops it.
Planning sees a status that still waits, so each later status inherits it.
"""

import orjson

from core_controller.zoneunit.plan.ownership.decisions import is_generated
from core_controller.zoneunit.plan.ownership.items import desired_item, newest_places
from core_controller.zoneunit.plan.status.projection import shown_values
from core_controller.zoneunit.snapshot import ClaimFacts, UnitSnapshot
from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.dns.bodies import CONTENT_FIELDS
from libdnsapi.api.dns.recordset import MAX_OLD_BYTES, LastEdit, RecordSetStatus
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import JsonObject
from libdnsapi.contract.conversion import Converted

_FIELDS = set(CONTENT_FIELDS) - {"adoption"}


def find_last_edit(snapshot: UnitSnapshot, facts: ClaimFacts) -> LastEdit | None:
    """Return `status.lastEdit` for the RecordSet's present generation."""
    claim, before = facts.claim, facts.claim.status
    if before.observed_generation in (None, claim.metadata.generation):
        return before.last_edit
    # The CRD gives a new RecordSet observedGeneration 0, which is no sign of an edit.
    if claim.metadata.generation == 1 or claim.metadata.deleting or _is_written_by_dnsapi(facts):
        return None
    time = snapshot.now.replace(microsecond=0)
    item = _find_replaced_item(facts)
    if item is None:
        return LastEdit(time=time)
    old, new = _read_content(item), _read_content(desired_item(facts))
    if old == new and isinstance(facts.conversion, Converted):
        ends_refused_edit = item.observed_generation != before.observed_generation
        return LastEdit(time=time, old=old) if ends_refused_edit else _read_true_edit(before)
    is_same_version = snapshot.unit is not None and snapshot.unit.spec.provider == claim.spec.provider
    if ("options" in old and not is_same_version) or len(orjson.dumps(old)) > MAX_OLD_BYTES:
        return LastEdit(time=time)
    reverts = before.last_edit is not None and before.last_edit.old == new
    return LastEdit(time=time, old=old, reverts=reverts or None)


def _read_true_edit(status: RecordSetStatus) -> LastEdit | None:
    """Return `lastEdit`, unless the RecordSet was never edited."""
    # Older format: 0.6.0 gave a `lastEdit` to each new RecordSet.
    return None if status.observed_generation == 1 else status.last_edit


def _is_written_by_dnsapi(facts: ClaimFacts) -> bool:
    has_tokens = any(place.item and place.item.acme_tokens for place in facts.placed)
    return is_generated(facts.claim) or has_tokens or facts.claim.original_key is not None


def _find_replaced_item(facts: ClaimFacts) -> RecordSetItem | None:
    """Return the stored item if it certainly has an earlier spec of this very object."""
    status = facts.claim.status
    place = newest_places(facts.own_places).get(facts.claim.key)
    if place is None or place.item is None or place.item.restored or not _has_written_item(status):
        return None
    if not place.generation <= (status.observed_generation or 0) < facts.claim.metadata.generation:
        return None  # core stopped between the ledger and the status, or the status is from a backup
    return place.item if shown_values(facts.claim) is None else None  # the item does not have `fromZone`


def _has_written_item(status: RecordSetStatus) -> bool:
    """Return False if the item may be an earlier RecordSet's, even of an earlier namespace with this name."""
    accepted = find_condition(status.conditions, ConditionType.ACCEPTED)
    return bool((accepted and accepted.is_true) or (status.last_edit and status.last_edit.old))


def _read_content(item: RecordSetItem) -> JsonObject:
    return item.model_dump(mode="json", by_alias=True, exclude_none=True, include=_FIELDS)
