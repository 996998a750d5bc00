"""Finds the objects that an installation refers to."""

import base64
from collections.abc import Sequence
from dataclasses import dataclass

from kubectl_dns.client.cluster import Cluster, Document
from kubectl_dns.commands.migrate.external_dns.reading.shapes import as_text, mapping, text
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, RequestError


@dataclass(frozen=True, slots=True)
class ObjectFinder:
    """Looks for objects in the files, then in the cluster."""

    documents: Sequence[Document] = ()
    cluster: Cluster | None = None

    def of_kind(self, kind: str) -> list[Document]:
        """Return the objects of a kind that the files have."""
        return [document for document in self.documents if document.get("kind") == kind]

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
        named = (document for document in self.of_kind(kind) if text(document, "metadata.name") == name)
        return next(
            (
                document
                for document in named
                if not namespace or text(document, "metadata.namespace") in {"", namespace}
            ),
            None,
        )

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
