"""Reads manifests from files and folders. Objects of other projects are only counted."""

import sys
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.source_kinds import GATEWAY_API, KINDS
from kubectl_dns.readers.documents import documents
from kubectl_dns.readers.expansion import Expansion
from kubectl_dns.readers.files import decoded, hints
from kubectl_dns.shared.plans.forms import NEEDS_QUOTES
from kubectl_dns.shared.plans.spelling import closest, meant_kind
from kubectl_dns.shared.sources import stored
from kubectl_dns.terminal.errors import CommandError
from libdnsapi._sources.objects.annotations import Annotations
from libdnsapi.api._providers import BUILT_IN
from libdnsapi.api._references import OTHER_ZONE
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS
from libdnsapi.api.names import API_VERSION, GROUP

RESOURCES = {"RecordSet": "recordsets", "Zone": "zones", "ZoneClass": "zoneclasses"}
OTHER_KINDS = {
    "Provider": API_VERSION,
    **dict.fromkeys(("DNSProvider", "ClusterDNSProvider"), f"{DNS_PROVIDERS.group}/{DNS_PROVIDERS.version}"),
    **{row.identity_kind: row.api_version for row in BUILT_IN},
}
"""The `apiVersion` of our other kinds that people write."""
_CLUSTER_SCOPED = {"Provider", "ClusterDNSProvider", "Namespace"}
_INPUTS = {
    (group, kind): (group, plural)
    for group, kind, plural in (
        *((kind.group, kind.name, kind.resource) for kind in KINDS if kind.flag),
        *((one.group, one.kind, one.plural) for one in (DNS_PROVIDERS, CLUSTER_DNS_PROVIDERS)),
        (GROUP, "Zone", "zones"),
        (GATEWAY_API, "Gateway", "gateways"),
        (GATEWAY_API, "ListenerSet", "listenersets"),
        ("", "Namespace", "namespaces"),
        ("", "ConfigMap", "configmaps"),
    )
}
_SOURCE_KINDS = {(kind.group, kind.name) for kind in KINDS if kind.flag and kind.name != stored.KIND}
"""The source objects of other projects."""
ENDINGS = {".yaml", ".yml", ".json"}
Key = tuple[str, str, str]
"""Kind, namespace and name."""


@dataclass(frozen=True, slots=True)
class Unnamed:
    """A manifest without a name of its own."""

    key: Key
    spec: Document
    file: str
    problem: str


@dataclass(frozen=True, slots=True)
class Manifests:
    """Objects by kind, namespace and name; `labels` are those of the namespaces that come with them."""

    objects: Mapping[Key, Document] = field(default_factory=dict)
    labels: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    others: int = 0
    files: Mapping[Key, str] = field(default_factory=dict)
    """The file of each object."""
    unnamed: Sequence[Unnamed] = ()
    unplanned: Mapping[Key, Document] = field(default_factory=dict)
    """Those of the `others` that have one of OTHER_KINDS. They are not planned, and checked only without a cluster."""
    endpoints: Mapping[Key, Document] = field(default_factory=dict)
    """The DNSEndpoints, except those of other controllers."""
    inputs: Mapping[tuple[str, str], Mapping[tuple[str, str], Document]] = field(default_factory=dict)
    """The source objects and what decides about them, by group and plural, then by namespace and name."""


def read(paths: Sequence[str], namespace: str, *, recursive: bool = False) -> Manifests:
    """Read files, folders, and - for standard input; `namespace` is for objects that name none."""
    return parsed(_texts(paths, recursive=recursive), namespace)


