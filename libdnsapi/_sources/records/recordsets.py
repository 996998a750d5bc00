"""The RecordSets that one name of one namespace should have. Pure.

A RecordSet lives in the namespace of its source objects.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace

from libdnsapi._sources.objects.annotations import SourceFinding
from libdnsapi._sources.objects.endpoints import HostKey, MissingValue, SourceEndpoint, SourceKey, interchangeable
from libdnsapi._sources.objects.waits import Wait
from libdnsapi._sources.pipelines.model import Pipeline, PipelineTable, TargetZone
from libdnsapi._sources.pipelines.routing import Routing, ZonePlacement, published_as, route
from libdnsapi._sources.pipelines.routing_policies import policy_refusal
from libdnsapi._sources.pipelines.unselected import unselected
from libdnsapi._sources.records.adjustments import may_adjust, not_adjusted
from libdnsapi._sources.records.coexistence import note_flattening
from libdnsapi._sources.records.contents import Content
from libdnsapi._sources.records.differences import differences_annotation
from libdnsapi._sources.records.entries import entries_annotation, incomplete_sources
from libdnsapi._sources.records.families import drop_incomplete_families
from libdnsapi._sources.records.kept_ttls import with_kept_ttl
from libdnsapi._sources.records.members import merge_members
from libdnsapi._sources.records.object_names import RecordIdentity, choose_object_name
from libdnsapi._sources.records.parents import choose_parents, head_start, is_taken_above, needs_delegation
from libdnsapi._sources.records.pins import Excluded, outside_of_pins
from libdnsapi._sources.records.precedence import rejoined
from libdnsapi._sources.records.published import SetKey, competes, settings_annotation, standing_in
from libdnsapi._sources.records.refused_tags import REFUSED_TAGS_ANNOTATION, refused_tags, tags_refused, without_tags
from libdnsapi._sources.records.unusual_aliases import alias_refusal
from libdnsapi.api._domains import relative_name
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.externaldns._labels import hashed
from libdnsapi.api.externaldns.names import (
    CONTRIBUTORS_ANNOTATION,
    FOLLOWS_ALIAS_ANNOTATION,
    HOSTNAME_ANNOTATION,
    MANAGED_BY,
    MANAGED_BY_LABEL,
    NEEDS_DELEGATION_ANNOTATION,
    OWNER_ANNOTATION,
    OWNER_LABEL,
    PIPELINE_ANNOTATION,
    PIPELINE_LABEL,
    POLICY_ANNOTATION,
    SOURCE_LABEL,
)
from libdnsapi.api.meta import JsonObject, ObjectKey


@dataclass(frozen=True, slots=True)
class DesiredRecordSet:
    """The desired state of a RecordSet."""

    key: ObjectKey
    pipeline: Pipeline
    zone: ObjectKey
    contributors: tuple[SourceKey, ...]
    labels: dict[str, str]
    annotations: dict[str, str]
    spec: JsonObject
    refusal: SourceFinding | None = None
    """Why this RecordSet must not be written, or None. It is treated like a refusal by the API server."""
    incomplete: frozenset[str] = frozenset()
    """The objects that keep their published values, because one of their entries for this record set is bad."""

    @property
    def type(self) -> RecordType:
        """The record type."""
        return RecordType(str(self.spec["type"]))

    @property
    def set_key(self) -> SetKey:
        """The type and set identifier."""
        return SetKey(self.type, str(self.spec.get("setIdentifier", "")))

    @property
    def shown(self) -> str:
        """The record set's name in messages."""
        return self.set_key.at(str(self.spec["name"]))

    def competes_with(self, other: RecordSet) -> bool:
        """Return True if this RecordSet cannot be published beside another of its name."""
        if self.pipeline.lets_coexist(other.spec.provider, self.type, other.spec.type):
            return False
        return competes(other, self.zone, self.set_key)

    def body(self) -> JsonObject:
        """Return the object to create."""
        metadata: JsonObject = {
            "name": self.key.name,
            "namespace": self.key.namespace,
            "labels": {**self.labels},
            "annotations": {**self.annotations},
        }
        return {"metadata": metadata, "spec": self.spec}


