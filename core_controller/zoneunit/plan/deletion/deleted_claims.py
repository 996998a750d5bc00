"""Decides about a deleted RecordSet that has an item. `STEPS` lists all reasons for core not to delete its record.

If none applies, core requests the deletion. From then on, the provider's controller says in `waitsFor` why it waits.
"""

from collections.abc import Callable
from typing import NamedTuple

from core_controller.zoneunit.facts.placed_items import PlacedItem, is_item_of
from core_controller.zoneunit.plan.acceptance.child_zones import child_ends
from core_controller.zoneunit.plan.acceptance.deletion_policy import (
    Outcome,
    can_be_delayed,
    deletion_outcome,
    gets_delay,
    outlives_namespace,
)
from core_controller.zoneunit.plan.actions import EmitEvent
from core_controller.zoneunit.plan.deletion.choices import apply_choice
from core_controller.zoneunit.plan.deletion.delayed_items import for_successors
from core_controller.zoneunit.plan.deletion.delays import delayed, delayed_for_claim, delayed_for_successor
from core_controller.zoneunit.plan.deletion.due import is_zone_halted
from core_controller.zoneunit.plan.deletion.releases import waiting_events
from core_controller.zoneunit.plan.deletion.reservations import can_reserve, is_reserved
from core_controller.zoneunit.plan.deletion.revocations import answer_due_in, revoke
from core_controller.zoneunit.plan.ownership.decisions import (
    ClaimDecision,
    accepted_claim,
    as_released,
    is_generated,
    is_released,
    without_finalizer,
)
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.plan.ownership.readiness import (
    core_refuses,
    distant_successor,
    enters_with,
    is_entering,
    may_be_missed,
    refused_successor,
)
from core_controller.zoneunit.plan.ownership.successors import (
    foreign_successors,
    holds_predecessor,
    own_successors,
    provider_refuses,
)
from core_controller.zoneunit.plan.waits import waiting
from core_controller.zoneunit.snapshot import ClaimFacts, PolicyMark, UnitSnapshot
from libdnsapi.api import _transitions as transitions
from libdnsapi.api._acme import is_wildcard_copy
from libdnsapi.api._lifecycle import successor_of
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.conditions import ConditionStatus, ConditionType, Verdict, find_condition
from libdnsapi.api.dns._adoption import is_preview
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import RECORDSET_FINALIZER
from libdnsapi.api.reasons import Reason


class Deletion(NamedTuple):
    """A deleted RecordSet, and the newest item with its key."""

    name: NameState
    facts: ClaimFacts
    place: PlacedItem
    item: RecordSetItem

    @property
    def is_own(self) -> bool:
        """False if the item is left from an earlier RecordSet of this name, for another record set."""
        return is_item_of(self.item, self.facts.claim)

    def write(self, item: RecordSetItem) -> ClaimDecision:
        """Change the item. The next pass goes on from there."""
        if item.is_delayed and self.is_own:  # the Zone's owner may list the uid just as the RecordSet goes
            item = item.model_copy(update={"record_set_uid": self.facts.claim.metadata.uid})
        self.name.placement.update(self.place, item)
        return ClaimDecision(self.facts, None)

    def wait(self, cause: WaitCause, about: ObjectKey) -> ClaimDecision:
        """Say in the status that the record stays for another RecordSet."""
        return ClaimDecision(self.facts, None, self.place, programmed=waiting(cause, about))

    def release(self, *events: EmitEvent) -> ClaimDecision:
        """Let the RecordSet go. Its item stays."""
        return ClaimDecision(self.facts, None, finalizers=without_finalizer(self.facts, unplaced=False, events=events))


def decide_deleted(deletion: Deletion) -> ClaimDecision:
    """Return the decision of the first step that applies."""
    return next(filter(None, (step(deletion) for step in STEPS)), None) or _delete(deletion)