def parsed(texts: Iterable[tuple[str, str]], namespace: str) -> Manifests:
    """Return the manifests in texts, each given with the name of its file."""
    objects: dict[Key, Document] = {}
    files: dict[Key, str] = {}
    labels: dict[str, Mapping[str, str]] = {}
    unnamed: list[Unnamed] = []
    unplanned: dict[Key, Document] = {}
    inputs: dict[tuple[str, str], dict[tuple[str, str], Document]] = {}
    others = 0
    for file, one in _documents(texts):
        metadata = _object(one.get("metadata"))
        if one.get("kind") == "Namespace":
            given = _object(metadata.get("labels"))
            labels[str(metadata.get("name", ""))] = {name: str(value) for name, value in given.items()}
        own = namespace if metadata.get("namespace", "") == "" else metadata["namespace"]
        if _group_and_kind(one) in _SOURCE_KINDS and (problem := find_unquoted_name(one)):
            unnamed.append(Unnamed((one["kind"], str(own), str(metadata.get("name", ""))), {}, file, problem))
            continue
        if (resource := _INPUTS.get(_group_and_kind(one))) and isinstance(name := metadata.get("name"), str):
            home = "" if one["kind"] in _CLUSTER_SCOPED else str(own)
            document = {**one, "metadata": {**metadata, "namespace": home}}
            inputs.setdefault(resource, {}).setdefault((home, name), document)
            files.setdefault((one["kind"], home, name), file)
        if not (kind := _endpoint_kind(one) or meant_kind(one, RESOURCES)):
            others += 1
            if _is_other_kind(one):
                key = (one["kind"], "" if one["kind"] in _CLUSTER_SCOPED else str(own), str(metadata.get("name", "")))
                unplanned[key], files[key] = {**one, "metadata": {"name": "", **metadata, "namespace": own}}, file
            continue
        key = (kind, str(own), str(metadata.get("name", "")))
        if not key[2]:
            problem = "metadata.name: is required; write metadata: {name: NAME}"
            unnamed.append(Unnamed(key, spec_of(one), file, problem))
        elif key in objects:
            is_twin = spec_of(one).get("zoneRef") != spec_of(objects[key]).get("zoneRef")
            advice = OTHER_ZONE if is_twin else "give each its own name"
            problem = f"metadata.name: {files[key]} already has {kind} {key[1]}/{key[2]}; {advice}"
            unnamed.append(Unnamed(key, spec_of(one), file, problem))
        else:
            objects[key], files[key] = {**one, "metadata": {**metadata, "namespace": own}}, file
    endpoints = {key: objects.pop(key) for key in list(objects) if key[0] == stored.KIND}
    return Manifests(objects, labels, others, files, unnamed, unplanned, endpoints, inputs)


def find_unquoted_name(document: Document) -> str:
    """Return the problem of a name or namespace that YAML reads as no text, such as `off` or `404`. Otherwise ""."""
    metadata = _object(document.get("metadata"))
    for name in ("namespace", "name"):
        if not isinstance(metadata.get(name, ""), str):
            return f"metadata.{name}: {NEEDS_QUOTES}"
    return ""


def source_keys(found: Manifests) -> list[Key]:
    """Return the keys of the source objects among manifests, also those of other controllers."""
    kinds = (kind for kind in KINDS if kind.flag)
    return [(kind.name, *key) for kind in kinds for key in found.inputs.get((kind.group, kind.resource), ())]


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


def of(documents: Sequence[Document]) -> Manifests:
    """Return manifests that a command has made."""
    keys = ((one["kind"], one["metadata"]["namespace"], one["metadata"]["name"]) for one in documents)
    return Manifests(dict(zip(keys, map(_without_nulls, documents), strict=True)))


def spec_of(document: Document) -> Document:
    """Return a manifest's spec, empty if it has none."""
    return _object(document.get("spec"))


def _documents(texts: Iterable[tuple[str, str]]) -> Iterator[tuple[str, Document]]:
    """Yield each object with the name of its file. All files share one limit for aliases."""
    expansion = Expansion()
    for name, text in texts:
        with hints(text):
            found = documents(text, name, expansion=expansion)
        yield from ((name, _without_nulls(one)) for one in _flat(found, name))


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
    if not isinstance(found, list) or not all(isinstance(one, dict) for one in found):
        raise CommandError(f"{name}: `items` of a List must be a list of objects")
    for one in found:
        if one.get("kind") == "List":
            yield from _flat(one.get("items") or [], name)
        else:
            yield one
