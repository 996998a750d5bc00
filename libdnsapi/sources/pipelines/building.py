"""Builds a pipeline from its DNSProvider or ClusterDNSProvider, and selects its Zones. Pure."""

from collections.abc import Collection, Iterable, Mapping
from datetime import timedelta

from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.externaldns.dnsprovider import DEFAULT_TTL, DomainFilter, PipelineDefaults
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.reasons import WarningReason
from libdnsapi.dns.hostnames import WILDCARD, canonical
from libdnsapi.rules.pipeline_filters import pipeline_filter_problems
from libdnsapi.sources.objects.cloudflare import CloudflareOptions
from libdnsapi.sources.objects.readings import Reading
from libdnsapi.sources.objects.targets import sort_targets
from libdnsapi.sources.pipelines.chosen_zones import PipelineObject, chooses_zone, find_named_zones, fits_type
from libdnsapi.sources.pipelines.model import ROUTING_POLICIES, Labels, Pipeline, TargetZone
from libdnsapi.sources.pipelines.object_filter import RunningSources
from libdnsapi.sources.pipelines.regex_filter import RegexFilter
from libdnsapi.sources.pipelines.selection import PipelineSelection, selection_of
from libdnsapi.sources.pipelines.visibility import (
    Visibility,
    managed_visibility,
    reported_visibility,
    wanted_visibilities,
)
from libdnsapi.sources.pipelines.zone_ids import ZoneIDFilter

_UNCLAIMED = (WarningReason.RESTORE_UNFINISHED, WarningReason.RECORD_SETS_MISSING)


def pipeline_of(
    source: PipelineObject,
    zones: Iterable[Zone],
    namespaces: Mapping[str, Labels],
    home: str,
    running: RunningSources | None = None,
) -> Pipeline:
    """Build a pipeline from its object. It selects its Zones from `zones`, which has all Zones.

    A managed pipeline uses the Zones with its label in the namespace where it creates them: its own, or `home` for a
    cluster-scoped one. Elsewhere anybody could set that label. `namespaces` maps names to labels.
    """
    spec = source.spec
    filters = spec.domain_filter or DomainFilter()
    config = spec.config or {}
    defaults = spec.defaults or PipelineDefaults()
    default_targets, _ = sort_targets(defaults.targets or ())

    problem = next(map(str, pipeline_filter_problems(spec, source.metadata.namespace)), None)
    if problem:
        selection = PipelineSelection()
    else:
        selection = selection_of(spec, source.metadata.namespace, running or {})

    all_zones = _sorted(zones)
    zone_ids = ZoneIDFilter(spec.zone_id_filter or ())
    selected = _select_zones(source, all_zones, zone_ids, namespaces, home)
    skipped_followers = _find_unnamed_followers(source, selected)

    return Pipeline(
        key=source.key,
        owner_id=spec.owner_id(source.key),
        zones=tuple(zone for zone in selected if zone.key not in skipped_followers),
        skipped_followers=tuple(sorted(skipped_followers)),
        of_other_providers=_find_zones_of_other_providers(source, all_zones, namespaces),
        closed_domains=_find_closed_domains(source, all_zones, zone_ids, namespaces, home),
        include=normalize_suffixes(filters.include),
        exclude=normalize_suffixes(filters.exclude),
        policy=spec.policy or "sync",
        ttl=defaults.ttl or DEFAULT_TTL,
        default_targets=default_targets,
        forces_targets=bool(defaults.force_targets),
        labels=tuple(sorted((defaults.labels or {}).items())),
        copied_labels=defaults.copy_labels or (),
        adopts=spec.adoption == "Matching",
        take_over=spec.take_over,
        preview=bool(spec.preview),
        prefer_cname=config.get("aws-prefer-cname") == "true",
        evaluate_target_health=config.get("aws-evaluate-target-health", "true") == "true",
        cloudflare=CloudflareOptions.read(config.get),
        selection=selection,
        rdata_types=frozenset((*(spec.rdata_types or ()), *(spec.managed_record_types or ()))),
        regex=RegexFilter(filters.regex_include, filters.regex_exclude),
        zone_ids=zone_ids,
        problem=problem,
        namespace_handover=bool(spec.namespace_handover),
        reading=Reading.of(spec.compatibility),
        visibilities=wanted_visibilities(spec),
        routing_policies=config.get(ROUTING_POLICIES) != "false",
    )


def _select_zones(
    source: PipelineObject, zones: Collection[Zone], zone_ids: ZoneIDFilter, namespaces: Mapping[str, Labels], home: str
) -> list[TargetZone]:
    """Return the Zones that pass all filters of a pipeline. An unknown visibility counts as a wanted one."""
    visibilities = wanted_visibilities(source.spec)
    servers = _shared_servers(zones)
    selected = []
    for zone in zones:
        if not _takes(source, zone, namespaces, home):
            continue
        if not zone_ids.admits(zone.spec.adoption, _provider_data(zone)):
            continue
        target = _target(source, zone, servers)
        if target.visibility is None or target.visibility in visibilities:
            selected.append(target)
    return selected


