"""Looks at aliases again when our own calls have deleted or created their targets."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine._zone.memory.zone import ZoneMemory
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.plan.sending.written import Call, set_changes
from libdnsapi.engine.adapter import Dialect


def follow_targets(
    calls: Sequence[Call], items: Mapping[ObjectKey, Item], memory: ZoneMemory, dialect: Dialect
) -> None:
    """Schedule a read of aliases whose targets we deleted, and a retry of refused aliases whose targets we created."""
    changes = [(each, call) for call in calls for group in call.batch for each in set_changes(group)]
    deleted = {each.key.name for each, _ in changes if each.new is None}
    memory.content.names_in_doubt(item.name for item in aliases_to(deleted, items.values(), dialect))
    created = {each.key.name for each, call in changes if each.old is None and call.confirmed}
    rejections = memory.attempts.rejections()
    waiting = [items[key] for key, each in rejections.items() if each.retry_at is not None and key in items]
    for item in aliases_to(created, waiting, dialect):
        memory.attempts.item_refused(item.key, replace(rejections[item.key], retry_at=calls[0].time))


def aliases_to(names: Collection[str], items: Iterable[Item], dialect: Dialect) -> Iterator[Item]:
    """Yield the items that refer to one of these names."""
    for item in items if names else ():
        desired = item.desired
        if desired is not None and not desired.values and any(name in names for name in dialect.targets(desired)):
            yield item
