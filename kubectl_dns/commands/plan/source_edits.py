"""Turns manifests into the objects that the sources would see once they are applied."""

from collections.abc import Collection, Iterator

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.plan.pipelines import PipelineChange
from kubectl_dns.objects.source_kinds import BY_NAME, GATEWAY_API, items
from kubectl_dns.shared.plans.manifests import InputResource, ManifestKey, Manifests, spec_of
from kubectl_dns.shared.plans.spelling import closest
from libdnsapi.api.externaldns.open_endpoints import entry_path
from libdnsapi.api.meta import ObjectKey
from libdnsapi.sources.forecast.outcomes import UNKNOWN_ADDRESS
from libdnsapi.sources.forecast.reading import ClusterReader, Edits

_FIELDS = ("dnsName", "recordType", "targets", "recordTTL", "setIdentifier", "providerSpecific", "labels")
_CLASS = "ingressClassName"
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
    if manifest["kind"] == "Ingress" and _has_default_class(live):
        applied["spec"] = {_CLASS: spec_of(live)[_CLASS]} | spec
    if manifest["apiVersion"].startswith(GATEWAY_API) and spec.get("parentRefs") and _is_unjudged(spec, live):
        # The listeners' own rules still apply, so this only assumes that the Gateway's controller follows them.
        parents = [{"parentRef": parent, "conditions": _ACCEPTED} for parent in items(spec, "parentRefs")]
        applied["status"] = {"parents": parents + _list_default_parents(spec, live)}
    return applied


def _has_default_class(live: Document) -> bool:
    """Return True if the API server has given an Ingress its class. Applying a manifest without one then keeps it."""
    # Admission sets it after the server has noted who wrote which field.
    written = items(live, "metadata", "managedFields", "fieldsV1", "f:spec")
    return _CLASS in spec_of(live) and bool(written) and not any(f"f:{_CLASS}" in fields for fields in written)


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


def find_unknown_fields(document: Document, index: int) -> Iterator[str]:
    """Yield a note for each field of an entry that the API server drops."""
    entry = document["spec"]["endpoints"][index]
    for name in map(str, entry if isinstance(entry, dict) else ()):
        if name not in _FIELDS:
            meant = closest(name, _FIELDS, 0.45)
            advice = f"; write {meant}" if meant else ""
            yield f"{entry_path(index)}.{name[:80]}: is an unknown field, and ignored{advice}"
