"""Tells from the arguments of `wait` which objects are meant. They may not exist yet, or any more."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from enum import Enum, auto

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.inputs import typed_names
from kubectl_dns.objects import claims, grants, reading
from kubectl_dns.objects.models import Namespace, RecordSet
from kubectl_dns.objects.source_kinds import CERTIFICATE, DNS_ENDPOINT, GATEWAY, KINDS, Kind, SourceName
from kubectl_dns.shared.diagnosis.sources import marks
from kubectl_dns.shared.sources.reading import SourceReader
from kubectl_dns.terminal.commands import spell_kubectl
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, CommandError, RequestError
from libdnsapi.api.meta import ObjectKey

_FEW = 3


class Need(Enum):
    """Whether a source object must ask for a name."""

    NAMED = auto()
    """The user has said so. Waiting fails if the object asks for none."""
    IN_FILE = auto()
    """Its manifest asks for one, but the sources may leave that to others."""
    NONE = auto()
    """Its manifest asks for none, so the object need not even exist. Its Gateway may still give it one."""


@dataclass(slots=True)
class Awaited:
    """What the user waits for."""

    names: list[str] = field(default_factory=list)
    """The arguments that are a RecordSet or a DNS name. Which of the two can change while we wait."""
    record_sets: list[ObjectKey] = field(default_factory=list)
    selector: str = ""
    objects: dict[SourceName, Need] = field(default_factory=dict)
    hosts: dict[SourceName, set[str]] = field(default_factory=dict)
    """The names that the manifests of these objects ask for, if there are files."""

    @property
    def is_small(self) -> bool:
        """True if a few selections of RecordSets are enough for all of it."""
        return not self.selector and len(self.names) + len(self.record_sets) + len(self.objects) <= _FEW


def read_names(cluster: Cluster, texts: Sequence[str], namespace: str) -> Awaited:
    """Sort arguments into source objects, such as ingress/shop, and all others."""
    awaited = Awaited()
    reader = SourceReader(cluster)
    for text in texts:
        if key := _find_source_object(cluster, reader, text, namespace):
            awaited.objects[key] = Need.NAMED
        else:
            awaited.names.append(text)
    return awaited


def _find_source_object(cluster: Cluster, reader: SourceReader, text: str, namespace: str) -> SourceName | None:
    before, _, rest = text.partition("/")
    kind = next((kind for kind in KINDS if kind.is_called(before)), None)
    if kind is None or not rest or typed_names.without_kind("recordsets", text) != text:
        return None
    key = SourceName(kind.name, *claims.parse_key(rest, namespace))
    may_be_namespace = kind is not DNS_ENDPOINT and "/" not in rest
    if may_be_namespace and _means_record_set(cluster, reader, ObjectKey(before, rest), kind, key):
        return None

    if kind is CERTIFICATE:
        command = spell_kubectl("wait", "--for=condition=Ready", f"{before}/{key.name}", "--namespace", key.namespace)
        raise CommandError("wait takes no Certificate", f"To wait until it is issued: {command}")
    if kind is DNS_ENDPOINT or reader.serves(kind):
        return key
    if GATEWAY.is_called(before) and reader.serves(GATEWAY):
        raise CommandError("a Gateway of the Gateway API asks for no name", "Wait for its routes: httproute/NAME")
    raise CommandError(f"this cluster serves no {kind.resource}.{kind.group}")


def _means_record_set(cluster: Cluster, reader: SourceReader, owner: ObjectKey, kind: Kind, key: SourceName) -> bool:
    """Return True if an argument such as ingress/www is a RecordSet in a namespace called `ingress`."""
    try:
        if reading.find_object(cluster, RecordSet, owner):
            return True
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
        return False
    if not _may_exist(cluster, owner.namespace):
        return False
    if reader.named_object(kind.group, kind.resource, ObjectKey(key.namespace, key.name)):
        return False
    # A deleted object is still meant while it has RecordSets.
    left = reading.list_readable(cluster, RecordSet, [key.namespace])
    return not any(key in marks.contributors(claim) for claim in left)


def _may_exist(cluster: Cluster, namespace: str) -> bool:
    try:
        reading.get_object(cluster, Namespace, ObjectKey("", namespace))
    except RequestError as error:
        if error.status not in {FORBIDDEN, NOT_FOUND}:
            raise
        if error.status == NOT_FOUND:
            return False
        # Whoever reads RecordSets everywhere could otherwise never wait for an Ingress that is gone.
        return bool(grants.read_grants(cluster, namespace) or reading.list_readable(cluster, RecordSet, [namespace]))
    return True
