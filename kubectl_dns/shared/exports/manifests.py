"""Manifests that restore a Zone in another cluster: they take over what the provider still has, and create the rest."""

from typing import Any

from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.exports.selection import unpublished
from libdnsapi.api._chosen_deletions import CHOSEN_DELETIONS_ANNOTATION
from libdnsapi.api._providers import BUILT_IN
from libdnsapi.api.externaldns.names import MANAGED_BY, MANAGED_BY_LABEL, SOURCES_GROUP
from libdnsapi.api.names import (
    CLOUDFLARE_PROVIDER,
    CONFIRM_ADOPTIONS_ANNOTATION,
    CONFIRM_DELETIONS_ANNOTATION,
    DS_REMOVED_ANNOTATION,
    END_DELAY_ANNOTATION,
    GROUP,
    KEEP_RECORDS_ANNOTATION,
    LIST_MARKERS_ANNOTATION,
    MOVE_TO_ANNOTATION,
    RECONCILE_REQUEST_ANNOTATION,
    RECREATE_ZONE_ANNOTATION,
    REMOVE_MARKERS_ANNOTATION,
    ROUTE53_PROVIDER,
)

KEPT = ("labels", "annotations")
"""The metadata fields that a manifest keeps, besides name and namespace."""
PASSING = {
    "kubectl.kubernetes.io/last-applied-configuration",
    CHOSEN_DELETIONS_ANNOTATION,
    DS_REMOVED_ANNOTATION,
    END_DELAY_ANNOTATION,
    CONFIRM_ADOPTIONS_ANNOTATION,
    CONFIRM_DELETIONS_ANNOTATION,
    KEEP_RECORDS_ANNOTATION,
    RECONCILE_REQUEST_ANNOTATION,
    RECREATE_ZONE_ANNOTATION,
    LIST_MARKERS_ANNOTATION,
    REMOVE_MARKERS_ANNOTATION,
    MOVE_TO_ANNOTATION,
}
"""Annotations for one-time requests, which a manifest must not keep."""
PRIVATE = "This Zone is private. Before a restore, make sure that its ZoneClass has zoneType: Private."
_ZONE_IDS = {
    ROUTE53_PROVIDER: (("hostedZoneID",), "hostedZoneId"),
    CLOUDFLARE_PROVIDER: (("zone", "id"), "zoneID"),
    f"google.{GROUP}": (("managedZoneID",), "managedZoneID"),
    f"azure.{GROUP}": (("zoneID",), "zoneID"),
}
"""The path of a zone's id in `status.provider.data`, and its field in `spec.adoption`."""
_BUILT_IN = frozenset(row.group for row in BUILT_IN)


def zone_id(zone: Document) -> str:
    """Return the provider's id of a Zone, or "" if it has none."""
    path, _ = _ZONE_IDS.get(zone["spec"]["provider"]["name"], ((), ""))
    found: Any = zone
    for field in ("status", "provider", "data", *path):
        found = found.get(field) or {}
    return found if isinstance(found, str) else ""


def of_zone(zone: Document) -> Document:
    """Return a Zone that adopts its zone at the provider. Without the id, a restore would create a second one."""
    found = zone_id(zone)
    return _manifest(zone, {_ZONE_IDS[zone["spec"]["provider"]["name"]][1]: found} if found else None)


def of_record_set(claim: Document) -> Document:
    """Return a RecordSet that adopts its record. One without a record of its own gets no right to adopt another."""
    adopts = claim["spec"]["provider"]["name"] in _BUILT_IN and not unpublished(claim)
    return adopting(claim) if adopts else _manifest(claim, None)


def as_written(claim: Document) -> Document:
    """Return the manifest that leaves a RecordSet as it is."""
    return _manifest(claim, None)


def adopting(claim: Document) -> Document:
    """Return a RecordSet that adopts its record. The schema of a provider that is not built in may lack whenMissing."""
    is_built_in = claim["spec"]["provider"]["name"] in _BUILT_IN
    return _manifest(claim, {"enabled": True} | ({"whenMissing": "Create"} if is_built_in else {}))


def lacks_zone_id(zone: Document) -> bool:
    """Return True if the manifest of a Zone adopts nothing, although its provider may have ids for zones."""
    provider = zone["spec"]["provider"]["name"]
    return (provider in _ZONE_IDS or provider not in _BUILT_IN) and "adoption" not in of_zone(zone)["spec"]


def written_metadata(stored: Document) -> Document:
    """Return the metadata that an author writes: namespace, name, labels and lasting annotations."""
    metadata = {name: stored["metadata"][name] for name in ("namespace", "name")}
    for name in KEPT:
        kept = {key: value for key, value in (stored["metadata"].get(name) or {}).items() if key not in PASSING}
        metadata |= {name: kept} if kept else {}
    return metadata


def _manifest(stored: Document, adoption: Document | None) -> Document:
    """Return an object as a manifest, without status and server-set metadata."""
    metadata = written_metadata(stored)
    spec = dict(sorted((stored["spec"] | ({"adoption": adoption} if adoption else {})).items()))
    return {"apiVersion": stored["apiVersion"], "kind": stored["kind"], "metadata": metadata, "spec": spec}


def without_source(metadata: Document) -> Document:
    """Remove a pipeline's labels and annotations, so that no pipeline treats the copy as its own."""

    def is_kept(key: str, value: str) -> bool:
        return not key.startswith(f"{SOURCES_GROUP}/") and (key, value) != (MANAGED_BY_LABEL, MANAGED_BY)

    maps = (name for name in ("labels", "annotations") if name in metadata)
    return metadata | {
        name: {key: value for key, value in metadata[name].items() if is_kept(key, value)} for name in maps
    }
