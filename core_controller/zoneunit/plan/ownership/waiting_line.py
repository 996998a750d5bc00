"""Tells the RecordSets that wait for a deleted record who is next. It changes messages, and never who gets a name."""

from dataclasses import replace

from core_controller.zoneunit.plan.ownership.conflicts import ItemOwner
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision
from core_controller.zoneunit.plan.ownership.entry_rules import entry_conflict
from core_controller.zoneunit.plan.ownership.items import desired_item
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.plan.ownership.successors import own_successors
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.previews import is_preview
from libdnsapi.api.verdicts import refused


def tell_who_is_next(name: NameState) -> None:
    """Take the promise of the name from each RecordSet that another one will keep out once the deleted records go."""
    leaving = {owner.key: owner for owner in name.owners if owner.leaving}
    staying = {owner.key: owner for owner in name.owners if not owner.leaving}
    next_owners: list[ItemOwner] = []
    first_successors: dict[ObjectKey, ObjectKey | None] = {}

    for key, decision in name.entering.items():  # the oldest first
        if decision.owner not in leaving or not _competes(decision):
            continue
        item = desired_item(decision.facts)
        lost = entry_conflict(name.snapshot, item, [*staying.values(), *next_owners])
        ahead = lost.owner if lost else _find_own_successor(name, leaving[decision.owner], key, first_successors)
        if ahead is None:
            next_owners.append(ItemOwner(item))
            continue

        if lost is not None and ahead in staying:
            message = lost.verdict.message
        else:
            message = (
                f"The record of the deleted RecordSet {decision.owner} goes to RecordSet {ahead}, which waits before "
                "this one. Use another name, or ask the Zone's owner for this one."
            )
        verdict = refused(Reason.RECORD_SET_CONFLICT, message)
        name.entering[key] = name.decisions[key] = replace(decision, verdict=verdict, is_behind=True)


def _competes(decision: ClaimDecision) -> bool:
    """Return True if only a conflict keeps a RecordSet out. A preview takes no name."""
    if decision.verdict is None or is_preview(decision.facts.claim.spec.adoption):
        return False
    return decision.verdict.reason == Reason.RECORD_SET_CONFLICT


def _find_own_successor(
    name: NameState, old: ItemOwner, waiting: ObjectKey, known: dict[ObjectKey, ObjectKey | None]
) -> ObjectKey | None:
    """Return a successor in a waiting record's own namespace. It comes first, even while it is refused.

    `known` keeps the result for each record, because all who wait for it ask.
    """
    if not old.item.is_delayed or old.key.namespace == waiting.namespace:
        return None
    if old.key not in known:
        successors = own_successors(name, old.item)
        known[old.key] = successors[0].claim.key if successors else None
    return known[old.key]
