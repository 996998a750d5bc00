"""The tools of a story: its own subdomain, and steps whose details are left to chance."""

import random
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from e2e.judge.world import ADDRESSES, DOMAIN, NEIGHBOUR, ROUTES, TEAM, Asker, Kind, Round, World, make_record

MOST_SERVICES = 200
"""The local control plane has 254 cluster addresses."""


@dataclass(frozen=True)
class Features:
    """What differs between the set-ups."""

    balancer_hosts: Sequence[str]
    """The load balancers that have a host name."""
    apex_target: str
    """A host name to which the provider can lead the apex."""
    has_aliases: bool
    has_groups: bool
    reads_endpoints: bool
    """True if the chart's values let the sources read DNSEndpoints."""
    is_grown: bool = False
    """True for an older cluster: all namespaces may publish, a child Zone and previews exist, and Events expire."""


@dataclass
class Scene:
    """One playing of a story. It writes its steps into the world."""

    world: World
    features: Features
    chance: random.Random
    label: str
    domain: str = DOMAIN
    askers: list[Asker] = field(default_factory=list)
    has_existing_records: bool = False
    is_told_all: bool = False
    """True if the tenant must hear the exact truth, although another namespace has a part."""

    def host(self, label: str = "www") -> str:
        """Return a name that both teams may use, and that no other scene has."""
        return f"{label}.{self.label}.apps.{self.domain}"

    def pick_targets(self) -> list[str]:
        """Return two different load balancers."""
        return self.chance.sample([*ADDRESSES, *self.features.balancer_hosts], 2)

    def pick_address(self) -> str:
        """Return a load balancer that has an IP address."""
        return self.chance.choice(ADDRESSES)

    def pick_record_kind(self) -> Kind:
        """Return the kind in which a team of this set-up writes a TXT or an MX."""
        return Kind.ENDPOINT if self.features.reads_endpoints else Kind.RECORD_SET

    def add(
        self,
        host: str,
        target: str,
        kind: Kind | None = None,
        *,
        when: Round = Round.FIRST,
        **fields: Any,  # noqa: ANN401 — those of Asker
    ) -> Asker:
        """Apply a new object. By default it is the tenant's, and an Ingress, a Service or a route."""
        kind = kind or self.chance.choice([Kind.INGRESS, Kind.INGRESS, Kind.ROUTE, Kind.SERVICE])
        if kind is Kind.SERVICE and self._count_services() >= MOST_SERVICES:
            kind = Kind.INGRESS
        asker = Asker(kind, TEAM, f"{self.label}-{len(self.askers)}", (host,), target)
        asker = replace(asker, has_target_annotation=bool(target) and self.chance.random() < 0.5)
        asker = replace(asker, **fields)
        is_special = asker.type != "A" or host == DOMAIN or host.startswith("*")
        if self.features.is_grown and is_special:
            asker = replace(asker, must_be_met=False)  # `init --all-namespaces` does not allow it
        return self._apply(asker, when)

    def edit(self, asker: Asker, **fields: Any) -> None:  # noqa: ANN401 — those of Asker
        """Change an object in the round of edits."""
        self._apply(replace(asker, **fields), Round.EDITS)

    def delete(self, asker: Asker) -> None:
        """Delete an object in the round of edits."""
        self.world.deleted.append(asker)

    def add_existing(self, host: str, target: str) -> None:
        """Give the zone a record that dnsapi does not manage."""
        self.world.existing.append(make_record(host, target))
        self.has_existing_records = True

    def list_hosts(self) -> set[str]:
        """Return all names that its objects ask for."""
        hosts = set()
        for asker in self.askers:
            hosts.update(asker.wanted_hosts)
        return hosts

    def has_hidden_parts(self) -> bool:
        """Return True if the tenant's own namespace does not show all that decides about the answers."""
        if self.is_told_all:
            return False
        for asker in self.askers:
            depends_on_other_records = not asker.target or asker.target.endswith(DOMAIN)
            is_unread = asker.kind is Kind.ENDPOINT and not self.features.reads_endpoints
            if asker.namespace == NEIGHBOUR or asker.kind in ROUTES or depends_on_other_records or is_unread:
                return True
        return self.has_existing_records

    def _apply(self, asker: Asker, when: Round) -> Asker:
        self.askers.append(asker)
        self.world.applied[when].append(asker)
        return asker

    def _count_services(self) -> int:
        return sum(asker.kind is Kind.SERVICE for asker in self.world.list_askers(Round.EDITS))
