"""Keeps the records that are published in a Zone which their object's pin excludes. Pure.

Earlier releases ignored the pin, and a new one may be mistyped. So a pin deletes nothing, and a person decides.
"""

from collections.abc import Iterable, Iterator, Sequence

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.status.previews import is_preview
from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.endpoints import SourceEndpoint, interchangeable
from libdnsapi.sources.pipelines.routing import ZonePlacement
from libdnsapi.sources.records.published import group_by_source, standing_in

Excluded = tuple[SourceEndpoint, ZonePlacement]
"""An endpoint, and a Zone that would get it without its pin."""


def outside_of_pins(
    excluded: Iterable[Excluded], existing: Sequence[RecordSet]
) -> Iterator[tuple[SourceEndpoint, RecordSet, SourceFinding]]:
    """Yield each RecordSet that an endpoint has in an excluded Zone, with the warning for its object."""
    by_source = group_by_source(existing)
    # The members that one object asks for would all give the same warnings.
    distinct = {}
    for endpoint, placement in excluded:
        distinct[endpoint.source, endpoint.type, placement.pipeline.key, placement.zone.key] = endpoint, placement

    for endpoint, placement in distinct.values():
        for old in standing_in(placement.pipeline.key, placement.zone.key, by_source.get(endpoint.source, ())):
            if old.spec.type in interchangeable(endpoint.type) and not is_preview(old.spec.adoption):
                note = (
                    f"{endpoint.name}: RecordSet {old.key.name} stays published in Zone {old.zone_key} without updates,"
                    " although the object is pinned to another hosted zone. Correct the pin, or delete the RecordSet"
                    " and with it the record"
                )
                yield endpoint, old, SourceFinding("OutsidePinnedZone", note, pipelines=placement.pipeline.full_name)
