"""Reads what the snapshot of a follower needs to know about its leader."""

from collections.abc import Iterable
from dataclasses import replace

from core_controller.zoneunit.facts.follower_partners import ServingPartners
from core_controller.zoneunit.indexes.caches import CoreCaches
from core_controller.zoneunit.indexes.entries import LedgerEntries
from core_controller.zoneunit.snapshot import NameGroup, UnitSnapshot
from libdnsapi.api.dns.zone import Zone
from libdnsapi.rules.zones.followers import lacks_address


def add_leader(caches: CoreCaches, snapshot: UnitSnapshot, zone: Zone) -> UnitSnapshot:
    """Add the Zone that this one follows, its ZoneUnit, and how their records compare. Most Zones follow none."""
    leader = zone.leader_key
    if leader is None:
        return snapshot
    return replace(
        snapshot,
        leader=caches.zones.fitting(leader),
        leader_unit=caches.units.fitting(leader),
        progress=caches.comparisons.progress(zone),
    )


def add_originals(groups: Iterable[NameGroup], leader: LedgerEntries) -> list[NameGroup]:
    """Add to a follower's names what the leader's ledger has at each of them."""
    return [_inform_overrides(_inform_copies(group, leader), leader) for group in groups]


def _inform_copies(group: NameGroup, leader: LedgerEntries) -> NameGroup:
    """Tell the copies in a follower whether their originals are disposable."""
    marks = {place.item.key: bool(place.item.disposable) for place in leader.of_name(group.name) if place.item}
    claims = []
    for facts in group.claims:
        if original := facts.claim.original_key:
            claims.append(replace(facts, is_disposable=marks.get(original)))
        else:
            claims.append(facts)
    return replace(group, claims=tuple(claims))


def _inform_overrides(group: NameGroup, leader: LedgerEntries) -> NameGroup:
    """Tell the overrides in a follower who has their name."""
    if all(facts.claim.has_copy_key for facts in group.claims):
        return group

    at_leader = []
    originals = []
    for place in leader.of_name(group.name):
        if place.item is None:
            continue
        if place.may_have_record and not place.is_clean:
            at_leader.append(place.item)
        if place.is_marked:
            originals.append((place.item.key, place.item.type))

    # A copy still knows its original if the leader is lost.
    for facts in group.claims:
        if original := facts.claim.original_key:
            originals.append((original, facts.claim.spec.type))

    claims = tuple(replace(facts, originals=tuple(originals)) for facts in group.claims)
    return replace(group, claims=claims, at_leader=tuple(at_leader))


def find_unaddressed_servers(caches: CoreCaches, partners: ServingPartners, follower: str) -> tuple[str, ...]:
    """Return the name servers of two Zones that serve together, if they need an address in the leader and have none."""
    own = partners.zones.get(follower)
    if own is None or not partners.wants(own):
        return ()
    leader = partners.zones.get(own.leader)
    if leader is None:
        return ()
    entries = LedgerEntries(caches, leader.zone.key)
    domain = leader.zone.spec.domain_name

    def list_types(name: str) -> list[str]:
        return [place.item.type for place in entries.of_name(name) if place.item and place.is_marked]

    servers = sorted(own.servers | leader.servers)
    return tuple(server for server in servers if lacks_address(server, domain, list_types))
