"""Compares two specs. Values are compared by meaning: their order, case and final dots do not matter."""

import json
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass

from pydantic import ValidationError

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.zone_rules import describe_records, describe_rule
from kubectl_dns.shared.plans.changes import PlannedAction, values_of
from libdnsapi.api.dns.zone import AllowedRecords, AllowedRecordSetsRule
from libdnsapi.contract.content import read_value
from libdnsapi.dns.rdata import body_field


@dataclass(frozen=True, slots=True)
class ValueDifference:
    """The values that only one of two RecordSets has, and how many both have."""

    removed: tuple[str, ...]
    added: tuple[str, ...]
    unchanged: int


@dataclass(frozen=True, slots=True)
class _Words:
    """A field's value, as people would say it."""

    text: str


def action(before: Document | None, after: Document) -> PlannedAction:
    """Return what a valid manifest does to an object's spec."""
    if before is None:
        return PlannedAction.CREATE
    if before == after:
        return PlannedAction.NONE
    differing = values(before, after)
    if differing.added or differing.removed or any(fields(before, after)):
        return PlannedAction.CHANGE
    return PlannedAction.NONE


def values(before: Document, after: Document) -> ValueDifference:
    """Compare the values of two RecordSets."""
    old = _index_by_meaning(before)
    new = _index_by_meaning(after)
    return ValueDifference(
        removed=tuple(text for meaning, text in old.items() if meaning not in new),
        added=tuple(text for meaning, text in new.items() if meaning not in old),
        unchanged=len(old.keys() & new.keys()),
    )


def fields(before: Document, after: Document) -> Iterator[tuple[str, object, object]]:
    """Yield path, old value and new value of each field that differs, except for a RecordSet's values."""
    bodies = {body_field(spec["type"]) for spec in (before, after) if isinstance(spec.get("type"), str)}
    old = {name: value for name, value in before.items() if name not in bodies}
    new = {name: value for name, value in after.items() if name not in bodies}
    return _list_differing("", old, new)


def shown(value: object) -> str:
    """Return a field's value in one line."""
    if isinstance(value, _Words):
        return value.text
    return "unset" if value is None else json.dumps(value, ensure_ascii=False)


def _list_differing(path: str, old: object, new: object) -> Iterator[tuple[str, object, object]]:
    if old == new:
        return
    if path in {"protection", "dnssec"} and None in (old, new):  # it counts even if it is empty
        yield path, old, new
    elif isinstance(old, dict | None) and isinstance(new, dict | None):
        before = old or {}
        after = new or {}
        for name in before | after:
            yield from _list_differing(f"{path}.{name}" if path else name, before.get(name), after.get(name))
    elif path.endswith(".name.except"):
        yield from _list_differing_entries(path, old, new)
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for number, pair in enumerate(zip(old, new, strict=True)):
            yield from _list_differing(f"{path}[{number}]", *pair)
    elif _has_objects(old) or _has_objects(new):
        yield from _list_differing_entries(path, old, new)
    else:
        yield path, old, new


def _has_objects(value: object) -> bool:
    return isinstance(value, list) and any(isinstance(entry, dict) for entry in value)


def _list_differing_entries(path: str, old: object, new: object) -> Iterator[tuple[str, object, object]]:
    """Yield the entries that a list has lost or gained, such as a Zone's rules. The others would only hide them."""
    if not (isinstance(old, list | None) and isinstance(new, list | None)):
        yield path, old, new
        return
    before = old or []
    added = dict(enumerate(new or []))
    for number, entry in enumerate(before):
        twin = next((position for position, other in added.items() if other == entry), None)
        if twin is None:
            yield f"{path}[{number}]", _put_into_words(path, entry), None
        else:
            del added[twin]
    for number, entry in added.items():
        yield f"{path}[{number}]", None, _put_into_words(path, entry)


def _put_into_words(path: str, entry: object) -> object:
    """Return a Zone's rule, or a part of one, in words. Other entries and invalid ones stay as they are."""
    with suppress(ValidationError):
        if path == "allowedRecordSets":
            return _Words(describe_rule(AllowedRecordSetsRule.model_validate(entry)))
        if path.startswith("allowedRecordSets") and path.endswith(".records"):
            return _Words(describe_records(AllowedRecords.model_validate(entry)))
    return entry


def _index_by_meaning(spec: Document) -> dict[object, str]:
    """Return the shown values by their type and meaning."""
    type_ = str(spec.get("type"))
    return {(type_, read_value(type_, text)): text for text in values_of(spec)}
