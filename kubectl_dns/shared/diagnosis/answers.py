"""Checks whether a DNS answer matches the RecordSets."""

from collections.abc import Sequence

from kubectl_dns.objects.claimed_record import ClaimedRecord
from libdnsapi.dns import _rdata, presentation


def is_right(group: Sequence[ClaimedRecord], values: Sequence[str]) -> bool:
    """Return True if these are the values of a record set, or of any member of a group."""
    if "multiValueAnswer" in group[0].routing:  # one answer has the values of several members
        offered = set[object]().union(*(_meanings(member.type, member.values) for member in group))
        return bool(values) and _meanings(group[0].type, values) <= offered
    return any(_has(member, values) for member in group)


def excuse(record: ClaimedRecord, values: Sequence[str]) -> str:
    """Return the end of a sentence that explains why other values are expected here, or "" if they are an error."""
    if record.set_identifier and values:
        return ", which may come from another member, possibly in another cluster"
    return ", as it does for a location without a member" if "geolocation" in record.routing else ""


def _has(record: ClaimedRecord, values: Sequence[str]) -> bool:
    """Return True if a record set has exactly these values. For an alias or the like, any address is right."""
    if record.has_no_ds:
        return not values
    if not values or record.alias or record.is_flattened or record.is_unresolved:
        return bool(values)
    return _meanings(record.type, values) == _meanings(record.type, record.values)


def _meanings(type_: str, values: Sequence[str]) -> set[object]:
    if _rdata.is_generic(type_):
        return {presentation.meaning(type_, [value]) or value for value in values}
    return {value if value.startswith('"') else value.lower() for value in values}
