"""Finds a pipeline, its Zones and its RecordSets."""

import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from urllib.parse import quote

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.inputs.options import ConnectionOptions, namespace_of
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, CommandError, RequestError
from libdnsapi.api.externaldns._generated import is_generated
from libdnsapi.api.externaldns.names import (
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

    def get(self, cluster: Cluster) -> Document:
        """Return the object. Raises RequestError."""
        return cluster.get(f"{self.kind.lower()}s", self.name, self.namespace, GROUP)

    def record_sets(self, cluster: Cluster) -> list[Document]:
        """Return the pipeline's RecordSets, without those that are being deleted."""
        listed = filter(is_generated, cluster.list("recordsets", self.namespace, selector=MANAGED_BY_LABEL))
        ours = (one for one in listed if annotations(one).get(PIPELINE_ANNOTATION) == f"{self.kind}/{self.path}")
        return [one for one in ours if not one["metadata"].get("deletionTimestamp")]


def find(cluster: Cluster, text: str, connection: ConnectionOptions) -> PipelineRef:
    """Read NAME, NAMESPACE/NAME or clusterdnsprovider/NAME. NAME alone can be of either kind, but not of both."""
    candidates = _candidates(text, connection)
    found, refusals = list[PipelineRef](), list[str]()
    for candidate in candidates:
        try:
            if candidate.name and quote(candidate.name, safe="") == candidate.name and candidate.get(cluster):
                found.append(candidate)
        except RequestError as error:
            if error.status not in {FORBIDDEN, NOT_FOUND}:
                raise
            refusals += [error.message] if error.status == FORBIDDEN else []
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


def annotations(obj: Document) -> dict[str, str]:
    """Return an object's annotations."""
    return obj["metadata"].get("annotations") or {}


def status(obj: Document) -> Document:
    """Return an object's status, which may be empty."""
    return obj.get("status") or {}


def zone_keys(pipeline: Document) -> list[ZoneKey]:
    """Return the Zones that a pipeline publishes into."""
    return [(one["ref"]["namespace"], one["ref"]["name"]) for one in status(pipeline).get("zones") or ()]


def ambiguous_zones(domains: Mapping[ZoneKey, str], zones: Mapping[ZoneKey, Document]) -> Iterator[str]:
    """Yield a message for each domain with several Zones of one visibility. ExternalDNS wrote into all private ones."""
    alike: dict[tuple[str, str], list[str]] = {}
    for key, zone in sorted(zones.items()):
        alike.setdefault((domains[key], status(zone).get("visibility", "Public").lower()), []).append("/".join(key))
    for (domain, visibility), names in alike.items():
        if len(names) > 1:
            yield (
                f"The pipeline has {len(names)} {visibility} Zones for {domain} ({', '.join(names)}), and publishes "
                "into none of them. Give each its own pipeline, with spec.zoneIDFilter or spec.zones."
            )


def marker_request(pipeline: Document) -> str:
    """Return the value for the annotations list-markers and remove-markers, "" for a pipeline without takeOver."""
    settings = pipeline["spec"].get("takeOver")
    return json.dumps(settings, sort_keys=True, separators=(",", ":")) if settings else ""
