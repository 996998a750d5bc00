"""Checks each stored change of a ledger item against the table of its life cycle."""

from collections import Counter
from collections.abc import Callable, Iterator

from libdnsapi.api.dns.bodies import CONTENT_FIELDS
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.ledger.lifecycle import TRANSITIONS, ItemState, delay_in, state_of
from tests.simulation.judge.objects import Document

PROMISE = "An item follows its life cycle"
REACHED = Counter[tuple[ItemState | None, ItemState | None]]()
"""How often the stories have made each transition."""
_CONTENT = [field for field in CONTENT_FIELDS if field != "adoption"]


def check_ledger(broken: Callable[[str, str], None], old: Document | None, new: Document) -> None:
    """Judge one write of a ledger object. One that is created with a status is from a backup."""
    if (old is None and "status" in new) or (old and old["spec"] == new["spec"]):
        return
    before, after = _items(old) if old else {}, _items(new)
    for key in before | after:
        if before.get(key) != after.get(key):
            for fault in faults(before.get(key), after.get(key)):
                broken(PROMISE, f"the item of {key} {fault}")


def faults(old: Document | None, new: Document | None) -> Iterator[str]:
    old_item = RecordSetItem.model_validate(old) if old else None
    new_item = RecordSetItem.model_validate(new) if new else None
    source, target = old_item and state_of(old_item), new_item and state_of(new_item)
    if source != target:
        REACHED[source, target] += 1
        if (source, target) not in TRANSITIONS:
            yield f"went from {source} to {target}"
    if new and target not in {ItemState.ACTIVE, ItemState.DELETING} and new.get("allowed") is not False:
        yield f"is {target}, but may be written"
    if old and new and target not in {ItemState.ACTIVE, ItemState.RESTORED}:
        if any(old.get(field) != new.get(field) for field in _CONTENT):
            yield f"is {target}, but got other content"
        if (first := delay_in(old_item)) and (second := delay_in(new_item)) and second.due_at < first.due_at:
            yield "is due earlier than before"


def _items(ledger: Document) -> dict[str, Document]:
    return {f"{one['recordSetNamespace']}/{one['recordSetName']}": one for one in ledger["spec"].get("recordSets", ())}
