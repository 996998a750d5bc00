"""Decides whether a deleted claim keeps its item for a successor, so that its name always has an answer.

A successor is a claim of the same namespace and name that conflicts with the deleted one, that the Zone admits and that
is neither a preview nor being deleted. New members of a group also succeed its deleted members. A successor's
item must be in the ledger before the old one is marked as deleted: the provider then replaces one record set by the
other, or keeps the old one.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence

from core_controller.zoneunit.plan.acceptance.child_zones import child_ends
from core_controller.zoneunit.plan.acceptance.deletion_policy import Outcome, deletion_outcome
from core_controller.zoneunit.plan.acceptance.record_sets import zone_admits
from core_controller.zoneunit.plan.deletion.revocations import revoke
from core_controller.zoneunit.plan.ownership.conflicts import ItemOwner, name_conflict
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision, NameState
from core_controller.zoneunit.plan.ownership.items import desired_item
from core_controller.zoneunit.plan.ownership.wildcard_copies import may_replace
from core_controller.zoneunit.plan.waits import waiting
from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup, PlacedItem
from libdnsapi.api import _transitions as transitions
from libdnsapi.api._certificates import is_wildcard_copy
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.conditions import ConditionStatus
from libdnsapi.api.dns._adoption import is_preview
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns.exclusions import dns_excludes

Refused = Mapping[ObjectKey, ClaimDecision]


def is_handing_over(
    name: NameState, facts: ClaimFacts, place: PlacedItem, entering: Sequence[ClaimDecision], group: NameGroup
) -> bool:
    """Return True if a deleted RecordSet must wait briefly because a new one is about to enter the ledger.

    That is so while the new claim gets its finalizer, while its item goes into another ledger object, or while an
    earlier item of its key is still being deleted. `replacedBy` names only one successor, so members in several other
    ledger objects must be known to the provider first.
    """
    if not facts.claim.metadata.deleting or (place.item is not None and place.item.is_leaving):
        return False
    namespace = facts.claim.key.namespace
    if any(_is_recreated(other) and other.claim.key.namespace == namespace for other in group.claims):
        return True
    if _has_unseen_members(name, facts, place, group):
        return True
    near = [d for d in entering if d.facts.claim.key.namespace == namespace]
    return any(
        d.awaits_finalizer or (d.place is not None and d.place.ref != place.ref)
        for d in near
        if d.facts.claim.key not in name.snapshot.unwritable
    )


def refused_entry(entering: Iterable[ClaimDecision], decided: Iterable[ClaimDecision]) -> Refused:
    """Return the refused RecordSets that have no publishable ledger item, so the provider does not wait for them."""
    items = ((d, d.place.item) for d in decided if d.place and d.place.item)
    withheld = (d for d, item in items if is_preview(item.adoption) or not item.is_allowed)
    outside = (*(d for d in entering if d.place is None), *withheld)
    return {d.facts.claim.key: d for d in outside if d.verdict and d.verdict.status is not ConditionStatus.TRUE}


def wait_for_refused(
    name: NameState, facts: ClaimFacts, place: PlacedItem, refused: Refused, group: NameGroup
) -> ClaimDecision | None:
    """Return the decision that a deleted claim stays published because core refuses its successors, or None.

    One refused member is enough: without it, the others would get its traffic. If the deletion was requested for a
    successor that has dropped out, the request is taken back.
    """
    item = place.item
    if item is None or place.is_clean or not facts.claim.metadata.deleting or not _may_wait(name, facts, place, group):
        return None
    if item.yields_to or (item.is_leaving and not facts.own_places):
        return None  # the provider keeps a yielding record by itself; an earlier claim's record is not this one's
    successors = {other.claim.key for other in _successors(name, item, group)}
    awaited = successors if successors <= refused.keys() else successors & _faulty_members(refused.values())
    if awaited:
        wait = waiting(WaitCause.SUCCESSOR, min(awaited))
    elif sibling := name.refused_sibling(facts.claim):
        wait = waiting(WaitCause.MEMBER, sibling)
    else:
        return None
    revoke(name, facts)
    return ClaimDecision(facts, None, place, programmed=wait)


def replaced_by(name: NameState, place: PlacedItem, item: RecordSetItem, group: NameGroup) -> str | None:
    """Return the name of a successor whose item is in another ledger object. The provider may not have seen it yet."""
    for other in _successors(name, item, group):
        if any(each.item is not None and each.ref != place.ref for each in other.placed):
            return other.claim.key.name
    return None


def _faulty_members(refused: Iterable[ClaimDecision]) -> set[ObjectKey]:
    """Return the routing group members that are refused for any reason but a conflict with another RecordSet."""
    return {d.facts.claim.key for d in refused if d.facts.claim.spec.set_identifier and d.owner is None}


def _has_unseen_members(name: NameState, facts: ClaimFacts, place: PlacedItem, group: NameGroup) -> bool:
    """Return True if successors are group members in several other ledger objects, and the provider may miss some."""
    old = place.item
    if old is None or not _may_wait(name, facts, place, group):
        return False
    members = (other for other in _successors(name, old, group) if other.claim.spec.set_identifier)
    places = [each for other in members for each in other.placed if each.item is not None and each.ref != place.ref]
    return len({each.ref for each in places}) > 1 and not all(each.is_reported for each in places)


def _may_wait(name: NameState, facts: ClaimFacts, place: PlacedItem, group: NameGroup) -> bool:
    """Return True if a deleted claim may wait for a successor.

    It may not if its namespace, Zone or child Zone is being deleted, or if it has no record. A wildcard's copy ends
    with its ACME token.
    """
    snapshot = name.snapshot
    if is_wildcard_copy(facts.claim.metadata.labels):
        return False
    if facts.namespace_deleting or (snapshot.zone is not None and snapshot.zone.metadata.deleting):
        return False
    if place.item is not None and child_ends(facts, place.item):
        return False
    has_record = place.may_have_record or holds_predecessor(facts, group)
    return has_record and deletion_outcome(snapshot, facts.claim) is Outcome.DELETED


def holds_predecessor(facts: ClaimFacts, group: NameGroup) -> bool:
    """Return True if a deleted record stays published only while this RecordSet's ledger item waits to replace it."""
    spec, namespace = facts.claim.spec, facts.claim.key.namespace
    kept = (each.item for each in group.items if each.item is not None and each.is_marked and not each.is_clean)
    leaving = (item for item in kept if item.is_leaving and item.successor_namespace == namespace)
    return any(item.type is spec.type or dns_excludes(item.type, spec.type) for item in leaving)


