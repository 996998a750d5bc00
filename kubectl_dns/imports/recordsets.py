"""Manifests of this API: RecordSets, and the Zone that says their domain."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from kubectl_dns.errors import CommandError
from kubectl_dns.imports.found import FieldError, Found, Read, each, seconds
from libdnsapi.api.names import GROUP
from libdnsapi.dns._rdata import body_field

Document = Mapping[str, Any]
KINDS = {"Zone", "RecordSet"}
METADATA = ("namespace", "name", "labels", "annotations")
"""What authors write there."""


def among(documents: Sequence[Document]) -> bool:
    """Whether a file has manifests of this API."""
    return any(_ours(documents))


def read(documents: Sequence[Document], domain: str) -> Read:
    """Read RecordSets; each keeps its namespace and name."""
    ours = list(_ours(documents))
    zones = {one["spec"]["domainName"] for one in ours if one["kind"] == "Zone"}
    own = domain or (zones.pop() if len(zones) == 1 else "")
    if not own or not isinstance(own, str):
        raise CommandError("the file has not the one Zone that its RecordSets are of: give its domain with --domain")
    claims = (one for one in ours if one["kind"] == "RecordSet")
    return Read("RecordSets", list(each(claims, lambda one: _found(one, own))), own)


def _ours(documents: Sequence[Document]) -> Iterator[Document]:
    for document in documents:
        if document.get("kind") == "List":
            items = document.get("items")
            yield from _ours([one for one in items if isinstance(one, dict)] if isinstance(items, list) else ())
        elif str(document.get("kind")) in KINDS and str(document.get("apiVersion", "")).startswith(f"{GROUP}/"):
            yield document


def _found(one: Document, domain: str) -> Found:
    spec, metadata = one["spec"], one["metadata"]
    if not isinstance(spec["name"], str):
        raise FieldError("a `spec.name` that is not a text: write numbers and words such as `no` in quotes")
    name = domain if spec["name"] == "@" else f"{spec['name']}.{domain}"
    own = {field: metadata[field] for field in METADATA if metadata.get(field)} if metadata.get("namespace") else None
    body, options = spec.get(body_field(spec["type"])), spec.get("options")
    return Found(name, spec["type"], seconds(spec.get("ttl")), body, options, metadata=own)
