"""What a zone says about the Zones below it: whether it delegates them, and to which name servers."""

from collections.abc import Collection, Iterable
from datetime import datetime
from typing import Annotated

from pydantic import Field

from libdnsapi.api.dns.fields.dnssec import DSReport
from libdnsapi.api.meta import WireModel

MAX_CHILDREN = 500
MAX_SERVERS = 32


class ChildReport(WireModel):
    """The delegation of one Zone below this zone, as the provider showed it at the last read."""

    domain_name: str = Field(max_length=253)
    """The domain of the Zone below."""
    delegated_at: str | None = Field(default=None, max_length=253)
    """The name of the NS record: that domain, or a name between it and this zone. Absent if there is none."""
    name_servers: tuple[Annotated[str, Field(max_length=253)], ...] | None = Field(default=None, max_length=MAX_SERVERS)
    """The values of the NS record, whoever created it."""
    basis: str | None = Field(default=None, max_length=32)
    """Identifies the ledger and its last restore. If it changes, the delegation's past is unknown."""
    ttl: int | None = Field(default=None, ge=0)
    """The highest TTL of the NS record since it has led to these name servers."""
    former_until: datetime | None = None
    """Until when resolvers may ask earlier name servers."""
    moved_until: datetime | None = None
    """Until when resolvers may have their answers. A first DS waits for that."""
    dnssec: DSReport | None = None
    """Present if a DS is published, wanted or cached, or if the Zone below has spec.dnssec."""

    @property
    def is_indirect(self) -> bool:
        """True if a zone in between decides about the delegation."""
        return self.delegated_at not in (None, self.domain_name)

    def leads_to(self, servers: Collection[str]) -> bool:
        """Return True if the domain is delegated to none but these name servers. A resolver may ask any of them."""
        return self.delegated_at == self.domain_name and server_names(servers).issuperset(self.name_servers or ("",))

    def reaches(self, servers: Collection[str]) -> bool:
        """Return True if the domain is delegated to at least one of these name servers."""
        return self.delegated_at == self.domain_name and not server_names(servers).isdisjoint(self.name_servers or ())


def server_names(servers: Iterable[str] | None) -> frozenset[str]:
    """Return name servers as a report spells them."""
    return frozenset(server.lower().removesuffix(".")[:253] for server in servers or ())
