"""Decides which Zones of one domain serve together, and which name servers each adds to its apex. Pure.

A follower joins in its own ZoneUnit, and the others follow that. The membership is in the specs of the ZoneUnits, so it
outlasts lost statuses and a removed `follows`. A server is removed only because of a Zone that exists and says so.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from libdnsapi.api.dns.annotations import is_true
from libdnsapi.api.dns.fields.child_report import server_names
from libdnsapi.api.dns.fields.followers import MAX_SERVERS, ApexServers, ZoneAnswers
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneunit import ZoneTargetStatus, ZoneUnit
from libdnsapi.api.names import IGNORE_DELEGATIONS_ANNOTATION
from libdnsapi.rules.zones.followers import asks_together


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
        if self.members:
            return self.members[0]
        asked = self.zone.leader_key if asks_together(self.zone) else None
        return (asked or self.zone.key).name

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

    def servers_beside(self, other: ServingPartner) -> frozenset[str]:
        """Return its servers without those that are evidently the other's.

        A DNS server reports all of its apex NS that its ledger has not added, so after a lost ledger also the other's.
        """
        if other.servers < self.servers:
            return self.servers - other.servers
        other_primary = {other.answers.primary} - {self.answers.primary}
        return self.servers if self.servers < other.servers else self.servers.difference(other_primary)

    def lists(self, other: ServingPartner) -> bool:
        """Return True if its apex has the other Zone's name servers, and keeps them."""
        kept = server_names(self.apex.added) & server_names(self.additional)
        return bool(other.servers) and other.servers <= self.servers | kept


@dataclass(frozen=True, slots=True)
class ServingPartners:
    """The Zones of one namespace and domain, by name. Empty unless one of them follows or serves together."""

    zones: Mapping[str, ServingPartner] = field(default_factory=dict)

    def wants(self, partner: ServingPartner) -> bool:
        """Return True for a follower that asks for Together, unless it or its leader is being deleted."""
        asked = partner.zone.leader_key
        if asked is None or not asks_together(partner.zone):
            return False
        if asked.name != partner.leader:
            return False  # it is still a member under another leader, and must leave first
        if asked.name == partner.name:
            return False  # a Zone is not its own follower
        leader = self.zones.get(partner.leader, partner)
        return not partner.zone.metadata.deleting and not leader.zone.metadata.deleting

    def has_joined(self, partner: ServingPartner) -> bool:
        """Return True for a follower that has joined and stays."""
        if not self.wants(partner):
            return False
        if partner.additional is not None:
            return True
        # If its own ledger was lost, the leader's shows that it has joined.
        leader = self.zones.get(partner.leader, partner)
        return not partner.members and partner.name in leader.members and leader.lists(partner)

    def is_leaving(self, partner: ServingPartner) -> bool:
        """Return True for a follower that has joined, and does not stay."""
        return partner.name in partner.members[1:] and not self.wants(partner)

    def is_forced(self, partner: ServingPartner) -> bool:
        """Return True if the owner has told a Zone or its leader not to wait for the others."""
        both = (partner, self.zones.get(partner.leader, partner))
        return any(is_true(member.zone.metadata.annotations.get(IGNORE_DELEGATIONS_ANNOTATION)) for member in both)

    def members(self, partner: ServingPartner) -> tuple[str, ...]:
        """Return the names that a Zone's ledger should have, the leader first."""
        names = {partner.name}

        # A follower is a member while its own ledger says so, which includes the time in which it leaves.
        for other in self.zones.values():
            if other.name in other.members and other.leader == partner.leader:
                names.add(other.name)

        # A missing Zone or a lost ledger says nothing. So a stored follower stays until it, or the owner, ends that.
        for name in partner.members[1:]:
            if name in self.zones:
                stays = self._stays(self.zones[name], partner)
            else:
                stays = not self.is_forced(partner)
            if stays:
                names.add(name)

        followers = sorted(names - {partner.leader})
        return (partner.leader, *followers) if followers else ()

    def additional(self, partner: ServingPartner) -> tuple[str, ...]:
        """Return the servers that a Zone's apex should add."""
        if not self._stays(partner, partner):
            return ()

        servers: set[str] = set()
        has_unknown_servers = False
        for name in self.members(partner):
            if name == partner.name:
                continue
            other = self.zones.get(name)
            if other is None:
                has_unknown_servers = True
            elif not self._stays(other, partner):
                continue
            elif other.servers and (other.name == partner.leader or self.has_joined(other)):
                servers |= other.servers
            else:
                has_unknown_servers = True

        # A missing Zone or a lost status must remove no server. So the stored ones stay, unless their Zone has left.
        if has_unknown_servers:
            left = [other for other in self.zones.values() if not self._stays(other, partner)]
            servers |= server_names(partner.additional) - _servers(left)
        return tuple(sorted(servers - partner.servers))[:MAX_SERVERS]

    def is_listed(self, partner: ServingPartner) -> bool:
        """Return True if the apexes of a follower and its leader both have the other's servers."""
        leader = self.zones.get(partner.leader)
        return leader is not None and self.has_joined(partner) and leader.lists(partner) and partner.lists(leader)

    def delegated(self, name: str, published: Iterable[str]) -> frozenset[str]:
        """Return the other Zones' servers for a delegation to a Zone. `published` ones stay until their Zone leaves."""
        partner = self.zones.get(name)
        if partner is None or not self._stays(partner, partner):
            return frozenset()
        staying = [other for other in self.zones.values() if other is not partner and self._stays(other, partner)]

        # A lost status, or a Zone that is missing, must not shrink the delegation.
        kept = _servers(staying).union(self.additional(partner)).intersection(published)

        # New servers are delegated only when both apexes list them, because some resolvers believe the apex.
        if partner.name != partner.leader and not self.is_listed(partner):
            return kept
        serving = [other for other in staying if other.name == partner.leader or self.is_listed(other)]
        return _servers(serving) | kept

    def _stays(self, other: ServingPartner, partner: ServingPartner) -> bool:
        """Return True if `other` is a Zone's leader, or a follower of that leader that still asks for Together."""
        return other.name == partner.leader or (other.leader == partner.leader and self.wants(other))


def _servers(serving_partners: Iterable[ServingPartner]) -> frozenset[str]:
    return frozenset(server for partner in serving_partners for server in partner.servers)
