"""The parts of a status that are not conditions: warnings, a pause, and deletions that wait for a confirmation.

People read them later. Events disappear after an hour, and GitOps tools do not show admission warnings.
"""

from datetime import datetime
from enum import StrEnum

from pydantic import Field

from libdnsapi.api.meta import WireModel

MAX_WARNINGS = 16
WARNING_MAX_LENGTH = 1024
REQUEST_MAX_LENGTH = 253
MOST_HELD_NAMESPACES = 20


class Delegation(StrEnum):
    """What is known about a delegation to a Zone of this cluster."""

    SERVED = "Served"
    """It names the name servers of an accepted Zone."""
    ABANDONED = "Abandoned"
    """It named the name servers of a Zone that no longer exists, or whose zone at the provider is gone."""


class StatusWarning(WireModel):
    """A likely mistake that no condition reports."""

    reason: str = Field(min_length=1, max_length=128)
    """A CamelCase word for machines."""
    message: str = Field(max_length=WARNING_MAX_LENGTH)
    """The problem and what to do about it."""


class Pause(WireModel):
    """An active pause: nothing is written at the provider."""

    since: datetime
    """When the pause began."""


class HeldNamespace(WireModel):
    """The held deletions of one namespace."""

    name: str
    """The namespace."""
    count: int
    """How many of its record sets are to be deleted."""


class HeldDeletions(WireModel):
    """Deletions that the provider controller holds until the Zone's owner confirms them."""

    count: int = Field(ge=1)
    """How many record sets are to be deleted."""
    since: datetime
    """When the hold began."""
    token: str = Field(min_length=1, max_length=253)
    """The value for the annotation dns.appthrust.io/confirm-deletions that confirms exactly these deletions."""
    already_deleted: int | None = Field(default=None, ge=1)
    """How many record sets were deleted without a confirmation in the ten minutes before the hold. Absent if none."""
    namespaces: tuple[HeldNamespace, ...] | None = Field(default=None, max_length=MOST_HELD_NAMESPACES)
    """The 20 namespaces with the most held deletions, the largest first. `kubectl dns confirm` lists all."""
    namespace_count: int | None = Field(default=None, ge=1)
    """How many namespaces have held deletions."""
    with_namespace: bool | None = None
    """True if the Zone's own namespace is being deleted. It stays until this hold ends."""
