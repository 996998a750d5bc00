"""Finds the names that need no decision. Pure."""

from collections.abc import Sequence

from libdnsapi.engine._zone.model import outcomes
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.model.record_sets import Seen, in_place_of
from libdnsapi.engine._zone.model.ttls import adjusted
from libdnsapi.engine._zone.plan.evidence.context import NameContext, is_as_desired


def is_settled(items: Sequence[Item], seen: Seen, context: NameContext) -> bool:
    """Return True if the name needs no decision: all items are programmed, and the provider shows the same.

    This check is fast, because most names pass it.
    """
    if not seen or (len(items) > 1 and len({item.set_key for item in items}) < len(items)):
        return False
    return all(_is_settled(item, seen, context) for item in items)


def _is_settled(item: Item, seen: Seen, context: NameContext) -> bool:
    desired = item.desired
    if desired is None or item.leaving or not item.allowed or not outcomes.says_programmed(item):
        return False
    if item.key in context.in_flight or item.key in context.leaving or item.name in context.doubtful:
        return False
    mark = item.facts.mark
    if mark is None or mark.zone_id != context.zone_id or mark.record_name != item.name:
        return False
    if context.is_shared and mark.digest != item.digest:
        return False
    record_sets = seen if len(seen) == 1 else in_place_of(item, seen)
    is_there = mark.set_key == item.set_key and len(record_sets) == 1 and record_sets[0].key == desired.key
    if not is_there or not is_as_desired(item, record_sets[0], context):
        return False
    has_ttl = mark.ttl == adjusted(item, record_sets[0], context.dialect)
    return has_ttl and context.dialect.record_set_data(record_sets[0]) in (None, item.facts.data)
