"""Decides which other Zones matter to a Zone. Public and private Zones have different clients and ignore each other."""

from collections.abc import Iterable
from dataclasses import replace
from enum import Enum

from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.dns.zone import Zone
from libdnsapi.dns.visibility import OtherZone

BY_DOMAIN = "domain"
"""The index of a cache of Zones by their domain name."""


def by_domain(zone: Zone) -> tuple[str, ...]:
    """Return a Zone's domain name as its value in a cache index."""
    return (zone.spec.domain_name,)


class ZoneVisibility(Enum):
    """Who gets answers from a Zone."""

    PUBLIC = "public"
    PRIVATE = "private"
    UNKNOWN = "unknown"
    """The provider has not reported the zone yet."""


def visibility_of(zone: Zone) -> ZoneVisibility:
    """Return a Zone's visibility. A missing `status.visibility` means public only once the provider has the zone."""
    if zone.status.visibility is not None:
        return ZoneVisibility.PRIVATE
    is_reported = zone.status.name_servers or has_condition(zone, ConditionType.PROGRAMMED)
    return ZoneVisibility.PUBLIC if is_reported else ZoneVisibility.UNKNOWN


def has_condition(zone: Zone, type_: ConditionType) -> bool:
    """Return True if a condition of a Zone is True."""
    condition = find_condition(zone.status.conditions, type_)
    return condition is not None and condition.is_true


def served(zone: Zone) -> OtherZone | None:
    """Return a Zone's key, domain and name servers. None if it is not accepted or is being deleted."""
    if zone.metadata.deleting or not has_condition(zone, ConditionType.ACCEPTED):
        return None
    return OtherZone(zone.key, zone.spec.domain_name, zone.status.name_servers or ())


def first_seen(viewer: Zone, others: Iterable[Zone | None]) -> OtherZone | None:
    """Return the first accepted, undeleted Zone that is known to share the visibility (public, private) of `viewer`.

    Followers come last, because records belong into their leader.
    """
    own = visibility_of(viewer)
    alike = (other for other in others if other is not None and visibility_of(other) is own)
    followers_last = sorted(alike, key=lambda other: other.spec.follows is not None)
    found = [seen for other in followers_last if (seen := served(other))]
    if own is ZoneVisibility.UNKNOWN or not found:
        return None
    return replace(found[0], twin_servers=tuple(server for twin in found[1:] for server in twin.name_servers))


def may_see(viewer: Zone, other: Zone | None) -> bool:
    """Return False only if one Zone is known to be public and the other private. None is an unreadable Zone."""
    both = {ZoneVisibility.PUBLIC, ZoneVisibility.PRIVATE}
    return other is None or {visibility_of(viewer), visibility_of(other)} != both
