"""Finds the waits for resolvers' caches that a step of the time would end early or late."""

from collections.abc import Iterator
from datetime import datetime, timedelta

from libdnsapi.api.dns.zoneunit import ZoneTargetStatus, ZoneUnit
from libdnsapi.api.status.dnssec import REGISTRY_TTL
from libdnsapi.runtime.store import Store


def has_stored_waits(units: Store[ZoneUnit], now: datetime) -> bool:
    """Return True if resolvers may still have old keys, an old DS or old name servers of any zone."""
    for unit in filter(None, map(units.fitting, units.keys())):
        ends = _list_ends(unit.status.zone) if unit.status.zone else ()
        if any(end is not None and end > now for end in ends):
            return True
    return False


def _list_ends(status: ZoneTargetStatus) -> Iterator[datetime | None]:
    if signing := status.dnssec:
        yield signing.until
        yield signing.lowered_until
        if signing.key_added_at:
            yield signing.key_added_at + max(REGISTRY_TTL, timedelta(seconds=signing.key_ttl or 0))

    for child in status.child_zones or ():
        yield child.former_until
        yield child.moved_until
        if child.dnssec:
            yield child.dnssec.moved_until
            yield from (former.until for former in child.dnssec.former or ())

    if status.apex_servers:
        yield status.apex_servers.cached_until
