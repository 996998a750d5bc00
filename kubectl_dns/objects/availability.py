"""Finds the Zones that can have a name, from what the user may read."""

from collections.abc import Sequence
from typing import NamedTuple

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, followers, grants, zone_facts
from kubectl_dns.objects.claims import Document, ZoneKey
from libdnsapi.api._domains import is_subdomain, relative_name

SHOWN = 5
"""The maximum number of domains in a message."""


class Place(NamedTuple):
    """A Zone that can contain a name, with the facts that the user may read."""

    domain: str
    zone: ZoneKey
    provider: Document
    private: bool = False
    grant: Document | None = None
    leader: ZoneKey | None = None
    name_servers: Sequence[str] = ()

    def __str__(self) -> str:
        """Return the Zone's name for messages."""
        return f"{'private ' * self.private}Zone {'/'.join(self.zone)}"

    def relative(self, name: str) -> str:
        """Return a full name as `spec.name` has it."""
        return relative_name(name, self.domain)


def places(zones: Sequence[Document], listed: Sequence[Document], granted: Sequence[Document] = ()) -> list[Place]:
    """Return the Zones that the user knows of: readable Zones, and those named by ZoneGrants or RecordSets."""
    found, by_zone = dict[ZoneKey, Place](), {grants.zone_of(one): one for one in granted}
    for zone in zones:
        key, spec = claims.key_of(zone), zone["spec"]
        private, leader = zone_facts.is_private(zone), followers.leader_of(zone)
        found[key] = Place(
            spec["domainName"], key, spec["provider"], private, by_zone.get(key), leader, zone_facts.name_servers(zone)
        )
    for key, grant in by_zone.items():
        private = grant.get("visibility") == zone_facts.PRIVATE
        leader, servers = grants.leader_of(grant), grant.get("nameServers", ())
        found.setdefault(key, Place(grant["domainName"], key, grant["provider"], private, grant, leader, servers))
    domains = claims.domains((), listed)
    for claim in listed:
        if domain := domains.pop(key := claims.zone_of(claim), None):
            found.setdefault(key, Place(domain, key, claim["spec"]["provider"]))
    return list(found.values())


def read_places(cluster: Cluster, listed: Sequence[Document], namespace: str) -> list[Place]:
    """Return the Zones that a namespace knows of. `listed` are RecordSets that were read already."""
    accepted = [claim for claim in listed if claims.has_name(claim)]
    return places(claims.widest(cluster, "zones", namespace)[0], accepted, grants.granted(cluster, namespace))


def places_of(name: str, known: Sequence[Place]) -> list[Place]:
    """Return the closest public and the closest private Zones that a name can be in. Followers count only if alone."""
    fitting = sorted(
        (one for one in known if is_subdomain(name, one.domain)), key=lambda one: (one.private, len(one.domain))
    )
    closest = {one.private: one.domain for one in fitting}
    fitting = [one for one in fitting if one.domain == closest[one.private]]
    return [one for one in fitting if not one.leader] or fitting


def nowhere(known: Sequence[Place]) -> str:
    """Say that a name is in none of the Zones."""
    domains = sorted({one.domain for one in known})
    seen = ", ".join(domains[:SHOWN]) + (" and others" if len(domains) > SHOWN else "")
    return (
        f"It is not in any Zone that you may read ({seen or 'there is none'}). For another Zone, add --zone "
        "NAMESPACE/ZONE."
    )
