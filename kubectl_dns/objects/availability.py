"""Finds the Zones that can have a name, from what the user may read."""

from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from typing import NamedTuple

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, grants, reading, zone_facts
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.terminal.errors import FORBIDDEN, RequestError
from libdnsapi.api.dns.references import ProviderRef
from libdnsapi.api.dns.zonegrant import ZoneGrantSpec
from libdnsapi.api.domains import is_subdomain, relative_name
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
    is_marked_public: bool = False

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
        is_marked_public=zone.status.is_marked_public,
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
        is_marked_public=bool(grant.marked_public),
    )


class KnownPlaces:
    """The Zones that somebody knows of, in their order. A look-up takes no longer if they are many."""

    def __init__(self, known: Iterable[Place] = ()) -> None:
        """Index nothing yet."""
        self._places = list(known)

    def __iter__(self) -> Iterator[Place]:
        """Yield all Zones."""
        return iter(self._places)

    def find(self, zone: ObjectKey) -> Place | None:
        """Return one Zone, or None if it is not known."""
        return self._by_zone.get(zone)

    def find_closest(self, name: str) -> list[Place]:
        """Return the Zones that a name can be in, as `places_of` does."""
        around = list(self._by_domain.get(name, ()))
        domain = name
        while "." in domain:
            _, _, domain = domain.partition(".")
            around += self._by_domain.get(domain, ())
        return places_of(name, around)

    def list_usable(self, namespace: str) -> list[Place]:
        """Return the Zones that have given a grant, and a namespace's own."""
        positions = {*self._positions_with_grant, *self._positions_by_namespace.get(namespace, ())}
        return [self._places[position] for position in sorted(positions)]

    @property
    def has_grants(self) -> bool:
        """True if a Zone has given a grant."""
        return bool(self._positions_with_grant)

    @cached_property
    def domains(self) -> tuple[str, ...]:
        """The sorted domains."""
        return tuple(sorted(self._by_domain))

    @cached_property
    def _by_zone(self) -> dict[ObjectKey, Place]:
        by_zone: dict[ObjectKey, Place] = {}
        for place in self._places:
            by_zone.setdefault(place.zone, place)
        return by_zone

    @cached_property
    def _by_domain(self) -> dict[str, list[Place]]:
        by_domain: dict[str, list[Place]] = {}
        for place in self._places:
            by_domain.setdefault(place.domain, []).append(place)
        return by_domain

    @cached_property
    def _positions_with_grant(self) -> list[int]:
        return [position for position, place in enumerate(self._places) if place.grant]

    @cached_property
    def _positions_by_namespace(self) -> dict[str, list[int]]:
        positions: dict[str, list[int]] = {}
        for position, place in enumerate(self._places):
            positions.setdefault(place.zone.namespace, []).append(position)
        return positions


class PlaceReader:
    """Reads the Zones that namespaces know of. What all of them have in common is read once."""

    def __init__(self, cluster: Cluster, listed: Sequence[RecordSet] = ()) -> None:
        """Read nothing yet. `listed` are RecordSets that were read already."""
        self._cluster = cluster
        self._grants = grants.GrantReader(cluster)
        self._accepted = _choose_samples(claim for claim in listed if claims.has_name(claim))
        self._known: dict[str, KnownPlaces] = {}

    def read(self, namespace: str) -> KnownPlaces:
        """Return the Zones that a namespace knows of. For "", these are the ones that need no grant to be known."""
        if namespace not in self._known:
            zones = self._all_zones
            if zones is None:
                zones = reading.list_readable(self._cluster, Zone, [namespace])
            granted = self._grants.read_granted(namespace) if namespace else []
            self._known[namespace] = KnownPlaces(places(zones, self._accepted, granted))
        return self._known[namespace]

    @cached_property
    def _all_zones(self) -> list[Zone] | None:
        try:
            return reading.list_objects(self._cluster, Zone)
        except RequestError as error:
            if error.status != FORBIDDEN:
                raise
        return None


def _choose_samples(listed: Iterable[RecordSet]) -> list[RecordSet]:
    """Return the RecordSets from which `places` learns of Zones: each Zone's first, and its last with a full name."""
    first: dict[ObjectKey, RecordSet] = {}
    last_named: dict[ObjectKey, RecordSet] = {}
    for claim in listed:
        first.setdefault(claim.zone_key, claim)
        if claim.status.fqdn:
            last_named[claim.zone_key] = claim
    return [*first.values(), *last_named.values()]


def places_of(name: str, known: Iterable[Place]) -> list[Place]:
    """Return the closest public and the closest private Zones that a name can be in. Followers count only if alone."""
    fitting = sorted(
        (place for place in known if is_subdomain(name, place.domain)),
        key=lambda place: (place.private, len(place.domain)),
    )
    closest = {place.private: place.domain for place in fitting}
    fitting = [place for place in fitting if place.domain == closest[place.private]]
    return [place for place in fitting if not place.leader] or fitting


def nowhere(known: Iterable[Place]) -> str:
    """Say that a name is in none of the Zones."""
    domains = sorted({place.domain for place in known})
    seen = ", ".join(domains[:SHOWN]) + (" and others" if len(domains) > SHOWN else "")
    return (
        f"It is not in any Zone that you may read ({seen or 'there is none'}). For another Zone, add --zone "
        "NAMESPACE/ZONE."
    )
