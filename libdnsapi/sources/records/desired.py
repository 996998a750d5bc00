"""Decides which RecordSets one name of one namespace should have: routes its endpoints, and merges them. Pure."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.domains import relative_name
from libdnsapi.api.meta import ObjectKey
from libdnsapi.sources.objects.endpoints import HostKey, MissingValue, SourceEndpoint, SourceKey, interchangeable
from libdnsapi.sources.objects.waits import Wait
from libdnsapi.sources.pipelines.model import Pipeline, PipelineTable
from libdnsapi.sources.pipelines.routing import Routing, ZonePlacement, published_as, route
from libdnsapi.sources.pipelines.routing_policies import policy_refusal
from libdnsapi.sources.pipelines.unselected import unselected
from libdnsapi.sources.records.coexistence import note_flattening
from libdnsapi.sources.records.delegated_names import Placed, drop_delegating_parents
from libdnsapi.sources.records.families import drop_incomplete_families
from libdnsapi.sources.records.inside_targets import drop_public_targets
from libdnsapi.sources.records.local_addresses import drop_local_addresses
from libdnsapi.sources.records.member_limit import limit_members
from libdnsapi.sources.records.members import merge_members
from libdnsapi.sources.records.merged import Content
from libdnsapi.sources.records.parents import Parents, choose_parents, head_start, is_taken_above
from libdnsapi.sources.records.pins import outside_of_pins
from libdnsapi.sources.records.precedence import rejoined
from libdnsapi.sources.records.private_names import PrivateName
from libdnsapi.sources.records.private_targets import drop_private_targets
from libdnsapi.sources.records.published import standing_in
from libdnsapi.sources.records.recordsets import Desired, build_record_sets, without_refused_tags


@dataclass(frozen=True, slots=True)
class _Way:
    """Which Zones get the endpoints that are routed to one Zone. It depends only on the name's RecordSets."""

    is_open: bool
    """False while the name's owner in a parent Zone has priority in this Zone."""
    parents: Parents


def desired(  # noqa: PLR0913 — the parts of a snapshot
    host: HostKey,
    endpoints: Iterable[SourceEndpoint],
    table: PipelineTable,
    existing: Sequence[RecordSet] = (),
    naming: str = "",
    waited: frozenset[Wait] = frozenset(),
    *,
    complete: bool = True,
    deleted: Sequence[RecordSet] = (),
    may_wait_in: frozenset[ObjectKey] = frozenset(),
) -> Desired:
    """Route the endpoints of a name, merge them per pipeline and Zone, and return the RecordSets.

    `existing` are the RecordSets of the name that we made, `naming` the hash of the settings that decide about names.
    `waited` are the waits that are over. `complete` says that all objects are evaluated. `deleted` are former
    RecordSets whose records still answer, and `may_wait_in` the Zones that may have more such records.
    """
    result = Desired()
    deleted_members = [old for old in deleted if old.spec.set_identifier]
    private = PrivateName(host, table, existing, deleted, may_wait_in)
    for placement, requests in _group_by_placement(result, endpoints, table, existing, waited, private=private):
        pipeline = placement.pipeline
        zone = placement.zone
        relative = relative_name(host.hostname, zone.domain)
        live = standing_in(pipeline.key, zone.key, existing)
        usable = drop_private_targets(result, zone, drop_local_addresses(result, zone, requests, live), live)
        asked, over_limit = limit_members(drop_public_targets(result, zone, usable), live)
        result.findings += over_limit
        merged = merge_members(relative, note_flattening(placement, relative, asked, live), rejoined(asked), live)
        answering = live + standing_in(pipeline.key, zone.key, deleted_members)
        drop_incomplete_families(merged, asked, answering, _waiting_members(result, pipeline), complete=complete)
        result.findings += merged.findings
        result.unreplaced_types |= merged.refused

        contents = _select_types(result, pipeline, requests, merged.contents)
        types = pipeline.selection.types
        filtered = _collect_contributors(content for content in merged.contents if content.type not in types)
        result.requests[pipeline.key, zone.key] = [request for request in requests if request.source not in filtered]
        result.record_sets += build_record_sets(host, placement, contents, asked, existing, naming)

    result.record_sets = [without_refused_tags(result, host, new, existing) for new in result.record_sets]
    result.record_sets = [private.mark(new, complete=complete) for new in result.record_sets]
    result.findings += private.list_findings()
    _keep_outside_of_pins(result, existing)
    return result


