"""Recognises the RecordSets that are only compared with the provider."""

from collections.abc import Mapping

from libdnsapi.api.meta import JsonObject
from libdnsapi.api.source_metadata.names import MARKER_QUERY_ANNOTATION


def is_preview(adoption: JsonObject | None) -> bool:
    """Return True if a RecordSet or item with this `adoption` is only compared with the provider."""
    return adoption is not None and adoption.get("preview") is True


def asks_for_marker(annotations: Mapping[str, str], adoption: JsonObject | None) -> bool:
    """Return True for a marker query, with which a migration looks for a marked wildcard of `spec.tls`.

    Only a preview is one, because a team can put the annotation on any RecordSet.
    """
    return MARKER_QUERY_ANNOTATION in annotations and is_preview(adoption)
