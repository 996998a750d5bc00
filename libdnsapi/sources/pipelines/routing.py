"""Decides which pipelines and Zones get an endpoint. Pure.

Each endpoint is routed alone, before the endpoints of a name are merged. A pipeline that an annotation names has
priority. Otherwise exactly one domain filter must match. A pipeline that selects other Gateways, classes or networks
does not match, so several pipelines can publish one route, each with its own addresses. Pipelines that all have object
filters count as separate deployments, and each publishes into its own Zone. So do the pipelines of a public Zone and
of a private one below it. Last, a pin to a hosted zone excludes all other Zones.
"""

from dataclasses import dataclass, replace

from libdnsapi.api.externaldns.dnsendpoint import DNS_ENDPOINTS
from libdnsapi.api.externaldns.dnsprovider import pipeline_resource
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.source_metadata.names import ANNOTATION_PREFIXES
from libdnsapi.sources.objects.annotations import SourceFinding, Subject
from libdnsapi.sources.objects.endpoints import SourceEndpoint, endpoints_of
from libdnsapi.sources.pipelines.model import Pipeline, PipelineTable, TargetZone
from libdnsapi.sources.pipelines.routing_policies import ignored_settings, policy_refusal
from libdnsapi.sources.pipelines.visibility import Visibility
from libdnsapi.sources.pipelines.zone_choice import choose_zones

AMBIGUOUS = "AmbiguousPipeline"
UNROUTED = "NoPipeline"
_NAMING = frozenset(prefix + name for prefix in ANNOTATION_PREFIXES for name in ("provider", "cluster-provider"))


@dataclass(frozen=True, slots=True)
class ZonePlacement:
    """A pipeline and its Zone that contains a name."""

    pipeline: Pipeline
    zone: TargetZone
    is_flattened: bool = False
    """True if resolvers would get addresses in place of the name's CNAME. Known only once its endpoints are merged."""


@dataclass(frozen=True, slots=True)
class Routing:
    """The result of routing one endpoint.

    With `held`, the object's published records at this name stay unchanged. With `kept`, they are not deleted, because
    a pipeline that the object names cannot take the name. `unselected` are pipelines that cover the name but select
    nothing of the endpoint. With `unlisted`, a pipeline does not publish this type, and its existing records of the
    type stay. `frozen` Zones may also be the right ones, but get nothing now. Their records stay. Without any
    placement, the object's other records stay too. `other_readers` are named pipelines that read the object otherwise.
    `excluded` are the placements that the object's pin leaves out.
    """

    placements: tuple[ZonePlacement, ...] = ()
    held: bool = False
    kept: bool = False
    findings: tuple[SourceFinding, ...] = ()
    unselected: tuple[Pipeline, ...] = ()
    unlisted: bool = False
    frozen: tuple[TargetZone, ...] = ()
    other_readers: tuple[ObjectKey, ...] = ()
    excluded: tuple[ZonePlacement, ...] = ()


def route(endpoint: SourceEndpoint, table: PipelineTable) -> Routing:
    """Return where one endpoint is published, and the findings to report."""
    return _pinned(endpoint, _unpinned(endpoint, table))


def published_as(endpoint: SourceEndpoint, pipeline: Pipeline) -> tuple[SourceEndpoint, ...]:
    """Return an endpoint with the values that a pipeline publishes: those that it selects, or its default targets."""
    if pipeline.replaces_targets(endpoint):
        return endpoints_of(replace(endpoint, withheld=None, lack=None, written=True), pipeline.default_targets)
    return (pipeline.selection.taken(endpoint) or endpoint,)


def select_alike(endpoint: SourceEndpoint, first: Pipeline, second: Pipeline) -> bool:
    """Return True if two pipelines both take an endpoint, and not each with addresses of its own."""
    taken = [_taken(endpoint, first), _taken(endpoint, second)]
    return _meet([set(selected.values) for selected in taken if selected is not None])


