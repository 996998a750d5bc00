"""The zones as the DNS port serves them. It has only addresses and CNAMEs."""

from collections.abc import Iterator

from e2e.emulators.bridge.world import World
from e2e.emulators.dns_port import Served

_TYPES = ("A", "AAAA", "CNAME")
_SOA = "ns.example.net. hostmaster.example.net. 1 3600 300 2419200 300"


def served(world: World) -> Iterator[Served]:
    """Yield the zones."""
    for domain in sorted(world.zones):
        yield Served(domain, _list_records(world, domain), None)


def _list_records(world: World, domain: str) -> Iterator[tuple[str, str, int, str]]:
    yield domain, "SOA", 300, _SOA  # the protocol lists none, but each negative answer has it
    for (name, type_), endpoint in world.records.items():
        is_in_zone = f".{name}".endswith(f".{domain}")
        if is_in_zone and type_ in _TYPES:
            for target in world.answers(name, type_):
                yield name, type_, endpoint.get("recordTTL", 300), target
