"""Decides about claims that have an item: the item is updated, stays unchanged, or is deleted."""

from dataclasses import replace

from core_controller.zoneunit.plan.acceptance.adoption import adoption_verdict, as_permitted, lacks_permission
from core_controller.zoneunit.plan.acceptance.deletion_policy import Outcome, deletion_outcome
from core_controller.zoneunit.plan.acceptance.record_sets import record_verdict, rules_verdict, zone_refuses
from core_controller.zoneunit.plan.deletion.delays import after_its_claim
from core_controller.zoneunit.plan.deletion.revocations import answer_due_in, revoke
from core_controller.zoneunit.plan.deletion.withdrawals import decide_withdrawal
from core_controller.zoneunit.plan.ownership.addresses import entry_conflict
from core_controller.zoneunit.plan.ownership.conflicts import ItemOwner, LostName, name_conflict
from core_controller.zoneunit.plan.ownership.decisions import (
    ClaimDecision,
    NameState,
    accepted_claim,
    as_released,
    earlier_claim_leaves,
    is_released,
    too_large,
    unwritable_item,
    with_finalizer,
    without_finalizer,
)
from core_controller.zoneunit.plan.ownership.items import desired_item
from core_controller.zoneunit.plan.ownership.moves import still_permitted
from core_controller.zoneunit.plan.ownership.restores import after_restore
from core_controller.zoneunit.plan.ownership.returns import until_proven
from core_controller.zoneunit.plan.ownership.successors import holds_predecessor, replaced_by
from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup, PlacedItem, is_item_of
from libdnsapi.api import _transitions as transitions
from libdnsapi.api.conditions import ConditionType, Verdict, find_condition
from libdnsapi.api.dns._adoption import is_preview
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.verdicts import undecided
from libdnsapi.dns._members import waits_for_member
from libdnsapi.dns._record_set_key import RecordSetKey


def decide_holder(name: NameState, facts: ClaimFacts, place: PlacedItem, group: NameGroup) -> ClaimDecision:
    """Decide about a RecordSet that is already in the ledger. `place` has the newest copy of its item."""
    item, claim = place.item, facts.claim
    if item is None:  # newest_places gives places with items only
        return ClaimDecision(facts, None)
    if claim.metadata.deleting:
        return _decide_deleted(name, facts, place, item, group)
    if not is_item_of(item, claim):
        if not item.is_leaving:
            name.placement.update(place, after_its_claim(name.snapshot, item))  # no pass over its own name would see it
        return ClaimDecision(facts, earlier_claim_leaves(facts))
    if (withdrawal := decide_withdrawal(name, facts, place)) is not None:
        return withdrawal
    if item.is_leaving:
        return decide_evicted(name, facts)
    return _decide_live(name, facts, place, item)


def decide_evicted(name: NameState, facts: ClaimFacts) -> ClaimDecision:
    """Return the decision for a live claim whose item is being deleted. It names the new owner of the name."""
    lost = name_conflict(name.snapshot, desired_item(facts), name.owners_but(facts.claim.key))
    if lost is None:
        return ClaimDecision(facts, earlier_claim_leaves(facts))
    return ClaimDecision(facts, lost.verdict, owner=lost.owner)


def _decide_live(name: NameState, facts: ClaimFacts, place: PlacedItem, item: RecordSetItem) -> ClaimDecision:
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
    if verdict is not None and stays != item:
        name.placement.update(place, stays)
        place = replace(place, item=stays)
    if verdict is None and facts.child is not None and wanted.ns != item.ns:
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
    return (None if name.placement.update(place, wanted) is not None else too_large()), None


def _is_duplicate(one: RecordSetItem, other: RecordSetItem) -> bool:
    """Return whether two items have one type and are not members of one group. Eviction decides between them."""
    keys = (RecordSetKey(item.type, item.set_identifier or "") for item in (one, other))
    return one.type is other.type and RecordSetKey.conflicts_with(*keys)


def _decide_deleted(
    name: NameState, facts: ClaimFacts, place: PlacedItem, item: RecordSetItem, group: NameGroup
) -> ClaimDecision:
    """Mark the item of a deleted claim; remove the finalizer once the provider has deleted the record set."""
    outcome = (
        deletion_outcome(name.snapshot, facts.claim) if facts.own_places and not place.is_clean else Outcome.DELETED
    )
    if outcome is not Outcome.DELETED and item.is_leaving:
        revoke(name, facts)
        return ClaimDecision(facts, None)
    if outcome is Outcome.RETAINED:
        return _retain(name, facts, place)
    if isinstance(outcome, Verdict):
        is_awaited = _is_at_rest(place) and not place.is_programmed and holds_predecessor(facts, group)
        if item.is_allowed and (is_awaited or not place.may_have_record):  # no policy would create its record now
            name.placement.update(place, transitions.suspend(item))
        return ClaimDecision(facts, outcome, place)
    if not item.is_leaving:
        name.placement.update(place, transitions.request_deletion(item, replaced_by(name, place, item, group)))
    elif not place.is_clean and (later := replaced_by(name, place, item, group)) not in (None, item.replaced_by):
        name.placement.update(
            place, transitions.request_deletion(item, later)
        )  # the successor that it has waited for may be leaving
    is_whole = all(other.item is None or other.ref == place.ref for other in facts.placed)
    is_over = item.is_leaving and is_whole and place.is_clean
    return ClaimDecision(
        facts, _outcome_is_known(facts), place, without_finalizer(facts, unplaced=False) if is_over else None
    )


def _retain(name: NameState, facts: ClaimFacts, place: PlacedItem) -> ClaimDecision:
    """Remove a deleted RecordSet's ledger item but keep its record. Without an ownership mark, nothing is deleted."""
    due_in = answer_due_in(place, name.snapshot.now)
    if due_in is not None or not _is_at_rest(place):
        return ClaimDecision(facts, _outcome_is_known(facts), place, due_in=due_in)
    if not is_released(facts.claim):
        return ClaimDecision(facts, None, finalizers=as_released(facts))
    for one in facts.own_places:  # the finalizer goes later: an item without its claim would keep the name for ever
        name.placement.remove(one)
    return ClaimDecision(facts, None)


def _outcome_is_known(facts: ClaimFacts) -> Verdict | None:
    """Return Accepted=True for a deleted RecordSet whose status still calls the deletion undecided, else None.

    None leaves the condition as it is.
    """
    condition = find_condition(facts.claim.status.conditions, ConditionType.ACCEPTED)
    if condition is None or condition.is_true or condition.observed_generation != facts.claim.metadata.generation:
        return None  # what was said before the deletion is of an earlier generation
    return accepted_claim(facts)


def _is_at_rest(placed: PlacedItem) -> bool:
    """Return whether the provider has seen the item and has no change of it pending.

    The provider would keep the pending change of a removed item for a while, and others would wait for it.
    """
    condition = find_condition(placed.status.conditions if placed.status is not None else (), ConditionType.PROGRAMMED)
    return placed.is_reported and (condition is None or condition.reason != Reason.PROVIDER_CHANGE_PENDING)
