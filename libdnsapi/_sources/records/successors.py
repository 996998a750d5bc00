"""Finds the source objects that want to take over an abandoned record, but cannot publish its name yet. Pure.

The record stays for one grace time, however many objects come and go. Only objects of its namespace count.
"""

from collections.abc import Sequence

from libdnsapi._sources.objects.endpoints import LEFT_OUT_BY_FILTER, SourceEndpoint, SourceKey, interchangeable
from libdnsapi._sources.objects.waits import Wait
from libdnsapi._sources.pipelines.model import PipelineTable
from libdnsapi._sources.pipelines.routing import route
from libdnsapi._sources.records.published import comes_from, competes, pipeline_key
from libdnsapi._sources.records.recordsets import Desired, DesiredRecordSet
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import ObjectKey


def wait_for_successors(old: ObjectKey) -> Wait:
    """Return the wait during which a RecordSet stays for new objects that cannot publish its name yet."""
    return Wait("heirs", old)


def find_waiting_successors(
    old: RecordSet, endpoints: Sequence[SourceEndpoint], wanted: Desired, table: PipelineTable
) -> set[SourceKey]:
    """Return the source objects that want to take over an abandoned RecordSet's name, but cannot publish it yet.

    The RecordSet stays for them. Otherwise it would be deleted without a replacement.
    """
    types = interchangeable(old.spec.type)
    alike = [new for new in wanted.record_sets if new.type in types]
    if any(_replaces(new, old) for new in alike):
        return set()  # The old record must not keep out an object that can publish now.

    asking = [endpoint for endpoint in endpoints if endpoint.type in types]
    if any(comes_from(old, endpoint.source) for endpoint in asking):
        return set()  # It is not abandoned, so the rules for its own object decide (`keepers`).

    served: set[SourceKey] = set()
    for new in alike:
        served.update(new.contributors)
    successors = set()
    for endpoint in asking:
        if endpoint.source not in served and _may_follow(endpoint, old, table):
            successors.add(endpoint.source)
    return successors


def _replaces(new: DesiredRecordSet, old: RecordSet) -> bool:
    """Return True if a RecordSet of a like type takes an old one's place. Another member of its group does not."""
    if new.zone != old.zone_key:
        return False
    return not old.spec.set_identifier or competes(old, new.zone, new.set_key)


def _may_follow(endpoint: SourceEndpoint, old: RecordSet, table: PipelineTable) -> bool:
    """Return False if an endpoint is filtered out, or belongs to another pipeline than the old RecordSet."""
    if endpoint.withheld is not None and endpoint.withheld.reason == LEFT_OUT_BY_FILTER:
        return False
    found = route(endpoint, table)
    is_unclear = found.held or found.kept or bool(found.frozen)
    return is_unclear or any(placement.pipeline.key == pipeline_key(old) for placement in found.placements)
