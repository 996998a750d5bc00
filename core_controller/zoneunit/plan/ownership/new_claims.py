"""Admits or refuses the live claims that have no item. The oldest that conflicts with no owner gets the name."""

from collections.abc import Callable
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
from libdnsapi.api.conditions import ConditionStatus, ConditionType, Verdict
from libdnsapi.api.deletions.delay import MAX_WAITING
from libdnsapi.api.dns.fields.dnssec import DNSSECStatus
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import RECORDSET_FINALIZER
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.dnssec import SIGNED, SigningState
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.api.verdicts import refused, undecided, unprogrammed
from libdnsapi.ledger import transitions
from libdnsapi.ledger.edits import LedgerRef


def decide_newcomer(name: NameState, facts: ClaimFacts) -> ClaimDecision:
    """Decide about a claim without an item. If it is admitted, it becomes an owner of the name."""
    for check in NEWCOMER_CHECKS:
        if (verdict := check(name, facts)) is not None:
            return _keep_out(name, facts, verdict)

    item = with_permission(name, _wanted(name.snapshot, facts))
    lost = entry_conflict(name.snapshot, item, owners_for(name, item.key))
    if lost is None:
        return _admit(name, facts, item)

    # In a follower, the copies of the leader's records make way for an override. It only has to wait for that.
    if (verdict := displace_copies(name, item)) is not None:
        return _keep_out(name, facts, verdict)
    return _keep_out(name, facts, lost.verdict, lost.owner)


def _check_acceptance(name: NameState, facts: ClaimFacts) -> Verdict | None:
    return record_verdict(name.snapshot, name.zone, facts)


def _check_provider_rules(name: NameState, facts: ClaimFacts) -> Verdict | None:
    return rules_verdict(name.snapshot, facts)


def _check_adoption(name: NameState, facts: ClaimFacts) -> Verdict | None:
    if facts.claim.spec.adoption is None:
        return None
    return adoption_verdict(name.snapshot, facts, _wanted(name.snapshot, facts))


def _check_earlier_entry(_name: NameState, facts: ClaimFacts) -> Verdict | None:
    has_entry = any(place.status is not None for place in facts.placed)
    if has_entry and returns_to(facts) is None:
        return earlier_claim_leaves(facts)
    return None


NEWCOMER_CHECKS: tuple[Callable[[NameState, ClaimFacts], Verdict | None], ...] = (
    # The Zone allows the RecordSet, and it is valid. This is first, so that a refused team learns of no owner.
    _check_acceptance,
    # It keeps the Provider's rules, even if it was stored while no webhook ran.
    _check_provider_rules,
    # The copy of a wildcard has its content, and takes the place of no other record.
    copy_verdict,
    # A follower's override removes no record that it cannot replace.
    removal_verdict,
    # A team overwrites somebody else's record only if the Zone's owner permits that.
    _check_adoption,
    # The entry of an earlier RecordSet with this key is gone, or its result would count for the new item.
    _check_earlier_entry,
)
"""What a claim must pass before it competes for the name in `entry_conflict`. The first verdict decides."""


def _keep_out(name: NameState, facts: ClaimFacts, verdict: Verdict, owner: ObjectKey | None = None) -> ClaimDecision:
    """Return the decision for a claim that gets no item."""
    if had_item(name.snapshot, facts):
        # Its ledger object is missing, but its record may exist. So it keeps its finalizer.
        return ClaimDecision(facts, verdict, owner=owner, unseen=True)

    signing = needs_no_ds(facts)
    if signing is not None and verdict == child_verdict(facts):
        # Nothing is wrong with this DS. Its child Zone only offers no value now.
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
    """Admit a RecordSet: add its finalizer now and its ledger item in the next pass, so it cannot vanish unnoticed."""
    snapshot = name.snapshot

    # A ledger that is being deleted takes no new record set. A deleted one can still come back to its waiting record.
    ref = None
    if snapshot.unit is not None and snapshot.unit.metadata.deleting:
        ref = waits_in(name.group, facts)  # its namespace may accept no new slice
        if ref is None and returns_to(facts) is None:
            return ClaimDecision(facts, _describe_ending_ledger(snapshot))

    if not name.placement.can_hold(item):
        return ClaimDecision(facts, too_large(), finalizers=without_finalizer(facts))

    # The limit is for new names. A claim that has lost its item may have a record already.
    over_limit = _over_the_limit(name, item)
    if over_limit is not None and not had_item(snapshot, facts):
        return ClaimDecision(facts, over_limit, finalizers=without_finalizer(facts))

    # A claim whose finalizer cannot be written becomes no owner, so it does not block the name for others.
    finalizers = with_finalizer(facts)
    if finalizers is not None and item.key in snapshot.unwritable:
        return ClaimDecision(facts, finalizer_refused(snapshot.unwritable[item.key]), finalizers=finalizers)

    return _enter(name, facts, _inherit_protection(name, item), ref)


def _describe_ending_ledger(snapshot: UnitSnapshot) -> Verdict:
    if snapshot.zone_deleting:
        return refused(Reason.ZONE_NOT_ACCEPTED, f"Zone {snapshot.key} is being deleted.")
    return undecided(Reason.RECONCILING, f"ZoneUnit {snapshot.key} is being deleted. New record sets wait.")


def _inherit_protection(name: NameState, item: RecordSetItem) -> RecordSetItem:
    """Return a new item without the exemptions that its predecessors lack.

    Otherwise a record could be replaced by an exempt one, and then be deleted without the delay or the guard.
    """
    if item.acme_tokens:
        predecessors = [owner.item for owner in name.owners if owner.leaving]
        if not all(old.acme_tokens for old in predecessors):
            item = transitions.protect(item)

    if item.disposable:
        # The routing group that it joins counts too.
        relatives = [owner.item for owner in name.owners if owner.leaving or owner.type is item.type]
        if not all(relative.disposable for relative in relatives):
            item = transitions.guard(item)
    return item


def _enter(name: NameState, facts: ClaimFacts, item: RecordSetItem, ref: LedgerRef | None) -> ClaimDecision:
    """Make a claim an owner of the name, if the quotas have room for it."""
    # A quota never stops a recovery, so a claim that has lost its item needs no room.
    refusal = None if had_item(name.snapshot, facts) else take_room(name, facts, item)
    entering = item if refusal is None else build_preview(name, facts, item)
    if entering is None:
        return ClaimDecision(facts, refusal, finalizers=without_finalizer(facts))

    # It owns the name from now on, so that no younger claim of this pass gets it while the finalizer is written.
    name.owners.append(ItemOwner(entering))
    finalizers = with_finalizer(facts)
    if finalizers is not None or name.snapshot.unit is None:
        return ClaimDecision(facts, None, finalizers=finalizers)

    decision = _place(name, facts, with_totals(name, entering), ref)
    if refusal is None or decision.place is None:
        return decision
    # Only its preview has entered.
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
    snapshot = name.snapshot
    namespace = item.key.namespace
    if not gets_delay(snapshot, item):
        return None
    if any(owner.leaving and owner.successor_namespace == namespace for owner in name.owners):
        return None  # the name is not new, and its deleted record must be able to come back
    if snapshot.waiting_in(namespace) < MAX_WAITING:
        return None
    return undecided(
        Reason.OWNER_STATE_NOT_RESOLVED,
        f"At least {MAX_WAITING} deleted records of this namespace wait in Zone {snapshot.key}. New names are "
        "published when there are fewer. The Zone's owner can delete the waiting records with `kubectl dns confirm`.",
    )
