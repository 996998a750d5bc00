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
    missing = MissingAddresses()
    without_address = []
    for endpoint, _ in wanted.withheld:
        if endpoint.lack is MissingValue.ADDRESS and comes_from(old, endpoint.source):
            without_address.append(endpoint)
    if not without_address or old.metadata.deleting or old.spec.type not in TARGET_TYPES:
        return missing

    # The old address may become somebody else's. So it stays only in a protected Zone, and only as the last answer.
    key = pipeline_key(old)
    pipeline = table.get(key) if key is not None else None
    if pipeline is None or not pipeline.protects(old.zone_key):
        return missing
    if _is_answered(old, wanted, others):
        return missing

    for endpoint in without_address:
        # Without an address, the object's type is unknown. The filters are asked about the type that it had.
        request = replace(endpoint, type=old.spec.type)
        if request.type not in pipeline.selection.types or pipeline.selection.taken(request) is None:
            cause = unselected(request, pipeline).withheld
            if cause is not None:
                missing.filtered |= {(request.source, cause)}
        elif _asks(request, pipeline, table):
            missing.kept.add(request.source)
    if missing.kept:
        missing.filtered.clear()  # another Gateway of the route is not selected
    return missing


def warnings(
    hostname: str, old: RecordSet, sources: Collection[SourceKey], within_grace: Collection[str]
) -> Iterator[tuple[SourceKey, SourceFinding]]:
    """Yield the warning for each object that keeps a RecordSet. Within the grace time, its hold has the Event."""
    note = (
        f"{hostname} keeps its last address, because its Zone is protected and the load balancer reports none. That"
        " address may now be somebody else's. Repair the load balancer's controller, or delete RecordSet"
        f" {old.key.name} and with it the record"
    )
    for source in sorted(sources, key=str):
        yield source, SourceFinding(KEPT_WITHOUT_ADDRESS, note, quiet=str(source) in within_grace)


def _asks(endpoint: SourceEndpoint, pipeline: Pipeline, table: PipelineTable) -> bool:
    """Return False if the object would publish the name only through other pipelines."""
    found = route(endpoint, table)
    is_unclear = found.held or found.kept or bool(found.frozen)
    is_placed = any(placement.pipeline.key == pipeline.key for placement in found.placements)
    return endpoint.is_for(pipeline.reading) and (is_placed or is_unclear)


def _is_answered(old: RecordSet, wanted: Desired, others: Sequence[RecordSet]) -> bool:
    """Return True if an object with an address replaces a RecordSet, or another RecordSet answers its clients."""
    wanted_keys = set()
    for new in wanted.record_sets:
        if new.zone != old.zone_key or new.type not in TARGET_TYPES:
            continue
        if competes(old, new.zone, new.set_key):
            return True
        wanted_keys.add(new.key)

    for other in others:
        if other.zone_key != old.zone_key or other.spec.type not in TARGET_TYPES:
            continue
        is_written_member = bool(old.spec.set_identifier) and pipeline_key(other) is None
        if other.key not in wanted_keys and not is_written_member:
            continue  # Nobody asks for it either. Two such RecordSets must not let each other go.
        if not is_ready(other) or other.metadata.deleting:
            continue
        if _answers_all(other.spec.to_json()):
            return True
    return False


def _answers_all(spec: JsonObject) -> bool:
    """Return False for a member that answers only the clients of one place."""
    options = spec.get("options")
    place = options.get("geolocation") if isinstance(options, dict) else None
    return not isinstance(place, dict) or place.get("country") == "*"
