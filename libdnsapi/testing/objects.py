"""Reads and edits Kubernetes objects as JSON, for the API server in memory. Pure."""

from dataclasses import dataclass

import orjson
from pydantic import JsonValue

from libdnsapi.api.meta import JsonObject, ResourceType
from libdnsapi.runtime import rest
from libdnsapi.runtime.errors import ConflictError, InvalidError
from libdnsapi.runtime.kubernetes import EventType, Propagation
from libdnsapi.runtime.rest import RawObject
from libdnsapi.testing._copies import copied
from libdnsapi.testing.patches import selects

SERVER_OWNED = (
    "uid",
    "creationTimestamp",
    "deletionTimestamp",
    "deletionGracePeriodSeconds",
    "generation",
    "name",
    "namespace",
    "resourceVersion",
)


@dataclass
class StoredEvent:
    """One change of an object, as a watch reports it. `old` is None for a new object."""

    version: int
    type: EventType
    resource: ResourceType
    old: JsonObject | None
    object: JsonObject


def shown(event: StoredEvent, resource: ResourceType, namespace: str, label_selector: str) -> EventType | None:
    """Return an event's type in a watch. An object whose labels stop matching is shown as deleted."""
    if event.resource != resource:
        return None
    if event.type == "BOOKMARK":
        return "BOOKMARK"
    if namespace not in ("", metadata_of(event.object).get("namespace")):
        return None
    before = event.old is not None and selects(label_selector, metadata_of(event.old).get("labels"))
    after = event.type != "DELETED" and selects(label_selector, metadata_of(event.object).get("labels"))
    if after:
        return "MODIFIED" if before else "ADDED"
    return "DELETED" if before else None


def updated(old: JsonObject, new: JsonObject, subresource: str) -> JsonObject:
    """Return the object after a write. Only writable parts change, and its versions are checked."""
    was, becomes = metadata_of(old), metadata_of(new)
    becomes.pop("managedFields", None)
    if becomes.get("resourceVersion") not in (None, "", was["resourceVersion"]):
        raise ConflictError(409, "Conflict", "the object has been modified; please apply your changes again")
    if becomes.get("uid") not in (None, "", was["uid"]):
        raise ConflictError(409, "Conflict", "Precondition failed: UID in precondition does not match")
    if subresource:
        others = less(old, subresource)
        return {**old, **others, subresource: new[subresource]} if subresource in new else others
    check_finalizers(was, becomes)
    for name in SERVER_OWNED:
        becomes.pop(name, None)
        if name in was:
            becomes[name] = was[name]
    new.pop("status", None)
    if "status" in old:
        new["status"] = copied(old["status"])
    if {**old, "metadata": None} != {**new, "metadata": None}:
        becomes["generation"] = number(was.get("generation")) + 1
    return new


def mark_deleting(metadata: JsonObject, propagation: Propagation, timestamp: str) -> None:
    """Mark an object for deletion. A second call changes nothing."""
    if metadata.get("deletionTimestamp"):
        return
    if propagation == "Foreground":
        metadata["finalizers"] = [*strings(metadata.get("finalizers")), "foregroundDeletion"]
    metadata["deletionTimestamp"] = timestamp
    metadata["deletionGracePeriodSeconds"] = 0
    metadata["generation"] = number(metadata.get("generation")) + 1


def check_finalizers(was: JsonObject, becomes: JsonObject) -> None:
    """Raise InvalidError if an object that is being deleted gets a new finalizer."""
    fresh = set(strings(becomes.get("finalizers"))) - set(strings(was.get("finalizers")))
    if was.get("deletionTimestamp") and fresh:
        raise InvalidError(422, "Invalid", "metadata.finalizers: Forbidden: no new finalizers can be added")


def sent(document: JsonObject, *, metadata_only: bool = False) -> bytes:
    """Return an object as the JSON body of the API server's response to a read or write."""
    return listed(document, metadata_only=metadata_only).raw


def listed(document: JsonObject, *, metadata_only: bool = False) -> RawObject:
    """Return an object as lists and watches give it."""
    if not metadata_only:
        return rest.raw_object(rest.fields(orjson.dumps(document)))
    shell: JsonObject = {
        "apiVersion": "meta.k8s.io/v1",
        "kind": "PartialObjectMetadata",
        "metadata": document["metadata"],
    }
    return rest.raw_object(rest.fields(orjson.dumps(shell)))


def metadata_of(document: JsonObject) -> JsonObject:
    """Return an object's metadata. Create it if it is missing."""
    metadata = document.setdefault("metadata", {})
    assert isinstance(metadata, dict)
    return metadata


def less(document: JsonObject, name: str) -> JsonObject:
    """Return a copy without one field."""
    return {key: copied(value) for key, value in document.items() if key != name}


def number(value: JsonValue) -> int:
    """Return the value if it is an integer, otherwise 0."""
    return value if isinstance(value, int) else 0


def strings(value: JsonValue) -> list[str]:
    """Return the items of a list as strings. Empty if the value is not a list."""
    return [str(item) for item in value] if isinstance(value, list) else []
