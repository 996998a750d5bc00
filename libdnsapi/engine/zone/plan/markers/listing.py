"""Finds one owner's markers in a complete list, and the marked record sets that no item asks for. Pure."""

import re
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from itertools import chain, combinations

from libdnsapi.api.dns.fields.adoption import MarkerSettings
from libdnsapi.api.dns.fields.marker_report import (
    MAX_KEPT,
    MAX_NAME,
    MAX_OWNERS,
    MAX_UNMANAGED,
    MAX_UNMARKED,
    KeptReason,
    MarkedRecord,
    MarkerReport,
    MarkerRequest,
)
from libdnsapi.api.printable import printable
from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.engine.zone.model.ledger import at_names
from libdnsapi.engine.zone.model.marker_index import has_only_markers
from libdnsapi.engine.zone.model.marker_survey import MarkerSurvey
from libdnsapi.engine.zone.model.record_sets import same_set
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.plan.evidence.markers import OwnMarkers, Records, first_marker, markers_of
from libdnsapi.engine.zone.plan.markers.changes import TXT, has_marker, is_claimed, kept, removal_of
from libdnsapi.rules.ownership.markers import MARKED_TYPES, marker_names, owners_in

_DEFAULT_TYPES = frozenset({"A", "AAAA", "CNAME"})
"""The record types that ExternalDNS manages by default."""
_ENCRYPTED = re.compile(r'"?[A-Za-z0-9+/]{120,}={0,2}"?')
"""Matches an encrypted marker. ExternalDNS compresses and encrypts it, then writes it in base64."""


def survey(request: MarkerRequest, snapshot: ZoneSnapshot, records: Records) -> MarkerSurvey:
    """Scan the whole zone for ExternalDNS markers. The module `removal` later adds the results for removable ones."""
    settings = request.settings
    owner = settings.txt_owner_id
    fits = _fitting(settings, snapshot, records)
    texts = [record_set for record_set in chain.from_iterable(records.values()) if record_set.key.type == TXT]
    markers = [text for text in texts if has_marker(text, owner)]
    markers.sort(key=lambda marker: _order(marker.key))

    # Some markers stay at least until the next complete list. Each plan decides again about the others.
    lasting: list[tuple[RecordKey, KeptReason]] = []
    open_keys: dict[str, tuple[RecordKey, ...]] = {}
    reasons = _lasting_reasons(markers, owner, fits, snapshot, records)
    for marker, reason in zip(markers, reasons, strict=True):
        key = marker.key
        if reason is None:
            open_keys[key.name] = (*open_keys.get(key.name, ()), key)
        else:
            lasting.append((key, reason))

    unmanaged = sorted(_unmanaged(settings, snapshot, records), key=_order)
    # A removal of the markers gives up the way back.
    unmarked = [] if request.removes else sorted(_list_unmarked(settings, snapshot, records), key=_order)
    report = MarkerReport(
        request=request.text,
        removing=request.removes or None,
        count=len(markers),
        unmanaged=tuple(map(_marked, unmanaged[:MAX_UNMANAGED])) or None,
        unmanaged_count=len(unmanaged),
        unmarked=tuple(map(_marked, unmarked[:MAX_UNMARKED])) or None,
        unmarked_count=len(unmarked) or None,
        other_owners=_other_owners(texts, owner) or None,
        encrypted_count=_count_encrypted(texts, fits) or None,
    )
    shown = tuple(kept(key, reason) for key, reason in lasting[:MAX_KEPT])
    fallbacks = _fallbacks(settings, snapshot, records)
    return MarkerSurvey(report, open_keys, lasting=shown, lasting_count=len(lasting), fallbacks=fallbacks)


def _count_encrypted(texts: Sequence[RecordSet], fits: Callable[[str], bool]) -> int:
    """Return how many TXT record sets look like encrypted markers, by their value and their name."""
    count = 0
    for text in texts:
        if any(map(_ENCRYPTED.fullmatch, text.values)) and fits(text.key.name):
            count += 1
    return count


def _fallbacks(settings: MarkerSettings, snapshot: ZoneSnapshot, records: Records) -> dict[RecordKey, list[RecordKey]]:
    found: dict[RecordKey, list[RecordKey]] = {}
    for record_set in _records(records):
        for marker, later in combinations(markers_of(record_set, settings, records, snapshot.dialect), 2):
            found.setdefault(marker.key, []).append(later.key)
    return found


def _order(key: RecordKey) -> tuple[str, ...]:
    return key.name, *key.set_key


