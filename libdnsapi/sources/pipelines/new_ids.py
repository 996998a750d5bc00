"""Updates a managed pipeline's Zone when the provider's zone is recreated with a new id. Pure.

Only a person gives a Zone the new id, because that publishes all its RecordSets, also those that no object asks for.
The identity lists the old id until its next discovery, so only the provider's controller can judge the new one.
"""

from collections.abc import Iterable, Iterator, Sequence

from libdnsapi.api.dns.zone import ZONES, Zone
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.source_metadata.names import DISCOVERED_ID_ANNOTATION, PIPELINE_LABEL
from libdnsapi.rules.zones.children import is_gone
from libdnsapi.sources.pipelines.accounts.account import FoundZone
from libdnsapi.sources.pipelines.inheritance import WantedZones, label_of
from libdnsapi.sources.pipelines.managed import ManagedObject, zone_name
from libdnsapi.sources.pipelines.model import Pipeline
from libdnsapi.sources.pipelines.visibility import managed_visibility


def stands_for(zone: Zone, pipeline: Pipeline, wanted: WantedZones) -> FoundZone | None:
    """Return the discovered provider zone that a Zone object represents, or None.

    The pipeline's own Zones keep their provider zone when `spec.adoption` is edited.
    """
    if zone.metadata.deleting or label_of(zone) != pipeline.label:
        return wanted.served_by(zone)
    noted_id = zone.metadata.annotations.get(DISCOVERED_ID_ANNOTATION)
    for discovered in wanted.by_domain.get(zone.spec.domain_name, ()):
        if discovered.id == noted_id or zone.key.name == zone_name(pipeline, discovered):
            return discovered
    return wanted.served_by(zone)


def corrections(zone: Zone, pipeline: Pipeline, found: FoundZone) -> Iterator[ManagedObject]:
    """Yield the edit that links a Zone to its discovered zone, if the Zone's name or adoption does not match it."""
    needs_note = found.adoption is not None and zone.key.name != zone_name(pipeline, found)
    is_wrong = zone.spec.adoption != found.adoption and not _may_be_newer(zone, found)
    spec: JsonObject = {"adoption": found.adoption} if is_wrong else {}
    annotations: JsonObject = {DISCOVERED_ID_ANNOTATION: found.id} if needs_note else {}
    if spec or annotations:
        labels = {PIPELINE_LABEL: pipeline.label}
        yield ManagedObject(ZONES, zone.key, labels, spec, is_kept=True, annotations=annotations)


def _may_be_newer(zone: Zone, found: FoundZone) -> bool:
    """Return True if a Zone adopts another id than `found`, and that adoption is not refused. Ids ignore case."""
    reasons = {
        condition.reason
        for condition in zone.status.conditions
        if condition.observed_generation == zone.metadata.generation
    }
    if not zone.spec.adoption or not found.adoption or str(zone.spec.adoption).lower() == str(found.adoption).lower():
        return False
    return reasons.isdisjoint({Reason.MANAGED_RESOURCE_MISMATCH, Reason.INVALID_ADOPTION})


def replacements(unused: Iterable[Zone], found: Sequence[FoundZone]) -> Iterator[tuple[ObjectKey, str]]:
    """Yield the Zones whose provider zone is gone, each with the id of its replacement if there is exactly one."""
    for zone in filter(is_gone, unused):
        place = zone.spec.domain_name, managed_visibility(zone)
        ids = [discovered.id for discovered in found if (discovered.domain, discovered.visibility) == place]
        if len(ids) == 1:
            yield zone.key, ids[0]
