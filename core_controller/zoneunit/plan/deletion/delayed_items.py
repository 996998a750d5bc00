"""Decides about the items with a delay: the deletions of a protected Zone, and those that wait for a successor.

Such an item is left alone until it is due, or until its successor is in the ledger. `replacedBy` remembers a successor:
if that goes before it has replaced the record, the delay starts again. In a Zone without protection the delay is
zero at first, and `REVERT_TIME` when it starts again.
"""

from collections.abc import Sequence

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.deletion.choices import apply_choice
from core_controller.zoneunit.plan.deletion.delays import delayed
from core_controller.zoneunit.plan.deletion.due import after_outage, is_due, is_zone_halted
from core_controller.zoneunit.plan.deletion.reservations import is_to_keep
from core_controller.zoneunit.plan.deletion.withdrawals import delegates_to, withdrawn
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision
from core_controller.zoneunit.plan.ownership.items import live_place
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.plan.ownership.readiness import ready_successor, refused_successor
from core_controller.zoneunit.plan.ownership.returns import free_key, is_copy
from core_controller.zoneunit.plan.ownership.successors import (
    are_standbys,
    foreign_successors,
    outlasts_refusal,
    own_successors,
    provider_refuses,
)
from core_controller.zoneunit.snapshot import ClaimFacts
from libdnsapi.api.deletions.delay import WITHDRAWAL
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.ledger import transitions
from libdnsapi.ledger.lifecycle import successor_of


def decide_delayed_items(name: NameState) -> None:
    """Update the items with a delay, after the RecordSets of their name are decided."""
    for place, item in name.delayed_items():
        # The status is from a backup or an earlier ZoneUnit. An old entry without a mark would end the delay at once.
        if place.foreign:
            continue
        # An earlier step has changed the item, for example for a RecordSet that came back. That must not be undone.
        if name.placement.planned(place.ref, item.key):
            continue
        # The item is moving to this key. The copy has no mark at first, so it would seem to have no record.
        if is_copy(name.group, item):
            continue

        wanted = _decide_item(name, place, item)
        if wanted != item:
            name.placement.update(place, wanted)


def _decide_item(name: NameState, place: PlacedItem, item: RecordSetItem) -> RecordSetItem:
    """Return what a delayed item becomes in this pass."""
    # There is nothing to protect, and the item would only keep the name from others.
    if _has_no_record(place):
        return item if item.is_leaving else transitions.request_deletion(item)

    # A new RecordSet has the item's key, but asks for another record. It would have to wait for the whole delay, or
    # overwrite the item that protects the old record. So the item moves to another key first.
    if free_key(name, place, item):
        return item

    # A delegation that outlived its child zone would let strangers take the domain over.
    if item.skips_delay == WITHDRAWAL or _delegates_to_ending_zone(name, item):
        return withdrawn(name.snapshot, item)

    if chosen := apply_choice(name.snapshot, item):
        return chosen

    successors = _find_successors(name, item)
    if not successors and _awaits_manifests(name, item):
        return transitions.orphan(_keep_waiting(name, place, item))
    if item.orphaned:
        item = transitions.reclaim(item)

    if successors:
        wanted = decide_for_successors(name, place, item, successors)
    else:
        wanted = _decide_without_successor(name, place, item)

    # Only the request shows that the provider refuses this successor. If it were revoked, it would be made again.
    if not wanted.is_leaving and _is_offered_in_vain(name, item):
        return item
    return wanted


def _delegates_to_ending_zone(name: NameState, item: RecordSetItem) -> bool:
    return any(delegates_to(item, child, name.snapshot.key) for child in name.group.ending)


def _awaits_manifests(name: NameState, item: RecordSetItem) -> bool:
    """Return True if a record's successor went with its CRD. Nobody took it back, so the record stays for it."""
    snapshot = name.snapshot
    is_successor_missing = item.orphaned or (item.replaced_by and snapshot.lacks_record_sets)
    if not is_successor_missing:
        return False
    # The manifests may never come back, so the Zone's owner can end this wait.
    return not (snapshot.zone_deleting or snapshot.ends_wait_of(item))


def _is_offered_in_vain(name: NameState, item: RecordSetItem) -> bool:
    """Return True if a record goes to another namespace, whose RecordSet the provider refuses."""
    if item.successor_namespace == item.key.namespace or outlasts_refusal(name, item):
        return False
    live = (facts for facts in name.group.claims if not facts.claim.metadata.deleting)
    return any(facts.claim.key == successor_of(item) and provider_refuses(facts) for facts in live)


def _has_no_record(place: PlacedItem) -> bool:
    """Return True if the provider has no record for a ledger item whose deletion is delayed.

    While a write may still arrive, the provider reports another cause than the deletion delay.
    """
    if place.is_marked or place.cause != WaitCause.DELETION_DELAY:
        return False
    if place.has_saved_result:
        return False  # the record may have been created since the backup

    # Only an answer about the current item counts. The request itself makes the answer old, and must not be revoked.
    is_requested = place.item is not None and place.item.is_leaving
    return not place.unobserved or is_requested


