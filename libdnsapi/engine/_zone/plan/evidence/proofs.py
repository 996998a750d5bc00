"""Moves the proof of ownership from finished changes into the items' status, before these changes are dropped. Pure."""

from collections.abc import Iterable
from dataclasses import replace

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine._zone.model.items import Item, Mark
from libdnsapi.engine._zone.model.outcomes import RecordOutcome, is_final, is_same_mark, outcome
from libdnsapi.engine._zone.model.work import ZoneWork
from libdnsapi.engine._zone.plan.evidence.context import NameContext, own_mark
from libdnsapi.engine._zone.plan.evidence.ownership import own_part, owns


def in_strangers_set(items: Iterable[Item], context: NameContext) -> set[ObjectKey]:
    """Return the items whose records are in somebody else's record set. Only their changes prove these."""
    found = ((item, context.observed(item)) for item in items if _has_finished_changes(item, context))
    return {
        item.key
        for item, observed in found
        if observed is not None and observed.handles and own_part(item, observed, context)
        if not owns(item, observed, context)
    }


def store_proofs(items: Iterable[Item], context: NameContext, work: ZoneWork) -> None:
    """Give each item with finished changes the mark and the ids that follow from them, whatever its result says."""
    for item in items:
        result = work.items.get(item.key) or outcome(item, None, mark=item.facts.mark, rejected=item.facts.rejected)
        if _has_finished_changes(item, context) and not is_final(result):
            proven = _with_proof(item, result, context)
            if not is_same_mark(proven.mark, item.facts.mark) or proven.data not in (None, item.facts.data):
                work.items[item.key] = replace(proven, minor=False)


def _has_finished_changes(item: Item, context: NameContext) -> bool:
    return (item.key in context.intents or item.key in context.deleted) and item.key not in context.in_flight


def _with_proof(item: Item, result: RecordOutcome, context: NameContext) -> RecordOutcome:
    observed = context.observed(item)
    if not owns(item, observed, context):
        if context.is_shared and context.left.get(item.key):
            return replace(result, mark=_as_written(item, context))
        return replace(result, mark=None) if item.key in context.deleted else result
    own = observed and own_part(item, observed, context)
    mark = own_mark(item, context, own) if own or not context.is_shared else _as_written(item, context)
    return replace(result, mark=mark, data=context.dialect.record_set_data(own) if own else None)


def _as_written(item: Item, context: NameContext) -> Mark:
    """Return the mark for the content that the item wrote last, when a shared zone now has other content."""
    known = item.facts.mark.digest if item.facts.mark is not None else ""
    return replace(own_mark(item, context), digest=context.left.get(item.key) or known)
