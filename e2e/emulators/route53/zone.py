"""One hosted zone: its identity, name servers, tags and record sets."""

from dataclasses import dataclass, field
from typing import Final

from e2e.emulators.dnssec_signer import Signer
from e2e.emulators.route53.model import RecordSet
from e2e.emulators.route53.table import RecordTable

NS_TTL: Final = 172_800
SOA_TTL: Final = 900
_DOMAINS: Final = ("com", "net", "org", "co.uk")


@dataclass(frozen=True, slots=True)
class Vpc:
    """A VPC associated with a private zone."""

    region: str
    id: str


@dataclass(slots=True)
class SigningKey:
    """A key-signing key."""

    kms_arn: str
    active: bool


@dataclass
class HostedZone:
    """A hosted zone of one account. `sequence` is its place in creation order; `name` is canonical."""

    id: str
    account_id: str
    name: str
    caller_reference: str
    sequence: int
    comment: str = ""
    vpcs: list[Vpc] = field(default_factory=list)
    authorized: list[Vpc] = field(default_factory=list)
    """The VPCs that other accounts may associate."""
    tags: dict[str, str] = field(default_factory=dict)
    table: RecordTable = field(default_factory=RecordTable)
    keys: dict[str, SigningKey] = field(default_factory=dict)
    """By name."""
    signer: Signer | None = None
    """None unless DNSSEC is enabled."""
    wildcards_cover_empty_names: bool = False
    """For Cloudflare's emulator, which shares the DNS port."""

    @property
    def active_keys(self) -> list[SigningKey]:
        """The keys that sign if DNSSEC is enabled."""
        return [key for key in self.keys.values() if key.active]

    @property
    def private(self) -> bool:
        """Whether it is a private zone."""
        return bool(self.vpcs)

    @property
    def name_servers(self) -> tuple[str, ...]:
        """Return its four name servers without final dot; no other zone of this emulator has the same."""
        shard, number = divmod(self.sequence, 512)
        return tuple(
            f"ns-{number + 512 * index}.awsdns-{(number // 8 + shard) % 64:02d}.{domain}"
            for index, domain in enumerate(_DOMAINS)
        )

    @property
    def empty(self) -> bool:
        """Whether only the apex NS and SOA are left."""
        apex = {identity for identity in self.table.at(self.name) if identity in {("NS", ""), ("SOA", "")}}
        return len(self.table) == len(apex)

    def seed(self, ttl: int | None = None) -> None:
        """Put the record sets every new zone has."""
        name_servers = tuple(f"{server}." for server in self.name_servers)
        soa = f"{name_servers[0]} awsdns-hostmaster.amazon.com. 1 7200 900 1209600 {ttl or 86400}"
        records = (
            RecordSet(self.name, "NS", ttl or NS_TTL, name_servers),
            RecordSet(self.name, "SOA", ttl or SOA_TTL, (soa,)),
        )
        self.table.replace(self.name, {record.identity: record for record in records})
