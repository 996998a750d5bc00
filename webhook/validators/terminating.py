"""The warning for an apply to an object that is being deleted. Kubernetes accepts it, and deletes the object anyway."""

from collections.abc import Iterator

from libdnsapi.api.dns.annotations import PREFIXES
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION, DESCRIPTION_ANNOTATION
from webhook.documents import object_at
from webhook.review import Review

_ADVICE = {
    "RecordSet": (
        "Apply it again when it is gone. Unless its Zone is protected, the record goes with it; the annotation "
        f"{DELETION_POLICY_ANNOTATION}: Retain prevents that."
    ),
    "Zone": "To get it back with its records, see docs/troubleshooting.md#a-zone-is-deleted-by-mistake.",
}


def terminating_warnings(kind: str, review: Review) -> Iterator[str]:
    """Warn that an apply does not stop a deletion, unless the update only steers it (confirmation or policy)."""
    if review.changes("spec") or _instructions(review.object) == _instructions(review.old):
        advice = _ADVICE.get(kind, "Apply it again when it is gone.")
        yield f"{kind} {review.key} is being deleted, and applying it does not stop that. {advice}"


def _instructions(document: JsonObject) -> JsonObject:
    found = object_at(document, "metadata", "annotations").items()
    return {name: value for name, value in found if name.startswith(PREFIXES) and name != DESCRIPTION_ANNOTATION}