def _find_unnamed_followers(source: PipelineObject, zones: Iterable[TargetZone]) -> set[ObjectKey]:
    """Return the followers that `spec.zones.refs` does not name. They get their records from their leaders."""
    return {zone.key for zone in zones if zone.leader is not None} - find_named_zones(source)


def _find_zones_of_other_providers(
    source: PipelineObject, zones: Iterable[Zone], namespaces: Mapping[str, Labels]
) -> tuple[ObjectKey, ...]:
    """Return the Zones in `spec.zones.refs` that only the pipeline's type excludes."""
    named = find_named_zones(source)
    excluded = [zone for zone in zones if not fits_type(source, zone) and zone.key in named]
    return tuple(zone.key for zone in excluded if _may_use(source, zone, namespaces))


def _find_closed_domains(
    source: PipelineObject, zones: Iterable[Zone], zone_ids: ZoneIDFilter, namespaces: Mapping[str, Labels], home: str
) -> frozenset[str]:
    """Return the domains of the private Zones that a pipeline chooses, but cannot publish into."""
    if Visibility.PRIVATE not in wanted_visibilities(source.spec):
        return frozenset()
    domains = set()
    for zone in zones:
        if zone.status.visibility is None or not chooses_zone(source, zone, home):
            continue
        if not _takes(source, zone, namespaces, home) and zone_ids.admits(zone.spec.adoption, _provider_data(zone)):
            domains.add(zone.spec.domain_name)
    return frozenset(domains)


def _takes(source: PipelineObject, zone: Zone, namespaces: Mapping[str, Labels], home: str) -> bool:
    return not zone.metadata.deleting and chooses_zone(source, zone, home) and _may_use(source, zone, namespaces)


def _may_use(source: PipelineObject, zone: Zone, namespaces: Mapping[str, Labels]) -> bool:
    """Whether a namespace's pipeline may use a Zone: its own, or one that admits its namespace."""
    home = source.metadata.namespace
    if not home or zone.metadata.namespace == home:
        return True
    labels = namespaces.get(home, {})
    return any(rule.namespaces.selector.matches(labels) for rule in zone.spec.allowed_record_sets or ())


def _provider_data(zone: Zone) -> JsonObject | None:
    return zone.status.provider.data if zone.status.provider is not None else None


def _shared_servers(zones: Collection[Zone]) -> dict[ObjectKey, list[str]]:
    """Return for each public leader and follower the name servers of those among them that have its domain."""
    leaders = {zone.leader_key for zone in zones if zone.leader_key is not None}
    if not leaders:
        return {}

    groups: dict[tuple[ObjectKey, str], list[str]] = {}
    shared = {}
    for zone in zones:
        leader = zone.leader_key or zone.key
        if leader in leaders and zone.status.visibility is None:
            # The Zones of a group have the same list, so each also gets the servers of those that come later.
            shared[zone.key] = groups.setdefault((leader, zone.spec.domain_name), [])
            shared[zone.key].extend(zone.status.name_servers or ())
    return shared


def _target(source: PipelineObject, zone: Zone, shared: Mapping[ObjectKey, list[str]]) -> TargetZone:
    protection = zone.spec.protection
    return TargetZone(
        key=zone.key,
        domain=zone.spec.domain_name,
        provider=zone.spec.provider,
        hosted_zone_id=str((_provider_data(zone) or {}).get("hostedZoneID") or ""),
        visibility=managed_visibility(zone) if source.spec.is_managed else reported_visibility(zone),
        name_servers=tuple(shared.get(zone.key, zone.status.name_servers or ())),
        children=zone.status.child_zones or (),
        deletion_delay=timedelta() if protection is None else protection.delay,
        is_protected=protection is not None,
        leader=zone.leader_key,
        has_left_overs=has_left_overs(zone),
        is_marked_public=zone.status.is_marked_public,
    )


def has_left_overs(zone: Zone) -> bool:
    """Return True if a zone has records that wait for their RecordSets: with receipts, or in a restored ledger."""
    has_receipts = zone.status.active_passive is not None and bool(zone.status.active_passive.left_over)
    return has_receipts or any(warning.reason in _UNCLAIMED for warning in zone.status.warnings or ())


def _sorted(zones: Iterable[Zone]) -> list[Zone]:
    return sorted(zones, key=lambda zone: zone.key)


def normalize_suffixes(domains: Iterable[str] | None) -> tuple[str, ...]:
    """Return the domains of a filter in canonical form, without a wildcard or a dot at the start."""
    return tuple(canonical(domain).removeprefix(WILDCARD).removeprefix(".") for domain in domains or ())
