"""Reads manifests from files and folders. Objects of other projects are only counted."""

import sys
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.models import RecordSet, Stored, Zone, ZoneClass
from kubectl_dns.objects.source_kinds import GATEWAY_API, KINDS
from kubectl_dns.readers.documents import documents
from kubectl_dns.readers.expansion import Expansion
from kubectl_dns.readers.files import decoded, hints
from kubectl_dns.shared.plans.forms import NEEDS_QUOTES
from kubectl_dns.shared.plans.spelling import closest, meant_kind
from kubectl_dns.shared.sources import stored
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.dns.immutable import OTHER_OBJECT_NAME
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import API_VERSION, GROUP
from libdnsapi.api.provider_table import BUILT_IN
from libdnsapi.sources.objects.annotations import Annotations

MODELS: Mapping[str, type[Stored]] = {"RecordSet": RecordSet, "Zone": Zone, "ZoneClass": ZoneClass}
"""The kinds that are planned."""
RESOURCES = {kind: model.resource.plural for kind, model in MODELS.items()}
OTHER_KINDS = {
    "Provider": API_VERSION,
    **dict.fromkeys(("DNSProvider", "ClusterDNSProvider"), f"{DNS_PROVIDERS.group}/{DNS_PROVIDERS.version}"),
    **{row.identity_kind: row.api_version for row in BUILT_IN},
}
"""The `apiVersion` of our other kinds that people write."""
_CLUSTER_SCOPED = {"Provider", "ClusterDNSProvider", "Namespace"}


class ManifestKey(NamedTuple):
    """The kind, namespace and name of an object."""

    kind: str
    namespace: str
    name: str

    @property
    def object_key(self) -> ObjectKey:
        """The object's namespace and name."""
        return ObjectKey(self.namespace, self.name)


class InputResource(NamedTuple):
    """A kind of object that the sources read."""

    group: str
    plural: str


_INPUTS = {
    **{(kind.group, kind.name): InputResource(kind.group, kind.resource) for kind in KINDS if kind.flag},
    **{
        (resource.group, resource.kind): InputResource(resource.group, resource.plural)
        for resource in (DNS_PROVIDERS, CLUSTER_DNS_PROVIDERS)
    },
    (GROUP, "Zone"): InputResource(GROUP, "zones"),
    (GATEWAY_API, "Gateway"): InputResource(GATEWAY_API, "gateways"),
    (GATEWAY_API, "ListenerSet"): InputResource(GATEWAY_API, "listenersets"),
    ("", "Namespace"): InputResource("", "namespaces"),
    ("", "ConfigMap"): InputResource("", "configmaps"),
}
"""By group and kind."""
_SOURCE_KINDS = {(kind.group, kind.name) for kind in KINDS if kind.flag and kind.name != stored.KIND}
"""The source objects of other projects."""
_NEEDS_NAME = "metadata.name: is required; write metadata: {name: NAME}"
ENDINGS = {".yaml", ".yml", ".json"}


@dataclass(frozen=True, slots=True)
class Unnamed:
    """A manifest without a name of its own."""

    key: ManifestKey
    spec: Document
    file: str
    problem: str


@dataclass(frozen=True, slots=True)
class Manifests:
    """Objects by kind, namespace and name; `labels` are those of the namespaces that come with them."""

    objects: Mapping[ManifestKey, Document] = field(default_factory=dict)
    labels: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    others: int = 0
    files: Mapping[ManifestKey, str] = field(default_factory=dict)
    """The file of each object."""
    unnamed: Sequence[Unnamed] = ()
    unplanned: Mapping[ManifestKey, Document] = field(default_factory=dict)
    """Those of the `others` that have one of OTHER_KINDS. They are not planned, and checked only without a cluster."""
    endpoints: Mapping[ManifestKey, Document] = field(default_factory=dict)
    """The DNSEndpoints, except those of other controllers."""
    inputs: Mapping[InputResource, Mapping[ObjectKey, Document]] = field(default_factory=dict)
    """The source objects and what decides about them, by group and plural, then by namespace and name."""


def read(paths: Sequence[str], namespace: str, *, recursive: bool = False) -> Manifests:
    """Read files, folders, and - for standard input; `namespace` is for objects that name none."""
    return parsed(_texts(paths, recursive=recursive), namespace)


