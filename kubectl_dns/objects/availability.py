"""Finds the Zones that can have a name, from what the user may read."""

from collections.abc import Sequence
from typing import NamedTuple

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, grants, reading, zone_facts
from kubectl_dns.objects.models import RecordSet, Zone
from libdnsapi.api._domains import is_subdomain, relative_name
from libdnsapi.api.dns._zonegrant import ZoneGrantSpec
from libdnsapi.api.dns.references import ProviderRef
from libdnsapi.api.meta import ObjectKey

SHOWN = 5
"""The maximum number of domains in a message."""


class Place(NamedTuple):
    """A Zone that can contain a name, with the facts that the user may read."""

    domain: str
    zone: ObjectKey
    provider: ProviderRef
    private: bool = False
    grant: ZoneGrantSpec | None = None
    leader: ObjectKey | None = None
    name_servers: Sequence[str] = ()

    def __str__(self) -> str:
        """Return the Zone's name for messages."""
        return f"private Zone {self.zone}" if self.private else f"Zone {self.zone}"

    def relative(self, name: str) -> str:
        """Return a full name as `spec.name` has it."""
        return relative_name(name, self.domain)


def places(zones: Sequence[Zone], listed: Sequence[RecordSet], granted: Sequence[ZoneGrantSpec] = ()) -> list[Place]:
    """Return the Zones that the user knows of: readable Zones, and those named by ZoneGrants or RecordSets."""
    grant_of = {grant.zone_ref.key: grant for grant in granted}
    found = {zone.key: _describe_zone(zone, grant_of.get(zone.key)) for zone in zones}
    for key, grant in grant_of.items():
        found.setdefault(key, _describe_grant(grant))
    domains = claims.index_domains((), listed)
    for claim in listed:
        key = claim.zone_key
        if key not in found and domains.get(key):
            found[key] = Place(domains[key], key, claim.spec.provider)
    return list(found.values())


def _describe_zone(zone: Zone, grant: ZoneGrantSpec | None) -> Place:
    return Place(
        domain=zone.spec.domain_name,
        zone=zone.key,
        provider=zone.spec.provider,
        private=zone_facts.is_private(zone),
        grant=grant,
        leader=zone.leader_key,
        name_servers=zone_facts.name_servers(zone),
    )


def _describe_grant(grant: ZoneGrantSpec) -> Place:
    return Place(
        domain=grant.domain_name,
        zone=grant.zone_ref.key,
        provider=grant.provider,
        private=grant.visibility == zone_facts.PRIVATE,
        grant=grant,
        leader=grants.leader_of(grant),
        name_servers=grant.name_servers or (),
    )


def read_places(cluster: Cluster, listed: Sequence[RecordSet], namespace: str) -> list[Place]:
    """Return the Zones that a namespace knows of. `listed` are RecordSets that were read already."""
    accepted = [claim for claim in listed if claims.has_name(claim)]
    return places(reading.list_visible(cluster, Zone, namespace), accepted, grants.read_granted(cluster, namespace))


def places_of(name: str, known: Sequence[Place]) -> list[Place]:
    """Return the closest public and the closest private Zones that a name can be in. Followers count only if alone."""
    fitting = sorted(
        (place for place in known if is_subdomain(name, place.domain)),
        key=lambda place: (place.private, len(place.domain)),
    )
    closest = {place.private: place.domain for place in fitting}
    fitting = [place for place in fitting if place.domain == closest[place.private]]
    return [place for place in fitting if not place.leader] or fitting


def nowhere(known: Sequence[Place]) -> str:
    """Say that a name is in none of the Zones."""
    domains = sorted({place.domain for place in known})
    seen = ", ".join(domains[:SHOWN]) + (" and others" if len(domains) > SHOWN else "")
    return (
        f"It is not in any Zone that you may read ({seen or 'there is none'}). For another Zone, add --zone "
        "NAMESPACE/ZONE."
    )
