"""Begins the delay of a deletion in a protected Zone: the item stores the request, and then the claim is released.

`delayed_items` decides what becomes of such an item, and `returns` gives it back to a claim with its key.
"""

from datetime import timedelta

from core_controller.zoneunit.plan.acceptance.deletion_policy import (
    Outcome,
    deletion_outcome,
    gets_delay,
    outlives_namespace,
)
from core_controller.zoneunit.plan.deletion.events import waiting_events
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision, NameState, without_finalizer
from core_controller.zoneunit.plan.ownership.returns import AWAITS_PROVIDER
from core_controller.zoneunit.snapshot import ClaimFacts, PlacedItem, UnitSnapshot, is_item_of
from libdnsapi.api import _transitions as transitions
from libdnsapi.api._deletion_delay import (
    DEFAULT_DELAY,
    IMMEDIATE,
    delay_for,
    ended_waits,
)
from libdnsapi.api._lifecycle import Delay, delay_in
from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION, RECORDSET_FINALIZER


def decide_delay(name: NameState, facts: ClaimFacts, place: PlacedItem) -> ClaimDecision | None:
    """Decide about a RecordSet whose ledger item has a deletion delay, or is about to get one. None for others."""
    item, claim, snapshot = place.item, facts.claim, name.snapshot
    if item is not None and item.is_delayed and not claim.metadata.deleting:
        return ClaimDecision(facts, AWAITS_PROVIDER)  # the item moves to another key first
    if item is None or not claim.metadata.deleting or not (item.is_delayed or gets_delay(snapshot, item)):
        return None
    is_own = is_item_of(item, claim)
    goes = not is_own or (
        deletion_outcome(snapshot, claim) is Outcome.DELETED and not outlives_namespace(snapshot, facts)
    )
    if not item.is_delayed:
        if not goes:
            return None
        name.placement.update(place, _for_claim(snapshot, item, claim) if is_own else delayed(snapshot, item))
    elif not goes and _had_the_item(claim) and not place.is_clean:
        name.placement.update(place, transitions.cancel_delay(transitions.revoke(item, snapshot.now)))
    elif sum(each.item is not None for each in facts.placed) == 1:  # an old copy would outrank a claim that returns
        events = waiting_events(snapshot, facts, place) if is_own else ()
        return ClaimDecision(facts, None, finalizers=without_finalizer(facts, unplaced=False, events=events))
    return ClaimDecision(facts, None)


def after_its_claim(snapshot: UnitSnapshot, item: RecordSetItem) -> RecordSetItem:
    """Return a ledger item with its deletion requested or delayed, for a RecordSet deleted without core's release."""
    return (
        delayed(snapshot, item) if item.reserved or gets_delay(snapshot, item) else transitions.request_deletion(item)
    )


def delayed(snapshot: UnitSnapshot, item: RecordSetItem, delay: timedelta | None = None) -> RecordSetItem:
    """Return a ledger item with a deletion delay that begins now. The default is the Zone's delay."""
    if delay is None:
        delay = timedelta() if item.skips_delay else _zone_delay(snapshot)
    if snapshot.protection is None and (earlier := delay_in(item)):
        delay = max(delay, earlier.due_at - earlier.since)  # the end of protection shortens nothing
    due_at = snapshot.now + delay + (timedelta(seconds=1) - timedelta.resolution if delay else timedelta())
    due_at = max(due_at, item.deletion_due_at or due_at)
    # Whatever the clocks say, no earlier request to end the wait may cover this deletion.
    since = max((snapshot.now, *(at + timedelta.resolution for at in ended_waits(snapshot.ended_waits).values())))
    return transitions.delay(item, Delay(since, due_at.replace(microsecond=0)))


def _for_claim(snapshot: UnitSnapshot, item: RecordSetItem, claim: RecordSet) -> RecordSetItem:
    annotations = claim.metadata.annotations
    if annotations.get(DELETION_POLICY_ANNOTATION) == IMMEDIATE:
        item = transitions.skip_delay(item)
    return delayed(snapshot, item, delay_for(_zone_delay(snapshot), annotations))


def _zone_delay(snapshot: UnitSnapshot) -> timedelta:
    return DEFAULT_DELAY if snapshot.protection is None else snapshot.protection.delay


def _had_the_item(claim: RecordSet) -> bool:
    """Return True if the item belongs to this claim, which must have core's finalizer and a Programmed condition.

    A released claim fails this test, and so does a later claim of the same key that was never admitted.
    """
    has_result = find_condition(claim.status.conditions, ConditionType.PROGRAMMED) is not None
    return has_result and RECORDSET_FINALIZER in claim.metadata.finalizers
