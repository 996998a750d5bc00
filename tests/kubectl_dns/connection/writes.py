"""Works out what a write makes of an object, or why the API server refuses it. Nothing is stored here."""

import re
from dataclasses import dataclass
from datetime import datetime

from kubectl_dns.client.cluster import Document
from libdnsapi.api.meta import ResourceType
from libdnsapi.runtime.errors import KubernetesError
from libdnsapi.testing.objects import mark_deleting, updated
from libdnsapi.testing.patches import json_patched, merged
from tests.kubectl_dns.connection.kinds import BUILT_IN
from tests.kubectl_dns.connection.requests import Key, Request, copy_json, refuse

MERGE_PATCH = "application/merge-patch+json"
JSON_PATCH = "application/json-patch+json"
_NAME = re.compile(r"[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*")
_LONGEST_NAME = 253


@dataclass(frozen=True)
class Write:
    """`old` is None for a creation. `new` is None if the object goes at once."""

    request: Request
    kind: ResourceType
    key: Key
    old: Document | None
    new: Document | None

    @property
    def submitted(self) -> Document | None:
        """The object that admission sees. A deletion has none, even if finalizers keep it."""
        return None if self.request.method == "DELETE" else self.new


def name_object(request: Request) -> str:
    """Return the name of the object that a request is about."""
    if request.method != "POST":
        return request.name
    metadata = request.body.get("metadata", {})
    if prefix := metadata.get("generateName"):
        return metadata.get("name") or f"{prefix}x7k2p"
    return metadata.get("name") or ""


def work_out_write(request: Request, kind: ResourceType, old: Document | None, now: datetime) -> Write:
    if request.options.get("dryRun", "All") != "All":
        raise refuse(422, 'dryRun: Unsupported value: supported values: "All"')
    if request.method in {"POST", "PUT"}:
        _check_body(request, kind)

    timestamp = f"{now:%Y-%m-%dT%H:%M:%SZ}"
    if old is None:
        new = _create(request, kind, timestamp)
    elif request.method == "DELETE":
        new = _delete(request, old, timestamp)
    else:
        new = _change(request, kind, old)
    return Write(request, kind, (kind.plural, request.namespace, name_object(request)), old, new)


def _check_body(request: Request, kind: ResourceType) -> None:
    body = request.body
    names_its_kind = (body.get("apiVersion"), body.get("kind")) == (kind.api_version, kind.kind)
    if not names_its_kind and kind not in BUILT_IN:
        raise refuse(400, f"the object is no {kind.kind} of {kind.api_version}")
    metadata = body.get("metadata", {})
    if kind.namespaced and metadata.get("namespace") not in (None, "", request.namespace):
        raise refuse(400, "the namespace of the provided object does not match the namespace sent on the request")
    if request.method == "PUT" and metadata.get("name") != request.name:
        raise refuse(400, "the name of the object does not match the name on the URL")


def _create(request: Request, kind: ResourceType, timestamp: str) -> Document:
    name = name_object(request)
    if not _NAME.fullmatch(name) or len(name) > _LONGEST_NAME:
        raise refuse(422, f'{kind.kind} "{name}" is invalid: metadata.name: Invalid value')
    if request.body["metadata"].get("resourceVersion") and not request.is_dry_run:
        raise refuse(500, "resourceVersion should not be set on objects to be created")

    metadata = {"name": name, "namespace": request.namespace or None, "uid": f"uid-of-{name}", "generation": 1}
    metadata |= {"resourceVersion": "1", "creationTimestamp": timestamp, "deletionTimestamp": None}
    sent = {"kind": kind.kind, "apiVersion": kind.api_version} | _drop_nulls(request.body)
    return merged(sent, {"metadata": metadata, "status": None})


def _drop_nulls(document: Document) -> Document:
    return merged({}, document)


def _delete(request: Request, old: Document, timestamp: str) -> Document | None:
    preconditions = (request.body or {}).get("preconditions", {})
    for field, expected in preconditions.items():
        if expected is not None and expected != old["metadata"].get(field):
            raise refuse(409, f"Precondition failed: the {field} is no longer {expected}")
    if not old["metadata"].get("finalizers"):
        return None
    new = copy_json(old)
    mark_deleting(new["metadata"], "", timestamp)
    return new


def _change(request: Request, kind: ResourceType, old: Document) -> Document | None:
    with_uid = old | {"metadata": {"uid": None} | old["metadata"]}  # a test may leave it out
    try:
        changed = updated(with_uid, _read_wanted(request, kind, old), request.subresource)
    except KubernetesError as error:
        raise refuse(error.status, error.message, error.reason) from None
    new = _drop_nulls(changed)
    metadata = dict(sorted(new["metadata"].items()))  # as the API server prints it
    new["metadata"] = metadata
    is_released = old["metadata"].get("finalizers") and not metadata.get("finalizers")
    return None if is_released and metadata.get("deletionTimestamp") else new


def _read_wanted(request: Request, kind: ResourceType, old: Document) -> Document:
    if request.method == "PUT":
        if not request.body["metadata"].get("resourceVersion") and kind not in BUILT_IN:
            raise refuse(422, "metadata.resourceVersion: Invalid value: 0: must be specified for an update")
        return copy_json(request.body)
    if request.content_type == MERGE_PATCH:
        return merged(copy_json(old), request.body)
    if request.content_type == JSON_PATCH:
        return json_patched(old, request.body)
    raise refuse(415, f"the body of the request was in an unknown format: {request.content_type}")
