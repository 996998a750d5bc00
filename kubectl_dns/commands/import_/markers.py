"""Leaves out the records that ExternalDNS has marked, because their adoption would wait."""

from collections.abc import Sequence
from dataclasses import replace

from kubectl_dns.readers.found import ALIAS, ImportedRecordSet
from libdnsapi.rules.ownership.marked_records import MarkerReading, read_markers

MARKED = (
    "ExternalDNS has marked it, and may still write it: use `kubectl dns migrate`, or stop ExternalDNS, delete its "
    "TXT marker and run `kubectl dns reconcile`"
)
_HERITAGE = "heritage=external-dns"


def is_marker(imported: ImportedRecordSet) -> bool:
    """Return True for a TXT record set that has a marker of ExternalDNS."""
    return imported.type == "TXT" and _HERITAGE in str(imported.body)


def leave_out_marked(found: Sequence[ImportedRecordSet]) -> list[ImportedRecordSet]:
    """Return the record sets, with a reason for those that have a marker here or in the Zone's list."""
    # What a RecordSet has written only looks like a marker.
    markers = [imported for imported in found if is_marker(imported) and not (imported.manifest or imported.owner)]
    keys = {(marker.name, marker.set_identifier) for marker in markers}
    names = {imported.name for imported in found if not is_marker(imported)}
    readings: dict[str, list[MarkerReading]] = {}
    for reading in read_markers({marker.name for marker in markers}, names):
        readings.setdefault(reading.name, []).append(reading)

    result = []
    for imported in found:
        own = (reading for reading in readings.get(imported.name, ()) if _covers(reading, imported))
        is_marked = imported.is_marked or any((reading.marker, imported.set_identifier) in keys for reading in own)
        would_adopt = not imported.left and not imported.is_stored
        result.append(replace(imported, left=MARKED) if is_marked and would_adopt else imported)
    return result


def _covers(reading: MarkerReading, imported: ImportedRecordSet) -> bool:
    if imported.type == ALIAS:  # the provider has it as an address or a CNAME
        return any(reading.covers(type_, is_alias=True) for type_ in ("A", "AAAA", "CNAME"))
    return reading.covers(imported.type, is_alias="alias" in (imported.options or {}))