def _successors(name: NameState, old: RecordSetItem, group: NameGroup) -> Iterator[ClaimFacts]:
    candidates = [new for new in group.claims if _is_candidate(new.claim, old) and may_replace(new.claim, old)]
    owner = ItemOwner(transitions.as_staying(old))
    for new in candidates:
        if _is_sibling(new.claim, old):
            succeeds = not any(each.is_marked for each in new.placed)
        elif name.snapshot.zone is None and not new.placed:
            succeeds = True  # only the Zone's Provider knows all types that exclude each other
        else:
            succeeds = name_conflict(name.snapshot, desired_item(new), [owner]) is not None
        if succeeds and zone_admits(name.snapshot, name.zone, new):
            yield new


def _is_candidate(new: RecordSet, old: RecordSetItem) -> bool:
    return (
        not new.metadata.deleting and new.key.namespace == old.successor_namespace and not is_preview(new.spec.adoption)
    )


def _is_sibling(new: RecordSet, old: RecordSetItem) -> bool:
    """Return True if a RecordSet and a ledger item are different members of the same routing group."""
    spec = new.spec
    return spec.type is old.type and bool(old.set_identifier) and spec.set_identifier not in (None, old.set_identifier)


def _is_recreated(facts: ClaimFacts) -> bool:
    """Return whether a claim was deleted and created again while the old item is still being deleted."""
    live = any(placed.item is not None and not placed.item.is_leaving for placed in facts.placed)
    return not facts.claim.metadata.deleting and bool(facts.placed) and not live
