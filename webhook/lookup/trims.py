"""Removes unneeded fields from objects before they are cached. Each function changes its object directly.

Removed fields use no memory and cannot make an object unfit for its model.
"""

from libdnsapi.api.conditions import ConditionType
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import WILDCARD_COPY_LABEL
from libdnsapi.api.status.followers import ORIGINAL_ANNOTATION
from libdnsapi.api.status.previews import is_preview
from webhook.documents import object_at, value_at
from webhook.validators.pipelines import SELECTING


def trim_class(document: JsonObject) -> None:
    """Keep a ZoneClass's required fields, above all its provider, and whether its zones are private."""
    document.pop("status", None)
    spec = object_at(document, "spec")
    spec["parameters"] = {name: value for name, value in object_at(spec, "parameters").items() if name == "zoneType"}


def trim_zone(document: JsonObject) -> None:
    """Keep a Zone's spec without the adoption, its conditions, pause and deletions, and what its provider found."""
    object_at(document, "spec").pop("adoption", None)
    fields = ("nameServers", "visibility", "provider", "waitingDeletions", "heldDeletions", "following", "paused")
    _keep_status(document, (ConditionType.ACCEPTED, ConditionType.PROGRAMMED), *fields)


def trim_record_set(document: JsonObject) -> None:
    """Keep a RecordSet's identity, zone, provider and delegation, and whether it is accepted or waits."""
    spec = object_at(document, "spec")
    kept = ("zoneRef", "provider", "type", "name", "setIdentifier", "ns")
    document["spec"] = {name: spec[name] for name in kept if name in spec}
    if is_preview(object_at(spec, "adoption")):
        object_at(document, "spec")["adoption"] = {"preview": True}
    copy_label = value_at(document, "metadata", "labels", WILDCARD_COPY_LABEL)
    original = value_at(document, "metadata", "annotations", ORIGINAL_ANNOTATION)
    _drop_extras(document, "annotations", "labels", "ownerReferences")
    if original:
        object_at(document, "metadata")["annotations"] = {ORIGINAL_ANNOTATION: original}
    if copy_label:
        object_at(document, "metadata")["labels"] = {WILDCARD_COPY_LABEL: copy_label}
    _keep_status(document, (ConditionType.ACCEPTED,), "nameServers", "waitsFor")


def trim_unit(document: JsonObject) -> None:
    """Keep a ZoneUnit's provider and zone."""
    spec = object_at(document, "spec")
    document["spec"] = {name: spec[name] for name in ("provider", "zone") if name in spec}
    object_at(document, "spec", "zone").pop("adoption", None)
    _drop_extras(document)
    document.pop("status", None)


def trim_pipeline(document: JsonObject) -> None:
    """Trim a pipeline to its type, its owner id and its filters."""
    spec = object_at(document, "spec")
    document["spec"] = {name: spec[name] for name in ("type", "registry", *SELECTING) if name in spec}
    _drop_extras(document)
    document.pop("status", None)


def trim_namespace(document: JsonObject) -> None:
    """Keep a namespace's labels."""
    document.pop("spec", None)
    document.pop("status", None)
    object_at(document, "metadata").pop("annotations", None)


def _drop_extras(document: JsonObject, *names: str) -> None:
    metadata = object_at(document, "metadata")
    for name in names or ("annotations", "labels", "ownerReferences", "finalizers"):
        metadata.pop(name, None)


def _keep_status(document: JsonObject, types: tuple[ConditionType, ...], *fields: str) -> None:
    status = object_at(document, "status")
    conditions = value_at(document, "status", "conditions")
    kept = [
        condition
        for condition in (conditions if isinstance(conditions, list) else [])
        if isinstance(condition, dict) and condition.get("type") in types
    ]
    for condition in kept:
        condition["message"] = ""
    document["status"] = {"conditions": [*kept], **{name: status[name] for name in fields if name in status}}
