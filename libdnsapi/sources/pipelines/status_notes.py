"""Notes for a pipeline's Ready message, so that nothing is skipped silently. Pure."""

from collections.abc import Iterator, Sequence

from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.externaldns.open_endpoints import CHART_VALUE
from libdnsapi.api.source_metadata.names import PIPELINE_LABEL
from libdnsapi.sources.pipelines.accounts.account import FoundZone
from libdnsapi.sources.pipelines.model import Pipeline
from libdnsapi.sources.pipelines.visibility import ZONE_TYPE

ZONES_SHOWN = 5


def refused(pipeline: Pipeline, count: int) -> Iterator[str]:
    """Yield what is refused of the pipeline's RecordSets and Zones."""
    if count:
        counted = "1 RecordSet is" if count == 1 else f"{count} RecordSets are"
        yield f"{counted} refused: see those with the label {PIPELINE_LABEL}={pipeline.label}"
    for key in sorted(pipeline.duplicates)[:ZONES_SHOWN]:
        yield f"delete Zone {key}, which is an unused copy of another"
    for key, new_id in pipeline.replaced[:ZONES_SHOWN]:
        yield f"a zone was created anew: put {new_id} into spec.adoption of Zone {key}, so that its RecordSets can go"


def held(zones: Sequence[Zone]) -> Iterator[str]:
    """Yield the protected Zones that hold deletions. No RecordSet is left to say so."""
    holding = [zone for zone in zones if zone.status.held_deletions and zone.spec.protection is not None]
    for zone in holding[:ZONES_SHOWN]:
        confirm = f"kubectl dns confirm {zone.key}"
        yield f"Zone {zone.key} holds deletions: check the filters, or delete the records with {confirm}"


def without_address(names: Sequence[str]) -> Iterator[str]:
    """Yield the warning about names that keep an address which no load balancer reports."""
    if names:
        more = f" and {len(names) - ZONES_SHOWN} more" if len(names) > ZONES_SHOWN else ""
        yield (
            "WARNING: these names keep their last address, which may now be somebody else's, because their load"
            f" balancers report none: {', '.join(names[:ZONES_SHOWN])}{more}. Repair the load balancers' controller, or"
            " delete the RecordSets of these names, and with them the records"
        )


def left_out(pipeline: Pipeline, private: Sequence[FoundZone]) -> Iterator[str]:
    """Yield the parts of the spec that the pipeline cannot serve."""
    if missing := pipeline.selection.objects.not_running:
        if others := ", ".join(name for name in missing if name != "crd"):
            step = "add it to the chart value sources.settings.source"
            yield f"the controller does not read {others} of spec.sources: {step}"
        if "crd" in missing:
            yield f"DNSEndpoints (crd in spec.sources) are not published without the chart value {CHART_VALUE}=true"
    if private:
        yield (
            f"these private hosted zones match and get no updates: {_shown(private)}; set spec.config.{ZONE_TYPE} to"
            " any to publish there too, or to public to hide this note"
        )
    if followers := ", ".join(map(str, pipeline.skipped_followers[:ZONES_SHOWN])):
        yield f"it creates and updates no RecordSets in these followers unless spec.zones.refs names them: {followers}"
    if foreign := ", ".join(map(str, pipeline.of_other_providers[:ZONES_SHOWN])):
        yield f"these Zones of spec.zones.refs have another provider, so they need spec.type: dns-api: {foreign}"
    is_selective = len(pipeline.visibilities) == 1
    if unknown := [str(zone.key) for zone in pipeline.zones if zone.visibility is None and is_selective]:
        yield f"these Zones do not say yet whether they are public or private: {', '.join(unknown[:ZONES_SHOWN])}"


def skipped(zones: Sequence[FoundZone]) -> Iterator[str]:
    """Yield the discovered zones that get no Zone because of their names."""
    if zones:
        yield f"these zones are skipped, because a Zone cannot have their names: {_shown(zones)}"


def _shown(zones: Sequence[FoundZone]) -> str:
    more = f" and {len(zones) - ZONES_SHOWN} more" if len(zones) > ZONES_SHOWN else ""
    return ", ".join(f"{zone.domain or '.'} ({zone.id})" for zone in zones[:ZONES_SHOWN]) + more


def without_records(pipeline: Pipeline) -> Iterator[str]:
    """Yield the likely causes why a pipeline that works has no records."""
    if namespace := pipeline.key.namespace:
        yield f"a DNSProvider serves only its own namespace, {namespace}: for other namespaces use a ClusterDNSProvider"
    if fields := pipeline.selection.objects.fields:
        yield f"it reads only objects that pass {', '.join(fields)}"
