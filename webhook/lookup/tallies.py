"""Counters that follow the changes of a cache, so that a review does not read the whole cache."""

from collections.abc import Hashable, Iterable
from functools import lru_cache
from itertools import chain

from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.references import ProviderRef
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import RECORDSET_FINALIZER, is_wildcard_copy
from libdnsapi.api.status.previews import is_preview
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.contract.record_sets import child_problem
from libdnsapi.dns.name_order import NameOrder
from webhook.validators.snapshot import KnownRecordSet, Usage

SHARED = 4096
"""How many Zone keys and Provider versions are cached, so that equal ones share one object.

If there are more, the least used ones are no longer shared.
"""


class Tally[V: Hashable]:
    """Stores which objects have which value. Every operation takes constant time."""

    def __init__(self) -> None:
        """Create an empty index of objects by value."""
        self._value_of: dict[ObjectKey, V] = {}
        self._keys_of: dict[V, dict[ObjectKey, None]] = {}

    def put(self, key: ObjectKey, value: V | None) -> None:
        """Store an object's value. None: the object was deleted."""
        before = self._value_of.pop(key, None)
        if before is not None:
            keys = self._keys_of[before]
            del keys[key]
            if not keys:
                del self._keys_of[before]
        if value is not None:
            self._value_of[key] = value
            self._keys_of.setdefault(value, {})[key] = None

    def keys(self, value: V) -> Iterable[ObjectKey]:
        """Return the objects with a value."""
        return self._keys_of.get(value, {}).keys()

    def values(self) -> Iterable[V]:
        """Return all values that at least one object has."""
        return self._keys_of.keys()

    def usage(self, value: V, kind: str) -> Usage:
        """Return how many objects have a value, and one of them as an example with its kind."""
        keys = self._keys_of.get(value, {})
        return Usage(len(keys), f"{kind} {next(iter(keys))}") if keys else Usage()


Same = KnownRecordSet | dict[ObjectKey, KnownRecordSet]
"""The RecordSets of one record name. Most names have only one.

It is stored directly, because a dict needs 232 bytes.
"""


class KnownRecordSets:
    """RecordSets by Zone and record name, with the fields for previews.

    A search does not depend on the size of the zone.
    """

    def __init__(self) -> None:
        """Start with no known RecordSets."""
        self._of_zone: dict[ObjectKey, dict[str, Same]] = {}
        self._published: dict[ObjectKey, NameOrder] = {}
        """By Zone: the names of all record sets that have a record."""

    def move(self, before: KnownRecordSet | None, after: KnownRecordSet | None) -> None:
        """Replace the stored data of a RecordSet. The old data is None for a new one, the new for a deleted one."""
        if before is not None:
            self._forget(before)
            if before.is_visible:
                self._withdraw(before)
        if after is not None:
            self._note(after)
            if after.is_visible:
                self._published.setdefault(after.zone, NameOrder()).add(after.name)

    def of(self, zone: ObjectKey) -> tuple[KnownRecordSet, ...]:
        """Return the RecordSets of a Zone."""
        return tuple(chain.from_iterable(map(_all, self._of_zone.get(zone, {}).values())))

    def named(self, zone: ObjectKey, name: str) -> tuple[KnownRecordSet, ...]:
        """Return the RecordSets of a Zone with a record name."""
        return _all(self._of_zone.get(zone, {}).get(name, {}))

    def order(self, zone: ObjectKey) -> NameOrder:
        """Return the names of all published record sets in a Zone, in DNS order."""
        return self._published.get(zone) or NameOrder()

    def _withdraw(self, known: KnownRecordSet) -> None:
        order = self._published[known.zone]
        order.remove(known.name)
        if not len(order):
            del self._published[known.zone]

    def _note(self, known: KnownRecordSet) -> None:
        names = self._of_zone.setdefault(known.zone, {})
        same = names.get(known.name)
        if same is None:
            names[known.name] = known
        elif isinstance(same, dict):
            same[known.key] = known
        else:
            names[known.name] = {same.key: same, known.key: known}

    def _forget(self, known: KnownRecordSet) -> None:
        names = self._of_zone[known.zone]
        same = names[known.name]
        if isinstance(same, dict) and len(same) > 1:
            del same[known.key]
            return
        del names[known.name]
        if not names:
            del self._of_zone[known.zone]


def _all(same: Same) -> tuple[KnownRecordSet, ...]:
    return tuple(same.values()) if isinstance(same, dict) else (same,)


def known_record_set(key: ObjectKey, record_set: RecordSet) -> KnownRecordSet:
    """Return a RecordSet in the form for comparisons. Equal parts of many RecordSets share one object."""
    accepted = find_condition(record_set.status.conditions, ConditionType.ACCEPTED)
    has_item = RECORDSET_FINALIZER in record_set.metadata.finalizers or (accepted is not None and accepted.is_true)
    waits_for = record_set.status.waits_for
    return KnownRecordSet(
        key=key,
        zone=_shared_key(record_set.zone_key),
        name=record_set.spec.name,
        type=record_set.spec.type,
        set_identifier=record_set.spec.set_identifier or "",
        held=has_item and not is_preview(record_set.spec.adoption),
        yields=is_wildcard_copy(record_set.metadata.labels),
        only_waits=waits_for is not None and waits_for.cause == WaitCause.UNMANAGED_NAME,
        original=record_set.original_key,
        leaving=record_set.metadata.deleting,
        provider=provider_version(record_set.spec.provider),
        servers=record_set.name_servers,
        child=record_set.child_key if child_problem(record_set) is None else None,
    )


def provider_version(reference: ProviderRef) -> tuple[str, str]:
    """Return the name and version of an object's Provider. All objects with the same ones share the result."""
    return _shared_version((reference.name, reference.version))


@lru_cache(maxsize=SHARED)
def _shared_key(key: ObjectKey) -> ObjectKey:
    return key


@lru_cache(maxsize=SHARED)
def _shared_version(version: tuple[str, str]) -> tuple[str, str]:
    return version
