"""Recognises the keys that people write when they mean the deletion policy."""

from difflib import get_close_matches
from functools import lru_cache

from libdnsapi.api.names import DELETION_POLICY_ANNOTATION, GROUP

_POLICY_NAME = DELETION_POLICY_ANNOTATION.partition("/")[2]
_SIMILAR = 0.8
_NEARLY_EQUAL = 0.9
"""The similarity for whole keys. It is high, because all of our keys share a prefix."""


def looks_like_policy(key: str, value: str) -> bool:
    """Return True if an annotation is our deletion policy, or seems meant to be."""
    return resembles_policy(key) or _asks_to_retain(key, value)


@lru_cache(maxsize=1024)  # the sources ask for each annotation of each object
def resembles_policy(key: str) -> bool:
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
