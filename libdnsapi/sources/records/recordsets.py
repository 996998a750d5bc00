"""The RecordSets that one name of one namespace should have, and how one is built. `desired` decides on them. Pure.

A RecordSet lives in the namespace of its source objects.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.domains import relative_name
from libdnsapi.api.externaldns.dnsprovider import short_hash
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.provider_table import BUILT_IN
from libdnsapi.api.source_metadata.names import (
    CONTRIBUTORS_ANNOTATION,
    FOLLOWS_ALIAS_ANNOTATION,
    HOSTNAME_ANNOTATION,
    KEPT_PROXY_ANNOTATION,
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
from libdnsapi.dns.exclusions import allows_beside_cname
from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.endpoints import HostKey, SourceEndpoint, SourceKey
from libdnsapi.sources.objects.waits import Wait
from libdnsapi.sources.pipelines.model import Pipeline, TargetZone
from libdnsapi.sources.pipelines.routing import ZonePlacement
from libdnsapi.sources.records.cloudflare_proxy import Proxy
from libdnsapi.sources.records.differences import differences_annotation
from libdnsapi.sources.records.entries import entries_annotation, incomplete_sources
from libdnsapi.sources.records.members import group_by_identifier
from libdnsapi.sources.records.merged import Content
from libdnsapi.sources.records.object_names import ObjectNames, RecordIdentity
from libdnsapi.sources.records.parents import needs_delegation
from libdnsapi.sources.records.pins import Excluded
from libdnsapi.sources.records.published import SetKey, competes, settings_annotation
from libdnsapi.sources.records.refused_tags import REFUSED_TAGS_ANNOTATION, refused_tags, tags_refused, without_tags

_PROVIDERS_THAT_KEEP_TTLS = frozenset(row.group for row in BUILT_IN if row.keeps_ttls)


@dataclass(frozen=True)
class DesiredRecordSet:
    """The desired state of a RecordSet."""

    key: ObjectKey
    pipeline: Pipeline
    zone: ObjectKey
    contributors: tuple[SourceKey, ...]
    labels: dict[str, str]
    annotations: dict[str, str]
    spec: JsonObject
    incomplete: frozenset[str] = frozenset()
    """The objects that keep their published values, because one of their entries for this record set is bad."""

    @cached_property
    def type(self) -> RecordType:
        """The record type."""
        return RecordType(str(self.spec["type"]))

    @cached_property
    def set_key(self) -> SetKey:
        """The type and set identifier."""
        return SetKey(self.type, str(self.spec.get("setIdentifier", "")))

    @property
    def shown(self) -> str:
        """The record set's name in messages."""
        return self.set_key.at(str(self.spec["name"]))

    def competes_with(self, other: RecordSet) -> bool:
        """Return True if this RecordSet cannot be published beside another of its name."""
        if allows_beside_cname(other.spec.provider.name, self.type, other.spec.type):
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


def without_refused_tags(
    result: Desired, host: HostKey, wanted: DesiredRecordSet, existing: Sequence[RecordSet]
) -> DesiredRecordSet:
    """Return a RecordSet without the tags that the provider has refused, if its pipeline allows that. Report it."""
    digest = refused_tags(wanted.spec, (old for old in existing if old.key == wanted.key))
    if digest is None:
        return wanted
    result.findings += [(source, tags_refused(host.hostname)) for source in wanted.contributors]
    annotations = {**wanted.annotations, REFUSED_TAGS_ANNOTATION: digest}
    return replace(wanted, spec=without_tags(wanted.spec), annotations=annotations)


def _adoption(pipeline: Pipeline, zone: TargetZone, content: Content) -> JsonObject | None:
    """Return the `adoption` of a pipeline's RecordSets.

    `takeOver` and `preview` go to every provider: one that cannot do them refuses the RecordSet, so nothing is written.
    """
    adoption: JsonObject = {"enabled": True, "whenMissing": "Create"}
    if pipeline.take_over is not None:
        adoption["marker"] = pipeline.take_over.to_json()
        # ExternalDNS's record may be proxied, and an overwrite would take the proxy off.
        may_overwrite = pipeline.policy != "create-only" and content.proxy is not Proxy.LEFT_OUT
        adoption["whenDifferent"] = "Overwrite" if may_overwrite else "Fail"
    if pipeline.preview:
        adoption["preview"] = True
    is_wanted = pipeline.take_over is not None or pipeline.preview or (pipeline.adopts and zone.adopts_by_name)
    return adoption if is_wanted else None


