"""The summary of a hold by namespace."""

from libdnsapi.api.meta import WireModel

MOST_HELD_NAMESPACES = 20


class HeldNamespace(WireModel):
    """The held deletions of one namespace."""

    name: str
    """The namespace."""
    count: int
    """How many of its record sets are to be deleted."""
