"""Finds the waits of core that a step of the time would end early or late."""

from libdnsapi.api.dns.zone import Zone
from libdnsapi.runtime.store import Store


def has_stored_waits(zones: Store[Zone]) -> bool:
    """Return True if a deletion waits in any Zone, or a follower waits for resolvers to forget its servers."""
    for zone in filter(None, map(zones.fitting, zones.keys())):
        if zone.status.waiting_deletions is not None:
            return True
        if zone.status.following is not None and zone.status.following.until is not None:
            return True
    return False