def _choose_labels(pipeline: Pipeline, content: Content, asked: Sequence[SourceEndpoint]) -> dict[str, str]:
    """Return the pipeline's labels, and those that it copies. Of several objects, the first with a label counts."""
    labels = dict(pipeline.labels)
    if pipeline.copied_labels:
        by_source = {endpoint.source: endpoint.options.metadata for endpoint in asked}
        for source in reversed(content.contributors):
            labels |= by_source[source].pick_labels(pipeline.copied_labels)
    return labels


@dataclass(frozen=True, slots=True)
class _Surroundings:
    """What is the same for all RecordSets of a name in one pipeline and Zone."""

    host: HostKey
    placement: ZonePlacement
    naming: str
    object_names: ObjectNames
    needs_delegation: bool


def build_record_sets(
    host: HostKey,
    placement: ZonePlacement,
    contents: Sequence[Content],
    asked: Sequence[SourceEndpoint],
    existing: Sequence[RecordSet],
    naming: str,
) -> list[DesiredRecordSet]:
    """Return the RecordSets that publish these contents. `asked` are all endpoints of the name in this placement."""
    around = _Surroundings(host, placement, naming, ObjectNames(existing), needs_delegation(placement, existing))
    by_identifier = group_by_identifier(asked)
    return [_build_record_set(around, content, by_identifier[content.identifier]) for content in contents]


def _build_record_set(around: _Surroundings, content: Content, asked: Sequence[SourceEndpoint]) -> DesiredRecordSet:
    """Return the RecordSet of a content. `asked` have its set identifier."""
    host = around.host
    placement = around.placement
    pipeline = placement.pipeline
    zone = placement.zone
    spec: JsonObject = {
        "zoneRef": {"namespace": zone.key.namespace, "name": zone.key.name},
        "provider": {"name": zone.provider.name, "version": zone.provider.version},
        "type": content.type.value,
        "name": relative_name(host.hostname, zone.domain),
        **({"setIdentifier": content.identifier} if content.identifier else {}),
        **content.fields,
    }
    if (adoption := _adoption(pipeline, zone, content)) is not None:
        spec["adoption"] = with_kept_ttl(adoption, zone, content, asked)
    contributors = ",".join(map(str, content.contributors))
    identity = RecordIdentity(
        host.hostname, content.type, pipeline.owner_id, zone.key, zone.provider, content.identifier
    )
    return DesiredRecordSet(
        key=ObjectKey(host.namespace, around.object_names.choose(identity)),
        pipeline=pipeline,
        zone=zone.key,
        contributors=content.contributors,
        labels={
            **_choose_labels(pipeline, content, asked),
            MANAGED_BY_LABEL: MANAGED_BY,
            OWNER_LABEL: short_hash(pipeline.owner_id),
            PIPELINE_LABEL: pipeline.label,
            SOURCE_LABEL: short_hash(str(content.contributors[0])),
        },
        annotations={
            OWNER_ANNOTATION: pipeline.owner_id,
            PIPELINE_ANNOTATION: pipeline.full_name,
            HOSTNAME_ANNOTATION: host.hostname,
            CONTRIBUTORS_ANNOTATION: contributors,
            **differences_annotation(placement, content, asked),
            **entries_annotation(content, asked),
            **settings_annotation(around.naming),
            **({POLICY_ANNOTATION: pipeline.policy} if pipeline.policy != "sync" else {}),
            **({FOLLOWS_ALIAS_ANNOTATION: "true"} if content.follows_alias else {}),
            **({NEEDS_DELEGATION_ANNOTATION: "true"} if around.needs_delegation else {}),
            **({KEPT_PROXY_ANNOTATION: "true"} if content.proxy is Proxy.KEPT_WITHOUT_HTTP else {}),
        },
        spec=spec,
        incomplete=incomplete_sources(content, asked),
    )


def with_kept_ttl(
    adoption: JsonObject, zone: TargetZone, content: Content, asked: Iterable[SourceEndpoint]
) -> JsonObject:
    """Add `keepTTL` to an adoption that overwrites, if the provider has that field and no object names a TTL.

    That avoids a write that would only set the pipeline's default.
    """
    if zone.provider.name not in _PROVIDERS_THAT_KEEP_TTLS or adoption.get("whenDifferent") != "Overwrite":
        return adoption
    contributors = set(content.contributors)
    own = (endpoint for endpoint in asked if endpoint.source in contributors and endpoint.type is content.type)
    return adoption if any(endpoint.options.ttl is not None for endpoint in own) else {**adoption, "keepTTL": True}
