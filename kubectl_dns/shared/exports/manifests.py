"""Manifests that restore a Zone in another cluster: they take over what the provider still has, and create the rest."""

from typing import NamedTuple

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.models import RecordSet, Stored, Zone
from kubectl_dns.shared.exports.selection import unpublished
from libdnsapi.api.names import (
    CHOSEN_DELETIONS_ANNOTATION,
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
from libdnsapi.api.provider_table import BUILT_IN
from libdnsapi.api.source_metadata.names import MANAGED_BY, MANAGED_BY_LABEL, SOURCES_GROUP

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


class _IdFields(NamedTuple):
    """Where a provider has the id of a zone."""

    path: tuple[str, ...]
    """In `status.provider.data`."""
    adoption: str
    """In `spec.adoption`."""


_ZONE_IDS = {
    ROUTE53_PROVIDER: _IdFields(("hostedZoneID",), "hostedZoneId"),
    CLOUDFLARE_PROVIDER: _IdFields(("zone", "id"), "zoneID"),
    f"google.{GROUP}": _IdFields(("managedZoneID",), "managedZoneID"),
    f"azure.{GROUP}": _IdFields(("zoneID",), "zoneID"),
}
_BUILT_IN = frozenset(row.group for row in BUILT_IN)


def zone_id(zone: Zone) -> str:
    """Return the provider's id of a Zone, or "" if it has none."""
    fields = _ZONE_IDS.get(zone.spec.provider.name)
    if fields is None or zone.status.provider is None:
        return ""
    found: object = zone.status.provider.data
    for field in fields.path:
        found = found.get(field) if isinstance(found, dict) else None
    return found if isinstance(found, str) else ""


def of_zone(zone: Zone) -> Document:
    """Return a Zone that adopts its zone at the provider. Without the id, a restore would create a second one."""
    external_id = zone_id(zone)
    if not external_id:
        return _make_manifest(zone, None)
    return _make_manifest(zone, {_ZONE_IDS[zone.spec.provider.name].adoption: external_id})


def of_record_set(claim: RecordSet) -> Document:
    """Return a RecordSet that adopts its record. One without a record of its own gets no right to adopt another."""
    adopts = claim.spec.provider.name in _BUILT_IN and not unpublished(claim)
    return adopting(claim) if adopts else as_written(claim)


def as_written(claim: RecordSet) -> Document:
    """Return the manifest that leaves a RecordSet as it is."""
    return _make_manifest(claim, None)


def adopting(claim: RecordSet) -> Document:
    """Return a RecordSet that adopts its record. The schema of a provider that is not built in may lack whenMissing."""
    adoption: Document = {"enabled": True}
    if claim.spec.provider.name in _BUILT_IN:
        adoption["whenMissing"] = "Create"
    return _make_manifest(claim, adoption)


def lacks_zone_id(zone: Zone) -> bool:
    """Return True if the manifest of a Zone adopts nothing, although its provider may have ids for zones."""
    provider = zone.spec.provider.name
    may_have_ids = provider in _ZONE_IDS or provider not in _BUILT_IN
    return may_have_ids and not zone_id(zone) and zone.spec.adoption is None


def written_metadata(stored: Stored) -> Document:
    """Return the metadata that an author writes: namespace, name, labels and lasting annotations."""
    complete = stored.document["metadata"]
    metadata = {"namespace": complete["namespace"], "name": complete["name"]}
    for field in KEPT:
        lasting = {key: value for key, value in (complete.get(field) or {}).items() if key not in PASSING}
        if lasting:
            metadata[field] = lasting
    return metadata


def _make_manifest(stored: Stored, adoption: Document | None) -> Document:
    """Return an object as a manifest, without status and server-set metadata. It keeps the fields of later releases."""
    document = stored.document
    spec = dict(document["spec"])
    if adoption:
        # The stored one is replaced as a whole. A field such as `whenDifferent: Overwrite` was meant for the first
        # takeover, and one of a later release may likewise let a restore overwrite a record.
        spec["adoption"] = adoption
    return {
        "apiVersion": document["apiVersion"],
        "kind": document["kind"],
        "metadata": written_metadata(stored),
        "spec": dict(sorted(spec.items())),
    }


def without_source(metadata: Document) -> Document:
    """Remove a pipeline's labels and annotations, so that no pipeline treats the copy as its own."""
    cleaned = dict(metadata)
    for field in KEPT:
        if field in metadata:
            cleaned[field] = {key: value for key, value in metadata[field].items() if not _is_of_pipeline(key, value)}
    return cleaned


def _is_of_pipeline(key: str, value: str) -> bool:
    return key.startswith(f"{SOURCES_GROUP}/") or (key == MANAGED_BY_LABEL and value == MANAGED_BY)
