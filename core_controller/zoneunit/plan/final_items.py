"""Finds the items after whose write nothing is left to decide until the provider answers.

Any other change of a ledger object causes a new decision about its names. In a bulk, that would be every third one.
"""

from collections.abc import Iterable, Iterator

from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision
from core_controller.zoneunit.plan.ownership.items import desired_item
from core_controller.zoneunit.plan.placement import ItemPlacement
from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns.visibility import Visibility

_NO_NEIGHBOURS = Visibility()


def final_items(decided: Iterable[tuple[NameGroup, ClaimDecision]], placement: ItemPlacement) -> Iterator[ObjectKey]:
    """Yield the RecordSets that are alone at their DNS name, and that this pass writes to the ledger as requested."""
    for group, decision in decided:
        facts, place = decision.facts, decision.place
        item = placement.planned(place.ref, facts.claim.key) if place is not None else None
        if item is not None and _is_alone(group, facts) and _is_new_or_edited(facts) and _is_as_asked(item, facts):
            yield item.key


def _is_as_asked(item: RecordSetItem, facts: ClaimFacts) -> bool:
    wanted = desired_item(facts)
    return item == (wanted.model_copy(update={"quotas": item.quotas}) if item.quotas else wanted)


def _is_alone(group: NameGroup, facts: ClaimFacts) -> bool:
    has_neighbours = facts.child is not None or facts.visibility != _NO_NEIGHBOURS
    return len(group.claims) == 1 and len(group.items) <= 1 and group.items == facts.placed and not has_neighbours


def _is_new_or_edited(facts: ClaimFacts) -> bool:
    """Return True if a claim is new or edited, and has no item in a special state such as leaving or restored."""
    if facts.claim.metadata.deleting:
        return False
    generation = facts.claim.metadata.generation
    for place in facts.placed:
        item = place.item
        if item is None or place.foreign:
            return False
        if not item.is_allowed or item.is_leaving or item.returned or item.restored:
            return False
        if place.generation >= generation:
            return False
        if place.status is not None and (place.status.observed_generation or 0) >= generation:
            return False
    return True