def _pinned(endpoint: SourceEndpoint, found: Routing) -> Routing:
    """Narrow a routing to the pinned hosted zone. A pin never adds a Zone, so it cannot publish anything by itself."""
    pin = endpoint.options.pinned_zone_id
    if pin is None:
        return found
    excluded = tuple(placement for placement in found.placements if not placement.zone.passes(pin))
    if not excluded:
        return found
    remaining = tuple(placement for placement in found.placements if placement not in excluded)
    found = replace(found, placements=remaining, excluded=excluded)
    if remaining:
        return found

    # The pin fits no Zone. The excluded Zones are frozen, so that a mistyped id deletes nothing.
    pipelines = list({placement.pipeline.key: placement.pipeline for placement in excluded}.values())
    note = (
        f"{endpoint.name} is pinned to the hosted zone {pin[:64]!r}, but no Zone for this name has that id. Nothing new"
        " is published, and published records stay. Correct aws-hosted-zone-id, or ask for that zone in the pipeline"
    )
    is_early = any(pipeline.is_starting for pipeline in pipelines)
    finding = SourceFinding(
        "PinnedZoneNotFound", note, pipelines=_listed(pipelines), quiet=is_early, report_after_delay=True
    )
    frozen = tuple(placement.zone for placement in excluded)
    return replace(found, findings=(*found.findings, finding), frozen=(*found.frozen, *frozen))


def _unpinned(endpoint: SourceEndpoint, table: PipelineTable) -> Routing:
    if endpoint.type.has_rdata and _nobody_lists(endpoint, table.candidates(endpoint.source.namespace)):
        return _unlisted(endpoint, "the pipeline")
    requested = endpoint.options.pipelines
    if not requested.is_explicit:
        return _by_domain(endpoint, table)
    keys = [ObjectKey(endpoint.source.namespace, name) for name in requested.providers]
    keys += [ObjectKey("", name) for name in requested.cluster_providers]
    if not any(map(table.get, keys)) and (selecting := _find_annotation_selectors(endpoint, table)):
        return _by_domain(endpoint, PipelineTable(selecting))
    return _joined([_named(endpoint, key, table) for key in dict.fromkeys(keys)])


def _find_annotation_selectors(endpoint: SourceEndpoint, table: PipelineTable) -> dict[ObjectKey, Pipeline]:
    """Return the pipelines that filter by the object's annotation `provider`, which has no meaning in ExternalDNS."""
    written = endpoint.options.metadata.pick_annotations(_NAMING).keys()
    candidates = table.candidates(endpoint.source.namespace)
    return {pipeline.key: pipeline for pipeline in candidates if written & pipeline.selection.objects.annotation_keys}


def _nobody_lists(endpoint: SourceEndpoint, candidates: tuple[Pipeline, ...]) -> bool:
    """Whether a type with `rdata` is left out only because no pipeline lists it."""
    willing = [
        pipeline for pipeline in candidates if pipeline.selection.reads(endpoint) and pipeline.takes_type(endpoint)
    ]
    return not candidates or (bool(willing) and not any(pipeline.publishes(endpoint.type) for pipeline in willing))


def _taken(endpoint: SourceEndpoint, pipeline: Pipeline) -> SourceEndpoint | None:
    if pipeline.replaces_targets(endpoint):
        values = tuple(value for published in published_as(endpoint, pipeline) for value in published.values)
        return replace(endpoint, values=values) if pipeline.selection.taken(replace(endpoint, values=())) else None
    return pipeline.selection.taken(endpoint) if pipeline.takes_type(endpoint) else None


def _named(endpoint: SourceEndpoint, key: ObjectKey, table: PipelineTable) -> Routing:
    name = endpoint.name
    pipeline = table.get(key)
    shown = f"{pipeline_resource(key).kind} {key.name}"
    if pipeline is None:
        return Routing(kept=True, findings=(_report_missing_pipeline(endpoint, key, table),))
    if pipeline.problem is not None:
        note = f"{name}: an annotation names {shown}, whose spec is not valid; see its status"
        return Routing(kept=True, findings=(SourceFinding("PipelineNotValid", note),))
    if not pipeline.covers(name):
        note = f"{name}: an annotation names {shown}, whose domain filter excludes it"
        return Routing(kept=True, findings=(SourceFinding("OutsideDomainFilter", note, quiet=_may_cover(pipeline)),))
    if _taken(endpoint, pipeline) is None:
        return Routing(unselected=(pipeline,))
    return _placed(endpoint, pipeline)


