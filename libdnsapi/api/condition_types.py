"""The types and statuses of conditions."""

from enum import StrEnum

RECONCILING = "Reconciling"
STALLED = "Stalled"
KSTATUS_TYPES = frozenset({RECONCILING, STALLED})
"""The conditions that kstatus reads, with which Helm 4 and Flux wait.

A Zone or RecordSet has at most one of them, and only while it is True.
"""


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