def _find_successors(name: NameState, item: RecordSetItem) -> list[ClaimFacts]:
    """Return the RecordSets for which a deleted record stays published.

    Another namespace is admitted only while the record's own has no successor. From then on, the name is theirs.
    """
    admitted = []
    for new in foreign_successors(name, item):
        decision = name.decisions.get(new.claim.key)
        if live_place(new) or (decision is not None and _is_admitted(decision)):
            admitted.append(new)
    return admitted or own_successors(name, item)


def _is_admitted(decision: ClaimDecision) -> bool:
    """Return True if a RecordSet is accepted, or lacks only its finalizer."""
    return decision.awaits_finalizer or (decision.verdict is not None and decision.verdict.is_true)


def decide_for_successors(
    name: NameState, place: PlacedItem, item: RecordSetItem, successors: Sequence[ClaimFacts]
) -> RecordSetItem:
    """Hand a waiting record over if its successors are ready. Otherwise note that it stays for them."""
    first = refused_successor(name, successors) or successors[0].claim.key
    is_own_namespace = first.namespace == item.key.namespace

    # If a group is applied again member by member, a standby can come first. It must not get all clients of the main
    # record, whose own RecordSet may follow.
    has_only_standbys = is_own_namespace and are_standbys(name, successors, item)
    ready = ready_successor(name, place, successors)
    if ready is not None and not has_only_standbys:
        return transitions.hand_over(item, ready.namespace, ready.name)

    # A note costs a write, and restarts the delay when it ends. So a successor that is on its way in gets none.
    decision = name.decisions[first]
    is_coming = _is_admitted(decision) if has_only_standbys else decision.awaits_finalizer
    noted = first.name if is_own_namespace and not is_coming else item.replaced_by
    return transitions.await_successor(_keep_waiting(name, place, item), noted)


def _decide_without_successor(name: NameState, place: PlacedItem, item: RecordSetItem) -> RecordSetItem:
    """Restart an item's delay, request its deletion, or wait."""
    snapshot = name.snapshot
    was_offered = item.successor_namespace != item.key.namespace  # to another namespace, which cannot take it
    if was_offered and is_to_keep(name, item):
        return transitions.revoke(item, snapshot.now)  # the request to keep it would not cover a new delay
    if was_offered and (snapshot.has_no_delay(item) or _is_offered_in_vain(name, item)):
        item = transitions.forget_successor(item)  # another team must not keep a record in DNS that has to go now

    # The successor went before it replaced the record. The old delay may be long over, and the team needs time to
    # apply the old RecordSet again.
    if item.replaced_by:
        return delayed(snapshot, _keep_waiting(name, place, item))

    if _may_be_deleted(name, place, item) and not _has_refused_sibling(name, item):
        return transitions.request_deletion(item)
    return after_outage(snapshot, _keep_waiting(name, place, item))


def _may_be_deleted(name: NameState, place: PlacedItem, item: RecordSetItem) -> bool:
    """Return True if the deletion of a record without a successor may be requested, or may stay requested."""
    if not item.is_leaving:
        return is_due(name.snapshot, item) and not _is_awaited(name, place, item)
    if is_zone_halted(name.snapshot):
        return False

    # A deletion that is held, or whose call got no answer, can still be stopped. Another namespace then gets the name
    # without a gap.
    can_stop = place.cause in {WaitCause.CONFIRMATION, WaitCause.ZONE_NAMESPACE, WaitCause.LOST_ANSWER}
    return not (can_stop and _is_awaited(name, place, item))


def _is_awaited(name: NameState, place: PlacedItem, item: RecordSetItem) -> bool:
    """Return True if a record stays for another namespace whose RecordSet is not in the ledger yet."""
    # A deletion from a backup is never offered to another namespace. It is requested, so that the guard holds it.
    if item.is_unconfirmed:
        return False
    if _provider_ignores_delays(name, place, item):
        return False
    if item.key in name.awaited:
        return True

    # A record can keep a RecordSet out without being replaced by it, as an A does with an AAAA. Entering takes two
    # passes. A request in between would end the record's offer (`handovers._is_given_up`), and so the admission.
    return any(_is_admitted(entry) for key, entry in name.entering.items() if key.namespace != item.key.namespace)


def _provider_ignores_delays(name: NameState, place: PlacedItem, item: RecordSetItem) -> bool:
    """Return True if the provider's controller is too old to know delays, or is another implementation.

    It would never report on a delay, so its records are simply deleted. One that knows them writes a cause or a digest.
    """
    if not name.snapshot.waits_only_for_successor(item):
        return False
    return place.has_answer and not place.cause and not place.has_digest


def _has_refused_sibling(name: NameState, item: RecordSetItem) -> bool:
    """Return True if core refuses a new or edited member of the item's routing group, in the same namespace.

    That member may be meant to get the item's traffic. A deletion would send it to the others, which may be standbys.
    The provider's controller cannot wait for the member, because it never sees what core refuses.
    """
    if not item.set_identifier:
        return False
    groups = {(key.namespace, member.spec.type) for key, member in name.refused_members.items()}
    return (item.key.namespace, item.type) in groups


def _keep_waiting(name: NameState, place: PlacedItem, item: RecordSetItem) -> RecordSetItem:
    """Return an item without a request to delete. A revocation ends once the provider says that it came in time."""
    if item.is_revoked and place.is_settled:
        return transitions.end_revocation(item)
    return transitions.revoke(item, name.snapshot.now)
