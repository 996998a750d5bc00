"""Recognises the RecordSets of the sources."""

from collections.abc import Mapping

from libdnsapi.api.externaldns.names import MANAGED_BY, MANAGED_BY_LABEL, SOURCES_GROUP

GENERATED_ANNOTATION = f"{SOURCES_GROUP}/generated"
"""On a RecordSet: its own name. The sources add it with any write, and make no write only for it."""


def has_mark_of_sources(name: str, labels: Mapping[str, str], annotations: Mapping[str, str]) -> bool:
    """Return True if the sources made a RecordSet, even if an admission policy has replaced their `managed-by`."""
    manager = labels.get(MANAGED_BY_LABEL)
    is_taken_over = manager is None or "meta.helm.sh/release-name" in annotations
    return manager == MANAGED_BY or (not is_taken_over and annotations.get(GENERATED_ANNOTATION) == name)
