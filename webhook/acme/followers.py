"""Says which followers must have a token before the certificate authority may look. Pure."""

from collections.abc import Iterable
from dataclasses import replace

from libdnsapi.acme.placement import PlacedRecord, gets_tokens_of
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.followers import TOGETHER, FollowerState, copy_name


def copies_of(place: PlacedRecord, zones: Iterable[Zone]) -> dict[ObjectKey, PlacedRecord]:
    """Return the record in each public follower of the same domain, by the key of its copy."""
    copies = {}
    for follower in zones:
        if gets_tokens_of(follower, place.zone):
            key = ObjectKey(follower.key.namespace, copy_name(follower.key.name, place.name, RecordType.TXT))
            copies[key] = replace(place, zone=follower)
    return copies


def is_standby(follower: Zone) -> bool:
    """Return False if the apex NS lists a follower, may do so any moment, or may still be cached with it."""
    wish, status = follower.spec.follows, follower.status.following
    is_listed = status is not None and (bool(status.name_servers) or status.state is FollowerState.LEAVING)
    return not is_listed and (wish is None or wish.serve != TOGETHER)
