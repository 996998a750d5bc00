"""Decides whether ExternalDNS's TXT markers prove who owns a record set. Pure.

A record set can have markers in several formats. They must all name the same owner, and be read right before they
count: `unread_markers` sees to that for an adoption, and `Affected.markers` for a change.

Tenants can write TXT records, so a marker that a RecordSet created or adopted proves nothing. A retained record has no
item any more. The unit's state therefore keeps the names of such markers, from before they are sent until they are
deleted.

ExternalDNS gives a marker the set identifier of its record. Members of one group can therefore have different owners,
and a marker is only about the record set with its own identifier.
"""

from collections.abc import Container, Iterable, Mapping
from dataclasses import dataclass

from libdnsapi.api.dns.fields.adoptable import NAMESPACE_LENGTH
from libdnsapi.api.dns.fields.adoption import MarkerSettings
from libdnsapi.engine.adapter import Dialect, RecordKey, RecordSet
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.ledger import at_names
from libdnsapi.engine.zone.model.marker_index import MarkerIndex
from libdnsapi.engine.zone.model.marker_survey import Marker
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.outcomes import RecordOutcome
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import UnitState, name_hash
from libdnsapi.engine.zone.model.work import ZoneWork
from libdnsapi.rules.ownership.marked_records import read_plain_marker
from libdnsapi.rules.ownership.markers import marker_names, namespaces_in, owners_in

Records = Mapping[str, tuple[RecordSet, ...]]
MOST_OWN_MARKERS = 10_000
"""The maximum number of names in the state. At this limit, no marker of the zone counts as proof."""
_WITHOUT_AFFIX = MarkerSettings(txt_owner_id="default")


@dataclass(frozen=True, slots=True)
class WrittenMarkers:
    """The keys of the TXT record sets that are known to come from RecordSets. Use it with `in`."""

    snapshot: ZoneSnapshot

    def __contains__(self, key: object) -> bool:
        """Return True if a RecordSet has written the ExternalDNS marker with this key, so it stops no adoption."""
        if not isinstance(key, RecordKey):
            return False
        if _hash(key) in self.snapshot.state.own_marker_hashes:
            return True
        for ledger_object in self.snapshot.objects.values():
            for item in ledger_object.by_name.get(key.name, ()):
                if item.set_key == key.set_key and item.facts.mark is not None:
                    return True
        return False


@dataclass(frozen=True, slots=True)
class OwnMarkers:
    """The keys of the TXT record sets that may come from RecordSets. Use it with `in`."""

    snapshot: ZoneSnapshot

    def __contains__(self, key: object) -> bool:
        """Return True if a RecordSet may have written the ExternalDNS marker with this key, so it proves no owner.

        This is true for all keys while some items are not visible.
        """
        snapshot = self.snapshot
        is_unknown = bool(snapshot.foreign) or len(snapshot.state.own_marker_hashes) >= MOST_OWN_MARKERS
        return is_unknown or key in WrittenMarkers(snapshot)


def places_of_marker(record_set: RecordSet, settings: MarkerSettings, dialect: Dialect) -> tuple[str, ...]:
    """Return the names where a record set's marker can be. No TXT record set is its own marker."""
    key = record_set.key
    names = marker_names(key.name, key.type, settings, alias=bool(dialect.targets(record_set)))
    return tuple(name for name in names if (name, "TXT") != (key.name, key.type))


def possible_markers(item: Item, record_set: RecordSet, index: MarkerIndex, dialect: Dialect) -> set[str]:
    """Return the names where any ExternalDNS may have marked a record set, whether the item expects it or not."""
    names = set(index.places(item.name))
    names.update(places_of_marker(record_set, _WITHOUT_AFFIX, dialect))
    if item.marker is not None:
        names.update(places_of_marker(record_set, item.marker, dialect))
    return names


def find_other_owners(
    item: Item, record_set: RecordSet, index: MarkerIndex, records: Records, dialect: Dialect
) -> list[str]:
    """Return the owners that a record set's markers name, except the one that the item takes over from."""
    places = possible_markers(item, record_set, index, dialect)
    markers = (marker_at(RecordKey(name, "TXT", record_set.key.set_identifier), records) for name in places)
    owners = {owner for marker in markers for owner in marker.owners}
    return sorted(owners - {item.marker.txt_owner_id} if item.marker else owners)


def find_marker(
    record_set: RecordSet, index: MarkerIndex, records: Records, written: Container[RecordKey], dialect: Dialect
) -> Marker | None:
    """Return a marker of any ExternalDNS for this record set's name and type, or None. It needs no new read.

    The `written` ones do not count, or a team could stop other people's adoptions with a TXT record.
    """
    key = record_set.key
    is_alias = bool(dialect.targets(record_set))
    readings = list(index.list_readings(key.name))
    # The record, or a marker without a prefix, may be known from a read that is younger than the index.
    for place in places_of_marker(record_set, _WITHOUT_AFFIX, dialect):
        if place in records:
            readings += read_plain_marker(place, {key.name})
    places = (reading.marker for reading in readings if reading.covers(key.type, is_alias=is_alias))
    markers = (marker_at(RecordKey(place, "TXT", key.set_identifier), records) for place in places)
    return next((marker for marker in markers if marker.owners and marker.key not in written), None)


