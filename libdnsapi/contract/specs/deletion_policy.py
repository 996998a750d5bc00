"""Refuses a deletion policy that dnsapi would not find. Its record would be deleted, although it was meant to stay."""

from collections.abc import Iterator, Mapping
from difflib import get_close_matches
from functools import lru_cache

from libdnsapi.api.dns.annotations import KNOWN
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION, GROUP
from libdnsapi.dns.problems import Problem

_POLICY_NAME = DELETION_POLICY_ANNOTATION.partition("/")[2]
_SIMILAR = 0.8
_NEARLY_EQUAL = 0.9
"""The similarity for whole keys. It is high, because all of our keys share a prefix."""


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
        if _resembles_policy(key):
            step = f"write the annotation {DELETION_POLICY_ANNOTATION}{where}"
            yield Problem(f"metadata.labels[{key}]", f"is a label, so it would not keep the record; {step}")


def looks_like_policy(key: str, value: str) -> bool:
    """Return True if an annotation is our deletion policy, or seems meant to be."""
    return _resembles_policy(key) or _asks_to_retain(key, value)


@lru_cache(maxsize=1024)  # the sources ask for each annotation of each object
def _resembles_policy(key: str) -> bool:
    """Return True for a key such as `dns.appthrust.io/deletionPolicy`. Other tools have deletion policies too."""
    prefix, _, name = key.lower().rpartition("/")
    if not prefix:  # the slash may be the mistake
        return _is_close(name, DELETION_POLICY_ANNOTATION, _NEARLY_EQUAL)
    return _is_our_prefix(prefix) and _is_close(name, _POLICY_NAME, _SIMILAR)


def _asks_to_retain(key: str, value: str) -> bool:
    """Return True if the value shows what was meant, as in `dns.appthrust.io/reclaim: Retain`."""
    if value.strip().lower() != "retain":
        return False
    prefix, _, name = key.lower().rpartition("/")
    return _is_our_prefix(prefix) if prefix else _is_close(name, _POLICY_NAME, _SIMILAR)


def _is_our_prefix(prefix: str) -> bool:
    return prefix.endswith(GROUP) or prefix.startswith("dnsapi") or _is_close(prefix, GROUP, _SIMILAR)


def _is_close(text: str, meant: str, similarity: float) -> bool:
    return bool(get_close_matches(meant, [text], cutoff=similarity))


def _list_added(field: str, document: JsonObject, stored: JsonObject) -> list[tuple[str, str]]:
    """Return the labels or annotations whose keys are new."""
    before = _read_metadata(stored, field)
    return [(key, str(value)) for key, value in _read_metadata(document, field).items() if key not in before]


def _read_metadata(document: JsonObject, field: str) -> Mapping[str, object]:
    metadata = document.get("metadata")
    found = metadata.get(field) if isinstance(metadata, dict) else None
    return found if isinstance(found, dict) else {}
