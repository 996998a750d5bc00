"""Manifests from files and folders; kinds of others are counted."""

import sys
import unicodedata
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from kubectl_dns.claims import Document
from kubectl_dns.errors import CommandError
from kubectl_dns.imports.documents import documents
from kubectl_dns.imports.expansion import Expansion
from kubectl_dns.imports.files import decoded, hints
from libdnsapi.api.names import API_VERSION

RESOURCES = {"RecordSet": "recordsets", "Zone": "zones", "ZoneClass": "zoneclasses"}
ENDINGS = {".yaml", ".yml", ".json"}
Key = tuple[str, str, str]
"""Kind, namespace and name."""


@dataclass(frozen=True, slots=True)
class Manifests:
    """Objects by kind, namespace and name; `labels` are those of the namespaces that come with them."""

    objects: Mapping[Key, Document] = field(default_factory=dict)
    labels: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    others: int = 0
    files: Mapping[Key, str] = field(default_factory=dict)
    """The file of each object."""


def read(paths: Sequence[str], namespace: str, *, recursive: bool = False) -> Manifests:
    """Read files, folders, and - for standard input; `namespace` is for objects that name none."""
    objects: dict[Key, Document] = {}
    files: dict[Key, str] = {}
    labels: dict[str, Mapping[str, str]] = {}
    others = 0
    for name, one in _documents(paths, recursive=recursive):
        metadata = _object(one.get("metadata"))
        if one.get("kind") == "Namespace":
            labels[str(metadata.get("name", ""))] = _object(metadata.get("labels"))
        if meant := _misspelt(one):
            raise CommandError(f"{name}: there is no kind {one['kind']}", f"Write {meant}.")
        if one.get("apiVersion") != API_VERSION or str(one.get("kind")) not in RESOURCES:
            others += 1
            continue
        if metadata.get("name") in (None, "") or not isinstance(one.get("spec"), dict):
            raise CommandError(f"{name}: a {one['kind']} has no name or no spec")
        own = namespace if metadata.get("namespace") in (None, "") else metadata["namespace"]
        key = (one["kind"], str(own), str(metadata["name"]))
        if key in objects:
            raise CommandError(f"{name}: {one['kind']} {key[1]}/{key[2]} is in these files twice")
        objects[key], files[key] = {**one, "metadata": {**metadata, "namespace": own}}, name
    return Manifests(objects, labels, others, files)


def _documents(paths: Sequence[str], *, recursive: bool) -> Iterator[tuple[str, Document]]:
    """Yield each object with the name of its file. All files share one limit for aliases."""
    expansion = Expansion()
    for name, text in _texts(paths, recursive=recursive):
        with hints(text):
            found = documents(text, name, expansion=expansion)
        yield from ((name, one) for one in _flat(found, name))


def _object(value: object) -> Document:
    return value if isinstance(value, dict) else {}


def _misspelt(document: Document) -> str:
    """Return the kind that is meant where only capitals, blanks or punctuation are wrong, else ""."""
    kind = str(document.get("kind"))
    if document.get("apiVersion") != API_VERSION or kind in RESOURCES:
        return ""
    letters = "".join(filter(str.isalnum, unicodedata.normalize("NFKC", kind))).lower()
    return next((known for known in RESOURCES if known.lower() == letters), "")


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
