"""Recognises the RecordSets of the sources."""

import re
from collections.abc import Mapping

from libdnsapi.api.source_metadata.names import (
    CONTRIBUTORS_ANNOTATION,
    HASH_LENGTH,
    MANAGED_BY,
    MANAGED_BY_LABEL,
    SOURCES_GROUP,
)

GENERATED_ANNOTATION = f"{SOURCES_GROUP}/generated"
"""On a RecordSet: its own name. The sources add it with any write, and make no write only for it."""


def has_mark_of_sources(name: str, labels: Mapping[str, str], annotations: Mapping[str, str]) -> bool:
    """Return True if the sources made a RecordSet, even if an admission policy has replaced their `managed-by`."""
    manager = labels.get(MANAGED_BY_LABEL)
    is_taken_over = manager is None or "meta.helm.sh/release-name" in annotations
    return manager == MANAGED_BY or (not is_taken_over and annotations.get(GENERATED_ANNOTATION) == name)


def has_generated_name(name: str, type_: str) -> bool:
    """Return True for an object name that ends as the sources' do. In a ledger, nothing else tells the origin."""
    return re.search(rf"-{type_.lower()}(-[a-z0-9]+)*-[0-9a-f]{{{HASH_LENGTH}}}$", name) is not None


def is_object_of(contributor: str, namespace: str) -> bool:
    """Return True for `kind/namespace/name` with this namespace. A RecordSet can have no other contributors."""
    parts = contributor.split("/")
    return len(parts) == 3 and all(parts) and parts[1] == namespace  # noqa: PLR2004 — kind, namespace, name


def is_from_elsewhere(namespace: str, annotations: Mapping[str, str]) -> bool:
    """Return True if a RecordSet names contributors, but none of its namespace. It was copied or restored there."""
    text = annotations.get(CONTRIBUTORS_ANNOTATION)
    return text is not None and not any(is_object_of(part, namespace) for part in text.split(","))
