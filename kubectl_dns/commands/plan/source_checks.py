"""Sends the manifests of source objects to the API server as dry runs. Only the server knows their schemas."""

from collections.abc import Sequence
from typing import NamedTuple

from pydantic import ValidationError

from kubectl_dns.client.cluster import MERGE, Cluster, Document, collection
from kubectl_dns.objects.source_kinds import BY_NAME
from kubectl_dns.shared.plans import dry_run, forms, replies
from kubectl_dns.shared.plans.manifests import InputResource, ManifestKey, Manifests, spec_of
from kubectl_dns.shared.sources import stored
from kubectl_dns.shared.sources.reading import SourceReader
from kubectl_dns.terminal.errors import NOT_FOUND, RequestError
from libdnsapi.api.externaldns.open_endpoints import OpenDNSEndpoint

Problems = Sequence[str] | None
"""Why a manifest would not be stored or read. None if the server has not checked it."""


class _Attempt(NamedTuple):
    """A manifest, and what the cluster has of it."""

    key: ManifestKey
    manifest: Document
    version: str
    """An apiVersion in which the cluster serves the kind, or ""."""
    exists: bool


def check_manifests(
    reader: SourceReader | None, keys: Sequence[ManifestKey], new: Manifests
) -> dict[ManifestKey, Problems]:
    """Return the result for each new or edited object. Without a cluster, only DNSEndpoints are checked."""
    results: dict[ManifestKey, Problems] = {}
    attempts = []
    for key in keys:
        kind = BY_NAME[key.kind]
        manifest = new.endpoints.get(key) or new.inputs[InputResource(kind.group, kind.resource)][key.object_key]
        problems = _check_endpoint(manifest) if key in new.endpoints else []
        if reader is not None and not problems:
            problems = list(forms.name_problems(manifest))
        if problems:
            results[key] = problems
        elif reader is not None:
            # The forecast lists the namespace anyway, which saves a request for each object.
            reader.listed(kind.group, kind.resource, key.namespace)
            live = reader.named_object(kind.group, kind.resource, key.object_key)
            if not (live and _is_applied(manifest, live[0])):
                attempts.append(_Attempt(key, manifest, reader.find_version(kind), exists=bool(live)))

    if reader is not None:
        tried = dry_run.try_all(reader.cluster, attempts, _try_manifest)
        results.update(zip((attempt.key for attempt in attempts), tried, strict=True))
    return results


def _is_applied(manifest: Document, live: Document) -> bool:
    """Return True if a stored object has all that its manifest says. The server may have added defaults."""
    metadata = live["metadata"]
    return (
        manifest.keys() <= {"apiVersion", "kind", "metadata", "spec"}
        and manifest["apiVersion"] == live.get("apiVersion")
        and all(metadata.get(name) == value for name, value in manifest["metadata"].items())
        and all(spec_of(live).get(name) == value for name, value in spec_of(manifest).items())
    )


def _try_manifest(cluster: Cluster, attempt: _Attempt) -> Problems:
    """Like `kubectl apply`, an edit keeps the fields that the server or a controller has added."""
    key, manifest = attempt.key, attempt.manifest
    path = collection(BY_NAME[key.kind].resource, key.namespace, manifest["apiVersion"])
    try:
        if attempt.exists:
            cluster.request("PATCH", f"{path}/{key.name}?{dry_run.TRY}", manifest, MERGE)
        else:
            cluster.request("POST", f"{path}?{dry_run.TRY}", manifest)
    except TypeError as error:  # such as a number of more than 64 bits
        return [f"it cannot be sent as JSON: {error}"]
    except RequestError as error:
        if error.is_failure:
            raise
        if error.status == NOT_FOUND and attempt.version not in ("", manifest["apiVersion"]):
            return [f"apiVersion: write {attempt.version}"]
        # The namespace or the CRD may come with the same files.
        is_unchecked = error.status == NOT_FOUND or replies.lacks_right(error.message)
        return None if is_unchecked else replies.reasons(error.message)
    return []


def _check_endpoint(document: Document) -> list[str]:
    """Return why the sources could not read a DNSEndpoint. Its CRD may let anything be stored."""
    if problems := list(forms.head_problems(stored.KIND, document, stored.API_VERSION)):
        return problems
    try:
        OpenDNSEndpoint.model_validate({"metadata": document["metadata"], "spec": document.get("spec") or {}})
    except ValidationError as error:
        if error.errors()[0]["loc"][0] == "metadata":
            return ["metadata: the name and all labels and annotations must be strings; put them in quotes"]
        return ["spec.endpoints: must be a list of entries; begin each with a hyphen"]
    return []
