"""Which of a pipeline's Zones get a name: the one with the longest domain, once for each visibility. Pure."""

from dataclasses import dataclass

from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.pipelines.model import Pipeline, TargetZone, is_one_choice


@dataclass(frozen=True, slots=True)
class ZoneChoice:
    """The Zones for a DNS name. The `chosen` Zones publish it; the `undecided` Zones only keep existing records."""

    chosen: tuple[TargetZone, ...]
    undecided: tuple[TargetZone, ...] = ()
    findings: tuple[SourceFinding, ...] = ()


def choose_zones(pipeline: Pipeline, name: str) -> ZoneChoice:
    """Choose the Zones for a name.

    A Zone of unknown visibility is chosen only if it would be with either visibility.
    """
    winners: list[TargetZone] = []  # a Zone that wins for both visibilities is in it twice
    unclear = {}
    for visibility, zones in pipeline.longest_zones(name).items():
        if not is_one_choice(zones):
            unclear[visibility] = zones
            continue
        winners += zones
        if zones[0].visibility is None:
            unclear[visibility] = zones

    chosen = tuple(dict.fromkeys(zone for zone in winners if zone.visibility is not None or winners.count(zone) > 1))
    if not unclear:
        return ZoneChoice(chosen)

    # Any Zone around the name may turn out to be the right one, so none of them may lose its records.
    undecided: list[TargetZone] = []
    for visibility in unclear:
        undecided += [zone for zone in pipeline.zones_around(name, visibility) if zone not in chosen]
    unresolved = [zones for zones in unclear.values() if zones[0] not in chosen]
    findings = (_finding(pipeline, name, max(unresolved, key=len)),) if unresolved else ()
    return ZoneChoice(chosen, tuple(dict.fromkeys(undecided)), findings)


def _finding(pipeline: Pipeline, name: str, zones: tuple[TargetZone, ...]) -> SourceFinding:
    """Say why no Zone was chosen for a host name. A new Zone gets some time to report whether it is private."""
    unknown = next((zone for zone in zones if zone.visibility is None), None)
    waits = f"Zone {unknown.key} does not say yet whether it is public or private; see its status" if unknown else ""
    if len(zones) == 1:
        note = f"{name}: {waits}. Published records stay as they are"
        return SourceFinding(
            "ZoneVisibilityUnknown", note, warning=False, pipelines=pipeline.full_name, report_after_delay=True
        )
    counted = f"{len(zones)} Zones" if unknown else f"{len(zones)} {zones[0].visibility} Zones"
    note = (
        f"{name}: {pipeline.kind} {pipeline.key.name} has {counted} for {zones[0].domain}, so nothing new is published"
        f" there. {waits or 'Select one with spec.zones or spec.zoneIDFilter'}"
    )
    return SourceFinding("AmbiguousZone", note, pipelines=pipeline.full_name, report_after_delay=unknown is not None)
