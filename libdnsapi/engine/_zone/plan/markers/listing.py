"""Finds one owner's markers in a complete list, and the marked record sets that no item asks for. Pure."""

import re
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from itertools import combinations, groupby

from libdnsapi.api.dns._adoption import MarkerSettings
from libdnsapi.api.dns._marker_report import (
    MAX_KEPT,
    MAX_NAME,
    MAX_OWNERS,
    MAX_UNMANAGED,
    KeptReason,
    MarkedRecord,
    MarkerReport,
    MarkerRequest,
)
from libdnsapi.api.printable import printable
from libdnsapi.dns._markers import MARKED_TYPES, marker_names, owners_in
from libdnsapi.engine._zone.model.ledger import at_names
from libdnsapi.engine._zone.model.marker_index import has_only_markers
from libdnsapi.engine._zone.model.marker_survey import MarkerSurvey
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine._zone.plan.evidence.markers import OwnMarkers, Records, first_marker, markers_of
from libdnsapi.engine._zone.plan.markers.changes import TXT, has_marker, is_claimed, kept, removal_of
from libdnsapi.engine.adapter import RecordKey, RecordSet

_DEFAULT_TYPES = frozenset({"A", "AAAA", "CNAME"})
"""The record types that ExternalDNS manages by default."""
_ENCRYPTED = re.compile(r'"?[A-Za-z0-9+/]{120,}={0,2}"?')
"""Matches an encrypted marker. ExternalDNS compresses and encrypts it, then writes it in base64."""


def survey(request: MarkerRequest, snapshot: ZoneSnapshot, records: Records) -> MarkerSurvey:
    """Scan the whole zone for ExternalDNS markers. The module `removal` later adds the results for removable ones."""
    owner = request.settings.txt_owner_id
    texts = [each for seen in records.values() for each in seen if each.key.type == TXT]
    fits = _fitting(request.settings, snapshot, records)
    markers = sorted((each for each in texts if has_marker(each, owner)), key=lambda each: _order(each.key))
    reasons = list(_lasting_reasons(markers, owner, fits, snapshot, records))
    lasting = [(each.key, reason) for each, reason in zip(markers, reasons, strict=True) if reason]
    unmanaged = sorted(_unmanaged(request.settings, snapshot, records), key=_order)
    report = MarkerReport(
        request=request.text,
        removing=request.removes or None,
        count=len(markers),
        unmanaged=tuple(map(_marked, unmanaged[:MAX_UNMANAGED])) or None,
        unmanaged_count=len(unmanaged),
        other_owners=_other_owners(texts, owner) or None,
        encrypted_count=sum(any(map(_ENCRYPTED.fullmatch, each.values)) and fits(each.key.name) for each in texts)
        or None,
    )
    left = (each.key for each, reason in zip(markers, reasons, strict=True) if not reason)
    open_keys = {name: tuple(keys) for name, keys in groupby(left, key=lambda key: key.name)}
    shown = tuple(kept(*each) for each in lasting[:MAX_KEPT])
    fallbacks = _fallbacks(request.settings, snapshot, records)
    return MarkerSurvey(report, open_keys, lasting=shown, lasting_count=len(lasting), fallbacks=fallbacks)


def _fallbacks(settings: MarkerSettings, snapshot: ZoneSnapshot, records: Records) -> dict[RecordKey, list[RecordKey]]:
    found: dict[RecordKey, list[RecordKey]] = {}
    for each in _records(records):
        for marker, later in combinations(markers_of(each, settings, records, snapshot.dialect), 2):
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
    items = at_names({each.key.name for each in markers}, snapshot.objects, snapshot.items)
    changing, own = snapshot.state.changing, OwnMarkers(snapshot)
    for each in markers:
        name = each.key.name
        if each.key in own or is_claimed(each.key, items.get(name, ()), owner, changing):
            yield KeptReason.WRITTEN_BY_RECORD_SET
        elif not fits(name):
            yield KeptReason.OTHER_NAME
        else:
            yield None if removal_of(each, records[name], owner, snapshot.dialect) else KeptReason.NOT_REMOVABLE


def _fitting(settings: MarkerSettings, snapshot: ZoneSnapshot, records: Records) -> Callable[[str], bool]:
    """Return a function that tells whether ExternalDNS with these settings has written the marker at a name.

    Without a prefix or suffix, any name could be that of a marker without a type. So such a marker counts only beside a
    record, or beside the marker with a type that later versions added.
    """
    samples = {name for type_ in MARKED_TYPES for name in marker_names("<label>.<rest>", type_, settings)}
    shapes = (re.escape(name) for name in sorted(samples - {"<label>.<rest>"}))
    shape = re.compile("|".join(shapes).replace("<label>", "[^.]+").replace("<rest>", ".+"))
    owner = settings.txt_owner_id
    beside = {
        name
        for each in _records(records)
        for name in marker_names(each.key.name, each.key.type, settings, alias=bool(snapshot.dialect.targets(each)))
    }

    def has_typed_marker(name: str) -> bool:
        typed_marker_names = (marker_names(name, type_, settings)[0] for type_ in MARKED_TYPES)
        return any(has_marker(each, owner) for typed_name in typed_marker_names for each in records.get(typed_name, ()))

    return lambda name: name in beside or shape.fullmatch(name) is not None or has_typed_marker(name)


def _unmanaged(settings: MarkerSettings, snapshot: ZoneSnapshot, records: Records) -> Iterator[RecordKey]:
    asked = {(item.name, item.set_key) for item in snapshot.items.values()}
    unasked = (each for each in _records(records) if (each.key.name, each.key.set_key) not in asked)
    own = OwnMarkers(snapshot)
    for each in unasked:
        key, marker = each.key, first_marker(markers_of(each, settings, records, snapshot.dialect))
        if marker is None or marker.owners != {settings.txt_owner_id} or marker.key in own:
            continue
        # A marker without a type is not about the MX, NS or SOA that happens to have the same name.
        if key.type in _DEFAULT_TYPES or marker.key.name == marker_names(key.name, key.type, settings)[0]:
            yield key


def _records(records: Records) -> Iterator[RecordSet]:
    """Yield the record sets that contain anything other than markers, such as an alias."""
    return (each for seen in records.values() for each in seen if not has_only_markers(each))


def _other_owners(texts: Sequence[RecordSet], owner: str) -> tuple[str, ...]:
    counts = Counter(other for each in texts for other in owners_in(each.values) - {owner, ""})
    frequent = sorted(counts, key=lambda other: (-counts[other], other))[:MAX_OWNERS]
    return tuple(printable(other)[:MAX_NAME] for other in frequent)