def parsed(texts: Iterable[tuple[str, str]], namespace: str) -> Manifests:
    """Return the manifests in texts, each given with the name of its file."""
    sorter = _Sorter(namespace)
    for file, document in _documents(texts):
        sorter.add(document, file)
    return sorter.finish()


class _Sorter:
    """Sorts documents into the fields of `Manifests`."""

    def __init__(self, default_namespace: str) -> None:
        self._default_namespace = default_namespace
        self._objects: dict[ManifestKey, Document] = {}
        self._files: dict[ManifestKey, str] = {}
        self._labels: dict[str, Mapping[str, str]] = {}
        self._unnamed: list[Unnamed] = []
        self._unplanned: dict[ManifestKey, Document] = {}
        self._inputs: dict[InputResource, dict[ObjectKey, Document]] = {}
        self._others = 0

    def add(self, document: Document, file: str) -> None:
        """Add one document. A Zone or DNSEndpoint is both planned and an input of the sources."""
        metadata = _object(document.get("metadata"))
        name = str(metadata.get("name", ""))
        namespace = metadata.get("namespace", "")
        if namespace == "":
            namespace = self._default_namespace

        if document.get("kind") == "Namespace":
            labels = _object(metadata.get("labels"))
            self._labels[name] = {label: str(value) for label, value in labels.items()}

        if _group_and_kind(document) in _SOURCE_KINDS and (problem := _find_head_problem(document)):
            self._unnamed.append(Unnamed(ManifestKey(document["kind"], str(namespace), name), {}, file, problem))
            return
        self._add_input(document, str(namespace), file)

        if kind := _endpoint_kind(document) or meant_kind(document, RESOURCES):
            placed = {**document, "metadata": {**metadata, "namespace": namespace}}
            self._add_planned(ManifestKey(kind, str(namespace), name), placed, file)
            return

        self._others += 1
        if _is_other_kind(document):
            key = _make_scoped_key(document["kind"], str(namespace), name)
            self._unplanned[key] = {**document, "metadata": {"name": "", **metadata, "namespace": namespace}}
            self._files[key] = file

    def finish(self) -> Manifests:
        """Return all that was added."""
        objects = {key: document for key, document in self._objects.items() if key.kind != stored.KIND}
        endpoints = {key: document for key, document in self._objects.items() if key.kind == stored.KIND}
        return Manifests(
            objects, self._labels, self._others, self._files, self._unnamed, self._unplanned, endpoints, self._inputs
        )

    def _add_input(self, document: Document, namespace: str, file: str) -> None:
        """Keep a document if the sources read its kind. Of two with the same name, the first counts."""
        resource = _INPUTS.get(_group_and_kind(document))
        metadata = _object(document.get("metadata"))
        name = metadata.get("name")
        if resource is None or not isinstance(name, str):
            return
        key = _make_scoped_key(document["kind"], namespace, name)
        placed = {**document, "metadata": {**metadata, "namespace": key.namespace}}
        self._inputs.setdefault(resource, {}).setdefault(key.object_key, placed)
        self._files.setdefault(key, file)

    def _add_planned(self, key: ManifestKey, document: Document, file: str) -> None:
        spec = spec_of(document)
        if not key.name:
            self._unnamed.append(Unnamed(key, spec, file, _NEEDS_NAME))
        elif key in self._objects:
            is_in_other_zone = spec.get("zoneRef") != spec_of(self._objects[key]).get("zoneRef")
            advice = OTHER_OBJECT_NAME if is_in_other_zone else "give each its own name"
            problem = f"metadata.name: {self._files[key]} already has {key.kind} {key.namespace}/{key.name}; {advice}"
            self._unnamed.append(Unnamed(key, spec, file, problem))
        else:
            self._objects[key] = document
            self._files[key] = file


def _make_scoped_key(kind: str, namespace: str, name: str) -> ManifestKey:
    """Return a key, without the namespace if the kind has none."""
    return ManifestKey(kind, "" if kind in _CLUSTER_SCOPED else namespace, name)


def _find_head_problem(document: Document) -> str:
    """Return why a source object cannot be told from others, or ""."""
    if not isinstance(document.get("apiVersion"), str):
        return "apiVersion: is required, and must be a text"
    metadata = _object(document.get("metadata"))
    if not {"name", "generateName"} & metadata.keys():
        return _NEEDS_NAME
    return find_unquoted_name(document)


