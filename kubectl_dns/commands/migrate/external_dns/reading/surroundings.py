"""The files that were given, and the objects that an installation refers to."""

import base64
import sys
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from kubectl_dns.client.cluster import Cluster, Document
from kubectl_dns.commands.migrate.external_dns.reading.shapes import as_text, mapping, objects, text
from kubectl_dns.readers import yaml_input
from kubectl_dns.readers.documents import JSON, documents
from kubectl_dns.readers.expansion import Expansion
from kubectl_dns.readers.files import decoded, hints
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, CommandError, RequestError

EXPECTED = "Pass a manifest with a Deployment, the values of its Helm chart, a HelmRelease or an Application."
_RENDER = "For a folder with a kustomization.yaml, pass the output of kubectl kustomize."


@dataclass(frozen=True, slots=True)
class Surroundings:
    """Looks for objects in the files, then in the cluster."""

    documents: Sequence[Document] = ()
    cluster: Cluster | None = None

    def of_kind(self, kind: str) -> list[Document]:
        """Return the objects of a kind that the files have."""
        return [one for one in self.documents if one.get("kind") == kind]

    def find(self, kind: str, name: str, namespace: str) -> Document | None:
        """Return a ConfigMap, Secret or ServiceAccount; None if it does not exist or may not be read."""
        if (found := self.in_files(kind, name, namespace)) is not None:
            return found
        if self.cluster is None or not namespace or not name:
            return None
        try:
            return self.cluster.get(f"{kind.lower()}s", name, namespace, "v1")
        except RequestError as error:
            if error.status not in {FORBIDDEN, NOT_FOUND}:
                raise
            return None

    def in_files(self, kind: str, name: str, namespace: str) -> Document | None:
        """Return an object of the files. A missing namespace matches every namespace."""
        named = (one for one in self.of_kind(kind) if text(one, "metadata.name") == name)
        return next((one for one in named if not namespace or text(one, "metadata.namespace") in {"", namespace}), None)

    def data(self, kind: str, name: str, namespace: str) -> dict[str, str] | None:
        """Return the content of a ConfigMap or Secret. What SOPS has encrypted stays encrypted."""
        if (found := self.find(kind, name, namespace)) is None:
            return None
        data, plain = (
            {key: as_text(value, f"{kind} {name}") for key, value in mapping(found, part).items()}
            for part in ("data", "stringData")
        )
        return {key: _unpacked(value) if kind == "Secret" else value for key, value in data.items()} | plain


def _unpacked(value: str) -> str:
    try:
        return base64.b64decode(value, validate=True).decode()
    except ValueError:
        return "ENC[]"


def read(paths: Sequence[str]) -> list[tuple[Path, Document]]:
    """Return the documents of files, each with its file. The items of Lists are in their place."""
    expansion = Expansion()
    return [
        (Path(path).resolve(), one)
        for path in paths
        for one in parsed(_content(path), "stdin" if path == "-" else path, expansion)
    ]


def _content(path: str) -> str:
    try:
        return decoded(sys.stdin.buffer.read() if path == "-" else Path(path).read_bytes())
    except IsADirectoryError as error:
        raise CommandError(f"{path}: {error.strerror}", EXPECTED, _RENDER) from error
    except OSError as error:
        raise CommandError(f"{path}: {error.strerror}") from error


def parsed(content: str, name: str, expansion: Expansion) -> list[Document]:
    """Return the objects of a JSON or YAML text, within the limits for files."""
    with hints(content):
        if content.lstrip().startswith("{{"):
            raise CommandError(f"{name} is a template", "Pass the output of helm template.")
        if content.lstrip().startswith(JSON):
            return list(_flat(documents(content, name, lists=True), name))
        return list(_flat(yaml_input.documents(content, name, expansion, None, plain=False), name))


def _flat(found: Sequence[object], name: str) -> Iterator[Document]:
    for one in found:
        if not isinstance(one, dict):
            raise CommandError(f"{name} has a document that is not an object with keys", EXPECTED, _RENDER)
        if str(one.get("kind")).endswith("List"):
            kind = str(one["kind"]).removesuffix("List")  # the API server leaves it out of the items
            yield from _flat([{"kind": kind, **item} for item in objects(one, "items")], name)
        else:
            yield one
