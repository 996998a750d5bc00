"""Decides which Zones of one domain serve together, and which name servers each adds to its apex. Pure.

A follower joins in its own ZoneUnit, and the others follow that. The membership is in the specs of the ZoneUnits, so it
outlasts lost statuses and a removed `follows`. A server is removed only because of a Zone that exists and says so.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from libdnsapi.api.dns._child_report import server_names
from libdnsapi.api.dns._followers import MAX_SERVERS, ApexServers, ZoneAnswers
from libdnsapi.api.dns.annotations import is_true
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneunit import ZoneTargetStatus, ZoneUnit
from libdnsapi.api.names import IGNORE_DELEGATIONS_ANNOTATION
from libdnsapi.dns._followers import asks_together


@dataclass(frozen=True, slots=True)
class ServingPartner:
    """A Zone with its ZoneUnit, if the caches have that."""

    zone: Zone
    unit: ZoneUnit | None

    @property
    def name(self) -> str:
        """The Zone's name."""
        return self.zone.metadata.name

    @property
    def members(self) -> tuple[str, ...]:
        """The stored names of the Zones that serve together, the leader first."""
        return (self.unit.spec.zone.serving_zones if self.unit is not None else None) or ()

    @property
    def leader(self) -> str:
        """The name of the Zone that it has joined or asks to join, or else its own."""
        asked = self.zone.leader_key if asks_together(self.zone) else None
        return self.members[0] if self.members else (asked or self.zone.key).name

    @property
    def additional(self) -> tuple[str, ...] | None:
        """The stored servers for its apex. A follower has None until it joins, and while it leaves."""
        return self.unit.spec.zone.additional_name_servers if self.unit is not None else None

    @property
    def report(self) -> ZoneTargetStatus:
        """What its provider's controller reports."""
        return (self.unit.status.zone if self.unit is not None else None) or ZoneTargetStatus()

    @property
    def apex(self) -> ApexServers:
        """The added servers, as reported."""
        return self.report.apex_servers or ApexServers()

    @property
    def answers(self) -> ZoneAnswers:
        """What its zone answers, as reported."""
        return self.report.answers or ZoneAnswers()

    @property
    def is_signed(self) -> bool:
        """True if its zone was seen to sign. Where signing is watched, that report is the newer one."""
        keys = self.report.dnssec.keys if self.report.dnssec is not None else None
        return bool(self.answers.signed if keys is None else keys)

    @property
    def servers(self) -> frozenset[str]:
        """Its provider's own name servers. Empty while they are not reported."""
        return server_names(self.report.name_servers) - server_names(self.additional)

    def servers_beside(self, other: "ServingPartner") -> frozenset[str]:
        """Return its servers without those that are evidently the other's.

        A DNS server reports all of its apex NS that its ledger has not added, so after a lost ledger also the other's.
        """
        if other.servers < self.servers:
            return self.servers - other.servers
        theirs = {other.answers.primary} - {self.answers.primary}
        return self.servers if self.servers < other.servers else self.servers.difference(theirs)

    def lists(self, other: "ServingPartner") -> bool:
        """Return True if its apex has the other Zone's name servers, and keeps them."""
        kept = server_names(self.apex.added) & server_names(self.additional)
        return bool(other.servers) and other.servers <= self.servers | kept


@dataclass(frozen=True, slots=True)
class ServingPartners:
    """The Zones of one namespace and domain, by name. Empty unless one of them follows or serves together."""

    zones: Mapping[str, ServingPartner] = field(default_factory=dict)

    def wants(self, one: ServingPartner) -> bool:
        """Return True for a follower that asks for Together, unless it or its leader is being deleted."""
        asked, leader = one.zone.leader_key, self.zones.get(one.leader, one)
        is_asked = asks_together(one.zone) and asked is not None and asked.name == one.leader != one.name
        return is_asked and not (one.zone.metadata.deleting or leader.zone.metadata.deleting)

    def has_joined(self, one: ServingPartner) -> bool:
        """Return True for a follower that has joined and stays. If its ledger was lost, the leader's shows that."""
        leader = self.zones.get(one.leader, one)
        is_known = not one.members and one.name in leader.members and leader.lists(one)
        return self.wants(one) and (one.additional is not None or is_known)

    def is_leaving(self, one: ServingPartner) -> bool:
        """Return True for a follower that has joined, and does not stay."""
        return one.name in one.members[1:] and not self.wants(one)

    def is_forced(self, one: ServingPartner) -> bool:
        """Return True if the owner has told a Zone or its leader not to wait for the others."""
        both = (one, self.zones.get(one.leader, one))
        return any(is_true(each.zone.metadata.annotations.get(IGNORE_DELEGATIONS_ANNOTATION)) for each in both)

    def members(self, one: ServingPartner) -> tuple[str, ...]:
        """Return the names that a Zone's ledger should have. A missing Zone stays a member."""
        names = {each.name for each in self.zones.values() if each.name in each.members and each.leader == one.leader}
        for name in one.members[1:]:
            if self._stays(self.zones[name], one) if name in self.zones else not self.is_forced(one):
                names.add(name)
        followers = sorted((names | {one.name}) - {one.leader})
        return (one.leader, *followers) if followers else ()

    def additional(self, one: ServingPartner) -> tuple[str, ...]:
        """Return the servers that a Zone's apex should add. While some are unknown, the stored ones stay."""
        if not self._stays(one, one):
            return ()
        others = [self.zones.get(name) for name in self.members(one) if name != one.name]
        left = [each for each in self.zones.values() if not self._stays(each, one)]
        staying = [each for each in others if each is None or self._stays(each, one)]
        known = [
            each for each in staying if each and each.servers and (each.name == one.leader or self.has_joined(each))
        ]
        kept = server_names(one.additional) - _servers(left) if len(known) < len(staying) else frozenset()
        return tuple(sorted((_servers(known) | kept) - one.servers))[:MAX_SERVERS]

    def is_listed(self, one: ServingPartner) -> bool:
        """Return True if the apexes of a follower and its leader both have the other's servers."""
        leader = self.zones.get(one.leader)
        return leader is not None and self.has_joined(one) and leader.lists(one) and one.lists(leader)

    def delegated(self, name: str, published: Iterable[str]) -> frozenset[str]:
        """Return the other Zones' servers for a delegation to a Zone. `published` ones stay until their Zone leaves."""
        one = self.zones.get(name)
        if one is None or not self._stays(one, one):
            return frozenset()
        staying = [each for each in self.zones.values() if each is not one and self._stays(each, one)]
        is_serving = one.name == one.leader or self.is_listed(one)
        serving = (each for each in staying if is_serving and (each.name == one.leader or self.is_listed(each)))
        return _servers(serving) | _servers(staying).union(self.additional(one)).intersection(published)

    def _stays(self, other: ServingPartner, one: ServingPartner) -> bool:
        return other.name == one.leader or (other.leader == one.leader and self.wants(other))


def _servers(serving_partners: Iterable[ServingPartner]) -> frozenset[str]:
    return frozenset(server for one in serving_partners for server in one.servers)
