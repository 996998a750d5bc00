"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.model.descriptions import SHOWN, shown
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.plan.names.groups import refuse_blocked
from libdnsapi.engine._zone.plan.names.refusals import invalid_adoption, rejected, repeated, routed_message, unwritable
from libdnsapi.engine._zone.plan.names.sizes import refuse_oversized
from libdnsapi.engine.adapter import Dialect, RecordSet
from libdnsapi.engine.zoneunit.plan._context import NameContext, state_for
from libdnsapi.engine.zoneunit.plan.names import NameDraft

__all__ = [
    "SHOWN",
    "comes_again",
    "is_rejected",
    "is_repeated",
    "leaves",
    "refuse_blocked",
    "refuse_content",
    "refuse_oversized",
    "routed_message",
    "shown",
]


def leaves(item: Item, context: NameContext) -> bool:
    """Return True if the item's record set is to be deleted, alone or with its zone."""
    return state_for(item, None, context).leaves


def comes_again(item: Item, context: NameContext) -> bool:
    """Return True if the provider accepted this same change before but does not show it."""
    return state_for(item, None, context).was_accepted_before


def refuse_content(item: Item, draft: NameDraft, dialect: Dialect) -> None:
    """Report why the provider cannot store this content, or why the adoption is invalid."""
    if item.invalid_adoption:
        draft.outcomes[item.key] = invalid_adoption(item)
    else:
        draft.report(item, unwritable(item, dialect))


def is_rejected(item: Item, draft: NameDraft, context: NameContext) -> bool:
    """Return True if the provider refused this content and it must not be sent now. The item's status then says so."""
    if refusal := rejected(state_for(item, None, context), context.now):
        draft.report(item, refusal)
    return refusal is not None


def is_repeated(item: Item, observed: RecordSet | None, draft: NameDraft, context: NameContext) -> bool:
    """Return True if this change was accepted several times and must not be sent yet. The status then says so."""
    if refusal := repeated(state_for(item, observed, context), context.now):
        draft.report(item, refusal)
    return refusal is not None
