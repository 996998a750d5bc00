"""Says when the deletion of an item may be requested for its successors.

The provider's controller must not see the request without them. So a successor is ready if its item is stored already,
or enters with the same write. `replacedBy` makes that controller wait for one item of another ledger object.
"""

from collections.abc import Iterable, Sequence

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision
from core_controller.zoneunit.plan.ownership.items import is_served, live_place
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.plan.ownership.returns import AWAITS_PROVIDER
from core_controller.zoneunit.snapshot import ClaimFacts
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.previews import is_preview


def enters_with(name: NameState, new: ClaimFacts, place: PlacedItem) -> bool:
    """Return True if this pass puts a new claim into the ledger object of an item."""
    entry = name.entering.get(new.claim.key)
    return entry is not None and entry.place is not None and entry.place.ref == place.ref


def is_entering(name: NameState, namespace: str, place: PlacedItem) -> bool:
    """Return True if a claim of this namespace is about to enter the ledger, but not with the write of an item.

    That is so while it gets its finalizer, while it goes into another ledger object, or while an earlier item of its
    key is still being deleted.
    """
    for new in name.group.claims:
        if new.claim.key.namespace != namespace or not _is_recreated(new):
            continue
        decision = name.entering.get(new.claim.key)
        if decision is not None and decision.owner is not None:
            continue  # it has lost its name to another, and must not hold up the other deletions there
        return True

    for key, decision in name.entering.items():
        if key.namespace != namespace:
            continue
        if key in name.snapshot.unwritable:
            continue  # the API server refuses its finalizer or item, and may do so for ever
        if decision.awaits_finalizer:
            return True
        if decision.place is not None and decision.place.ref != place.ref:
            return True
    return False


def awaits_key(name: NameState, new: ClaimFacts) -> bool:
    """Return True if a successor enters the ledger as soon as the item of an earlier namesake has moved away."""
    decision = name.entering.get(new.claim.key)
    has_lost_name = decision is not None and decision.owner is not None
    return _lacks_key(new) and not has_lost_name


def may_be_missed(successors: Iterable[PlacedItem], place: PlacedItem) -> bool:
    """Return True if successors are in several other ledger objects, and the provider has not reported on all."""
    distant = [successor for successor in successors if successor.item is not None and successor.ref != place.ref]
    return len({successor.ref for successor in distant}) > 1 and not all(successor.is_reported for successor in distant)


def distant_successor(successors: Iterable[ClaimFacts], place: PlacedItem) -> str | None:
    """Return the name of the first successor whose item is in another ledger object."""
    for new in successors:
        if any(other.item is not None and other.ref != place.ref for other in new.placed):
            return new.claim.key.name
    return None


def ready_successor(name: NameState, place: PlacedItem, successors: Sequence[ClaimFacts]) -> ObjectKey | None:
    """Return the successor to name in the request, or None if the request must wait."""
    ready: dict[ObjectKey, PlacedItem] = {}
    for new in successors:
        key = new.claim.key
        stored = live_place(new)
        if stored is not None and is_served(name.placement.planned(stored.ref, key) or stored.item):
            ready[key] = stored  # it is in the ledger, and this pass does not suspend it
        elif is_served(name.placement.planned(place.ref, key)):
            ready[key] = place  # it enters with the same write as the request
        elif _is_needed_member(name.decisions[key]) or _is_on_its_way(name, name.decisions[key], place):
            return None

    # The request can name only one successor. So the provider must have seen the others, or get them with it.
    if may_be_missed(ready.values(), place):
        return None
    distant = [key for key, new_place in ready.items() if new_place.ref != place.ref]
    return min(distant or ready, default=None)


def refused_successor(name: NameState, successors: Sequence[ClaimFacts]) -> ObjectKey | None:
    """Return a successor to wait for if core refuses all of them, or a member that the others need."""
    keys = [new.claim.key for new in successors if core_refuses(name, new)]
    needed = keys if len(keys) == len(successors) else [key for key in keys if _is_needed_member(name.decisions[key])]
    return min(needed, default=None)


def core_refuses(name: NameState, new: ClaimFacts) -> bool:
    """Return True if core refuses a claim that has no item to publish. The provider would not wait for it."""
    decision = name.decisions[new.claim.key]
    if decision.verdict is None or decision.verdict.is_true:
        return False
    if decision.place is None or (item := decision.place.item) is None:
        return new.claim.key in name.entering
    return is_preview(item.adoption) or not item.is_allowed


def _is_needed_member(decision: ClaimDecision) -> bool:
    """Return True for a member that has not lost its place to another. Without it, the others would get its traffic."""
    return bool(decision.facts.claim.spec.set_identifier) and decision.owner is None


def _is_on_its_way(name: NameState, decision: ClaimDecision, old: PlacedItem) -> bool:
    """Return True if a successor lacks only its key, its finalizer or a write, and the old record can still wait."""
    if old.item is not None and old.item.is_leaving:
        return False

    # The request could be stored first. An AAAA would then replace a CNAME, and IPv4 clients would get no answer.
    if decision.place is not None and is_served(name.placement.planned(decision.place.ref, decision.facts.claim.key)):
        return True

    awaits_namesake = decision.verdict == AWAITS_PROVIDER  # the deletion of its own earlier record may be under way
    return _lacks_key(decision.facts) or awaits_namesake or decision.awaits_finalizer


def _lacks_key(facts: ClaimFacts) -> bool:
    """Return True if the item of an earlier namesake, which had another record set, still has a claim's key."""
    return bool(facts.placed) and not facts.own_places


def _is_recreated(facts: ClaimFacts) -> bool:
    """Return whether a claim was deleted and created again while the old item is still being deleted."""
    live = any(placed.item is not None and not placed.item.is_leaving for placed in facts.placed)
    return not facts.claim.metadata.deleting and bool(facts.placed) and not live
