"""Admits or refuses the live claims that have no item. The oldest that conflicts with no owner gets the name."""

from dataclasses import replace

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.acceptance.adoption import adoption_verdict, as_permitted
from core_controller.zoneunit.plan.acceptance.child_zones import child_verdict, needs_no_ds, own_report
from core_controller.zoneunit.plan.acceptance.deletion_policy import gets_delay
from core_controller.zoneunit.plan.acceptance.record_sets import record_verdict, rules_verdict
from core_controller.zoneunit.plan.ownership.acme_copies import copy_verdict
from core_controller.zoneunit.plan.ownership.conflicts import ItemOwner
from core_controller.zoneunit.plan.ownership.decisions import (
    ClaimDecision,
    accepted_claim,
    earlier_claim_leaves,
    finalizer_refused,
    too_large,
    unwritable_item,
    with_finalizer,
    without_finalizer,
)
from core_controller.zoneunit.plan.ownership.entry_rules import entry_conflict
from core_controller.zoneunit.plan.ownership.follower_overrides import displace_copies, removal_verdict
from core_controller.zoneunit.plan.ownership.items import desired_item
from core_controller.zoneunit.plan.ownership.moves import owners_for, with_permission
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.plan.ownership.quota_previews import build_preview, choose_waiting_verdict
from core_controller.zoneunit.plan.ownership.quotas import take_room, with_totals
from core_controller.zoneunit.plan.ownership.returns import returns_to, take_back, waits_in
from core_controller.zoneunit.plan.waits import waiting
from core_controller.zoneunit.snapshot import ClaimFacts, UnitSnapshot
from libdnsapi.api import _transitions as transitions
from libdnsapi.api._deletion_delay import MAX_WAITING
from libdnsapi.api._dnssec import SIGNED, SigningState
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.conditions import ConditionStatus, ConditionType, Verdict
from libdnsapi.api.dns._dnssec import DNSSECStatus
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.names import RECORDSET_FINALIZER
from libdnsapi.api.reasons import Reason
from libdnsapi.api.verdicts import refused, undecided, unprogrammed
from libdnsapi.ledger.edits import LedgerRef


def decide_newcomer(name: NameState, facts: ClaimFacts) -> ClaimDecision:
    """Decide about a claim without an item. If it is admitted, it becomes an owner of the name."""
    snapshot = name.snapshot
    verdict = record_verdict(snapshot, name.zone, facts) or rules_verdict(snapshot, facts) or copy_verdict(name, facts)
    verdict = verdict or removal_verdict(name, facts)
    if verdict is None and facts.claim.spec.adoption is not None:
        verdict = adoption_verdict(snapshot, facts, _wanted(snapshot, facts))
    if verdict is None and any(placed.status is not None for placed in facts.placed) and not returns_to(facts):
        verdict = earlier_claim_leaves(facts)
    owner = None
    if verdict is None:
        item = with_permission(name, _wanted(snapshot, facts))
        lost = entry_conflict(snapshot, item, owners_for(name, item.key))
        if lost is None:
            return _admit(name, facts, item)
        verdict, owner = (waits, None) if (waits := displace_copies(name, item)) else (lost.verdict, lost.owner)
    if had_item(snapshot, facts):
        return ClaimDecision(facts, verdict, owner=owner, unseen=True)
    if (signing := needs_no_ds(facts)) and verdict == child_verdict(facts):
        programmed = _without_ds(name, facts, signing)
        return ClaimDecision(facts, accepted_claim(facts), finalizers=without_finalizer(facts), programmed=programmed)
    return ClaimDecision(facts, verdict, finalizers=without_finalizer(facts), owner=owner)


def _without_ds(name: NameState, facts: ClaimFacts, signing: DNSSECStatus) -> Verdict:
    """Return Programmed for a DS whose child Zone offers none. It has no item, and so no record."""
    child = facts.child.zone if facts.child is not None else None
    if (report := own_report(name.snapshot, facts)) and report.dnssec and report.dnssec.ds:
        return unprogrammed(Reason.PROVIDER_CONFLICT, "The child Zone offers no DS, but another DS is still published.")
    is_coming = child is not None and child.spec.dnssec is not None and child.spec.dnssec.state == SIGNED
    if is_coming or signing.state == SigningState.SETTLING:
        return waiting(WaitCause.CHILD_KEYS, f" It is {signing.state}.")
    message = f"No DS is published, because Zone {facts.claim.child_key} offers none."
    return Verdict(
        type=ConditionType.PROGRAMMED, status=ConditionStatus.TRUE, reason=Reason.PROGRAMMED, message=message
    )


