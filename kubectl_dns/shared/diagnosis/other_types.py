"""Tells when a record of another type keeps a source object's RecordSet from its name."""

from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.source_kinds import ADDRESS_TYPES, SourceName
from kubectl_dns.shared.diagnosis.view import View
from libdnsapi.dns.exclusions import allows_beside_cname, dns_excludes


def find_unmanaged_types(record: ClaimedRecord, view: View) -> set[str]:
    """Return the other types of the unmanaged records that exclude a RecordSet, as far as the user can see them."""
    at_name = {item.record.type for item in view.unmanaged_at(record.zone, record.name)}
    return {type_ for type_ in at_name if is_excluded_by(record, type_, view)}


def is_excluded_by(record: ClaimedRecord, type_: str, view: View) -> bool:
    """Return True if a RecordSet cannot share its name with this other type at its provider."""
    place = view.known.find(record.zone)
    may_share = place is not None and allows_beside_cname(place.provider.name, record.type, type_)
    return type_ != record.type and dns_excludes(type_, record.type) and not may_share


def has_earlier_answer(record: ClaimedRecord, view: View) -> bool:
    """Return True if the namespace's own record of an excluding type still answers for the name.

    Then nobody else can have a record of the requested type there, also if the user cannot see the others' records.
    """
    for _, other in view.at_name(record.zone, record.name):
        is_answer = other.is_published and other.type in ADDRESS_TYPES
        is_own = other.owner.namespace == record.owner.namespace
        if is_answer and is_own and is_excluded_by(record, other.type, view):
            return True
    return False


def advise_avoiding(record: ClaimedRecord, source: SourceName) -> str:
    """Return what the author can do while the record of the other type stays."""
    if record.type == "CNAME":
        return f"A CNAME cannot share this name. Give {source} an IP address as its target, or another name."
    return f"A CNAME has this name, so it can have no {record.type} record. Give {source} another name."
