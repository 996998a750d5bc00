"""Leaves the public targets out of an inside view, if the name has a private target. Pure.

A name with only public targets keeps them, because the inside server answers for the whole domain.
"""

from dataclasses import replace

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.endpoints import TARGET_TYPES, SourceEndpoint
from libdnsapi.sources.objects.targets import is_private
from libdnsapi.sources.pipelines.model import TargetZone
from libdnsapi.sources.records.recordsets import Desired


def drop_public_targets(result: Desired, zone: TargetZone, requests: list[SourceEndpoint]) -> list[SourceEndpoint]:
    """Return the requests of one name without such targets. Note in `result` who has no other."""
    if not zone.is_inside_view:
        return requests
    served = _find_served_types(requests)

    staying = []
    for request in requests:
        private = tuple(filter(is_private, request.values))
        if request.type not in served:
            staying.append(request)
        elif private:
            staying.append(replace(request, values=private))

    displaced = {request.source for request in requests} - {request.source for request in staying}
    for source in sorted(displaced, key=str):
        note = f"{requests[0].name}: the private Zone {zone.key} has another object's private target, not this one"
        result.findings.append((source, SourceFinding("TargetOfAnotherObject", note, warning=False)))
    return staying


def _find_served_types(requests: list[SourceEndpoint]) -> set[RecordType]:
    """Return the types whose clients a private target serves. An address serves none of the other family."""
    served: set[RecordType] = set()
    for request in requests:
        if request.type in TARGET_TYPES and any(map(is_private, request.values)):
            served.update(TARGET_TYPES if request.type is RecordType.CNAME else (request.type, RecordType.CNAME))
    return served
