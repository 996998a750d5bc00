"""Recognises the RecordSets with which a migration looks for a marked wildcard of `spec.tls`."""

from collections.abc import Mapping

from libdnsapi.api.dns._adoption import is_preview
from libdnsapi.api.externaldns.names import MARKER_QUERY_ANNOTATION
from libdnsapi.api.meta import JsonObject


def asks_for_marker(annotations: Mapping[str, str], adoption: JsonObject | None) -> bool:
    """Return True for a marker query. Only a preview is one, because a team can put the annotation on any RecordSet."""
    return MARKER_QUERY_ANNOTATION in annotations and is_preview(adoption)
