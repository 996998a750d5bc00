"""Keeps the addresses in a status that no outside client reaches out of public Zones. Pure.

Local clusters and misconfigured ingress controllers report 127.0.0.1, which sends each client to its own machine.
A Gateway may have only addresses with `routability: Cluster`. Pods resolve private Zones, so these may have them.
A target that a person wrote is published, and so is an address that the name's RecordSet has already.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from libdnsapi.api.advice.differences import Difference
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.endpoints import ALIAS_TYPES, TARGET_TYPES, SourceEndpoint
from libdnsapi.sources.objects.targets import LOCAL_ADDRESS, is_loopback
from libdnsapi.sources.pipelines.model import TargetZone
from libdnsapi.sources.pipelines.visibility import Visibility
from libdnsapi.sources.records.published import targets_of
from libdnsapi.sources.records.recordsets import Desired


def drop_local_addresses(
    result: Desired, zone: TargetZone, requests: list[SourceEndpoint], live: Sequence[RecordSet]
) -> list[SourceEndpoint]:
    """Return the requests of one name without new local addresses. Note in `result` who has no other target."""
    if zone.visibility is Visibility.PRIVATE or not any(map(_list_reported_local, requests)):
        return requests
    published = set[str]().union(*map(targets_of, live))

    usable = []
    emptied = []
    for request in requests:
        refused = set(_list_reported_local(request)) - published
        values = tuple(value for value in request.values if value not in refused)
        if values:
            usable.append(replace(request, values=values))
        else:
            emptied.append(request)

    # An object with another target gets no Warning: its name works, and nobody can edit a status.
    with_target = {request.source for request in usable}
    _refuse(result, zone, (request for request in emptied if request.source not in with_target))
    return usable


def _list_reported_local(request: SourceEndpoint) -> list[str]:
    if request.written is not False:
        return []
    if _is_cluster_only(request):
        return list(request.values)
    if request.type not in ALIAS_TYPES:
        return []
    return [value for value in request.values if is_loopback(value)]


def _is_cluster_only(request: SourceEndpoint) -> bool:
    return request.through is not None and request.through.is_cluster_only


def _describe_address(request: SourceEndpoint) -> str:
    if _is_cluster_only(request):
        return f"the Gateway's address {request.values[0]} has `routability: Cluster`, so it"
    return f"the loopback address {request.values[0]}"


def _refuse(result: Desired, zone: TargetZone, requests: Iterable[SourceEndpoint]) -> None:
    """Warn each object once. It keeps the records that it has, as with any target that cannot be published."""
    told = set()
    for request in requests:
        if request.source in told:
            continue
        told.add(request.source)
        note = f"{request.name}: {_describe_address(request)} is not published in the public Zone {zone.key}"
        finding = SourceFinding(LOCAL_ADDRESS, note, difference=Difference.UNUSABLE_TARGETS)
        result.findings.append((request.source, finding))
        result.unreplaced_in_zone |= {(request.source, type_, zone.key) for type_ in TARGET_TYPES}
