"""What a generated world consists of: objects that ask for names, and the rounds in which they change."""

from dataclasses import dataclass, field
from enum import IntEnum, StrEnum

DOMAIN = "judged.example"
CHILD = f"inner.{DOMAIN}"
"""The domain of the nested Zone, in a set-up that has one."""
TEAM = "shop"
"""The namespace of the tenant."""
NEIGHBOUR = "blog"
NEIGHBOURS_LABEL = "platform"
"""Unless all namespaces may publish, only the neighbour may use the names below it."""
NETWORK = "network"
"""The namespace of the shared Gateways, which the tenant may not read."""
ADDRESSES = tuple(f"198.18.0.{number}" for number in range(1, 5))
"""Of the load balancers that have an IP address."""
MISSING_HOST = f"edge.{DOMAIN}"
"""The target of one Gateway. Nobody publishes it."""


class Kind(StrEnum):
    """The kinds that ask for names."""

    INGRESS = "Ingress"
    SERVICE = "Service"
    ROUTE = "HTTPRoute"
    TCP_ROUTE = "TCPRoute"
    ENDPOINT = "DNSEndpoint"
    RECORD_SET = "RecordSet"


ROUTES = frozenset({Kind.ROUTE, Kind.TCP_ROUTE})


class Round(IntEnum):
    """When an object is applied or deleted."""

    EARLIER = 0
    FIRST = 1
    EDITS = 2


@dataclass(frozen=True)
class Asker:
    """An object that asks for names. No other object has its name."""

    kind: Kind
    namespace: str
    name: str
    hosts: tuple[str, ...]
    target: str
    """An IP address, a host name, or the value of a TXT or MX. It is empty while a load balancer has no address."""
    type: str = "A"
    """A, TXT or MX. A host name as the target still asks for an address."""
    certificate_hosts: tuple[str, ...] = ()
    left_out_hosts: tuple[str, ...] = ()
    """The hosts of an Ingress or a route that its annotations do not publish."""
    has_target_annotation: bool = False
    """Otherwise the status of an Ingress or a Service has the target."""
    weight: int | None = None
    """With a weight, it is a member of a group, and its name is its set identifier."""
    wants_alias: bool = False
    is_opted_out: bool = False
    must_be_met: bool = False
    """True if nothing is in its way, so that a product which publishes nothing cannot pass."""

    def __repr__(self) -> str:
        """Return a short form for reports."""
        return f"{self.kind} {self.namespace}/{self.name} ({self.type} {self.target or 'without an address'})"

    @property
    def wanted_hosts(self) -> list[str]:
        """The names that clients will use. A wildcard certificate says nothing about those."""
        named = [host for host in self.certificate_hosts if not host.startswith("*")]
        return sorted({*self.hosts, *named} - {*self.left_out_hosts})

    @property
    def has_host_target(self) -> bool:
        """True if it asks for the addresses of another name."""
        return self.type == "A" and self.target[:1].isalpha()

    @property
    def has_target_in_status(self) -> bool:
        """True if its manifest does not show the target."""
        return self.kind in {Kind.INGRESS, Kind.SERVICE} and not self.has_target_annotation


@dataclass(frozen=True)
class ExistingRecord:
    """A record that somebody made at the provider before dnsapi came."""

    name: str
    type: str
    value: str


@dataclass
class World:
    """All that happens in one run."""

    existing: list[ExistingRecord] = field(default_factory=list)
    applied: dict[Round, list[Asker]] = field(default_factory=lambda: {round_: [] for round_ in Round})
    deleted: list[Asker] = field(default_factory=list)
    """They go in the round of edits."""
    hidden_hosts: set[str] = field(default_factory=set)
    """The names whose answers depend on something that the tenant may not read."""
    passing_hosts: set[str] = field(default_factory=set)
    """The names that must have no answer in the end."""
    sampled_hosts: set[str] = field(default_factory=set)
    """The names that also get the commands for one name or object, and are watched during edits."""

    def list_askers(self, last: Round) -> list[Asker]:
        """Return the objects as they are after a round."""
        by_name = {}
        for round_ in Round:
            if round_ <= last:
                by_name.update({asker.name: asker for asker in self.applied[round_]})
        if last is Round.EDITS:
            for asker in self.deleted:
                del by_name[asker.name]
        return list(by_name.values())


def make_record(name: str, target: str) -> ExistingRecord:
    """Return the A record or the CNAME that leads a name to a target."""
    return ExistingRecord(name, "CNAME" if target[0].isalpha() else "A", target)
