"""Reads the documents of files and texts."""

import sys
from collections.abc import Iterator, Sequence
from pathlib import Path

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.reading.shapes import objects
from kubectl_dns.readers import yaml_input
from kubectl_dns.readers.documents import JSON, documents
from kubectl_dns.readers.expansion import Expansion
from kubectl_dns.readers.files import decoded, hints
from kubectl_dns.terminal.errors import CommandError

EXPECTED = "Pass a manifest with a Deployment, the values of its Helm chart, a HelmRelease or an Application."
_RENDER = "For a folder with a kustomization.yaml, pass the output of kubectl kustomize."


def read(paths: Sequence[str]) -> list[tuple[Path, Document]]:
    """Return the documents of files, each with its file. The items of Lists are in their place."""
    expansion = Expansion()
    return [
        (Path(path).resolve(), document)
        for path in paths
        for document in parsed(_content(path), "stdin" if path == "-" else path, expansion)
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
    for document in found:
        if not isinstance(document, dict):
            raise CommandError(f"{name} has a document that is not an object with keys", EXPECTED, _RENDER)
        if str(document.get("kind")).endswith("List"):
            kind = str(document["kind"]).removesuffix("List")  # the API server leaves it out of the items
            yield from _flat([{"kind": kind, **item} for item in objects(document, "items")], name)
        else:
            yield document
