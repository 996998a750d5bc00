"""Decides about live claims that have an item: the item follows the claim, stays as it is, or is suspended."""

from dataclasses import replace

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.acceptance.adoption import adoption_verdict, as_permitted, lacks_permission
from core_controller.zoneunit.plan.acceptance.child_zones import values_in
from core_controller.zoneunit.plan.acceptance.record_sets import record_verdict, rules_verdict, zone_refuses
from core_controller.zoneunit.plan.ownership.conflicts import ItemOwner, LostName, name_conflict
from core_controller.zoneunit.plan.ownership.decisions import (
    ClaimDecision,
    accepted_claim,
    earlier_claim_leaves,
    too_large,
    unwritable_item,
    with_finalizer,
)
from core_controller.zoneunit.plan.ownership.entry_rules import entry_conflict
from core_controller.zoneunit.plan.ownership.items import desired_item, has_same_content
from core_controller.zoneunit.plan.ownership.moves import still_permitted
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.plan.ownership.quota_previews import (
    build_preview,
    choose_waiting_verdict,
    is_quota_verdict,
)
from core_controller.zoneunit.plan.ownership.quotas import take_room
from core_controller.zoneunit.plan.ownership.restores import after_restore
from core_controller.zoneunit.plan.ownership.returns import until_proven
from core_controller.zoneunit.snapshot import ClaimFacts
from libdnsapi.api import _transitions as transitions
from libdnsapi.api.conditions import Verdict
from libdnsapi.api.dns._adoption import is_preview
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.externaldns.names import POLICY_ANNOTATION
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.verdicts import undecided
from libdnsapi.dns._members import waits_for_member
from libdnsapi.dns._record_set_key import RecordSetKey


def decide_evicted(name: NameState, facts: ClaimFacts) -> ClaimDecision:
    """Return the decision for a live claim whose item is being deleted. It names the new owner of the name."""
    lost = name_conflict(name.snapshot, desired_item(facts), name.owners_but(facts.claim.key))
    if lost is None:
        return ClaimDecision(facts, earlier_claim_leaves(facts))
    return ClaimDecision(facts, lost.verdict, owner=lost.owner)


def decide_live(name: NameState, facts: ClaimFacts, place: PlacedItem, item: RecordSetItem) -> ClaimDecision:
    """Update the item if the edited claim is accepted; mark it as not allowed if the Zone's policy refuses it now."""
    snapshot, owner = name.snapshot, None
    wanted, stays = as_permitted(snapshot, facts, desired_item(facts)), as_permitted(snapshot, facts, item)
    wanted = until_proven(place, wanted)
    wanted = after_restore(facts.claim, place, wanted)
    wanted = still_permitted(place, wanted)
    verdict = record_verdict(snapshot, name.zone, facts, unchanged=wanted == stays)
    verdict = verdict or adoption_verdict(snapshot, facts, wanted)
    if verdict is None and (lost := _lost_by_preview(name, item, wanted)):
        verdict, owner = lost.verdict, lost.owner
    elif verdict is None and wanted.options != item.options and (sibling := name.refused_sibling(facts.claim)):
        verdict = undecided(Reason.OWNER_STATE_NOT_RESOLVED, waits_for_member(sibling))
    elif verdict is None and wanted != item:
        verdict, owner = _update(name, facts, place, wanted)
    if (
        verdict is not None
        and item.is_allowed
        and (zone_refuses(snapshot, facts) or lacks_permission(snapshot, facts, stays))
    ):
        stays = transitions.suspend(stays)
    if stays.over_quota and not is_quota_verdict(verdict):
        stays = stays.model_copy(update={"over_quota": None})  # no confirmation would let it in now
    if verdict is not None and stays != item:
        name.placement.update(place, stays)
        place = replace(place, item=stays)
    if verdict is None and facts.child is not None and values_in(wanted) != values_in(item):
        place = replace(place, item=wanted, unobserved=True)  # the generation does not tell that the result is old
    finalizers = None if item.is_unconfirmed else with_finalizer(facts)  # with it, the claim would look restored
    return ClaimDecision(facts, verdict or accepted_claim(facts), place, finalizers, owner)


def _lost_by_preview(name: NameState, item: RecordSetItem, wanted: RecordSetItem) -> LostName | None:
    """Return the conflict if another claim has taken a preview's name. A preview owns nothing until it ends."""
    if not is_preview(item.adoption):
        return None
    lost = entry_conflict(name.snapshot, wanted, name.owners_but(wanted.key))
    if lost is None and not is_preview(wanted.adoption):
        name.owners.append(ItemOwner(wanted))
    return lost


def _update(
    name: NameState, facts: ClaimFacts, place: PlacedItem, wanted: RecordSetItem
) -> tuple[Verdict | None, ObjectKey | None]:
    """Update a RecordSet's ledger item, or return why that is refused and, in a conflict, who owns the DNS name."""
    verdict = rules_verdict(name.snapshot, facts)
    if verdict is not None:
        return verdict, None
    others = [one for one in name.owners_but(wanted.key) if not one.leaving and not _is_duplicate(one.item, wanted)]
    lost = name_conflict(name.snapshot, wanted, others)
    if lost is not None:
        return lost.verdict, lost.owner
    if wanted.key in name.snapshot.refusals.claims:
        return unwritable_item(name.snapshot, facts), None
    if (full := take_room(name, facts, wanted)) is not None:
        return _wait_for_room(name, facts, place, wanted, full), None
    return (None if name.placement.update(place, wanted) is not None else too_large()), None


def _wait_for_room(
    name: NameState, facts: ClaimFacts, place: PlacedItem, wanted: RecordSetItem, refusal: Verdict
) -> Verdict:
    """Leave a real item what it is, and keep a preview up to date. Return the RecordSet's verdict."""
    name.owners = [owner for owner in name.owners if owner.item is not wanted]  # see `_lost_by_preview`
    preview = build_preview(name, facts, wanted)
    if preview is None:
        return refusal
    if preview != place.item:
        name.placement.update(place, preview)
    has_result = place.reason not in ("", Reason.RECONCILING)
    return refusal if has_result else choose_waiting_verdict(name, facts, wanted, refusal)


def _is_duplicate(one: RecordSetItem, other: RecordSetItem) -> bool:
    """Return whether two items have one type and are not members of one group. Eviction decides between them."""
    keys = (RecordSetKey(item.type, item.set_identifier or "") for item in (one, other))
    return one.type is other.type and RecordSetKey.conflicts_with(*keys)


def kept_verdict(name: NameState, facts: ClaimFacts, item: RecordSetItem) -> Verdict | None:
    """Refuse the claim of a create-only pipeline if it would edit a kept record."""
    is_create_only = facts.claim.metadata.annotations.get(POLICY_ANNOTATION) == "create-only"
    if not (item.kept and is_create_only) or is_preview(item.adoption):
        return None
    wanted = desired_item(facts)
    lost = None if has_same_content(wanted, item) else name_conflict(name.snapshot, wanted, [ItemOwner(item)])
    return None if lost is None else lost.verdict