@dataclass(slots=True)
class Desired:
    """The desired RecordSets of a name, and the findings to report."""

    record_sets: list[DesiredRecordSet] = field(default_factory=list)
    findings: list[tuple[SourceKey, SourceFinding]] = field(default_factory=list)
    unchanged_sources: set[SourceKey] = field(default_factory=set)
    """The objects whose published records stay unchanged, because their name cannot be routed now."""
    unreplaced_types: set[tuple[SourceKey, RecordType]] = field(default_factory=set)
    """The objects and types whose records are not deleted, because their replacement cannot be published."""
    unreplaced_in_zone: set[tuple[SourceKey, RecordType, ObjectKey]] = field(default_factory=set)
    """Like `unreplaced_types`, for one Zone only."""
    accepting_pipelines: dict[SourceKey, frozenset[ObjectKey]] = field(default_factory=dict)
    """The pipelines that take an object's name while others that it names cannot. Its records stay in all but these."""
    published_in: set[tuple[SourceKey, ObjectKey]] = field(default_factory=set)
    """The objects that get the name, each with a pipeline in which it does."""
    withheld: list[tuple[SourceEndpoint, ObjectKey | None]] = field(default_factory=list)
    """What objects request but do not get, in one pipeline or, with None, in all."""
    waits: set[Wait] = field(default_factory=set)
    """The times after which less is desired."""
    excluded: list[Excluded] = field(default_factory=list)
    """What pins leave out."""
    requests: dict[tuple[ObjectKey, ObjectKey], list[SourceEndpoint]] = field(default_factory=dict)
    """By pipeline and Zone: what the objects ask for there and no filter leaves out, whether they get it or not."""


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
) -> Desired:
    """Route the endpoints of a name, merge them per pipeline and Zone, and return the RecordSets.

    `existing` are the RecordSets of the name that we made, `naming` the hash of the settings that decide about names.
    `waited` are the waits that are over. `complete` says that all objects are evaluated. `deleted` are former members
    whose records still answer.
    """
    result = Desired()
    groups: dict[tuple[ObjectKey, ObjectKey], tuple[ZonePlacement, list[SourceEndpoint]]] = {}
    other_readers: dict[SourceKey, frozenset[ObjectKey]] = {}
    for endpoint in endpoints:
        found = _routed(result, endpoint, table)
        if found.other_readers:
            other_readers[endpoint.source] = other_readers.get(endpoint.source, frozenset()).union(found.other_readers)
        if found.held:
            result.unchanged_sources.add(endpoint.source)
            continue
        for placement in _with_parents(result, endpoint, found, existing, waited):
            group = groups.setdefault((placement.pipeline.key, placement.zone.key), (placement, []))
            group[1].extend(published_as(endpoint, placement.pipeline))
            result.published_in.add((endpoint.source, placement.pipeline.key))
    _keep_in_former_pipelines(result, other_readers)
    for placement, same in groups.values():
        relative = relative_name(host.hostname, placement.zone.domain)
        live = standing_in(placement.pipeline.key, placement.zone.key, existing)
        merged = merge_members(relative, note_flattening(placement, relative, same), rejoined(same), live)
        answering = live + standing_in(placement.pipeline.key, placement.zone.key, deleted)
        drop_incomplete_families(
            merged, same, answering, _waiting_members(result, placement.pipeline), complete=complete
        )
        result.findings += merged.findings
        result.unreplaced_types |= merged.refused
        contents = _of_selected_types(result, placement.pipeline, same, merged.contents)
        filtered = {source for content in merged.contents if content not in contents for source in content.contributors}
        requests = [endpoint for endpoint in same if endpoint.source not in filtered]
        result.requests[placement.pipeline.key, placement.zone.key] = requests
        result.record_sets += [_record_set(host, placement, content, same, existing, naming) for content in contents]
    result.record_sets = [_without_refused_tags(result, host, one, existing) for one in result.record_sets]
    _keep_outside_of_pins(result, existing)
    return result


def _routed(result: Desired, endpoint: SourceEndpoint, table: PipelineTable) -> Routing:
    """Route an endpoint and note what it keeps. One without values goes only to pipelines with targets for it."""
    if endpoint.withheld is not None:
        result.withheld.append((endpoint, None))
    is_complete, found = bool(endpoint.values) and endpoint.withheld is None, Routing()
    pipelines = table.candidates(endpoint.source.namespace) if endpoint.lack is not None else ()
    if is_complete or any(one.replaces_targets(endpoint) and one.covers(endpoint.name) for one in pipelines):
        found = route(endpoint, table)
        filled = (one for one in found.placements if is_complete or one.pipeline.replaces_targets(endpoint))
        found = replace(found, placements=tuple(filled))
        _note(result, endpoint, found)
    if endpoint.lack is MissingValue.TARGET and found.placements:
        result.accepting_pipelines[endpoint.source] = frozenset(one.pipeline.key for one in found.placements)
    elif not is_complete and endpoint.withheld is None:
        result.unreplaced_types.add((endpoint.source, endpoint.type))
    return found


