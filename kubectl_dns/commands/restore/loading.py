"""Begins a restore: from a file, or from what Velero or a snapshot of etcd has brought back."""

import orjson
from pydantic import ValidationError

from kubectl_dns.client.cluster import Cluster, collection
from kubectl_dns.objects import claims, ledgers
from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.ledgers import RESOURCES, Ledger
from kubectl_dns.objects.zone_actions import MERGE, annotate
from kubectl_dns.readers.files import decoded
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_kubectl
from kubectl_dns.terminal.errors import NOT_FOUND, CommandError, RequestError
from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.api.meta import unfit_fields
from libdnsapi.api.names import RESTORE_ANNOTATION, RESTORED_ANNOTATION

NEW = "true"
"""The value of the annotation `restored` until core has marked the items."""


def parse(content: bytes) -> list[Ledger]:
    """Return the ledgers in a backup. Raises CommandError if any of them is damaged."""
    try:
        document = orjson.loads(decoded(content))
    except orjson.JSONDecodeError as error:
        raise CommandError(f"line {error.lineno}: the backup is not JSON, or is cut off", _advise_backup()) from None
    listed = document.get("items", [document]) if isinstance(document, dict) else document
    numbered = enumerate(listed if isinstance(listed, list) else ())
    found = ledgers.grouped(_checked(place, one) for place, one in numbered if _is_ledger(one))
    if not found:
        raise CommandError("the backup has no ZoneUnit", _advise_backup())
    return found


def _is_ledger(one: object) -> bool:
    return isinstance(one, dict) and str(one.get("kind")) in RESOURCES


def _advise_backup() -> str:
    command = spell_kubectl("get", "zoneunits,zoneunitslices", "--all-namespaces", "--output", "json")
    return f"A backup is the output of: {command}"


def _checked(place: int, one: Document) -> Document:
    try:
        key = (ZoneUnit if one["kind"] == "ZoneUnit" else ZoneUnitSlice).model_validate(one, by_name=False).key
    except ValidationError as error:
        raise CommandError(f"items[{place}].{unfit_fields(error)[0]}: missing or invalid", _advise_backup()) from None
    if not all(key):
        raise CommandError(f"items[{place}].metadata: needs a namespace and a name", _advise_backup())
    return one


def first_annotations(one: Document) -> dict[str, str]:
    """Return the annotations with which the restore of a ledger object begins."""
    return {RESTORED_ANNOTATION: NEW} | ({RESTORE_ANNOTATION: ledgers.REVIEW} if one["kind"] == "ZoneUnit" else {})


def distrust(cluster: Cluster, ledger: Ledger) -> None:
    """Mark a ledger in the cluster as restored. The ZoneUnit is marked first, because that stops all writes."""
    for one in ledger.objects:
        annotate(cluster, RESOURCES[one["kind"]], claims.key_of(one), first_annotations(one))


def can_load(cluster: Cluster, ledger: Ledger) -> bool:
    """Return False if the cluster has this ledger in use. A load that was interrupted can be repeated."""
    found = cluster.find("zoneunits", ledger.key)
    return found is None or (ledgers.annotations(found).get(RESTORED_ANNOTATION) == NEW)


def load(cluster: Cluster, ledger: Ledger) -> None:
    """Create the objects of a ledger with their status. No controller touches them until their Zone exists."""
    _ensure_namespace(cluster, ledger.key[0])
    for one in ledger.objects:
        resource = RESOURCES[one["kind"]]
        found = cluster.find(resource, claims.key_of(one))
        if found is None:
            cluster.request("POST", collection(resource, ledger.key[0]), _as_new(one))
        if one.get("status") and not (found and found.get("status")):
            cluster.request("PATCH", f"{ledgers.path(one)}/status", {"status": one["status"]}, MERGE)


def _as_new(one: Document) -> Document:
    metadata = {name: one["metadata"].get(name) for name in ("namespace", "name", "labels", "finalizers")}
    return one | {"metadata": metadata | {"annotations": ledgers.annotations(one) | first_annotations(one)}}


def _ensure_namespace(cluster: Cluster, name: str) -> None:
    try:
        cluster.get("namespaces", name, group="v1")
    except RequestError as error:
        if error.status == NOT_FOUND:  # after any other answer, the creation of the ZoneUnit will tell
            cluster.request("POST", collection("namespaces", "", "v1"), {"metadata": {"name": name}})
            output.say(f"Created the namespace {name}.")
