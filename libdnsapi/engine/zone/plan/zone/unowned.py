"""Finds the record sets that no item owns: after a complete list all, then name by name. Pure."""

from collections.abc import Collection, Iterable, Iterator, Mapping

from libdnsapi.api.status.active_passive import is_active_record
from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.marker_index import has_only_markers
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.unowned import Unowned
from libdnsapi.engine.zone.model.work import ZoneWork
from libdnsapi.engine.zone.plan.evidence.markers import Records, WrittenMarkers, find_marker
from libdnsapi.rules.ownership.marked_records import read_plain_marker


def find_unowned(
    snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork, names: Collection[str] | None, items: list[Item]
) -> Unowned | None:
    """Return the result after the decision about `names` (None: all) and their `items`."""
    known = observation.unowned
    if known is None and observation.fresh is not None:
        return None  # the first result needs a complete list

    domain = snapshot.unit.spec.zone.domain_name
    records = observation.records or {}
    old = known.by_name if known is not None else {}
    owned = {*_owned(items, work), RecordKey(domain, "NS"), RecordKey(domain, "SOA")}
    is_complete = names is None
    if names is None:
        names = {*records, *old}

    changed: dict[str, tuple[RecordSet, ...]] = {}
    for name in names:
        found = _select_unowned(records.get(name, ()), owned, domain)
        before = old.get(name, ())
        if found and known is not None and name in observation.stale_names:
            # A slow list may show what we have deleted, so a stale name gains no record set.
            known_keys = {record_set.key for record_set in before}
            found = tuple(record_set for record_set in found if record_set.key in known_keys)
        # After a complete list, equal record sets are replaced too, or each would be in memory twice.
        if found != before or (found and is_complete):
            changed[name] = found

    to_check = dict(changed)
    if old and not is_complete:
        # A marker can come or go while its record stays the same.
        for name in _list_marked_names(names, observation):
            to_check.setdefault(name, old.get(name, ()))
    old_markers = known.markers if known is not None else {}
    markers = _renew_markers(old_markers, to_check, old, snapshot, observation)

    if known is not None and not changed and markers is old_markers:
        return known
    by_name = {name: found for name, found in {**old, **changed}.items() if found}
    return Unowned(domain, by_name, ledger_uid=snapshot.unit.metadata.uid, markers=markers)


def _list_marked_names(places: Iterable[str], observation: Observation) -> Iterator[str]:
    """Yield the names that a marker at one of these places would be about."""
    for place in places:
        yield from observation.marker_index.list_marked_names(place)
        yield from (reading.name for reading in read_plain_marker(place, observation.records or {}))


def _renew_markers(
    known: Mapping[RecordKey, str], present: Records, old: Records, snapshot: ZoneSnapshot, observation: Observation
) -> Mapping[RecordKey, str]:
    """Return the markers after a new look at the names of `present`. Without a change, that is the same object."""
    records = observation.records or {}
    written = WrittenMarkers(snapshot)
    before = {}
    after = {}
    for name, record_sets in present.items():
        before.update({found.key: known[found.key] for found in old.get(name, ()) if found.key in known})
        for record_set in record_sets:
            if marker := find_marker(record_set, observation.marker_index, records, written, snapshot.dialect):
                after[record_set.key] = marker.key.name
    if before == after:
        return known
    return {key: marker for key, marker in known.items() if key not in before} | after


def _select_unowned(record_sets: Iterable[RecordSet], owned: set[RecordKey], domain: str) -> tuple[RecordSet, ...]:
    unowned = []
    for record_set in record_sets:
        if record_set.key not in owned and not _is_bookkeeping(record_set, domain):
            unowned.append(record_set)
    return tuple(unowned)


def _is_bookkeeping(found: RecordSet, domain: str) -> bool:
    return has_only_markers(found) or is_active_record(found.key.name, found.key.type, domain)


def _owned(items: Iterable[Item], work: ZoneWork) -> Iterator[RecordKey]:
    changing = work.state.changing
    for item in items:
        if item.hash in changing or work.items.get(item.key, item.facts).mark is not None:
            yield RecordKey(item.name, item.type, item.set_identifier)
