"""Explains names without a RecordSet: which Zones can have them, and which record answers instead."""

from collections.abc import Sequence
from typing import NamedTuple

from kubectl_dns.objects import claims, followers, grants, zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord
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
        found[key] = Place(spec["domainName"], key, spec["provider"], private, by_zone.get(key), leader)
    for key, grant in by_zone.items():
        private = grant.get("visibility") == zone_facts.PRIVATE
        found.setdefault(
            key, Place(grant["domainName"], key, grant["provider"], private, grant, grants.leader_of(grant))
        )
    domains = claims.domains((), listed)
    for claim in listed:
        if domain := domains.pop(key := claims.zone_of(claim), None):
            found.setdefault(key, Place(domain, key, claim["spec"]["provider"]))
    return list(found.values())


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


def nobody(name: str, records: Sequence[ClaimedRecord], where: str, private: Sequence[Place] = ()) -> str:
    """Say that no RecordSet asks for a name, and what answers for it instead: in public, and in each private Zone."""
    inside = {one.zone for one in private}
    public = instead(name, [one for one in records if one.zone not in inside])
    others = ((place, instead(name, [one for one in records if one.zone == place.zone])) for place in private)
    said = f"No RecordSet asks for {name}" + (f": {public}." if public else f" {where}.")
    return " ".join([said, *(f"In {place}, {text}." for place, text in others if text)])


def instead(name: str, records: Sequence[ClaimedRecord]) -> str:
    """Return the delegation or wildcard that answers for a name without a RecordSet, or ""."""
    above, ordered = name.partition(".")[2], sorted(records, key=lambda one: one.is_copy)
    while above:
        for one in ordered:
            if one.type == "NS" and one.name == above:
                return f"RecordSet {'/'.join(one.owner)} delegates {above} away"
            if one.name == f"*.{above}":
                return f"{one.name} of RecordSet {'/'.join(one.owner)} answers for this name"
        above = above.partition(".")[2]
    return ""