def _group_by_placement(
    result: Desired,
    endpoints: Iterable[SourceEndpoint],
    table: PipelineTable,
    existing: Sequence[RecordSet],
    waited: frozenset[Wait],
    *,
    private: PrivateName,
) -> list[Placed]:
    """Return each pipeline and Zone that gets the name, with its endpoints. Note in `result` what cannot be routed."""
    placed: list[tuple[SourceEndpoint, ZonePlacement]] = []
    other_readers: dict[SourceKey, frozenset[ObjectKey]] = {}
    ways: dict[tuple[ObjectKey, ObjectKey], _Way] = {}
    for endpoint in endpoints:
        source = endpoint.source
        routing = _route_endpoint(result, endpoint, table)
        if routing.other_readers:
            other_readers[source] = other_readers.get(source, frozenset()).union(routing.other_readers)
        if routing.held:
            result.unchanged_sources.add(source)
            continue
        for routed in routing.placements:
            if not private.admits(endpoint, routed):
                continue
            key = routed.pipeline.key, routed.zone.key
            if key not in ways:
                ways[key] = _find_way(result, endpoint.name, routed, existing, waited)
            for placement in _with_parents(result, endpoint, routed, ways[key]):
                placed.append((private.narrow(endpoint, placement), placement))

    groups: dict[tuple[ObjectKey, ObjectKey], Placed] = {}
    for endpoint, placement in (*placed, *private.list_probes()):
        _, requests = groups.setdefault((placement.pipeline.key, placement.zone.key), (placement, []))
        requests.extend(published_as(endpoint, placement.pipeline))
        result.published_in.add((endpoint.source, placement.pipeline.key))
    _keep_in_former_pipelines(result, other_readers)
    return drop_delegating_parents([*groups.values()], existing)


def _route_endpoint(result: Desired, endpoint: SourceEndpoint, table: PipelineTable) -> Routing:
    """Route an endpoint and note what it keeps. One without values goes only to pipelines with targets for it."""
    if endpoint.withheld is not None:
        result.withheld.append((endpoint, None))

    has_own_values = bool(endpoint.values) and endpoint.withheld is None
    if has_own_values:
        routing = route(endpoint, table)
        _note_routing(result, endpoint, routing)
    elif _has_default_targets(endpoint, table):
        routing = route(endpoint, table)
        filled = tuple(placement for placement in routing.placements if placement.pipeline.replaces_targets(endpoint))
        routing = replace(routing, placements=filled)
        _note_routing(result, endpoint, routing)
    else:
        routing = Routing()

    if endpoint.lack is MissingValue.TARGET and routing.placements:
        # In the pipelines without default targets, the entry keeps the records that it has.
        result.accepting_pipelines[endpoint.source] = _collect_pipelines(routing)
    elif not endpoint.values and endpoint.withheld is None:
        # A request that cannot be published is no request to delete.
        result.unreplaced_types.add((endpoint.source, endpoint.type))
    return routing


def _has_default_targets(endpoint: SourceEndpoint, table: PipelineTable) -> bool:
    """Return True if an endpoint lacks only values, and a pipeline of its name has targets for it."""
    if endpoint.lack is None:
        return False
    pipelines = table.candidates(endpoint.source.namespace)
    return any(pipeline.replaces_targets(endpoint) and pipeline.covers(endpoint.name) for pipeline in pipelines)


def _collect_pipelines(routing: Routing) -> frozenset[ObjectKey]:
    return frozenset(placement.pipeline.key for placement in routing.placements)


