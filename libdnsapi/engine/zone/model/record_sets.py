"""Small questions about the record sets of one name. Pure."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace

from libdnsapi.engine.adapter import Clashing, Dialect, HasStandbys, Proxying, RecordSet
from libdnsapi.engine.zone.model.items import Item

Seen = tuple[RecordSet, ...]


def is_flattened(cname: RecordSet, domain: str, dialect: Proxying) -> bool:
    """Return True if name servers answer with a CNAME's addresses: at the apex, or behind the provider's proxy."""
    if cname.key.name == domain:
        return True
    return dialect.is_proxied(cname)


def same_set(item: Item, seen: Iterable[RecordSet]) -> RecordSet | None:
    """Return the record set of a name that has the item's key and can be ours."""
    for record_set in seen:
        if (
            record_set.key.type == item.type
            and record_set.key.set_identifier == item.set_identifier
            and not record_set.foreign
        ):
            return record_set
    return None


def in_place_of(item: Item, seen: Iterable[RecordSet]) -> Seen:
    """Return the record sets of the item's type that conflict with it: those with its key or with other routing."""
    return tuple(
        record_set
        for record_set in seen
        if record_set.key.type == item.type and record_set.key.set_key.conflicts_with(item.set_key)
    )


def blocked_by(desired: RecordSet, remaining: Iterable[RecordSet], dialect: Dialect) -> RecordSet | None:
    """Return a record set at this name that excludes the desired one, or None."""
    return next((other for other in remaining if clash(desired, other, dialect)), None)


def clash(one: RecordSet, other: RecordSet, dialect: Clashing) -> str:
    """Return why two record sets of one name cannot both exist, or "". Equal keys are one record set."""
    if one.key == other.key:
        return ""
    return dialect.clash(one, other)


def standby_advice(type_: str, record_sets: Iterable[RecordSet], dialect: HasStandbys) -> str:
    """Return a warning if the members of this type among a name's record sets are all standbys, otherwise ""."""
    members = [
        record_set for record_set in record_sets if record_set.key.type == type_ and record_set.key.set_identifier
    ]
    if not members:
        return ""
    return dialect.only_standbys(members)


def fits(load: Iterable[int], dialect: Dialect) -> bool:
    """Return True if this load is within the limits of one batch."""
    return all(used <= limit for used, limit in zip(load, dialect.traits.batch_load, strict=True))


def others(observed: RecordSet, own: Collection[RecordSet]) -> RecordSet | None:
    """Return the records of a record set that are in none of these parts, or None."""
    has_ids = len(observed.handles) == len(observed.values)
    known = {record for part in own for record in (part.handles if has_ids else part.values)}
    places = [place for place, record in enumerate(observed.handles if has_ids else observed.values) if record in known]
    return None if observed in own or len(places) == len(observed.values) else without(observed, places)


def without(record_set: RecordSet, places: Collection[int]) -> RecordSet:
    """Return the record set without the records at these positions."""
    return picked(record_set, [place for place in range(len(record_set.values)) if place not in places])


def picked(record_set: RecordSet, places: Sequence[int]) -> RecordSet:
    """Return the record set with only the records at these positions. Handles are kept only if they are record ids."""
    has_ids = len(record_set.handles) == len(record_set.values)
    handles = tuple(record_set.handles[place] for place in places if has_ids)
    return replace(record_set, values=tuple(record_set.values[place] for place in places), handles=handles)


def is_empty(record_set: RecordSet) -> bool:
    """Return True if a record set occupies its name and type, but has neither values nor a target."""
    return not record_set.values and record_set.extra is None