def _pipeline_names_a_successor(deletion: Deletion) -> ClaimDecision | None:
    """Wait for the namespace in the annotation `yields-to`. Only a refused successor needs a person."""
    name = deletion.name
    if (handover := name.handovers.get(deletion.item.key)) is None:
        return None
    blocked = next((new for new in handover.successors if core_refuses(name, new)), None)
    cause, new = (WaitCause.SUCCESSOR, blocked) if blocked else (WaitCause.HANDOVER, handover.successors[0])
    return _successor_is_entering(deletion) or deletion.wait(cause, new.claim.key)


def _owner_keeps_the_record(deletion: Deletion) -> ClaimDecision | None:
    """Reserve a record that a protected Zone lists in `keep-records`, unless it is moving to another namespace."""
    name, facts, place, item = deletion
    if deletion.is_own and is_reserved(item):
        return deletion.release()
    copies = (move.copy for move in name.moves if move.old is facts)
    moves = any(copy.own_places or not core_refuses(name, copy) for copy in copies)
    if deletion.is_own and not moves and can_reserve(name.snapshot, facts.claim, place, item):
        return deletion.write(transitions.reserve(item))
    return None


def _item_is_delayed(deletion: Deletion) -> ClaimDecision | None:
    """Release the RecordSet, unless it now retains its record. `delayed_items.py` goes on.

    Without protection, the end of a RecordSet tells scripts that its record is gone. So it stays if it can.
    """
    name, facts, place, item = deletion
    if not item.is_delayed:
        return None
    if not _record_goes(deletion) and _had_the_item(facts.claim) and not place.is_clean:
        return deletion.write(transitions.cancel_delay(transitions.revoke(item, name.snapshot.now)))
    if sum(each.item is not None for each in facts.placed) > 1:
        return ClaimDecision(facts, None)  # an old copy would outrank a claim that returns
    if (
        name.snapshot.waits_only_for_successor(item)
        and _had_the_item(facts.claim)
        and not (place.is_clean or _may_be_reverted(deletion))
    ):
        return ClaimDecision(facts, _outcome_is_known(facts), place, programmed=_progress(name.snapshot, place))
    return deletion.release(*(waiting_events(name.snapshot, facts, place) if deletion.is_own else ()))


def _zone_is_protected(deletion: Deletion) -> ClaimDecision | None:
    snapshot, item, claim = deletion.name.snapshot, deletion.item, deletion.facts.claim
    if not (gets_delay(snapshot, item) and _record_goes(deletion)):
        return None
    return deletion.write(delayed_for_claim(snapshot, item, claim) if deletion.is_own else delayed(snapshot, item))


def _successor_is_entering(deletion: Deletion) -> ClaimDecision | None:
    """Wait for a moment, until the provider's controller cannot miss a successor."""
    name, facts, place, item = deletion
    if item.is_leaving:
        return None
    successors = own_successors(name, item) if _may_wait(deletion) else ()
    members = (each for new in successors if new.claim.spec.set_identifier for each in new.placed)
    must_wait = is_entering(name, item.key.namespace, place) or may_be_missed(members, place)
    return ClaimDecision(facts, None) if must_wait else None


def _record_set_makes_way(deletion: Deletion) -> ClaimDecision | None:
    """Let the record wait without its RecordSet. A revert must create that again, and cannot while it terminates."""
    name, _, place, item = deletion
    if item.yields_to or not (_can_be_delayed(deletion) and _may_be_reverted(deletion)):
        return None
    waiting_item = delayed_for_successor(name.snapshot, item)
    return deletion.write(for_successors(name, place, waiting_item, own_successors(name, item)))


def _another_namespace_waits(deletion: Deletion) -> ClaimDecision | None:
    """Let the record wait until the guard has counted it, and the other namespace's RecordSet can replace it."""
    name, facts, place, item = deletion
    if item.is_leaving or name.snapshot.zone_deleting or child_ends(facts, item) or not _can_be_delayed(deletion):
        return None
    if place.may_have_record and foreign_successors(name, item) and not own_successors(name, item):
        return deletion.write(delayed_for_successor(name.snapshot, item))
    return None


