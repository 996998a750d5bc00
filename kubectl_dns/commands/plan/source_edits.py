"""Turns manifests into the objects that the sources would see once they are applied."""

from collections.abc import Collection, Iterator

from pydantic import ValidationError

from kubectl_dns.client.cluster import Cluster, Document, collection
from kubectl_dns.commands.plan.pipelines import PipelineChange
from kubectl_dns.objects.source_kinds import BY_NAME, GATEWAY_API, items
from kubectl_dns.shared.plans import dry_run, forms, replies
from kubectl_dns.shared.plans.manifests import InputResource, ManifestKey, Manifests, spec_of
from kubectl_dns.shared.plans.spelling import closest
from kubectl_dns.shared.sources import stored
from kubectl_dns.terminal.errors import NOT_FOUND, RequestError
from libdnsapi.api.externaldns.open_endpoints import OpenDNSEndpoint, entry_path
from libdnsapi.api.meta import ObjectKey
from libdnsapi.sources.forecast.outcomes import UNKNOWN_ADDRESS
from libdnsapi.sources.forecast.reading import ClusterReader, Edits

_FIELDS = ("dnsName", "recordType", "targets", "recordTTL", "setIdentifier", "providerSpecific", "labels")
_ACCEPTED = [{"type": "Accepted", "status": "True"}]


def make_edits(
    reader: ClusterReader,
    given: Manifests,
    gone: Collection[ManifestKey] = (),
    left_out: Collection[ManifestKey] = (),
    pipelines: Collection[PipelineChange] = (),
) -> Edits:
    """Return the manifests as stored objects, and the deleted objects. `left_out` ones stay as they are."""
    edits = dict[tuple[str, str], dict[ObjectKey, Document | None]]()
    for resource, documents in given.inputs.items():
        for key, document in documents.items():
            if ManifestKey(document["kind"], *key) not in left_out:
                found = reader.named_object(resource.group, resource.plural, key)
                edits.setdefault(resource, {})[key] = _as_applied(document, found[0] if found else {})
    for deleted in gone:
        kind = BY_NAME[deleted.kind]
        edits.setdefault(InputResource(kind.group, kind.resource), {})[deleted.object_key] = None
    for pipeline in pipelines:
        if pipeline.after is None:
            edits.setdefault(pipeline.resource, {})[pipeline.key.object_key] = None
    return edits


def _as_applied(manifest: Document, live: Document) -> Document:
    """Return a manifest with the age and status of its stored object, and with what other controllers will add."""
    kept = {
        name: value for name, value in live.get("metadata", {}).items() if name in {"creationTimestamp", "generation"}
    }
    applied = manifest | {"metadata": manifest["metadata"] | kept, "status": live.get("status") or {}}
    spec = spec_of(manifest)
    if manifest["kind"] == "Service" and not spec.get("clusterIP") and spec.get("type") != "ExternalName":
        given = {name: value for name, value in spec_of(live).items() if name in {"clusterIP", "clusterIPs"}}
        applied["spec"] = spec | (given or {"clusterIP": UNKNOWN_ADDRESS})
    if manifest["apiVersion"].startswith(GATEWAY_API) and spec.get("parentRefs") and _is_unjudged(spec, live):
        # The listeners' own rules still apply, so this only assumes that the Gateway's controller follows them.
        parents = [{"parentRef": parent, "conditions": _ACCEPTED} for parent in items(spec, "parentRefs")]
        applied["status"] = {"parents": parents + _list_default_parents(spec, live)}
    return applied


def _list_default_parents(spec: Document, live: Document) -> list[Document]:
    """Return the status entries of the default Gateways that have claimed a route, and that it still asks for."""
    if "useDefaultGateways" not in spec:
        return []
    named = {parent.get("name") for parent in items(live, "spec", "parentRefs")}
    return [entry for entry in items(live, "status", "parents") if named.isdisjoint(items(entry, "parentRef", "name"))]


def _is_unjudged(spec: Document, live: Document) -> bool:
    """Return True if a route is new, or has other host names or parents than its status is about."""
    stored_parents = items(live, "spec", "parentRefs")
    for parent in items(spec, "parentRefs"):
        if not isinstance(parent, dict) or not any(parent.items() <= old.items() for old in stored_parents):
            return True
    return spec.get("hostnames") != spec_of(live).get("hostnames")


def check_endpoint(cluster: Cluster | None, key: ManifestKey, document: Document, live: Document | None) -> list[str]:
    """Return why a DNSEndpoint would not be stored or read. ExternalDNS's CRD is stricter than ours."""
    if problems := list(forms.head_problems(key.kind, document, stored.API_VERSION)) or _check_form(document):
        return problems
    if cluster is None:
        return []
    path = collection(stored.RESOURCE, key.namespace, stored.API_VERSION)
    try:
        if live is None:
            cluster.request("POST", f"{path}?{dry_run.TRY}", document)
        elif live.get("spec") != document["spec"]:
            patch = [{"op": "add", "path": "/spec", "value": document["spec"]}]
            cluster.request("PATCH", f"{path}/{key.name}?{dry_run.TRY}", patch, "application/json-patch+json")
    except TypeError as error:  # such as a number of more than 64 bits
        return [f"it cannot be sent as JSON: {error}"]
    except RequestError as error:
        if error.is_failure:
            raise
        return [] if error.status == NOT_FOUND else replies.reasons(error.message)  # the namespace may be new
    return []


def _check_form(document: Document) -> list[str]:
    try:
        OpenDNSEndpoint.model_validate({"metadata": document["metadata"], "spec": document.get("spec") or {}})
    except ValidationError as error:
        if error.errors()[0]["loc"][0] == "metadata":
            return ["metadata: the name and all labels and annotations must be strings; put them in quotes"]
        return ["spec.endpoints: must be a list of entries; begin each with a hyphen"]
    return []


def find_unknown_fields(document: Document, index: int) -> Iterator[str]:
    """Yield a note for each field of an entry that the API server drops."""
    entry = document["spec"]["endpoints"][index]
    for name in map(str, entry if isinstance(entry, dict) else ()):
        if name not in _FIELDS:
            meant = closest(name, _FIELDS, 0.45)
            advice = f"; write {meant}" if meant else ""
            yield f"{entry_path(index)}.{name[:80]}: is an unknown field, and ignored{advice}"