def _report_missing_pipeline(endpoint: SourceEndpoint, key: ObjectKey, table: PipelineTable) -> SourceFinding:
    """Name the annotation that is wrong. Each kind of pipeline has its own, and they are easy to confuse."""
    shown = f"{pipeline_resource(key).kind} {key.name}"
    note = f"{endpoint.name}: the annotation {_name_annotation(key)} names {shown}, which does not exist"
    other_key = ObjectKey("" if key.namespace else endpoint.source.namespace, key.name)
    other = table.get(other_key)
    if other is None:
        return SourceFinding("PipelineNotFound", note)
    step = f"For {other.kind} {key.name}, rename the annotation to {_name_annotation(other_key)}"
    return SourceFinding("PipelineNotFound", f"{note}. {step}", step=step)


def _name_annotation(pipeline: ObjectKey) -> str:
    return "provider" if pipeline.namespace else "cluster-provider"


def _by_domain(endpoint: SourceEndpoint, table: PipelineTable) -> Routing:
    """Route an endpoint that names no pipeline to those whose domain filters cover its name."""
    name = endpoint.name
    covering = [pipeline for pipeline in table.candidates(endpoint.source.namespace) if pipeline.covers(name)]
    if not covering:
        return _unrouted(endpoint, table)

    takers: list[Pipeline] = []
    taken_values: list[set[str]] = []
    unselected: list[Pipeline] = []
    for pipeline in covering:
        taken = _taken(endpoint, pipeline)
        if taken is None:
            unselected.append(pipeline)
        else:
            takers.append(pipeline)
            taken_values.append(set(taken.values))

    is_ambiguous = _meet(taken_values) and not _are_separate(takers, name) and not has_private_winner(takers, name)
    if is_ambiguous:
        # The records are held, so that a second pipeline does not take down what the first has published.
        return Routing(held=True, findings=(_report_ambiguity(name, takers),))

    routings = [_placed(endpoint, pipeline) for pipeline in takers]
    routing = routings[0] if len(routings) == 1 else _joined(routings)
    return replace(routing, unselected=tuple(unselected)) if unselected else routing


def _report_ambiguity(name: str, pipelines: list[Pipeline]) -> SourceFinding:
    contenders = ", ".join(f"{pipeline.kind} {pipeline.key.name}" for pipeline in pipelines)
    note = (
        f"{name} matches {contenders}: nothing new is published. Name one or more in the annotation"
        " external-dns.kubernetes.io/cluster-provider or external-dns.kubernetes.io/provider"
    )
    return SourceFinding(AMBIGUOUS, note, pipelines=_listed(pipelines))


def _unrouted(endpoint: SourceEndpoint, table: PipelineTable) -> Routing:
    source, options = endpoint.source, endpoint.options
    is_expected = table.ignores(source, options.metadata) or any(map(_may_cover, table.candidates(source.namespace)))
    note = f"no ClusterDNSProvider, and no DNSProvider of this namespace, covers {endpoint.name}"
    may_be_mistyped = not is_expected and not endpoint.is_new_tls_wildcard
    if may_be_mistyped and (meant := table.find_meant_name(source.namespace, endpoint.name)):
        step = f"Do you mean {meant}?"
        return Routing(findings=(SourceFinding(UNROUTED, f"{note}. {step}", step=step),))
    # An annotation such as `ttl` is about the object's other hosts, if this one is a customer's own domain.
    is_spelled_out = endpoint.name in options.annotated_names or source.kind == DNS_ENDPOINTS.kind
    is_asked_for = is_spelled_out or (options.asked and table.has_zone_for(endpoint.name))
    # Without any pipeline, an annotation asks another tool for the name, such as ExternalDNS.
    asks_us = is_asked_for and bool(table.pipelines)
    if is_expected or asks_us:
        return Routing(findings=(SourceFinding(UNROUTED, note, quiet=is_expected),))
    if not table.has_zone_for(endpoint.name) or endpoint.is_new_tls_wildcard:
        return Routing(findings=(SourceFinding(UNROUTED, note, quiet=True),))
    # The name is ours, so its team may be waiting for a record. This is no warning, because a wildcard may answer.
    note += ", so it gets no record. Ask the Zone's owner for a pipeline, as kubectl dns init prints it"
    return Routing(findings=(SourceFinding(UNROUTED, note, warning=False, report_after_delay=True),))


