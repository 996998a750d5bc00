"""The annotation of the sources' RecordSets at a name that lies in a private Zone below a public one."""

from collections.abc import Mapping
from enum import StrEnum

from libdnsapi.api.source_metadata.names import SOURCES_GROUP

PRIVATE_NAME_ANNOTATION = f"{SOURCES_GROUP}/private-name"


class PrivateNameRole(StrEnum):
    """The values of the annotation. RecordSets store them, so they never change."""

    PRIVATE = "Private"
    """In the private Zone. While this RecordSet exists, the name stays private, even if its pipeline loses the Zone."""
    CHECKED = "Checked"
    """Like PRIVATE. Also, the public zone has no record left to take over."""
    REQUESTED = "Requested"
    """In the public Zone, because its objects ask for that."""
    KEPT = "Kept"
    """In the public Zone, only because its record was published before."""
    ADOPT_ONLY = "AdoptOnly"
    """In the public Zone. It takes over a record that exists, and never creates one."""


def read_role(annotations: Mapping[str, str]) -> PrivateNameRole | None:
    """Return the role of a RecordSet, or None if it has no valid one."""
    text = annotations.get(PRIVATE_NAME_ANNOTATION)
    return next((role for role in PrivateNameRole if role == text), None) if text else None


def is_adopt_only(annotations: Mapping[str, str]) -> bool:
    """Return True for a RecordSet that only looks for an earlier record. It is no problem if there is none."""
    return annotations.get(PRIVATE_NAME_ANNOTATION) == PrivateNameRole.ADOPT_ONLY