def _record_outlives_its_namespace(deletion: Deletion) -> ClaimDecision | None:
    """Keep the item of a pipeline that never deletes. The record is then still ours, so it can be replaced later."""
    name, facts, place, item = deletion
    if not deletion.is_own or is_preview(item.adoption) or not outlives_namespace(name.snapshot, facts):
        return None
    if item.kept or item.yields_to:
        return deletion.release()
    is_awaited = any(owner.item.yields_to == item.key.namespace for owner in name.owners)
    if item.is_leaving or not (place.may_have_record or is_awaited):
        return None
    is_undecided = name.snapshot.policy_marks.get(item.key) is PolicyMark.UNKNOWN
    kept = transitions.keep(item, is_undecided=is_undecided)
    return deletion.write(kept.model_copy(update={"record_set_uid": facts.claim.metadata.uid}))


def _record_moves(deletion: Deletion) -> ClaimDecision | None:
    """Wait until the RecordSet in the namespace of `move-to` has its item."""
    name, facts, place, _ = deletion
    copy = next((move.copy for move in name.moves if move.old is facts), None)
    if copy is None or copy.own_places or enters_with(name, copy, place):
        return None
    if facts.namespace_deleting and core_refuses(name, copy):
        return None  # another namespace's claim must not keep this one from ending
    return deletion.wait(WaitCause.HANDOVER, copy.claim.key)


def _successor_is_refused(deletion: Deletion) -> ClaimDecision | None:
    """Wait for a successor or another member that core refuses. A request to delete is taken back."""
    name, facts, place, item = deletion
    if place.is_clean or not _may_wait(deletion):
        return None
    if item.yields_to or (item.is_leaving and not facts.own_places):
        return None  # the provider keeps a yielding record by itself; an earlier claim's record is not this one's
    if successor := refused_successor(name, own_successors(name, item)):
        decision = deletion.wait(WaitCause.SUCCESSOR, successor)
    elif sibling := name.refused_sibling(facts.claim):
        decision = deletion.wait(WaitCause.MEMBER, sibling)
    else:
        return None
    revoke(name, facts)
    return decision


def _policy_is_not_delete(deletion: Deletion) -> ClaimDecision | None:
    """Retain the record, or wait while the deletion policy is misspelt or not permitted."""
    name, facts, place, item = deletion
    outcome = deletion_outcome(name.snapshot, facts.claim)
    if outcome is Outcome.DELETED or place.is_clean or not facts.own_places:
        return None
    if item.is_leaving:
        revoke(name, facts)
        return ClaimDecision(facts, None)
    if outcome is Outcome.RETAINED:
        return _retain(deletion)
    is_awaited = _is_at_rest(place) and not place.is_programmed and holds_predecessor(facts, name.group)
    if item.is_allowed and (is_awaited or not place.may_have_record):  # no policy would create its record now
        name.placement.update(place, transitions.suspend(item))
    return ClaimDecision(facts, outcome, place)


def _owner_chooses_the_deletion(deletion: Deletion) -> ClaimDecision | None:
    """Give a held deletion the delay with which it passes the guard."""
    name, facts, place, item = deletion
    if item.is_leaving and not place.is_clean and (new := apply_choice(name.snapshot, item, facts.claim.metadata.uid)):
        return deletion.write(new)
    return None


STEPS: tuple[Callable[[Deletion], ClaimDecision | None], ...] = (
    _pipeline_names_a_successor,
    _owner_keeps_the_record,
    _item_is_delayed,
    _zone_is_protected,
    _successor_is_entering,
    _record_set_makes_way,
    _another_namespace_waits,
    _record_outlives_its_namespace,
    _record_moves,
    _successor_is_refused,
    _policy_is_not_delete,
    _owner_chooses_the_deletion,
)


