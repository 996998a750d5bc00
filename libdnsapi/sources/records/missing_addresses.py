"""Keeps a record in a protected Zone while its object lacks only the address of its load balancer. Pure.

A controller that stops may clear its statuses while the load balancer works on. If another object or member answers for
the name, nothing is lost with the old address, and it stays only for the grace time.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field, replace

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.reasons import WarningReason
from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.endpoints import TARGET_TYPES, MissingValue, SourceEndpoint, SourceKey
from libdnsapi.sources.pipelines.model import Pipeline, PipelineTable
from libdnsapi.sources.pipelines.routing import route
from libdnsapi.sources.pipelines.unselected import unselected
from libdnsapi.sources.records.published import is_ready, pipeline_key
from libdnsapi.sources.records.recordsets import Desired
from libdnsapi.sources.records.wanted_index import WantedIndex
from libdnsapi.sources.records.withholding import Held

KEPT_WITHOUT_ADDRESS = WarningReason.KEPT_WITHOUT_ADDRESS.value


@dataclass(slots=True)
class MissingAddresses:
    """The objects without an address for which one RecordSet stays."""

    kept: set[SourceKey] = field(default_factory=set)
    """It stays for them without an end."""
    filtered: set[Held] = field(default_factory=set)
    """The pipeline no longer selects them. That cause has its own grace time."""


@dataclass(slots=True)
class OtherAnswers:
    """The Zones in which a RecordSet that stays gives all clients of a name an address."""

    wanted: set[ObjectKey] = field(default_factory=set)
    """One of ours does, and an object asks for it."""
    written: set[ObjectKey] = field(default_factory=set)
    """A member does that a person wrote."""


def find_other_answers(wanted: Desired, record_sets: Sequence[RecordSet]) -> OtherAnswers:
    """Return where a name has an answer. `record_sets` are those of the name, with members that people wrote."""
    answers = OtherAnswers()
    if not any(endpoint.lack is MissingValue.ADDRESS for endpoint, _ in wanted.withheld):
        return answers  # Nothing is kept for a missing address, so nobody asks.

    wanted_keys = {(new.zone, new.key) for new in wanted.record_sets if new.type in TARGET_TYPES}
    for other in record_sets:
        if other.spec.type not in TARGET_TYPES or not is_ready(other) or other.metadata.deleting:
            continue
        if not _answers_all(other.spec.to_json()):
            continue
        # One that nobody asks for does not count. Two such RecordSets must not let each other go.
        if (other.zone_key, other.key) in wanted_keys:
            answers.wanted.add(other.zone_key)
        elif pipeline_key(other) is None:
            answers.written.add(other.zone_key)
    return answers


def find_missing_addresses(
    old: RecordSet, wanted: WantedIndex, table: PipelineTable, answers: OtherAnswers
) -> MissingAddresses:
    """Return for whom a RecordSet stays."""
    missing = MissingAddresses()
    without_address = [endpoint for endpoint, _ in wanted.list_withheld(old) if endpoint.lack is MissingValue.ADDRESS]
    if not without_address or old.metadata.deleting or old.spec.type not in TARGET_TYPES:
        return missing

    # The old address may become somebody else's. So it stays only in a protected Zone, and only as the last answer.
    key = pipeline_key(old)
    pipeline = table.get(key) if key is not None else None
    if pipeline is None or not pipeline.protects(old.zone_key):
        return missing
    if _is_answered(old, wanted, answers):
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


def _is_answered(old: RecordSet, wanted: WantedIndex, answers: OtherAnswers) -> bool:
    """Return True if an object with an address replaces a RecordSet, or another RecordSet answers its clients."""
    if any(new.type in TARGET_TYPES for new in wanted.list_competing(old)):
        return True
    if old.zone_key in answers.wanted:
        return True
    return bool(old.spec.set_identifier) and old.zone_key in answers.written


def _answers_all(spec: JsonObject) -> bool:
    """Return False for a member that answers only the clients of one place."""
    options = spec.get("options")
    place = options.get("geolocation") if isinstance(options, dict) else None
    return not isinstance(place, dict) or place.get("country") == "*"
