"""Searches the ledger items that need attention, once for each version of a ledger object. Pure.

Thousands of previews or delayed deletions can wait while a bulk takes hundreds of rounds. If each round looked at all
of them, the work would grow with the square of their number.

Results are stored by function. So pass a function of a module, never a lambda, and let it depend only on the items.
"""

from collections.abc import Callable, Collection, Hashable, Iterable, Iterator, Mapping
from collections.abc import Set as AbstractSet
from itertools import chain
from typing import cast

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.zone.model.items import Item, LedgerObject

Items = Mapping[ObjectKey, Item]
ItemTest = Callable[[Item], bool]


class UnsettledItems(dict[ObjectKey, Item]):
    """The items that need attention, with their ledger objects. No item may be in two of these."""

    def __init__(self, objects: Iterable[LedgerObject]) -> None:
        """Collect the items in the order of their objects."""
        self.objects = [ledger_object for ledger_object in objects if ledger_object.unsettled_keys]
        for ledger_object in self.objects:
            self.update(ledger_object.unsettled_by_key)


def summaries[T](unsettled_items: Items, summarise: Callable[[Collection[Item]], T]) -> list[T]:
    """Split the items into parts, and return a summary of each. The caller must not change it."""
    return _once(unsettled_items, summarise, summarise)


def split[T](
    unsettled_items: Items, changed: AbstractSet[ObjectKey], summarise: Callable[[Collection[Item]], T]
) -> tuple[dict[ObjectKey, Item], list[T]]:
    """Return the items of the ledger objects that have a `changed` one, and a summary of each other object."""
    if not isinstance(unsettled_items, UnsettledItems):
        return dict(unsettled_items), []
    near_changes: dict[ObjectKey, Item] = {}
    others = []
    for ledger_object in unsettled_items.objects:
        if changed and not ledger_object.unsettled_by_key.keys().isdisjoint(changed):
            near_changes.update(ledger_object.unsettled_by_key)
        else:
            others.append(ledger_object)
    return near_changes, _find_in_each(others, summarise, summarise)


def matching(unsettled_items: Items, test: ItemTest) -> Iterator[Item]:
    """Yield the items that pass a test, in their order."""
    return chain.from_iterable(_once(unsettled_items, test, lambda items: tuple(filter(test, items))))


def short_hashes(unsettled_items: Items, test: ItemTest) -> dict[ObjectKey, str]:
    """Return the short hashes of the items that pass a test."""
    found: dict[ObjectKey, str] = {}
    for part in _once(
        unsettled_items, (test, str), lambda items: {item.key: item.short_hash for item in items if test(item)}
    ):
        found.update(part)
    return found


def _once[T](unsettled_items: Items, key: Hashable, compute: Callable[[Collection[Item]], T]) -> list[T]:
    if not isinstance(unsettled_items, UnsettledItems):
        return [compute(unsettled_items.values())]
    return _find_in_each(unsettled_items.objects, key, compute)


def _find_in_each[T](objects: list[LedgerObject], key: Hashable, compute: Callable[[Collection[Item]], T]) -> list[T]:
    for ledger_object in objects:
        if key not in ledger_object.findings:
            ledger_object.findings[key] = compute(ledger_object.unsettled_by_key.values())
    return cast("list[T]", [ledger_object.findings[key] for ledger_object in objects])


def is_leaving(item: Item) -> bool:
    """Return True if core asks for the item's deletion."""
    return item.leaving


def is_restored(item: Item) -> bool:
    """Return True if the item comes from a backup."""
    return item.restored is not None


def is_served(item: Item) -> bool:
    """Return True if the item asks for a record now."""
    return item.allowed and not item.leaving and not item.preview
