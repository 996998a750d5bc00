"""Limits the set identifiers of one name. Pure.

A name is planned in one step, and old and new members are compared in pairs. One DNSEndpoint can ask for thousands,
of which core would accept only `MAX_MEMBERS`. Members that have a RecordSet keep following their objects.
"""

from collections.abc import Iterable, Sequence

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.rules.ownership.owners import MAX_MEMBERS
from libdnsapi.sources.objects.annotations import SourceFinding, Subject
from libdnsapi.sources.objects.endpoints import SourceEndpoint, SourceKey
from libdnsapi.sources.records.contents import age

MAX_IDENTIFIERS = 2 * MAX_MEMBERS
"""Of one name and type in one Zone. The margin is for members that turn out to be invalid."""


def limit_members(
    requests: list[SourceEndpoint], live: Iterable[RecordSet]
) -> tuple[list[SourceEndpoint], list[tuple[SourceKey, SourceFinding]]]:
    """Return the requests within the limit, and findings for the objects of the others. Older objects come first."""
    if len(requests) <= MAX_IDENTIFIERS:
        return requests, []
    admitted = _choose_identifiers(requests, {record_set.spec.set_identifier or "" for record_set in live})

    within = []
    first_left_out: dict[tuple[SourceKey, RecordType], SourceEndpoint] = {}
    for request in requests:
        identifier = request.options.routing.identifier
        if not identifier or identifier in admitted[request.type]:
            within.append(request)
        else:
            first_left_out.setdefault((request.source, request.type), request)
    return within, [(request.source, _report(request)) for request in first_left_out.values()]


def _choose_identifiers(requests: Sequence[SourceEndpoint], existing: set[str]) -> dict[RecordType, set[str]]:
    members = [request for request in requests if request.options.routing.identifier]
    admitted: dict[RecordType, set[str]] = {request.type: set() for request in members}
    for request in members:
        if request.options.routing.identifier in existing:
            admitted[request.type].add(request.options.routing.identifier)
    for request in sorted(members, key=age):
        if len(admitted[request.type]) < MAX_IDENTIFIERS:
            admitted[request.type].add(request.options.routing.identifier)
    return admitted


def _report(request: SourceEndpoint) -> SourceFinding:
    identifier = request.options.routing.identifier
    step = f"Use at most {MAX_MEMBERS} set identifiers for one name and type"
    note = (
        f"{request.name} {request.type}: the name has more than {MAX_IDENTIFIERS} members, so {identifier[:128]!r} and "
        f"later ones are not published. {step}"
    )
    return SourceFinding("InvalidRecord", note, subject=Subject(type=request.type, identifier=identifier), step=step)
