"""Finds a pipeline, its Zones and its RecordSets."""

import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from urllib.parse import quote

from kubectl_dns.client.cluster import Cluster, Document
from kubectl_dns.inputs.options import ConnectionOptions, namespace_of
from kubectl_dns.objects import origins, reading, zone_facts
from kubectl_dns.objects.models import RecordSet, Stored, Zone
from kubectl_dns.objects.pipelines import ClusterDNSProvider, DNSProvider, Pipeline
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, CommandError, RequestError
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.source_metadata.names import (
    EXTERNALDNS_GROUP,
    EXTERNALDNS_VERSION,
    MANAGED_BY_LABEL,
    PIPELINE_ANNOTATION,
)

GROUP = f"{EXTERNALDNS_GROUP}/{EXTERNALDNS_VERSION}"
CLUSTER_PREFIX = "clusterdnsprovider/"


@dataclass(frozen=True, slots=True)
class PipelineRef:
    """A DNSProvider, or without a namespace a ClusterDNSProvider."""

    namespace: str
    name: str

    @property
    def kind(self) -> str:
        """The kind of the object."""
        return "DNSProvider" if self.namespace else "ClusterDNSProvider"

    @property
    def path(self) -> str:
        """`NAMESPACE/NAME` or `NAME`."""
        return f"{self.namespace}/{self.name}".removeprefix("/")

    def __str__(self) -> str:
        """Return its name in messages."""
        return f"{self.kind} {self.path}"

    def as_json(self) -> Document:
        """Return the fields that scripts read."""
        return {"kind": self.kind, "namespace": self.namespace or None, "name": self.name}

    def get(self, cluster: Cluster) -> Pipeline:
        """Return the object. Raises RequestError."""
        key = ObjectKey(self.namespace, self.name)
        if self.namespace:
            return reading.get_object(cluster, DNSProvider, key)
        return reading.get_object(cluster, ClusterDNSProvider, key)

    def record_sets(self, cluster: Cluster) -> list[RecordSet]:
        """Return the pipeline's RecordSets, without those that are being deleted."""
        own = []
        for claim in reading.list_objects(cluster, RecordSet, self.namespace, MANAGED_BY_LABEL):
            names_us = claim.metadata.annotations.get(PIPELINE_ANNOTATION) == f"{self.kind}/{self.path}"
            if names_us and origins.is_generated(claim) and not claim.metadata.deleting:
                own.append(claim)
        return own


def list_readable_pipelines(cluster: Cluster) -> list[Pipeline]:
    """Return the pipelines of both kinds. A kind that is not installed, or may not be listed, is left out."""
    return [*list_if_served(cluster, ClusterDNSProvider), *list_if_served(cluster, DNSProvider)]


def list_if_served[S: Stored](cluster: Cluster, model: type[S]) -> list[S]:
    """Return the objects of all namespaces, or none if the kind is not installed or may not be listed."""
    try:
        return reading.list_objects(cluster, model)
    except RequestError as error:
        if error.status not in {FORBIDDEN, NOT_FOUND}:
            raise
    return []


def find(cluster: Cluster, text: str, connection: ConnectionOptions) -> PipelineRef:
    """Read NAME, NAMESPACE/NAME or clusterdnsprovider/NAME. NAME alone can be of either kind, but not of both."""
    candidates = _candidates(text, connection)
    found = []
    refusals = []
    for candidate in candidates:
        if not candidate.name or quote(candidate.name, safe="") != candidate.name:
            continue
        try:
            candidate.get(cluster)
        except RequestError as error:
            if error.status == FORBIDDEN:
                refusals.append(error.message)
            elif error.status != NOT_FOUND:
                raise
        else:
            found.append(candidate)
    if len(found) > 1:
        raise CommandError(f"{text} is the name of two pipelines", f"Write {found[0].path} or {CLUSTER_PREFIX}{text}.")
    if not found:
        raise CommandError(f"found no {' and no '.join(map(str, candidates))}", *refusals)
    return found[0]


def _candidates(text: str, connection: ConnectionOptions) -> list[PipelineRef]:
    if text.lower().startswith(CLUSTER_PREFIX):
        return [PipelineRef("", text[len(CLUSTER_PREFIX) :])]
    if "/" in text:
        return [PipelineRef(*text.split("/", 1))]
    return [PipelineRef(namespace_of(connection), text), PipelineRef("", text)]


def zone_keys(pipeline: Pipeline) -> list[ObjectKey]:
    """Return the Zones that a pipeline publishes into."""
    return [zone.ref.key for zone in pipeline.status.zones or ()]


def ambiguous_zones(domains: Mapping[ObjectKey, str], zones: Mapping[ObjectKey, Zone]) -> Iterator[str]:
    """Yield a message for each domain with several Zones of one visibility. ExternalDNS wrote into all private ones."""
    alike: dict[tuple[str, str], list[str]] = {}
    for key, zone in sorted(zones.items()):
        visibility = zone.status.visibility or zone_facts.PUBLIC
        alike.setdefault((domains[key], visibility.lower()), []).append(str(key))
    for (domain, visibility), names in alike.items():
        if len(names) > 1:
            yield (
                f"The pipeline has {len(names)} {visibility} Zones for {domain} ({', '.join(names)}), and publishes "
                "into none of them. Give each its own pipeline, with spec.zoneIDFilter or spec.zones."
            )


def marker_request(pipeline: Pipeline) -> str:
    """Return the value for the annotations list-markers and remove-markers, "" for a pipeline without takeOver."""
    settings = pipeline.document["spec"].get("takeOver")
    return json.dumps(settings, sort_keys=True, separators=(",", ":")) if settings else ""
