"""Rules for the items of a ZoneUnit or ZoneUnitSlice: keys, names and fields that never change."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, islice
from typing import Protocol

from libdnsapi.api.dns.zoneunit import RecordSetItem, RecordSetItemStatus
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.reasons import RECORD_SET_REASONS
from libdnsapi.contract.specs.references import name_problem, namespace_problem
from libdnsapi.contract.targets import Target
from libdnsapi.contract.versions import Contract
from libdnsapi.dns.names import record_name_problem
from libdnsapi.dns.problems import Problem
from libdnsapi.ledger.documents import claim_key, entries
from webhook.documents import text_at
from webhook.validators import statuses

_IDENTITY = ("name", "type", "setIdentifier")
MAX_PROBLEMS = 200
"""The maximum number of problems that are searched for in one ledger. Thousands of items may have the same problem."""


class KeyedItem(Protocol):
    """Anything with the key of a RecordSet."""

    @property
    def key(self) -> ObjectKey:
        """The RecordSet's namespace and name."""
        ...


def enough(*found: Iterable[Problem]) -> tuple[Problem, ...]:
    """Return at most MAX_PROBLEMS problems and stop the search there."""
    return tuple(islice(chain(*found), MAX_PROBLEMS))


def item_problems(items: Sequence[RecordSetItem], old: JsonObject) -> Iterator[Problem]:
    """Yield the problems of spec.recordSets. `old` is the stored object, empty for a new one."""
    yield from key_problems("spec", items)
    before = {claim_key(item): tuple(text_at(item, field) for field in _IDENTITY) for item in entries(old, "spec")}
    for position, item in enumerate(items):
        path = f"spec.recordSets[{position}]"
        yield from _name_problems(path, item)
        name, type_, identifier = before.get(item.key, (item.name, item.type.value, item.set_identifier or ""))
        if (name, type_) != (item.name, item.type.value):
            text = f"item {item.key} must keep its name and type ({name} {type_}); a new claim needs a new item"
            yield Problem(path, text)
        if identifier != (item.set_identifier or ""):
            yield Problem(f"{path}.setIdentifier", f"is immutable; item {item.key} has {identifier or 'none'}")


def key_problems(path: str, items: Iterable[KeyedItem]) -> Iterator[Problem]:
    """Yield a problem for each repeated key in `<path>.recordSets`."""
    seen: set[ObjectKey] = set()
    for position, item in enumerate(items):
        if item.key in seen:
            yield Problem(f"{path}.recordSets[{position}]", f"item {item.key} stands twice")
        seen.add(item.key)


def item_status_problems(
    items: Sequence[RecordSetItemStatus], contract: Contract | None, declared: str
) -> Iterator[Problem]:
    """Yield the problems of status.recordSets. The rules are those for the status of a RecordSet."""
    yield from key_problems("status", items)
    adds = statuses.additional_reasons(contract, Target.RECORD_SET, declared)
    for position, item in enumerate(items):
        path = f"status.recordSets[{position}]"
        yield from statuses.condition_problems(path, item.conditions, RECORD_SET_REASONS, None, adds)
        yield from statuses.data_problems(path, item.provider, Target.RECORD_SET, contract)


def _name_problems(path: str, item: RecordSetItem) -> Iterator[Problem]:
    checks = {
        "name": record_name_problem(item.name, item.type),
        "recordSetNamespace": namespace_problem(item.record_set_namespace),
        "recordSetName": name_problem(item.moved_from or item.record_set_name),
    }
    for field, wrong in checks.items():
        if wrong:
            yield Problem(f"{path}.{field}", wrong)
