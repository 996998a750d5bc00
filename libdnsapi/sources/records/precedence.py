"""Chooses between the targets of several objects at one name: annotated ones win, live records stay. Pure."""

from collections.abc import Container
from dataclasses import replace

from libdnsapi.api.advice.differences import Difference
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.sources.objects.annotations import SourceFinding, Subject
from libdnsapi.sources.objects.endpoints import ALIAS_TYPES, SourceEndpoint, SourceKey
from libdnsapi.sources.pipelines.routing import ZonePlacement
from libdnsapi.sources.records.coexistence import select_excluded_by_cname
from libdnsapi.sources.records.published import group_by_source, has_record, target_of

Findings = list[tuple[SourceKey, SourceFinding]]


def rejoined(endpoints: list[SourceEndpoint]) -> list[SourceEndpoint]:
    """Merge the endpoints that one object has at several Gateways. The values are sorted and unique."""
    joined: dict[SourceEndpoint, list[SourceEndpoint]] = {}
    for endpoint in endpoints:
        key = endpoint if endpoint.through is None else replace(endpoint, values=(), through=None, written=None)
        joined.setdefault(key, []).append(endpoint)
    return [parts[0] if len(parts) == 1 else _united(parts) for parts in joined.values()]


def _united(parts: list[SourceEndpoint]) -> SourceEndpoint:
    values = sorted({value for part in parts for value in part.values})
    return replace(parts[0], values=tuple(values), written=any(part.written for part in parts))


def precedence(
    name: str,
    placement: ZonePlacement,
    endpoints: tuple[SourceEndpoint, ...],
    live: tuple[RecordSet, ...],
    unable: Container[SourceEndpoint] = (),
) -> tuple[tuple[SourceEndpoint, ...], Findings]:
    """Return the endpoints of a full name that win, and findings for the objects of the others.

    Endpoints that are `unable` to be published at the name displace no others.
    """
    writers = {endpoint.source for endpoint in endpoints if endpoint.written and endpoint not in unable}
    written, findings = _prefer_written(name, endpoints, live, writers)
    leading, more = _drop_newcomers(name, placement, written, live)
    return leading, findings + more


def _prefer_written(
    name: str, endpoints: tuple[SourceEndpoint, ...], live: tuple[RecordSet, ...], writers: set[SourceKey]
) -> tuple[tuple[SourceEndpoint, ...], Findings]:
    """Drop addresses that come from an object's status if another object annotates a target for the name.

    A new host name target never replaces live addresses or an alias, even if it is annotated.
    """
    if not writers:
        return endpoints, []
    staying: list[SourceEndpoint] = []
    left_out: list[SourceEndpoint] = []
    for endpoint in endpoints:
        if endpoint.written is False and endpoint.source not in writers:
            left_out.append(endpoint)
        else:
            staying.append(endpoint)
    if not left_out:
        return endpoints, []

    with_live_address = group_by_source(record_set for record_set in live if record_set.spec.type in ALIAS_TYPES)
    ends_live_addresses = any(endpoint.source in with_live_address for endpoint in left_out)
    writers_are_new = writers.isdisjoint(group_by_source(live))
    writes_only_hosts = all(endpoint.type is RecordType.CNAME for endpoint in endpoints if endpoint.written)
    if ends_live_addresses and writers_are_new and writes_only_hosts:
        return endpoints, []

    note = f"{name}: the target set by {min(map(str, writers))} is used, not this object's address"
    finding = SourceFinding("TargetOfAnotherObject", note, warning=False)
    return tuple(staying), [(endpoint.source, finding) for endpoint in left_out]


def _drop_newcomers(
    name: str, placement: ZonePlacement, endpoints: tuple[SourceEndpoint, ...], live: tuple[RecordSet, ...]
) -> tuple[tuple[SourceEndpoint, ...], Findings]:
    """Drop the records that would replace a live CNAME or alias while an object still asks for it.

    Only an address from that object's own status replaces it: no person has asked for both.
    """
    asking_for_host = {endpoint.source for endpoint in endpoints if endpoint.type is RecordType.CNAME}
    if not asking_for_host or all(endpoint.type is RecordType.CNAME for endpoint in endpoints):
        return endpoints, []
    live_hosts = [record_set for record_set in live if target_of(record_set) is not None]
    holders = asking_for_host.intersection(group_by_source(live_hosts))
    # The CNAME's object has gone, and another asks for one. A TXT that was kept out must not end the name's answers.
    if not holders and live_hosts and not any(endpoint.type in ALIAS_TYPES for endpoint in endpoints):
        holders = asking_for_host
    if not holders:
        return endpoints, []

    taken_types = _find_taken_types(placement, live_hosts)
    is_published = any(has_record(record_set) for record_set in live_hosts)
    first_holder = min(map(str, holders))
    staying: list[SourceEndpoint] = []
    findings: Findings = []
    for endpoint in endpoints:
        if endpoint.type is RecordType.CNAME or endpoint.type not in taken_types:
            staying.append(endpoint)
        elif endpoint.source not in holders:
            # One object must not end the record of another by asking for its name.
            findings.append((endpoint.source, _report_holder(name, endpoint.type, first_holder)))
        elif endpoint.written is False or not is_published:
            staying.append(endpoint)
        else:
            # A person has asked for both, and an added entry must not delete what is live.
            findings.append((endpoint.source, _contradiction(name, endpoint.type)))
    return tuple(staying), findings


def _find_taken_types(placement: ZonePlacement, live_hosts: list[RecordSet]) -> set[RecordType]:
    """Return the types that cannot be published beside these CNAMEs and aliases. An alias takes only its own type."""
    types = {record_set.spec.type for record_set in live_hosts}
    if RecordType.CNAME in types:
        return select_excluded_by_cname(placement, RecordType)
    return types


def _report_holder(name: str, type_: RecordType, holder: str) -> SourceFinding:
    step = "Use another name, or give that object an IP address as its target"
    note = f"{name} is a CNAME or alias of {holder}, so this object's {type_} record is not published. {step}"
    return SourceFinding("RecordTypesConflict", note, subject=Subject(type=type_), step=step)


def _contradiction(name: str, type_: RecordType) -> SourceFinding:
    step = "Remove one of the two"
    note = f"{name} {type_} is not published: this object also asks for the CNAME or alias that is live there. {step}"
    subject = Subject(type=type_)
    return SourceFinding("RecordTypesConflict", note, difference=Difference.LIVE_CNAME, subject=subject, step=step)
