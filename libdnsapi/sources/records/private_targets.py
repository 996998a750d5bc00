"""Leaves the private targets of statuses out of a public Zone, if the name has a public target. Pure.

A name with only private targets is published, and so is a target that a person wrote. An address displaces none of the
other family, whose clients it cannot serve.
"""

from collections.abc import Sequence
from dataclasses import replace

from libdnsapi.api.advice.differences import Difference
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.endpoints import ALIAS_TYPES, TARGET_TYPES, SourceEndpoint
from libdnsapi.sources.objects.targets import is_private
from libdnsapi.sources.pipelines.model import TargetZone
from libdnsapi.sources.pipelines.visibility import Visibility
from libdnsapi.sources.records.published import sources_of, target_of, targets_of
from libdnsapi.sources.records.recordsets import Desired


def drop_private_targets(
    result: Desired, zone: TargetZone, requests: list[SourceEndpoint], live: Sequence[RecordSet]
) -> list[SourceEndpoint]:
    """Return the requests of one name without such targets. Note in `result` who has no other."""
    if zone.visibility is Visibility.PRIVATE or not any(map(_reports_private_target, requests)):
        return requests
    served = _find_served(requests) | _find_kept(result, live)

    staying = []
    has_dropped = False
    for request in requests:
        public = tuple(value for value in request.values if not is_private(value))
        if zone.may_be_inside:
            # Its clients may need the private addresses. But a name has only one host name anyway.
            has_better = request.type is RecordType.CNAME and bool(public)
        else:
            has_better = (request.options.routing.identifier, request.type) in served
        if not (has_better and _reports_private_target(request)):
            staying.append(request)
            continue
        has_dropped = True
        if public:
            staying.append(replace(request, values=public))
    if not has_dropped:
        return requests

    displaced = {request.source for request in requests} - {request.source for request in staying}
    step = "Give this object another name, or publish its address in a private Zone"
    note = f"{requests[0].name}: the public Zone {zone.key} has another object's public target, not this private one"
    finding = SourceFinding("TargetOfAnotherObject", f"{note}. {step}", warning=False, step=step)
    result.findings += [(source, finding) for source in sorted(displaced, key=str)]
    return [_note_difference(request) for request in staying]


def _reports_private_target(request: SourceEndpoint) -> bool:
    return request.written is False and any(map(is_private, request.values))


def _find_served(requests: list[SourceEndpoint]) -> set[tuple[str, RecordType]]:
    """Return the set identifiers and types whose clients a public target serves."""
    with_address = {(request.source, request.through) for request in requests if request.type in ALIAS_TYPES}
    served: set[tuple[str, RecordType]] = set()
    for request in requests:
        if request.type not in TARGET_TYPES or all(map(is_private, request.values)):
            continue
        # A host name beside an address in one status may be a node's, so it displaces no address.
        is_only_host = request.type is RecordType.CNAME and (request.source, request.through) not in with_address
        types = TARGET_TYPES if is_only_host else (request.type, RecordType.CNAME)
        served.update((request.options.routing.identifier, type_) for type_ in types)
    return served


def _find_kept(result: Desired, live: Sequence[RecordSet]) -> set[tuple[str, RecordType]]:
    """Return the same for the public records of objects that lack their address now, as in a controller's restart."""
    served: set[tuple[str, RecordType]] = set()
    without_address = {endpoint.source for endpoint, _ in result.withheld}
    for record_set in live:
        is_kept = not without_address.isdisjoint(sources_of(record_set))
        if is_kept and not all(map(is_private, targets_of(record_set))):
            types = TARGET_TYPES if target_of(record_set) else (record_set.spec.type, RecordType.CNAME)
            served.update((record_set.spec.set_identifier or "", type_) for type_ in types)
    return served


def _note_difference(request: SourceEndpoint) -> SourceEndpoint:
    differences = (*request.options.differences, Difference.PRIVATE_TARGETS)
    return replace(request, options=replace(request.options, differences=differences))
