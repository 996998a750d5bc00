"""Which Zone may follow which. Admission, core and `kubectl dns plan` share these rules."""

from collections.abc import Iterator

from libdnsapi.api.dns.references import is_object_name
from libdnsapi.api.dns.zone import Zone
from libdnsapi.dns._other_zones import ZoneVisibility, visibility_of
from libdnsapi.dns.problems import Problem

BY_LEADER = "leader"
"""The index of a cache of Zones by the Zone that they follow."""


def by_leader(zone: Zone) -> tuple[str, ...]:
    """Return a follower's value in the index `BY_LEADER`."""
    return () if zone.leader_key is None else (str(zone.leader_key),)


def follows_problems(zone: Zone) -> Iterator[Problem]:
    """Yield the problems of `spec.follows` that need no other object."""
    if (follows := zone.spec.follows) is None:
        return
    if follows.namespace not in (None, zone.metadata.namespace):
        yield Problem("spec.follows.namespace", "the leader must be in this Zone's namespace")
    elif not is_object_name(follows.name):
        yield Problem("spec.follows.name", "must be the name of a Zone in this namespace")
    elif follows.name == zone.metadata.name:
        yield Problem("spec.follows.name", "a Zone cannot follow itself")
    if zone.spec.protection is None:
        yield Problem("spec.protection", "is required with spec.follows; write `protection: {}`")


def leader_problems(zone: Zone, leader: Zone) -> Iterator[Problem]:
    """Yield why a Zone cannot follow this leader."""
    if leader.leader_key is not None and leader.key != zone.key:
        text = f"Zone {leader.key} follows {leader.leader_key}, and a leader must not follow another Zone"
        yield Problem("spec.follows.name", text)
    if visibility_of(leader) is ZoneVisibility.PRIVATE and visibility_of(zone) is ZoneVisibility.PUBLIC:
        yield Problem("spec.follows.name", f"Zone {leader.key} is private, and this Zone would make its records public")
