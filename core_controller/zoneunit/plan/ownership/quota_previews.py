"""Lets a RecordSet take over an existing record although its quota is full.

The RecordSet stays refused, but gets a preview item, which publishes nothing and counts in no quota. The provider's
controller compares it. The item becomes a real one if it would adopt the record, or if the Zone's owner confirms the
takeover with `kubectl dns take-over` or `activate`.

Only a name at which the provider has an unmanaged record gets a preview. So a flood of new names adds no item.
"""

from typing import NamedTuple

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.ownership.conflicts import name_conflict
from core_controller.zoneunit.plan.ownership.decisions import is_generated
from core_controller.zoneunit.plan.ownership.items import has_same_content, newest_place
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.snapshot import ClaimFacts, UnitSnapshot
from libdnsapi.api.conditions import Verdict
from libdnsapi.api.dns.annotations import listed_uids, permits_adoption
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import CONFIRM_ADOPTIONS_ANNOTATION
from libdnsapi.api.reasons import PREVIEW_REASONS, Reason
from libdnsapi.api.status.previews import is_preview
from libdnsapi.api.verdicts import undecided
from libdnsapi.rules.ownership.unmanaged_filter import may_meet_record

AWAITS_COMPARISON = undecided(Reason.RECONCILING, "A quota is full. Checking whether the record to adopt exists.")
_WOULD_TAKE_OVER = PREVIEW_REASONS - {Reason.WOULD_CREATE}
_NO_ADOPTION: JsonObject = {"enabled": False}
"""With it, an existing record is a conflict that only the Zone's owner can end."""


class TakeoverFacts(NamedTuple):
    """What decides, apart from its own name, whether a refused RecordSet is compared and whether it enters."""

    confirmed: frozenset[str] = frozenset()
    """The tokens of the takeovers that the Zone's owner has confirmed."""
    unmanaged_filter: str = ""
    lacks_filter: bool = False
    """True if the provider's controller was asked for the filter, and is too old to report one."""


def read_takeover_facts(snapshot: UnitSnapshot) -> TakeoverFacts:
    """Return these facts of a Zone with quotas."""
    zone = snapshot.zone
    unit = snapshot.unit
    if zone is None or unit is None or unit.status.zone is None:
        return TakeoverFacts()
    confirmed = listed_uids(zone.metadata.annotations.get(CONFIRM_ADOPTIONS_ANNOTATION, ""))
    if stored := unit.status.zone.unmanaged_filter:
        return TakeoverFacts(confirmed, stored)
    has_answered = unit.status.observed_generation == unit.metadata.generation
    return TakeoverFacts(confirmed, lacks_filter=has_answered and bool(unit.spec.zone.wants_unmanaged_filter))


def build_preview(name: NameState, facts: ClaimFacts, item: RecordSetItem) -> RecordSetItem | None:
    """Return the preview for an item without room, or None if it has nothing to take over."""
    has_real_item = any(place.item and not is_preview(place.item.adoption) for place in facts.placed)
    if has_real_item or item.acme_tokens or not _needs_comparison(name, facts, item):
        return None

    adoption = item.adoption if item.adoption and _may_adopt(name.snapshot, facts, item) else _NO_ADOPTION
    earlier = facts.claim.metadata.generation - 1  # the real item must be an edit, so that the record is read again
    changes = {"adoption": adoption | {"preview": True}, "observed_generation": earlier, "over_quota": True}
    preview = item.model_copy(update=changes)
    if name_conflict(name.snapshot, preview, name.owners_but(item.key)):
        return None
    return preview


def choose_waiting_verdict(name: NameState, facts: ClaimFacts, item: RecordSetItem, refusal: Verdict) -> Verdict:
    """Return the verdict until a preview has its first result. An adoption may still pass by itself."""
    return AWAITS_COMPARISON if _may_adopt(name.snapshot, facts, item) else refusal


def takes_over_record(snapshot: UnitSnapshot, place: PlacedItem, item: RecordSetItem) -> bool:
    """Return True if the preview in `place` shows that an item creates no record, and may have the existing one."""
    if place.item is None or not is_preview(place.item.adoption):
        return False
    if item.adoption is not None and place.reason in _WOULD_TAKE_OVER:
        return True
    # The owner has confirmed the content that was compared, and no later edit.
    return has_same_content(place.item, item) and _is_confirmed(snapshot, place)


def is_quota_verdict(verdict: Verdict | None) -> bool:
    """Return True if only a full quota keeps a RecordSet out."""
    return verdict is not None and (verdict is AWAITS_COMPARISON or verdict.reason == Reason.QUOTA_EXCEEDED)


def _needs_comparison(name: NameState, facts: ClaimFacts, item: RecordSetItem) -> bool:
    may_adopt = _may_adopt(name.snapshot, facts, item)
    place = newest_place(facts)
    if place is not None and place.item is not None and (place.item.over_quota or may_adopt):
        return True  # a stored preview must follow the edits of its RecordSet

    unit = name.snapshot.unit
    known = read_takeover_facts(name.snapshot)
    if unit is None or not known.unmanaged_filter:
        return known.lacks_filter and may_adopt

    lookup = known.unmanaged_filter, unit.metadata.uid, item.name, item.type.value
    if may_meet_record(*lookup, item.set_identifier or ""):
        return True
    # A routing group can replace another record set. One member is enough for that, and further ones could be a flood.
    is_first_member = bool(item.set_identifier) and all(owner.type is not item.type for owner in name.owners)
    return is_first_member and may_meet_record(*lookup)


def _may_adopt(snapshot: UnitSnapshot, facts: ClaimFacts, item: RecordSetItem) -> bool:
    """Return True if an item may pass without a confirmation.

    A pipeline may ask to adopt each of its records. That counts only while the Zone's owner permits that adoption.
    """
    if item.adoption is None or snapshot.zone is None:
        return False
    return not is_generated(facts.claim) or permits_adoption(snapshot.zone.metadata.annotations, item.adoption)


def _is_confirmed(snapshot: UnitSnapshot, place: PlacedItem) -> bool:
    offer = place.status.adoptable if place.status is not None and place.is_reported else None
    if offer is None:
        return False
    confirmed = read_takeover_facts(snapshot).confirmed
    if offer.found and offer.token in confirmed:
        return True
    return any(other.token in confirmed for other in offer.other_types or ())
