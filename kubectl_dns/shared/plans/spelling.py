"""Guesses what a misspelt word means."""

import difflib
from collections.abc import Collection

from kubectl_dns.objects.claims import Document
from libdnsapi.api._domains import is_subdomain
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
    kind, group = str(document.get("kind")), str(document.get("apiVersion", "")).rpartition("/")
    spec = document.get("spec")
    by_fields = next((one for field, one in _TELLING_FIELDS.items() if isinstance(spec, dict) and field in spec), "")
    if is_subdomain(group[0], GROUP) or closest(group[0] or group[2], [GROUP], 0.85):
        return kind if kind in kinds else closest(kind, kinds, 0.8) or by_fields
    return kind if not group[0] and kind == by_fields else ""