def _wanted(snapshot: UnitSnapshot, facts: ClaimFacts) -> RecordSetItem:
    """Return the ledger item for a new RecordSet. One that gets its own deleted record back has nothing to adopt."""
    return as_permitted(snapshot, facts, desired_item(facts)) if returns_to(facts) else desired_item(facts)


def _admit(name: NameState, facts: ClaimFacts, item: RecordSetItem) -> ClaimDecision:
    """Admit a RecordSet: add its finalizer now and its ledger item in the next pass, so it cannot vanish unnoticed.

    A claim whose finalizer cannot be written does not block the name for others.
    """
    snapshot = name.snapshot
    is_ending = snapshot.unit is not None and snapshot.unit.metadata.deleting
    ref = waits_in(name.group, facts) if is_ending else None  # its namespace may accept no new slice
    if is_ending and ref is None and returns_to(facts) is None:
        waits = undecided(Reason.RECONCILING, f"ZoneUnit {snapshot.key} is being deleted. New record sets wait.")
        ends = refused(Reason.ZONE_NOT_ACCEPTED, f"Zone {snapshot.key} is being deleted.")
        return ClaimDecision(facts, ends if snapshot.zone_deleting else waits)
    if not name.placement.can_hold(item):
        return ClaimDecision(facts, too_large(), finalizers=without_finalizer(facts))
    if (full := _over_the_limit(name, item)) is not None and not had_item(snapshot, facts):
        return ClaimDecision(facts, full, finalizers=without_finalizer(facts))
    finalizers = with_finalizer(facts)
    if finalizers is not None and item.key in snapshot.unwritable:
        return ClaimDecision(facts, finalizer_refused(snapshot.unwritable[item.key]), finalizers=finalizers)
    if item.acme_tokens and any(one.leaving and not one.item.acme_tokens for one in name.owners):
        item = transitions.protect(item)  # a successor inherits the protection of the name
    if item.disposable and any(not one.item.disposable for one in name.owners if one.leaving or one.type is item.type):
        item = transitions.guard(item)
    return _enter(name, facts, item, ref)


def _enter(name: NameState, facts: ClaimFacts, item: RecordSetItem, ref: LedgerRef | None) -> ClaimDecision:
    """Make a claim an owner of the name, if the quotas have room for it."""
    refusal = None if had_item(name.snapshot, facts) else take_room(name, facts, item)
    entering = item if refusal is None else build_preview(name, facts, item)
    if entering is None:
        return ClaimDecision(facts, refusal, finalizers=without_finalizer(facts))

    name.owners.append(ItemOwner(entering))
    if (finalizers := with_finalizer(facts)) is not None or name.snapshot.unit is None:
        return ClaimDecision(facts, None, finalizers=finalizers)
    decision = _place(name, facts, with_totals(name, entering), ref)
    if refusal is None or decision.place is None:
        return decision
    return replace(decision, verdict=choose_waiting_verdict(name, facts, item, refusal))


def _place(name: NameState, facts: ClaimFacts, item: RecordSetItem, ref: LedgerRef | None) -> ClaimDecision:
    """Put the item of a claim that has its finalizer into this ledger object, or into any that has room."""
    if item.key in name.snapshot.refusals.claims:
        return ClaimDecision(facts, unwritable_item(name.snapshot, facts))
    if (place := returns_to(facts)) is not None:
        return take_back(name, facts, place, item)
    if ref is not None:
        name.placement.add(ref, item)
    elif (ref := name.placement.place(item)) is None:  # can_hold said otherwise
        return ClaimDecision(facts, too_large())
    return ClaimDecision(facts, accepted_claim(facts), PlacedItem(ref, item, None))


def had_item(snapshot: UnitSnapshot, facts: ClaimFacts) -> bool:
    """Return whether a claim once had an item in a ledger that still exists: then its record set may exist, too."""
    unit = snapshot.unit
    if unit is None or unit.metadata.deleting or RECORDSET_FINALIZER not in facts.claim.metadata.finalizers:
        return False
    return facts.claim.shows_item


def _over_the_limit(name: NameState, item: RecordSetItem) -> Verdict | None:
    """Return why a new DNS name must wait if its namespace has too many delayed deletions, or None.

    The limit exists because no ResourceQuota counts the records of deleted RecordSets.
    """
    snapshot, namespace = name.snapshot, item.key.namespace
    if not gets_delay(snapshot, item) or any(
        one.leaving and one.successor_namespace == namespace for one in name.owners
    ):
        return None
    if snapshot.waiting_in(namespace) < MAX_WAITING:
        return None
    return undecided(
        Reason.OWNER_STATE_NOT_RESOLVED,
        f"At least {MAX_WAITING} deleted records of this namespace wait in Zone {snapshot.key}. New names are "
        "published when there are fewer. The Zone's owner can end the wait with `kubectl dns confirm`.",
    )
