"""Finds the names that need no decision. This is fast, because most names need none. Pure."""

from collections.abc import Sequence

from libdnsapi.engine.zone.model import outcomes
from libdnsapi.engine.zone.model.record_sets import in_place_of
from libdnsapi.engine.zone.model.ttls import adjusted
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.engine.zone.plan.names.delays import is_reported


def is_settled(states: Sequence[RecordState], context: ZoneContext) -> bool:
    """Return True if all items of a name wait for their deletion, or are programmed as the provider shows."""
    if len(states) > 1 and len({state.item.set_key for state in states}) < len(states):
        return False
    return all(is_reported(state) if state.item.waiting else _is_settled(state, context) for state in states)


def _is_settled(state: RecordState, context: ZoneContext) -> bool:
    item = state.item
    observed = state.observed
    mark = item.facts.mark
    if observed is None or mark is None or state.leaves:
        return False
    # The last read says nothing certain while a write is open, or the name must be read again.
    if state.evidence.open or item.name in context.stale_names:
        return False
    if not (item.allowed and outcomes.says_programmed(item) and state.has_mark and state.is_as_desired):
        return False
    # In a shared zone, a mark proves only the content that it names.
    if state.is_shared and mark.digest != item.digest:
        return False
    is_alone = len(state.seen) == 1 or len(in_place_of(item, context.list_near(item))) == 1
    has_ttl = mark.ttl == adjusted(item, observed, state.dialect)
    return is_alone and has_ttl and state.dialect.record_set_data(observed) in (None, item.facts.data)
