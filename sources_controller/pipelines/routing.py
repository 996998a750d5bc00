"""Which pipelines and Zones an endpoint goes to. Pure.

Each endpoint is routed alone, before the endpoints of a name are merged. A pipeline that an annotation names wins; else
the domain filters must match exactly one. One that selects other Gateways, classes or networks does not match, so that
several pipelines can publish one route, each with the addresses that it selects.
"""

from dataclasses import dataclass, replace

from libdnsapi.api.externaldns.dnsprovider import pipeline_resource
from libdnsapi.api.meta import ObjectKey
from sources_controller.objects.annotations import SourceFinding
from sources_controller.objects.endpoints import SourceEndpoint
from sources_controller.pipelines.model import Pipeline, PipelineTable, TargetZone

AMBIGUOUS = "AmbiguousPipeline"
UNROUTED = "NoPipeline"


@dataclass(frozen=True, slots=True)
class ZonePlacement:
    """A pipeline and the Zone of it that a name lies in."""

    pipeline: Pipeline
    zone: TargetZone


@dataclass(frozen=True, slots=True)
class Routing:
    """Where an endpoint goes.

    `held` says that what its object has published under the name is to be left as it is; `kept` that it is not to be
    withdrawn, for a pipeline that the object names cannot take it. `unselected` are the pipelines that would have the
    name, and select nothing of the endpoint. `unlisted` says that a pipeline does not publish the type; what it has
    published of that type stays.
    """

    placements: tuple[ZonePlacement, ...] = ()
    held: bool = False
    kept: bool = False
    findings: tuple[SourceFinding, ...] = ()
    unselected: tuple[Pipeline, ...] = ()
    unlisted: bool = False


def route(endpoint: SourceEndpoint, table: PipelineTable) -> Routing:
    """Return where one endpoint is published, and what to tell about it."""
    if endpoint.type.has_rdata and not any(
        one.publishes(endpoint.type) for one in table.candidates(endpoint.source.namespace)
    ):
        return _unlisted(endpoint, "the pipeline")
    wish = endpoint.options.wish
    if not wish.is_explicit:
        return _by_domain(endpoint, table)
    keys = [ObjectKey(endpoint.source.namespace, name) for name in wish.providers]
    keys += [ObjectKey("", name) for name in wish.cluster_providers]
    return _joined([_named(endpoint, key, table) for key in dict.fromkeys(keys)])


def _named(endpoint: SourceEndpoint, key: ObjectKey, table: PipelineTable) -> Routing:
    name = endpoint.name
    pipeline = table.get(key)
    shown = f"{pipeline_resource(key).kind} {key.name}"
    if pipeline is None:
        note = f"{name}: an annotation names {shown}, which does not exist"
        return Routing(kept=True, findings=(SourceFinding("PipelineNotFound", note),))
    if not pipeline.covers(name):
        note = f"{name}: an annotation names {shown}, whose domain filter excludes it"
        return Routing(kept=True, findings=(SourceFinding("OutsideDomainFilter", note),))
    if pipeline.selection.taken(endpoint) is None:
        return Routing(unselected=(pipeline,))
    return _placed(endpoint, pipeline)


def _by_domain(endpoint: SourceEndpoint, table: PipelineTable) -> Routing:
    name = endpoint.name
    matches = [one for one in table.candidates(endpoint.source.namespace) if one.covers(name)]
    if not matches:
        note = f"no ClusterDNSProvider, and no DNSProvider of this namespace, covers {name}"
        return Routing(findings=(SourceFinding(UNROUTED, note, quiet=not endpoint.options.asked),))
    takers = [(one, taken) for one in matches if (taken := one.selection.taken(endpoint)) is not None]
    unselected = tuple(one for one in matches if one not in [taker for taker, _ in takers])
    if _meet([set(taken.values) for _, taken in takers]):
        contenders = ", ".join(f"{one.kind} {one.key.name}" for one, _ in takers)
        note = (
            f"{name} matches {contenders}: nothing new is published. Name one or more in the annotation"
            " external-dns.kubernetes.io/cluster-provider or external-dns.kubernetes.io/provider"
        )
        return Routing(
            held=True, findings=(SourceFinding(AMBIGUOUS, note, pipelines=_listed([one for one, _ in takers])),)
        )
    found = [_placed(endpoint, one) for one, _ in takers]
    return replace(found[0] if len(found) == 1 else _joined(found), unselected=unselected)


def _meet(values: list[set[str]]) -> bool:
    """Whether several pipelines take the same value, or one without known values."""
    known = set().union(*values)
    return len(values) > 1 and (not known or sum(map(len, values)) > len(known))


def _unlisted(endpoint: SourceEndpoint, pipeline: str) -> Routing:
    note = f"{endpoint.name}: record type {endpoint.type} is not published until {pipeline} lists it in spec.rdataTypes"
    return Routing(unlisted=True, findings=(SourceFinding("RecordTypeNotSupported", note),))


def _placed(endpoint: SourceEndpoint, pipeline: Pipeline) -> Routing:
    name = endpoint.name
    zones = pipeline.zones_of(name)
    shown = f"{pipeline.kind} {pipeline.key.name}"
    if not pipeline.publishes(endpoint.type):
        return _unlisted(endpoint, shown)
    if not zones:
        note = f"{name}: {shown} has no Zone for it"
        return Routing(kept=True, findings=(SourceFinding("ZoneNotFound", note, pipelines=_listed([pipeline])),))
    if len(zones) > 1:
        note = f"{name}: {shown} has {len(zones)} Zones for {zones[0].domain}, so nothing new is published"
        return Routing(held=True, findings=(SourceFinding("AmbiguousZone", note, pipelines=_listed([pipeline])),))
    return Routing((ZonePlacement(pipeline, zones[0]),))


def _listed(pipelines: list[Pipeline]) -> str:
    """Return the pipelines as metrics name them."""
    return ",".join(one.full_name for one in pipelines)


def _joined(routes: list[Routing]) -> Routing:
    """Return all routes as one: a pipeline that cannot take the name keeps what is its own, and holds up no other."""
    placements = tuple(placement for one in routes for placement in one.placements)
    is_held = any(one.held for one in routes)
    return Routing(
        placements,
        is_held and not placements,
        is_held or any(one.kept for one in routes),
        tuple(finding for one in routes for finding in one.findings),
        tuple(pipeline for one in routes for pipeline in one.unselected),
        any(one.unlisted for one in routes),
    )
