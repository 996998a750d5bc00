"""The types and statuses of conditions."""

from enum import StrEnum


class ConditionStatus(StrEnum):
    """The three values of a condition's status."""

    TRUE = "True"
    FALSE = "False"
    UNKNOWN = "Unknown"


class ConditionType(StrEnum):
    """All condition types of this API."""

    ACCEPTED = "Accepted"
    PROGRAMMED = "Programmed"
    READY = "Ready"
    ZONES_LISTED = "ZonesListed"
    """Only on an identity, and only while its discovery of zones fails."""
