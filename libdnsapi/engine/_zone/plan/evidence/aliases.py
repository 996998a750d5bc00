"""Aliases depend on their targets. A provider may empty or refuse one whose target is missing. Pure."""

from collections.abc import Collection, Iterable, Iterator

from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.plan.evidence import fingerprints
from libdnsapi.engine._zone.plan.evidence.context import NameContext
from libdnsapi.engine.adapter import Dialect, RecordSet


def is_empty(record_set: RecordSet) -> bool:
    """Return True if a record set occupies its name and type, but has neither values nor a target."""
    return not record_set.values and record_set.extra is None


def is_emptied_in_deletion(item: Item, observed: RecordSet, context: NameContext) -> bool:
    """Return True if the item's alias was emptied while its deletion had no answer. Its target often goes with it."""
    is_alias = item.desired is not None and not item.desired.values
    return is_alias and is_empty(observed) and fingerprints.replaced(item.digest) in context.deleted.get(item.key, ())


def aliases_to(names: Collection[str], items: Iterable[Item], dialect: Dialect) -> Iterator[Item]:
    """Yield the items that refer to one of these names."""
    for item in items if names else ():
        desired = item.desired
        if desired is not None and not desired.values and any(name in names for name in dialect.targets(desired)):
            yield item
