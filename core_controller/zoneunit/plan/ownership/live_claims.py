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
from core_controller.zoneunit.snapshot import ClaimFacts, UnitSnapshot
from libdnsapi.api.conditions import Verdict
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.source_metadata.names import POLICY_ANNOTATION
from libdnsapi.api.status.previews import is_preview
from libdnsapi.api.status.waits import waits_for_member
from libdnsapi.api.verdicts import undecided
from libdnsapi.dns.record_set_key import RecordSetKey
from libdnsapi.ledger import transitions


def decide_evicted(name: NameState, facts: ClaimFacts) -> ClaimDecision:
    """Return the decision for a live claim whose item is being deleted. It names the new owner of the name."""
    lost = name_conflict(name.snapshot, desired_item(facts), name.owners_but(facts.claim.key))
    if lost is None:
        return ClaimDecision(facts, earlier_claim_leaves(facts))
    return ClaimDecision(facts, lost.verdict, owner=lost.owner)


def decide_live(name: NameState, facts: ClaimFacts, place: PlacedItem, item: RecordSetItem) -> ClaimDecision:
    """Update the item if the edited claim is accepted; mark it as not allowed if the Zone's policy refuses it now."""
    snapshot = name.snapshot
    stays = as_permitted(snapshot, facts, item)

    # The wanted item is built anew from the claim, so it must get the stored flags that still apply.
    wanted = as_permitted(snapshot, facts, desired_item(facts))
    wanted = until_proven(place, wanted)
    wanted = after_restore(facts.claim, place, wanted)
    wanted = still_permitted(place, wanted)

    owner = None
    verdict = record_verdict(snapshot, name.zone, facts, unchanged=wanted == stays)
    if verdict is None:
        verdict = adoption_verdict(snapshot, facts, wanted)
    if verdict is None:
        verdict, owner = _follow_claim(name, facts, place, item, wanted)

    finalizers = None if item.is_unconfirmed else with_finalizer(facts)  # with it, the claim would look restored
    if verdict is not None:
        stays = _restrict_item(snapshot, facts, stays, verdict)
        if stays != item:
            name.placement.update(place, stays)
            place = replace(place, item=stays)
        return ClaimDecision(facts, verdict, place, finalizers, owner)

    # New values of a child Zone give the claim no new generation, so nothing else tells that the result is old.
    if facts.child is not None and values_in(wanted) != values_in(item):
        place = replace(place, item=wanted, unobserved=True)
    return ClaimDecision(facts, accepted_claim(facts), place, finalizers)


def _follow_claim(
    name: NameState, facts: ClaimFacts, place: PlacedItem, item: RecordSetItem, wanted: RecordSetItem
) -> tuple[Verdict | None, ObjectKey | None]:
    """Let the item of an acceptable claim become `wanted`, or return why not and, in a conflict, who owns the name."""
    if (lost := _lost_by_preview(name, item, wanted)) is not None:
        return lost.verdict, lost.owner

    # New options can shift traffic. While core refuses another member, the provider would get only half of the shift.
    if wanted.options != item.options:
        if (sibling := name.refused_sibling(facts.claim)) is not None:
            return undecided(Reason.OWNER_STATE_NOT_RESOLVED, waits_for_member(str(sibling))), None

    if wanted == item:
        return None, None
    return _update(name, facts, place, wanted)


def _restrict_item(snapshot: UnitSnapshot, facts: ClaimFacts, item: RecordSetItem, verdict: Verdict) -> RecordSetItem:
    """Return the stored item of a refused claim. It keeps its content, so a bad edit costs no record."""
    # Once the Zone's owner has withdrawn a right, not even a change that was accepted earlier may be sent.
    if item.is_allowed:
        if zone_refuses(snapshot, facts) or lacks_permission(snapshot, facts, item):
            item = transitions.suspend(item)

    if item.over_quota and not is_quota_verdict(verdict):
        item = item.model_copy(update={"over_quota": None})  # no confirmation would let it in now
    return item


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

    staying = [owner for owner in name.owners_but(wanted.key) if not owner.leaving]
    others = [owner for owner in staying if not _is_duplicate(owner.item, wanted)]
    lost = name_conflict(name.snapshot, wanted, others)
    if lost is not None:
        return lost.verdict, lost.owner

    if wanted.key in name.snapshot.refusals.claims:
        return unwritable_item(name.snapshot, facts), None
    if (full := take_room(name, facts, wanted)) is not None:
        return _wait_for_room(name, facts, place, wanted, full), None
    if name.placement.update(place, wanted) is None:
        return too_large(), None
    return None, None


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


def _is_duplicate(item: RecordSetItem, other: RecordSetItem) -> bool:
    """Return whether two items have one type and are not members of one group. Eviction decides between them."""
    if item.type is not other.type:
        return False
    key = RecordSetKey(item.type, item.set_identifier or "")
    return key.conflicts_with(RecordSetKey(other.type, other.set_identifier or ""))


def kept_verdict(name: NameState, facts: ClaimFacts, item: RecordSetItem) -> Verdict | None:
    """Refuse the claim of a create-only pipeline if it would edit a kept record."""
    is_create_only = facts.claim.metadata.annotations.get(POLICY_ANNOTATION) == "create-only"
    if not (item.kept and is_create_only) or is_preview(item.adoption):
        return None
    wanted = desired_item(facts)
    if has_same_content(wanted, item):
        return None
    lost = name_conflict(name.snapshot, wanted, [ItemOwner(item)])
    return None if lost is None else lost.verdict