def _delete(deletion: Deletion) -> ClaimDecision:
    """Request the deletion, and release the RecordSet once the provider has deleted the record."""
    name, facts, place, item = deletion
    successor = distant_successor(own_successors(name, item), place)
    is_another = not place.is_clean and successor not in (None, item.replaced_by)  # the first may be leaving
    if not item.is_leaving or is_another:
        name.placement.update(place, transitions.request_deletion(item, successor))
    is_whole = all(other.item is None or other.ref == place.ref for other in facts.placed)
    is_over = item.is_leaving and is_whole and place.is_clean
    finalizers = without_finalizer(facts, unplaced=False) if is_over else None
    return ClaimDecision(facts, _outcome_is_known(facts), place, finalizers)


def _retain(deletion: Deletion) -> ClaimDecision:
    """Remove the item when no change of it is on its way. Without an ownership mark, nothing is deleted."""
    name, facts, place, _ = deletion
    due_in = answer_due_in(place, name.snapshot.now)
    if due_in is not None or not _is_at_rest(place):
        return ClaimDecision(facts, _outcome_is_known(facts), place, due_in=due_in)
    if not is_released(facts.claim):
        return ClaimDecision(facts, None, finalizers=as_released(facts))
    for one in facts.own_places:  # the finalizer goes later: an item without its claim would keep the name for ever
        name.placement.remove(one)
    return ClaimDecision(facts, None)


def _record_goes(deletion: Deletion) -> bool:
    snapshot, facts = deletion.name.snapshot, deletion.facts
    is_deleted = deletion_outcome(snapshot, facts.claim) is Outcome.DELETED and not outlives_namespace(snapshot, facts)
    return is_deleted or not deletion.is_own


def _can_be_delayed(deletion: Deletion) -> bool:
    is_plain = deletion.is_own and can_be_delayed(deletion.item) and not deletion.item.is_unconfirmed
    return is_plain and deletion.name.snapshot.protection is None and _record_goes(deletion)


def _may_be_reverted(deletion: Deletion) -> bool:
    """Return True if a published record stays for a successor that core or the provider refuses.

    The sources take a change back under another object name, so their RecordSets need not make way.
    """
    name, facts, place, item = deletion
    if is_generated(facts.claim) or not place.is_marked or place.is_clean or not _may_wait(deletion):
        return False
    successors = own_successors(name, item)
    if refused := refused_successor(name, successors):
        return (verdict := name.decisions[refused].verdict) is not None and verdict.status is ConditionStatus.FALSE
    return place.cause == WaitCause.SUCCESSOR and any(map(provider_refuses, successors))


def _progress(snapshot: UnitSnapshot, place: PlacedItem) -> Verdict | None:
    """Return Programmed for a RecordSet whose record waits, unless the provider knows the cause."""
    if place.cause != WaitCause.DELETION_DELAY:
        return None
    if place.item is not None and (successor := successor_of(place.item)) and not place.item.is_leaving:
        return waiting(WaitCause.SUCCESSOR, ObjectKey(*successor))
    if is_zone_halted(snapshot):
        return waiting(WaitCause.RESUME)
    return waiting(WaitCause.CONFIRMATION if snapshot.holds_deletions(place.item) else WaitCause.CONTROLLER)


def _may_wait(deletion: Deletion) -> bool:
    """Return True if a deleted claim may wait for a successor.

    It may not if its namespace, Zone or child Zone is being deleted, or if it has no record. A wildcard's copy ends
    with its ACME token.
    """
    name, facts, place, item = deletion
    if facts.namespace_deleting or name.snapshot.zone_deleting or child_ends(facts, item):
        return False
    has_record = place.may_have_record or holds_predecessor(facts, name.group)
    is_copy = is_wildcard_copy(facts.claim.metadata.labels)
    return has_record and not is_copy and deletion_outcome(name.snapshot, facts.claim) is Outcome.DELETED


def _had_the_item(claim: RecordSet) -> bool:
    """Return True if the item belongs to this claim, which must have core's finalizer and a Programmed condition.

    A released claim fails this test, and so does a later claim of the same key that was never admitted.
    """
    has_result = claim.shows_item
    return has_result and RECORDSET_FINALIZER in claim.metadata.finalizers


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
    return placed.is_reported and placed.reason != Reason.PROVIDER_CHANGE_PENDING