def markers_of(
    record_set: RecordSet, settings: MarkerSettings, records: Records, dialect: Dialect
) -> tuple[Marker, ...]:
    """Return the possible ExternalDNS markers of a record set, in the order in which ExternalDNS checks them."""
    names = places_of_marker(record_set, settings, dialect)
    return tuple(marker_at(RecordKey(name, "TXT", record_set.key.set_identifier), records) for name in names)


def marker_at(key: RecordKey, records: Records) -> Marker:
    """Return the owners that one TXT record set names."""
    values: list[str] = []
    for record_set in records.get(key.name, ()):
        if record_set.key == key:
            values += record_set.values
    return Marker(key, owners_in(values), namespaces_in(values))


def first_marker(markers: Iterable[Marker]) -> Marker | None:
    """Return the marker that ExternalDNS would read, or None."""
    return next((marker for marker in markers if marker.owners), None)


def of_another_owner(markers: Iterable[Marker], owner: str) -> Marker | None:
    """Return the first marker that names somebody else, or None."""
    return next((marker for marker in markers if marker.owners - {owner}), None)


def find_other_namespace(item: Item, record_set: RecordSet, records: Records, dialect: Dialect) -> str:
    """Return the namespace for which ExternalDNS has published a record set, or "" if it may be the item's."""
    if item.marker is None:
        return ""
    marker = first_marker(markers_of(record_set, item.marker, records, dialect))
    if marker is None or item.key.namespace in marker.namespaces:
        return ""
    return min(marker.namespaces, default="")[:NAMESPACE_LENGTH]


def needed_markers(item: Item, records: Records, dialect: Dialect) -> tuple[str, ...]:
    """Return the names whose markers decide whether an item takes over the record set at its name."""
    if item.marker is None or item.leaving or item.facts.mark is not None:
        return ()
    names: list[str] = []
    for record_set in records.get(item.name, ()):
        if record_set.key.set_key == item.set_key:
            names += places_of_marker(record_set, item.marker, dialect)
    return tuple(names)


def outdated_markers(snapshot: ZoneSnapshot, known: Records, read: Records) -> set[str]:
    """Return the markers that must be read again. Their record sets have changed, so their owner may have too."""
    changed = [name for name, found in read.items() if found != known.get(name, ())]
    names: set[str] = set()
    for items in at_names(changed, snapshot.objects, snapshot.items).values():
        for item in items:
            names.update(needed_markers(item, read, snapshot.dialect))
    return names - read.keys()


def unread_markers(adopting: Iterable[Item], observation: Observation, dialect: Dialect) -> frozenset[str]:
    """Return the marker and record names to read again before these items adopt ExternalDNS's records unchanged.

    The items may have waited since the last read.
    """
    unread: set[str] = set()
    for item in adopting:
        names = needed_markers(item, observation.records or {}, dialect)
        if observation.just_read is not None and not observation.just_read >= set(names):
            unread.update(names, [item.name])
    return frozenset(unread)


def note_own_markers(
    snapshot: ZoneSnapshot, items: Iterable[Item], sent: Container[object], records: Records, work: ZoneWork
) -> None:
    """Store the names of markers that these items own or are about to write, and forget those that they deleted.

    `sent` are the keys of items with a planned or stored change.
    """
    coming: set[bytes] = set()
    going: set[bytes] = set()
    for item in items:
        if item.type != "TXT":
            continue
        key = RecordKey(item.name, *item.set_key)
        result = work.items.get(item.key)
        # A deletion can complete while the marker stays. If it were forgotten, it would count as ExternalDNS's.
        is_deleted = result is not None and result.deletion_completed
        if is_deleted and not marker_at(key, records).owners:
            going.add(_hash(key))
        elif _may_own(item, result, sent) and _wants_marker(item):
            coming.add(_hash(key))

    # A stored change without an item may be the call of a retained item, which may still bring a marker.
    if going and not snapshot.state.changing <= {item.hash for item in snapshot.items.values()}:
        going.clear()
    work.state = _with_own_markers(work.state, coming, going)


def _may_own(item: Item, result: RecordOutcome | None, sent: Container[object]) -> bool:
    """Return True if an item has a mark, gets one in this plan, or has a write that may arrive."""
    if item.facts.mark is not None or item.key in sent:
        return True
    return result is not None and result.mark is not None


def _wants_marker(item: Item) -> bool:
    return item.desired is not None and bool(owners_in(item.desired.values))


def _with_own_markers(state: UnitState, coming: set[bytes], going: set[bytes]) -> UnitState:
    stored = state.own_marker_hashes if coming or going else frozenset()
    if len(stored) >= MOST_OWN_MARKERS or (coming <= stored and stored.isdisjoint(going - coming)):
        return state
    return state.with_own_markers(sorted((stored - going) | coming)[:MOST_OWN_MARKERS])


def _hash(key: RecordKey) -> bytes:
    """Return the hash by which the ZoneUnit's state identifies an ExternalDNS marker."""
    # Older format: ledgers of every release have the hash of the name alone where there is no set identifier.
    return name_hash(f"{key.name}\n{key.set_identifier}" if key.set_identifier else key.name)