def find_unquoted_name(document: Document) -> str:
    """Return the problem of a name or namespace that YAML reads as no text, such as `off` or `404`. Otherwise ""."""
    metadata = _object(document.get("metadata"))
    for name in ("namespace", "name"):
        if not isinstance(metadata.get(name, ""), str):
            return f"metadata.{name}: {NEEDS_QUOTES}"
    return ""


def source_keys(found: Manifests) -> list[ManifestKey]:
    """Return the keys of the source objects among manifests, also those of other controllers."""
    keys: list[ManifestKey] = []
    for kind in KINDS:
        if kind.flag:
            of_kind = found.inputs.get(InputResource(kind.group, kind.resource), {})
            keys += [ManifestKey(kind.name, *key) for key in of_kind]
    return keys


def _endpoint_kind(document: Document) -> str:
    """Return the kind of a DNSEndpoint that the sources would read, even a misspelt one. Otherwise return ""."""
    is_near = str(document.get("apiVersion")).partition("/")[0] == DNS_PROVIDERS.group
    is_meant = is_near and closest(str(document.get("kind")), [stored.KIND], 0.9)
    return stored.KIND if is_meant and is_for_us(document) else ""


def is_for_us(document: Document) -> bool:
    """Return False if an object's annotation assigns it to another controller. It may have the wrong form."""
    given = _object(_object(document.get("metadata")).get("annotations"))
    return Annotations({name: str(value) for name, value in given.items()}).is_for_us


def _group_and_kind(document: Document) -> tuple[str, str]:
    return str(document.get("apiVersion")).rpartition("/")[0], str(document.get("kind"))


def _is_other_kind(document: Document) -> bool:
    """Return True for one of OTHER_KINDS. Other projects have kinds of the same names, in their own groups."""
    ours = OTHER_KINDS.get(str(document.get("kind")))
    return ours is not None and ours.partition("/")[0] == str(document.get("apiVersion")).partition("/")[0]


def from_documents(documents: Sequence[Document]) -> Manifests:
    """Return manifests that a command has made."""
    objects = {}
    for document in documents:
        metadata = document["metadata"]
        objects[ManifestKey(document["kind"], metadata["namespace"], metadata["name"])] = _without_nulls(document)
    return Manifests(objects)


def spec_of(document: Document) -> Document:
    """Return a manifest's spec, empty if it has none."""
    return _object(document.get("spec"))


def _documents(texts: Iterable[tuple[str, str]]) -> Iterator[tuple[str, Document]]:
    """Yield each object with the name of its file. All files share one limit for aliases."""
    expansion = Expansion()
    for name, text in texts:
        with hints(text):
            found = documents(text, name, expansion=expansion)
        yield from ((name, _without_nulls(document)) for document in _flat(found, name))


def _object(value: object) -> Document:
    return value if isinstance(value, dict) else {}


def _without_nulls(document: Document) -> Document:
    """Leave out fields without a value, as `kubectl apply` does."""
    return {
        name: _without_nulls(value) if isinstance(value, dict) else value
        for name, value in document.items()
        if value is not None
    }


def _texts(paths: Sequence[str], *, recursive: bool) -> Iterator[tuple[str, str]]:
    for path in paths:
        if path == "-":
            yield "standard input", decoded(sys.stdin.buffer.read())
            continue
        for file in _files(Path(path), recursive=recursive):
            yield str(file), decoded(_content(file))


def _files(path: Path, *, recursive: bool) -> list[Path]:
    """Return the manifests in a folder, or else the path itself, which may be a pipe."""
    try:
        if not path.exists():
            raise CommandError(f"{path} does not exist")
        if not path.is_dir():
            return [path]
        inside = path.rglob("*") if recursive else path.iterdir()
        return sorted(file for file in inside if file.suffix in ENDINGS and file.is_file())
    except OSError as error:
        raise CommandError(f"{path}: {error.strerror}") from error


def _content(file: Path) -> bytes:
    try:
        return file.read_bytes()
    except OSError as error:
        raise CommandError(f"{file}: {error.strerror}") from error


def _flat(found: object, name: str) -> Iterator[Document]:
    if not isinstance(found, list) or not all(isinstance(document, dict) for document in found):
        raise CommandError(f"{name}: `items` of a List must be a list of objects")
    for document in found:
        if document.get("kind") == "List":
            yield from _flat(document.get("items") or [], name)
        else:
            yield document