def _keep_outside_of_pins(result: Desired, existing: Sequence[RecordSet]) -> None:
    """Keep the records in Zones that a pin excludes, unless another entry of their object is published there."""
    for endpoint, old, finding in outside_of_pins(result.excluded, existing):
        near = (one for one in result.record_sets if one.zone == old.zone_key and endpoint.source in one.contributors)
        if not any(one.type in interchangeable(old.spec.type) for one in near):
            result.unreplaced_in_zone.add((endpoint.source, old.spec.type, old.zone_key))
            result.findings.append((endpoint.source, finding))


def _without_refused_tags(
    result: Desired, host: HostKey, wanted: DesiredRecordSet, existing: Sequence[RecordSet]
) -> DesiredRecordSet:
    if (digest := refused_tags(wanted.spec, (one for one in existing if one.key == wanted.key))) is None:
        return wanted
    is_left_out = any(one.key == wanted.key and REFUSED_TAGS_ANNOTATION in one.metadata.annotations for one in existing)
    if not is_left_out and not may_adjust(wanted.pipeline, wanted.zone, wanted.set_key, existing):
        cause = "Cloudflare refused it with cloudflare-tags. The free plan has no tags"
        finding = not_adjusted(wanted.shown, wanted.pipeline, ["the tags are left out"], cause)
        result.findings += [(source, finding) for source in wanted.contributors]
        return wanted
    result.findings += [(source, tags_refused(host.hostname)) for source in wanted.contributors]
    annotations = {**wanted.annotations, REFUSED_TAGS_ANNOTATION: digest}
    return replace(wanted, spec=without_tags(wanted.spec), annotations=annotations)


def _keep_in_former_pipelines(result: Desired, named: dict[SourceKey, frozenset[ObjectKey]]) -> None:
    """Keep a source object's records in earlier pipelines while the rules of those that it now names give it none."""
    for source in named.keys() - {source for source, _ in result.published_in}:
        result.accepting_pipelines.setdefault(source, named[source])


def _with_parents(
    result: Desired, endpoint: SourceEndpoint, found: Routing, existing: Sequence[RecordSet], waited: frozenset[Wait]
) -> Iterator[ZonePlacement]:
    """Yield the Zones that get an endpoint, each followed by its parent Zones that resolvers may still ask."""
    for placement in found.placements:
        waits = head_start(placement, existing)
        if waits <= waited and not is_taken_above(placement, existing):
            yield placement
        parents = choose_parents(endpoint.name, placement, existing, waited)
        result.waits |= waits | parents.waits
        excluded = [zone for zone in parents.zones if not zone.passes(endpoint.options.pinned_zone_id)]
        result.findings += [(endpoint.source, finding) for finding in parents.findings if not excluded]
        for zone in parents.zones:
            if zone in excluded:
                result.excluded.append((endpoint, ZonePlacement(placement.pipeline, zone)))
            elif refusal := policy_refusal(endpoint, placement.pipeline, zone):
                _note(result, endpoint, Routing((placement,), findings=(refusal,), frozen=(zone,)))
            else:
                yield ZonePlacement(placement.pipeline, zone)


def _waiting_members(result: Desired, pipeline: Pipeline) -> set[str]:
    """Return the set identifiers of the objects that a pipeline selects, and that have no targets now."""
    asking = (one for one, only in result.withheld if only is None and not one.values)
    return {one.options.routing.identifier for one in asking if pipeline.selection.taken(one) is not None}


def _note(result: Desired, endpoint: SourceEndpoint, found: Routing) -> None:
    """Record the findings from routing an endpoint, and which records stay because no pipeline takes it."""
    result.findings += [(endpoint.source, finding) for finding in found.findings]
    result.excluded += [(endpoint, placement) for placement in found.excluded]
    if found.unlisted:
        result.unreplaced_types.add((endpoint.source, endpoint.type))
    types = interchangeable(endpoint.type)
    result.unreplaced_in_zone |= {(endpoint.source, type_, zone.key) for zone in found.frozen for type_ in types}
    if found.frozen and not found.placements:
        result.unreplaced_types |= {(endpoint.source, type_) for type_ in types}
    if found.kept:
        result.accepting_pipelines[endpoint.source] = frozenset(
            placement.pipeline.key for placement in found.placements
        )
    result.withheld += [(unselected(endpoint, one), one.key) for one in found.unselected]