def _may_cover(pipeline: Pipeline) -> bool:
    """Return True if a pipeline may soon cover more names, because it has not created all its Zones yet."""
    return pipeline.is_starting and not pipeline.include


def _are_separate(pipelines: list[Pipeline], name: str) -> bool:
    """Return True if each pipeline has an object filter, and no two would publish a name into the same Zone."""
    zones = [zone.key for pipeline in pipelines for zone in choose_zones(pipeline, name).chosen]
    return all(pipeline.selection.objects.fields for pipeline in pipelines) and len(zones) == len(set(zones))


def has_private_winner(pipelines: list[Pipeline], name: str) -> bool:
    """Return True for the pipelines of a public Zone and of a private one below it, or of its inside view.

    `private_domains` then decides.
    """
    zones = [zone for pipeline in pipelines for zone in choose_zones(pipeline, name).chosen]
    if len(zones) != len(pipelines):
        return False
    zones.sort(key=lambda zone: (len(zone.domain), zone.is_inside_view))
    is_pair = [zone.visibility for zone in zones] == [Visibility.PUBLIC, Visibility.PRIVATE]
    return is_pair and (zones[0].domain != zones[1].domain or zones[1].is_inside_view)


def _meet(values: list[set[str]]) -> bool:
    """Return True if several pipelines select the same value, or if the values are unknown."""
    known = set().union(*values)
    return len(values) > 1 and (not known or sum(map(len, values)) > len(known))


def _unlisted(endpoint: SourceEndpoint, pipeline: str) -> Routing:
    note = f"{endpoint.name}: record type {endpoint.type} is not published until {pipeline} lists it in spec.rdataTypes"
    finding = SourceFinding("RecordTypeNotSupported", note, subject=Subject(type=endpoint.type))
    return Routing(unlisted=True, findings=(finding,))


def _placed(endpoint: SourceEndpoint, pipeline: Pipeline) -> Routing:
    if not endpoint.is_for(pipeline.reading):
        return Routing(other_readers=(pipeline.key,) if endpoint.options.pipelines.is_explicit else ())
    name = endpoint.name
    choice = choose_zones(pipeline, name)
    shown = f"{pipeline.kind} {pipeline.key.name}"
    if not pipeline.publishes(endpoint.type):
        return _unlisted(endpoint, shown)
    if not choice.chosen and not choice.undecided:
        only = "" if pipeline.visibilities != (Visibility.PRIVATE,) else "private "
        note = f"{name}: {shown} has no {only}Zone for it"
        # The report is delayed, because a pipeline and its Zone are often applied together.
        finding = SourceFinding(
            "ZoneNotFound", note, pipelines=pipeline.full_name, quiet=pipeline.is_starting, report_after_delay=True
        )
        return Routing(kept=True, findings=(finding,))
    refused = {zone: found for zone in choice.chosen if (found := policy_refusal(endpoint, pipeline, zone))}
    return Routing(
        tuple(ZonePlacement(pipeline, zone) for zone in choice.chosen if zone not in refused),
        held=not choice.chosen,
        findings=(*choice.findings, *refused.values(), *ignored_settings(endpoint)),
        frozen=(*choice.undecided, *refused),
    )


def _listed(pipelines: list[Pipeline]) -> str:
    """Return the pipelines as metrics name them."""
    return ",".join(pipeline.full_name for pipeline in pipelines)


def _joined(routings: list[Routing]) -> Routing:
    """Merge an endpoint's routing results from several pipelines.

    A pipeline that cannot take the name keeps its own records and does not block the others.
    """
    placements: list[ZonePlacement] = []
    findings: list[SourceFinding] = []
    unselected: list[Pipeline] = []
    frozen: list[TargetZone] = []
    other_readers: list[ObjectKey] = []
    for routing in routings:
        placements += routing.placements
        findings += routing.findings
        unselected += routing.unselected
        frozen += routing.frozen
        other_readers += routing.other_readers

    is_any_held = any(routing.held for routing in routings)
    return Routing(
        placements=tuple(placements),
        held=is_any_held and not placements,
        kept=is_any_held or any(routing.kept for routing in routings),
        findings=tuple(findings),
        unselected=tuple(unselected),
        unlisted=any(routing.unlisted for routing in routings),
        frozen=tuple(frozen),
        other_readers=tuple(other_readers),
    )
