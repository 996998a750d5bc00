"""Guesses what a misspelt word means."""

import difflib
from collections.abc import Collection

from kubectl_dns.client.cluster import Document
from libdnsapi.api.domains import is_subdomain
from libdnsapi.api.names import GROUP

_LONGEST = 100
"""The maximum length of a text that gets a spelling suggestion. Comparing a longer one would be slow."""
_TELLING_FIELDS = {"zoneRef": "RecordSet", "zoneClassRef": "Zone", "allowedZones": "ZoneClass"}


def closest(text: str, known: Collection[str], cutoff: float = 0.66) -> str:
    """Return the word that a text is probably a misspelling of, or ""."""
    lower = {word.lower(): word for word in known}
    found = difflib.get_close_matches(text.lower(), lower, 1, cutoff) if len(text) <= _LONGEST else []
    return lower[found[0]] if found else ""


def meant_kind(document: Document, kinds: Collection[str]) -> str:
    """Return which of our kinds a manifest means, or "". A misspelt kind must not count as another project's."""
    kind = str(document.get("kind"))
    group, _, version = str(document.get("apiVersion", "")).rpartition("/")
    by_fields = _guess_kind(document.get("spec"))
    # In an apiVersion without a slash, what looks like the version may be our group.
    if is_subdomain(group, GROUP) or closest(group or version, [GROUP], 0.85):
        if kind in kinds:
            return kind
        return closest(kind, kinds, 0.8) or by_fields
    return kind if not group and kind == by_fields else ""


def _guess_kind(spec: object) -> str:
    """Return the kind that the fields of a spec suggest, or ""."""
    if not isinstance(spec, dict):
        return ""
    return next((kind for field, kind in _TELLING_FIELDS.items() if field in spec), "")
