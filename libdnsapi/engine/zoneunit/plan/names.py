"""Keeps the names that earlier releases offered in this module importable."""

from collections.abc import Iterable, Sequence

from libdnsapi.engine._zone.model.changes import Affected, ChangeGroup
from libdnsapi.engine._zone.model.items import ConditionValue, Item, Mark
from libdnsapi.engine._zone.model.outcomes import RecordOutcome
from libdnsapi.engine._zone.model.record_sets import Seen, blocked_by, clash, in_place_of, picked, same_set, without
from libdnsapi.engine._zone.plan.evidence import ownership, record_ids
from libdnsapi.engine._zone.plan.names import pending, settled
from libdnsapi.engine._zone.plan.names.draft import NameDraft as Draft
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zoneunit.plan._context import NameContext, context_for, state_for, states_for
from libdnsapi.engine.zoneunit.plan.outcomes import outcome

__all__ = [
    "MOST_RECORDS",
    "Affected",
    "ChangeGroup",
    "NameContext",
    "NameDraft",
    "Seen",
    "as_shown",
    "blocked_by",
    "busy",
    "clash",
    "decide_busy",
    "in_place_of",
    "is_as_desired",
    "is_settled",
    "ours_within",
    "own_mark",
    "owns",
    "picked",
    "programmed_outcome",
    "same_set",
    "simple",
    "without",
]


MOST_RECORDS = 10
"""Not used any more: our own records are found in record sets of any size."""


def simple(record_sets: Iterable[RecordSet]) -> RecordSet | None:
    """Return the record set without a routing policy, unless it can never be ours."""
    return next((r for r in record_sets if not r.key.set_identifier and not r.foreign), None)


class NameDraft(Draft):
    """The decisions about one name while they are being made."""

    def say(self, item: Item, fact: ConditionValue | None, mark: Mark | None = None) -> None:
        """Store the result for an item. Without `mark`, the item loses its mark."""
        self.outcomes[item.key] = outcome(item, fact, mark=mark)


def as_shown(item: Item, observed: RecordSet, context: NameContext) -> tuple[int, ...]:
    """Return the positions of the records whose ids are in the item's status."""
    return record_ids.in_status(state_for(item, observed, context), observed)


def ours_within(item: Item, observed: RecordSet, context: NameContext) -> tuple[int, ...]:
    """Return the positions of the records that a stored change of the item writes, or deletes without an answer."""
    return record_ids.in_writes(state_for(item, observed, context), observed)


def owns(item: Item, observed: RecordSet | None, context: NameContext) -> bool:
    """Return True if the record set belongs to the item, apart from records that somebody else has added to it."""
    return ownership.owns(state_for(item, observed, context))


def own_mark(item: Item, context: NameContext, observed: RecordSet | None = None) -> Mark:
    """Return the ownership mark that the item gets in this zone when `observed` is its record set."""
    return state_for(item, observed, context).mark_for(context.dialect.digest(observed) if observed else "")


def is_as_desired(item: Item, observed: RecordSet, context: NameContext) -> bool:
    """Return True if a record set is what the item asks for, or what the provider made of that request."""
    return state_for(item, observed, context).is_as_desired


def programmed_outcome(item: Item, observed: RecordSet, context: NameContext) -> RecordOutcome:
    """Return the result for an item whose record set is `observed` and needs no change."""
    return state_for(item, observed, context).programmed(observed)


def is_settled(items: Sequence[Item], seen: Seen, context: NameContext) -> bool:
    """Return True if the name needs no decision."""
    return bool(seen) and settled.is_settled(states_for(items, seen, context), context_for(items, context))


def busy(items: Sequence[Item], seen: Seen, context: NameContext) -> Sequence[Item]:
    """Return the items of a name that get no decision now, because a change of their type is pending."""
    return [each.item for each in pending.busy(states_for(items, seen, context), context_for(items, context))]


def decide_busy(items: Sequence[Item], draft: NameDraft, context: NameContext) -> None:
    """Set the status of waiting items."""
    pending.decide_busy(states_for(items, draft.seen, context), draft, context_for(items, context))