def _of_selected_types(
    result: Desired, pipeline: Pipeline, endpoints: list[SourceEndpoint], contents: list[Content]
) -> list[Content]:
    """Withhold the types that a pipeline leaves out. Only now is it known which host names are aliases."""
    kept = [one for one in contents if one.type in pipeline.selection.types]
    if len(kept) == len(contents):
        return kept
    by_source = {one.source: one for one in endpoints}
    left = [(source, one.type) for one in contents if one not in kept for source in one.contributors]
    result.withheld += [
        (unselected(replace(by_source[key], type=type_), pipeline), pipeline.key) for key, type_ in left
    ]
    with_nothing = {key for key, _ in left} - {source for one in kept for source in one.contributors}
    result.published_in -= {(source, pipeline.key) for source in with_nothing}
    return kept


def _adoption(pipeline: Pipeline, zone: TargetZone) -> JsonObject | None:
    """Return the `adoption` of a pipeline's RecordSets.

    `takeOver` and `preview` go to every provider: one that cannot do them refuses the RecordSet, so nothing is written.
    """
    adoption: JsonObject = {"enabled": True, "whenMissing": "Create"}
    if pipeline.take_over is not None:
        adoption["marker"] = pipeline.take_over.to_json()
        adoption["whenDifferent"] = "Fail" if pipeline.policy == "create-only" else "Overwrite"
    if pipeline.preview:
        adoption["preview"] = True
    is_wanted = pipeline.take_over is not None or pipeline.preview or (pipeline.adopts and zone.adopts_by_name)
    return adoption if is_wanted else None


def _choose_labels(pipeline: Pipeline, content: Content, asked: Sequence[SourceEndpoint]) -> dict[str, str]:
    """Return the pipeline's labels, and those that it copies. Of several objects, the first with a label counts."""
    labels = dict(pipeline.labels)
    if pipeline.copied_labels:
        by_source = {one.source: one.options.metadata.labels for one in asked}
        for source in reversed(content.contributors):
            labels |= {key: value for key, value in by_source.get(source, ()) if key in pipeline.copied_labels}
    return labels


def _record_set(
    host: HostKey,
    placement: ZonePlacement,
    content: Content,
    asked: Sequence[SourceEndpoint],
    existing: Sequence[RecordSet],
    naming: str,
) -> DesiredRecordSet:
    pipeline, zone = placement.pipeline, placement.zone
    spec: JsonObject = {
        "zoneRef": {"namespace": zone.key.namespace, "name": zone.key.name},
        "provider": {"name": zone.provider.name, "version": zone.provider.version},
        "type": content.type.value,
        "name": relative_name(host.hostname, zone.domain),
        **({"setIdentifier": content.identifier} if content.identifier else {}),
        **content.fields,
    }
    if (adoption := _adoption(pipeline, zone)) is not None:
        spec["adoption"] = with_kept_ttl(adoption, zone, content, asked)
    contributors = ",".join(map(str, content.contributors))
    identity = RecordIdentity(
        host.hostname, content.type, pipeline.owner_id, zone.key, zone.provider, content.identifier
    )
    return DesiredRecordSet(
        key=ObjectKey(host.namespace, choose_object_name(identity, existing)),
        pipeline=pipeline,
        zone=zone.key,
        contributors=content.contributors,
        labels={
            **_choose_labels(pipeline, content, asked),
            MANAGED_BY_LABEL: MANAGED_BY,
            OWNER_LABEL: hashed(pipeline.owner_id),
            PIPELINE_LABEL: pipeline.label,
            SOURCE_LABEL: hashed(str(content.contributors[0])),
        },
        annotations={
            OWNER_ANNOTATION: pipeline.owner_id,
            PIPELINE_ANNOTATION: pipeline.full_name,
            HOSTNAME_ANNOTATION: host.hostname,
            CONTRIBUTORS_ANNOTATION: contributors,
            **differences_annotation(placement, content, asked),
            **entries_annotation(content, asked),
            **settings_annotation(naming),
            **({POLICY_ANNOTATION: pipeline.policy} if pipeline.policy != "sync" else {}),
            **({FOLLOWS_ALIAS_ANNOTATION: "true"} if content.follows_alias else {}),
            **({NEEDS_DELEGATION_ANNOTATION: "true"} if needs_delegation(placement, existing) else {}),
        },
        spec=spec,
        incomplete=incomplete_sources(content, asked),
        refusal=content.refusal
        or alias_refusal(host.hostname, pipeline, content, standing_in(pipeline.key, zone.key, existing)),
    )
