"""Begins a restore: from a file, or from what Velero or a snapshot of etcd has brought back."""

import os
import re

import orjson
from pydantic import ValidationError

from kubectl_dns.client.cluster import MERGE, Cluster, Document, collection
from kubectl_dns.objects import ledgers, reading
from kubectl_dns.objects.ledgers import Ledger, LedgerObject
from kubectl_dns.objects.models import Namespace, ZoneUnit, ZoneUnitSlice
from kubectl_dns.objects.zone_actions import annotate
from kubectl_dns.readers.files import decoded
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_kubectl
from kubectl_dns.terminal.errors import NOT_FOUND, CommandError, RequestError
from libdnsapi.api.dns import zoneunit, zoneunitslice
from libdnsapi.api.meta import ObjectKey, unfit_fields
from libdnsapi.api.names import RESTORE_ANNOTATION, RESTORED_ANNOTATION
from libdnsapi.ledger.restores import REVIEW

NEW = "true"
"""The value of the annotation `restored` until core has marked the items."""
_HOST = re.compile(r"(\*\.)?([\w-]+\.)+(?P<ending>[^\W\d_][\w-]*)\.?")
_FILE_ENDINGS = {"json", "yaml", "yml", "txt", "gz", "bak", "backup", "tar", "tgz", "zip", "out"}


def is_dns_name(argument: str) -> bool:
    """Return True if no file has this name, and it looks like a host rather than like a mistyped backup."""
    host = _HOST.fullmatch(argument)
    if host is None or host["ending"].lower() in _FILE_ENDINGS:
        return False
    return not os.path.lexists(argument)


def parse(content: bytes) -> list[Ledger]:
    """Return the ledgers in a backup. Raises CommandError if any of them is damaged, or from a later release."""
    try:
        document = orjson.loads(decoded(content))
    except orjson.JSONDecodeError as error:
        raise CommandError(f"line {error.lineno}: the backup is not JSON, or is cut off", _advise_backup()) from None
    listed = document.get("items", [document]) if isinstance(document, dict) else document
    objects = []
    for position, entry in enumerate(listed if isinstance(listed, list) else ()):
        if isinstance(entry, dict) and entry.get("kind") in ("ZoneUnit", "ZoneUnitSlice"):
            objects.append(_read_checked(position, entry))
    found = ledgers.group_objects(objects)
    if not found:
        raise CommandError("the backup has no ZoneUnit", _advise_backup())
    return found


def _advise_backup() -> str:
    command = spell_kubectl("get", "zoneunits,zoneunitslices", "--all-namespaces", "--output", "json")
    return f"A backup is the output of: {command}"


def _read_checked(position: int, document: Document) -> LedgerObject:
    """Return a ledger object of a file. Unlike one from the cluster, it must fit: nobody has checked it."""
    is_unit = document["kind"] == "ZoneUnit"
    strict = zoneunit.ZoneUnit if is_unit else zoneunitslice.ZoneUnitSlice
    try:
        key = strict.model_validate(document, by_name=False).key
    except ValidationError as error:
        raise _explain_misfit(position, error) from None
    if not (key.namespace and key.name):
        raise CommandError(f"items[{position}].metadata: needs a namespace and a name", _advise_backup())
    return ZoneUnit.read(document) if is_unit else ZoneUnitSlice.read(document)


def _explain_misfit(position: int, error: ValidationError) -> CommandError:
    """Tell an unknown word, such as a record type of a later release, from damage."""
    for problem in error.errors():
        if problem["type"] in {"enum", "literal_error"} and isinstance(problem["input"], str):
            field = ".".join(map(str, problem["loc"]))
            return CommandError(
                f"items[{position}].{field}: this version of kubectl dns does not know {problem['input']!r}",
                "The backup seems to be from a later release. Restore it with the kubectl dns of that release.",
            )
    return CommandError(f"items[{position}].{unfit_fields(error)[0]}: missing or invalid", _advise_backup())


def first_annotations(document: Document) -> dict[str, str]:
    """Return the annotations with which the restore of a ledger object begins."""
    if document["kind"] == "ZoneUnit":
        return {RESTORED_ANNOTATION: NEW, RESTORE_ANNOTATION: REVIEW}
    return {RESTORED_ANNOTATION: NEW}


def distrust(cluster: Cluster, ledger: Ledger) -> None:
    """Mark a ledger in the cluster as restored. The ZoneUnit is marked first, because that stops all writes."""
    for stored in ledger.objects:
        annotate(cluster, stored.resource.plural, stored.key, first_annotations(stored.document))


def find_unit_in_use(cluster: Cluster, key: ObjectKey) -> ZoneUnit | None:
    """Return the ZoneUnit that a load must leave alone, or None. A load that was interrupted can be repeated."""
    unit = reading.find_object(cluster, ZoneUnit, key)
    if unit is None or unit.metadata.annotations.get(RESTORED_ANNOTATION) == NEW:
        return None
    return unit


def load(cluster: Cluster, ledger: Ledger) -> None:
    """Create the objects of a ledger with their status. No controller touches them until their Zone exists."""
    _ensure_namespace(cluster, ledger.key.namespace)
    for saved in ledger.objects:
        resource = saved.resource.plural
        existing = cluster.find(resource, saved.key)
        if existing is None:
            cluster.request("POST", collection(resource, ledger.key.namespace), _as_new(saved.document))
        has_status = existing is not None and bool(existing.get("status"))
        if saved.document.get("status") and not has_status:
            cluster.request("PATCH", f"{ledgers.path_of(saved)}/status", {"status": saved.document["status"]}, MERGE)


def _as_new(document: Document) -> Document:
    saved = document["metadata"]
    metadata = {name: saved.get(name) for name in ("namespace", "name", "labels", "finalizers")}
    metadata["annotations"] = (saved.get("annotations") or {}) | first_annotations(document)
    return document | {"metadata": metadata}


def _ensure_namespace(cluster: Cluster, name: str) -> None:
    try:
        reading.get_object(cluster, Namespace, ObjectKey("", name))
    except RequestError as error:
        if error.status == NOT_FOUND:  # after any other answer, the creation of the ZoneUnit will tell
            cluster.request("POST", collection("namespaces", "", "v1"), {"metadata": {"name": name}})
            output.say(f"Created the namespace {name}.")
