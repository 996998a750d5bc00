"""Refuses a deletion policy that dnsapi would not find. Its record would be deleted, although it was meant to stay."""

from collections.abc import Iterator, Mapping

from libdnsapi.api.deletions.policy_keys import looks_like_policy, resembles_policy
from libdnsapi.api.dns.annotations import KNOWN
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION
from libdnsapi.dns.problems import Problem


def misplaced_policy_problems(kind: str, document: JsonObject, stored: JsonObject) -> Iterator[Problem]:
    """Yield a problem for each near miss of the policy's key that a write adds, and for the key on another kind.

    Those that `stored` has already pass, so that they block no edit.
    """
    is_record_set = kind == "RecordSet"
    where = "" if is_record_set else " on each RecordSet"
    for key, value in _list_added("annotations", document, stored):
        path = f"metadata.annotations[{key}]"
        if key == DELETION_POLICY_ANNOTATION and not is_record_set:
            yield Problem(path, f"has no effect on a {kind}, so it would not keep a record; write it{where}")
        elif key not in KNOWN and looks_like_policy(key, value):
            step = f"write {DELETION_POLICY_ANNOTATION}{where}"
            yield Problem(path, f"is no deletion policy, so it would not keep the record; {step}")
    for key, _ in _list_added("labels", document, stored):
        if resembles_policy(key):
            step = f"write the annotation {DELETION_POLICY_ANNOTATION}{where}"
            yield Problem(f"metadata.labels[{key}]", f"is a label, so it would not keep the record; {step}")


def _list_added(field: str, document: JsonObject, stored: JsonObject) -> list[tuple[str, str]]:
    """Return the labels or annotations whose keys are new."""
    before = _read_metadata(stored, field)
    return [(key, str(value)) for key, value in _read_metadata(document, field).items() if key not in before]


def _read_metadata(document: JsonObject, field: str) -> Mapping[str, object]:
    metadata = document.get("metadata")
    found = metadata.get(field) if isinstance(metadata, dict) else None
    return found if isinstance(found, dict) else {}