def _note_routing(result: Desired, endpoint: SourceEndpoint, routing: Routing) -> None:
    """Record the findings from routing an endpoint, and which records stay because no pipeline takes it."""
    source = endpoint.source
    result.findings += [(source, finding) for finding in routing.findings]
    result.excluded += [(endpoint, placement) for placement in routing.excluded]
    result.withheld += [(unselected(endpoint, pipeline), pipeline.key) for pipeline in routing.unselected]

    if routing.unlisted:
        result.unreplaced_types.add((source, endpoint.type))
    # The old record may have another type than the request, such as an A record before a host name.
    types = interchangeable(endpoint.type)
    for zone in routing.frozen:
        result.unreplaced_in_zone |= {(source, type_, zone.key) for type_ in types}
    if routing.frozen and not routing.placements:
        result.unreplaced_types |= {(source, type_) for type_ in types}
    if routing.kept:
        result.accepting_pipelines[source] = _collect_pipelines(routing)


def _find_way(
    result: Desired, name: str, placement: ZonePlacement, existing: Sequence[RecordSet], waited: frozenset[Wait]
) -> _Way:
    waits = head_start(placement, existing)
    parents = choose_parents(name, placement, existing, waited)
    result.waits |= waits | parents.waits
    return _Way(waits <= waited and not is_taken_above(placement, existing), parents)


def _with_parents(
    result: Desired, endpoint: SourceEndpoint, placement: ZonePlacement, way: _Way
) -> Iterator[ZonePlacement]:
    """Yield the Zone that gets an endpoint, followed by its parent Zones that resolvers may still ask."""
    if way.is_open:
        yield placement
    parents = way.parents
    excluded = [zone for zone in parents.zones if not zone.passes(endpoint.options.pinned_zone_id)]
    result.findings += [(endpoint.source, finding) for finding in parents.findings if not excluded]
    for zone in parents.zones:
        if zone in excluded:
            result.excluded.append((endpoint, ZonePlacement(placement.pipeline, zone)))
        elif refusal := policy_refusal(endpoint, placement.pipeline, zone):
            _note_routing(result, endpoint, Routing((placement,), findings=(refusal,), frozen=(zone,)))
        else:
            yield ZonePlacement(placement.pipeline, zone)


def _keep_in_former_pipelines(result: Desired, named: dict[SourceKey, frozenset[ObjectKey]]) -> None:
    """Keep a source object's records in earlier pipelines while the rules of those that it now names give it none."""
    for source in named.keys() - {source for source, _ in result.published_in}:
        result.accepting_pipelines.setdefault(source, named[source])


def _keep_outside_of_pins(result: Desired, existing: Sequence[RecordSet]) -> None:
    """Keep the records in Zones that a pin excludes, unless another entry of their object is published there."""
    if not result.excluded:
        return
    published: set[tuple[SourceKey, str, ObjectKey]] = set()
    for new in result.record_sets:
        published.update((source, new.type, new.zone) for source in new.contributors)
    for endpoint, old, finding in outside_of_pins(result.excluded, existing):
        if not any((endpoint.source, type_, old.zone_key) in published for type_ in interchangeable(old.spec.type)):
            result.unreplaced_in_zone.add((endpoint.source, old.spec.type, old.zone_key))
            result.findings.append((endpoint.source, finding))


def _waiting_members(result: Desired, pipeline: Pipeline) -> set[str]:
    """Return the set identifiers of the objects that a pipeline selects, and that have no targets now."""
    asking = (endpoint for endpoint, only in result.withheld if only is None and not endpoint.values)
    return {
        endpoint.options.routing.identifier for endpoint in asking if pipeline.selection.taken(endpoint) is not None
    }


def _select_types(
    result: Desired, pipeline: Pipeline, endpoints: list[SourceEndpoint], contents: list[Content]
) -> list[Content]:
    """Withhold the types that a pipeline leaves out. Only now is it known which host names are aliases."""
    selected = [content for content in contents if content.type in pipeline.selection.types]
    if len(selected) == len(contents):
        return selected

    by_source = {endpoint.source: endpoint for endpoint in endpoints}
    served = _collect_contributors(selected)
    for content in contents:
        if content.type in pipeline.selection.types:
            continue
        for source in content.contributors:
            request = replace(by_source[source], type=content.type)
            result.withheld.append((unselected(request, pipeline), pipeline.key))
            if source not in served:
                result.published_in.discard((source, pipeline.key))
    return selected


def _collect_contributors(contents: Iterable[Content]) -> set[SourceKey]:
    sources: set[SourceKey] = set()
    for content in contents:
        sources.update(content.contributors)
    return sources
