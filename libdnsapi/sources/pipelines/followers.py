"""Keeps a managed pipeline from making a second Zone for the zone of a follower. Pure."""

from collections.abc import Iterable

from libdnsapi.api.dns.zone import Zone
from libdnsapi.sources.pipelines.accounts.account import FoundZone
from libdnsapi.sources.pipelines.inheritance import has_conflict, label_of
from libdnsapi.sources.pipelines.zone_ids import zone_ids


def without_followers(found: Iterable[FoundZone], zones: Iterable[Zone], label: str, home: str) -> list[FoundZone]:
    """Drop the discovered zones that a follower manages. The pipeline makes Zones with `label` in `home`."""
    followers = [zone for zone in zones if zone.leader_key is not None]
    return [
        discovered for discovered in found if not any(_manages(zone, discovered, label, home) for zone in followers)
    ]


def _manages(zone: Zone, found: FoundZone, label: str, home: str) -> bool:
    """Anybody can write an id into a spec, so only the status counts for Zones that the pipeline did not make."""
    if zone.spec.domain_name != found.domain:
        return False
    if (label_of(zone), zone.key.namespace) == (label, home):
        return zone.spec.adoption == found.adoption
    reported = zone.status.provider.data if zone.status.provider and not has_conflict(zone) else None
    return bool(zone_ids(reported) & zone_ids(found.adoption))
