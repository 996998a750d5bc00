"""Keeps a record in a protected Zone while its object lacks only the address of its load balancer. Pure.

A controller that stops may clear its statuses while the load balancer works on. If another object or member answers for
the name, nothing is lost with the old address, and it stays only for the grace time.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field, replace

from libdnsapi._sources.objects.annotations import SourceFinding
from libdnsapi._sources.objects.endpoints import TARGET_TYPES, MissingValue, SourceEndpoint, SourceKey
from libdnsapi._sources.pipelines.model import Pipeline, PipelineTable
from libdnsapi._sources.pipelines.routing import route
from libdnsapi._sources.pipelines.unselected import unselected
from libdnsapi._sources.records.published import comes_from, competes, is_ready, pipeline_key
from libdnsapi._sources.records.recordsets import Desired
from libdnsapi._sources.records.withholding import Held
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.reasons import WarningReason

KEPT_WITHOUT_ADDRESS = WarningReason.KEPT_WITHOUT_ADDRESS.value


@dataclass(slots=True)
class MissingAddresses:
    """The objects without an address for which one RecordSet stays."""

    kept: set[SourceKey] = field(default_factory=set)
    """It stays for them without an end."""
    filtered: set[Held] = field(default_factory=set)
    """The pipeline no longer selects them. That cause has its own grace time."""


def find_missing_addresses(
    old: RecordSet, wanted: Desired, table: PipelineTable, others: Sequence[RecordSet]
) -> MissingAddresses:
    """Return for whom a RecordSet stays. `others` are the RecordSets of its name, with members that people wrote."""
    found, key = MissingAddresses(), pipeline_key(old)
    pipeline = table.get(key) if key is not None else None
    asking = [one for one, _ in wanted.withheld if one.lack is MissingValue.ADDRESS and comes_from(old, one.source)]
    if not asking or pipeline is None or old.metadata.deleting or old.spec.type not in TARGET_TYPES:
        return found
    if not pipeline.protects(old.zone_key) or _is_answered(old, wanted, others):
        return found
    for one in (replace(each, type=old.spec.type) for each in asking):
        if one.type not in pipeline.selection.types or pipeline.selection.taken(one) is None:
            found.filtered |= {(one.source, cause) for cause in (unselected(one, pipeline).withheld,) if cause}
        elif _asks(one, pipeline, table):
            found.kept.add(one.source)
    if found.kept:
        found.filtered.clear()  # another Gateway of the route is not selected
    return found


def warnings(
    hostname: str, old: RecordSet, sources: Collection[SourceKey], within_grace: Collection[str]
) -> Iterator[tuple[SourceKey, SourceFinding]]:
    """Yield the warning for each object that keeps a RecordSet. Within the grace time, its hold has the Event."""
    note = (
        f"{hostname} keeps its last address, because its Zone is protected and the load balancer reports none. That"
        " address may now be somebody else's. Repair the load balancer's controller, or delete RecordSet"
        f" {old.key.name}"
    )
    for source in sorted(sources, key=str):
        yield source, SourceFinding(KEPT_WITHOUT_ADDRESS, note, quiet=str(source) in within_grace)


def _asks(endpoint: SourceEndpoint, pipeline: Pipeline, table: PipelineTable) -> bool:
    """Return False if the object would publish the name only through other pipelines."""
    found = route(endpoint, table)
    is_unclear = found.held or found.kept or bool(found.frozen)
    is_placed = any(one.pipeline.key == pipeline.key for one in found.placements)
    return endpoint.is_for(pipeline.reading) and (is_placed or is_unclear)


def _is_answered(old: RecordSet, wanted: Desired, others: Sequence[RecordSet]) -> bool:
    """Return True if an object with an address replaces a RecordSet, or another RecordSet answers its clients."""
    near = [one for one in wanted.record_sets if one.zone == old.zone_key and one.type in TARGET_TYPES]
    if any(competes(old, one.zone, one.set_key) for one in near):
        return True
    keys = {one.key for one in near}
    in_zone = (one for one in others if one.zone_key == old.zone_key and one.spec.type in TARGET_TYPES)
    current = (one for one in in_zone if one.key in keys or (old.spec.set_identifier and pipeline_key(one) is None))
    return any(is_ready(one) and not one.metadata.deleting and _answers_all(one.spec.to_json()) for one in current)


def _answers_all(spec: JsonObject) -> bool:
    """Return False for a member that answers only the clients of one place."""
    options = spec.get("options")
    place = options.get("geolocation") if isinstance(options, dict) else None
    return not isinstance(place, dict) or place.get("country") == "*"
