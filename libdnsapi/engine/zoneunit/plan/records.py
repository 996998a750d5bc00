"""Keeps the names that earlier releases offered in this module importable."""

from collections.abc import Mapping, Sequence

from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.plan.names import records
from libdnsapi.engine._zone.plan.names.records import RecordPlan
from libdnsapi.engine.zoneunit.plan._context import NameContext, context_for, states_for
from libdnsapi.engine.zoneunit.plan.names import NameDraft

__all__ = ["RecordPlan", "decide_name", "decide_records"]


def decide_records(items: Mapping[str, Sequence[Item]], context: NameContext) -> RecordPlan:
    """Decide about these items. `items` contains all items of each owner name."""
    return records.decide_records(items, context_for((item for each in items.values() for item in each), context))


def decide_name(items: Sequence[Item], draft: NameDraft, context: NameContext) -> NameDraft:
    """Decide about the items of one name."""
    records.decide_name(states_for(items, draft.seen, context), draft, context_for(items, context))
    return draft