def _marked(key: RecordKey) -> MarkedRecord:
    """Return the status entry of a marked record. Its name is cut, because escapes can make it too long."""
    return MarkedRecord(name=key.name[:MAX_NAME], type=key.type, set_identifier=key.set_identifier[:MAX_NAME] or None)


def _lasting_reasons(
    markers: Sequence[RecordSet], owner: str, fits: Callable[[str], bool], snapshot: ZoneSnapshot, records: Records
) -> Iterator[KeptReason | None]:
    """Yield for each record set why its markers stay, or None."""
    items = at_names({marker.key.name for marker in markers}, snapshot.objects, snapshot.items)
    changing = snapshot.state.changing
    own = OwnMarkers(snapshot)
    for marker in markers:
        name = marker.key.name
        if marker.key in own or is_claimed(marker.key, items.get(name, ()), owner, changing):
            yield KeptReason.WRITTEN_BY_RECORD_SET
        elif not fits(name):
            yield KeptReason.OTHER_NAME
        else:
            yield None if removal_of(marker, records[name], owner, snapshot.dialect) else KeptReason.NOT_REMOVABLE


def _fitting(settings: MarkerSettings, snapshot: ZoneSnapshot, records: Records) -> Callable[[str], bool]:
    """Return a function that tells whether ExternalDNS with these settings has written the marker at a name.

    Without a prefix or suffix, any name could be that of a marker without a type. So such a marker counts only beside a
    record, or beside the marker with a type that later versions added.
    """
    samples = {name for type_ in MARKED_TYPES for name in marker_names("<label>.<rest>", type_, settings)}
    shapes = (re.escape(name) for name in sorted(samples - {"<label>.<rest>"}))
    shape = re.compile("|".join(shapes).replace("<label>", "[^.]+").replace("<rest>", ".+"))
    owner = settings.txt_owner_id
    beside: set[str] = set()
    for record_set in _records(records):
        is_alias = bool(snapshot.dialect.targets(record_set))
        beside.update(marker_names(record_set.key.name, record_set.key.type, settings, alias=is_alias))

    def has_typed_marker(name: str) -> bool:
        typed_marker_names = (marker_names(name, type_, settings)[0] for type_ in MARKED_TYPES)
        for typed_name in typed_marker_names:
            if any(has_marker(record_set, owner) for record_set in records.get(typed_name, ())):
                return True
        return False

    return lambda name: name in beside or shape.fullmatch(name) is not None or has_typed_marker(name)


def _unmanaged(settings: MarkerSettings, snapshot: ZoneSnapshot, records: Records) -> Iterator[RecordKey]:
    asked = {(item.name, item.set_key) for item in snapshot.items.values()}
    own = OwnMarkers(snapshot)
    for record_set in _records(records):
        key = record_set.key
        if (key.name, key.set_key) in asked:
            continue
        marker = first_marker(markers_of(record_set, settings, records, snapshot.dialect))
        if marker is None or marker.owners != {settings.txt_owner_id} or marker.key in own:
            continue
        # A marker without a type is not about the MX, NS or SOA that happens to have the same name.
        if key.type in _DEFAULT_TYPES or marker.key.name == marker_names(key.name, key.type, settings)[0]:
            yield key


def _list_unmarked(settings: MarkerSettings, snapshot: ZoneSnapshot, records: Records) -> Iterator[RecordKey]:
    """Yield the record sets that this migration's items own, and that ExternalDNS would not take for its own."""
    owner = settings.txt_owner_id
    for item in snapshot.items.values():
        is_of_migration = item.marker is not None and item.marker.txt_owner_id == owner
        if not is_of_migration or item.facts.mark is None or item.leaving or item.waiting:
            continue
        record_set = same_set(item, records.get(item.name, ()))
        if record_set is None:
            continue
        marker = first_marker(markers_of(record_set, settings, records, snapshot.dialect))
        if marker is None or owner not in marker.owners:
            yield record_set.key


def _records(records: Records) -> Iterator[RecordSet]:
    """Yield the record sets that contain anything other than markers, such as an alias."""
    return (record_set for seen in records.values() for record_set in seen if not has_only_markers(record_set))


def _other_owners(texts: Sequence[RecordSet], owner: str) -> tuple[str, ...]:
    counts = Counter(other for text in texts for other in owners_in(text.values) - {owner, ""})
    frequent = sorted(counts, key=lambda other: (-counts[other], other))[:MAX_OWNERS]
    return tuple(printable(other)[:MAX_NAME] for other in frequent)
