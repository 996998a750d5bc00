"""One scenario's DNS: a root that is also the registry, an address for each provider, and resolvers."""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from unittest import mock

import dns.exception
import dns.message
import dns.query
import dns.rcode
import dns.resolver
import dns.tsig
import dns.update
import dns.zone

from e2e.dns_client import asking
from e2e.dnssec.judges import zone_text
from e2e.followers.addresses import Address
from e2e.followers.resolvers import ROOT_SERVER, BindResolver, Resolver, Unbound
from e2e.nameservers.knot import Knot
from e2e.nameservers.server import HOST, NameServer
from e2e.toolchain.ports import free_ports

HOUR = 3600
ANSWER_SECONDS = 20


def start[ServerT: NameServer](server: ServerT, started: ExitStack) -> ServerT:
    """Run a server until `started` ends. Its log stays."""
    started.callback(server.stop)
    server.start()
    return server


def put(server: NameServer, name: str, ttl: int, type_: str, *values: str) -> None:
    """Replace a record set without dnsapi. The name is relative to the server's first zone."""
    update = dns.update.UpdateMessage(server.zones[0], keyring=dns.tsig.Key(server.key.name, server.key.secret))
    update.replace(name, ttl, type_, *values)
    assert dns.query.tcp(update, HOST, port=server.port, timeout=30).rcode() == dns.rcode.NOERROR


def remove(server: NameServer, name: str, type_: str, value: str) -> None:
    """Delete one value without dnsapi. Servers ignore the deletion of the whole apex NS."""
    update = dns.update.UpdateMessage(server.zones[0], keyring=dns.tsig.Key(server.key.name, server.key.secret))
    update.delete(name, type_, value)
    assert dns.query.tcp(update, HOST, port=server.port, timeout=30).rcode() == dns.rcode.NOERROR


def transfer(server: NameServer) -> set[str]:
    """Return a server's first zone as lines of name, TTL, type and value, without the SOA and NS of its apex."""
    key = dns.tsig.Key(server.key.name, server.key.secret)
    messages = dns.query.xfr(HOST, server.zones[0], port=server.port, keyring={key.name: key}, keyname=key.name)
    return {
        f"{name} {ttl} {rdata.rdtype.name} {rdata}"
        for name, ttl, rdata in dns.zone.from_xfr(messages).iterate_rdatas()
        if (str(name), rdata.rdtype.name) not in {("@", "SOA"), ("@", "NS")}
    }


def lookup(port: int, name: str, type_: str = "A") -> list[str]:
    """Ask once, and return the sorted values of that type. An error or silence gives none."""
    with suppress(dns.exception.Timeout):
        answer = dns.query.udp(dns.message.make_query(name, type_, use_edns=0), HOST, ANSWER_SECONDS, port).answer
        return sorted(str(rdata) for rrset in answer if rrset.rdtype.name == type_ for rdata in rrset)
    return []


@contextmanager
def no_missed_answer(ports: Iterable[int], names: Sequence[str]) -> Iterator[None]:
    """Ask each port for each name about twice a second. The block fails if one query gets no address or CNAME."""
    with ExitStack() as started:
        clients = {port: started.enter_context(asking(port, *names, pause=0.5 / len(names))) for port in ports}
        yield
        missed = {port: client.missed() for port, client in clients.items()}
        assert not any(missed.values()), f"missed answers, by port: {missed}"


@contextmanager
def resolving_at(port: int) -> Iterator[None]:
    """Make the private resolver that of this process, so that commands find name servers by their names."""
    resolver = dns.resolver.Resolver(configure=False)
    resolver.nameservers = [HOST]
    resolver.port = port
    with mock.patch.object(dns.resolver, "default_resolver", resolver):
        yield


class Internet:
    """Its servers end with `started`, and their logs stay in `folder`."""

    def __init__(self, folder: Path, started: ExitStack, *, with_unbound: bool) -> None:
        """Start the root and the resolvers. Without Unbound, it needs no port 53."""
        self._started, self._port = started, 53 if with_unbound else free_ports(1)[0]
        text = f"{zone_text(ROOT_SERVER, HOUR)}{ROOT_SERVER}. A {HOST}\n"
        self._root = start(Knot(folder / "root", zones=["."], first_version=text), started)
        root = self.connect(self._root.port, [ROOT_SERVER]).host
        kinds: list[type[Resolver]] = [BindResolver, Unbound] if with_unbound else [BindResolver]
        self.resolvers = [
            start(kind(folder / kind.__name__, root=root, servers_port=self._port), started) for kind in kinds
        ]
        self.ports = [one.port for one in self.resolvers]

    def connect(self, port: int, name_servers: Iterable[str]) -> Address:
        """Give the provider at a port of 127.0.0.1 its own address, and publish that for its name servers."""
        address = Address(self._port, port, self._started)
        for name in name_servers:
            put(self._root, name, HOUR, "A", address.host)
        return address

    def publish(self, name: str, type_: str, value: str) -> None:
        """Let the root answer for somebody else's host, such as a load balancer."""
        put(self._root, name, HOUR, type_, value)

    def delegate(self, domain: str, name_servers: Iterable[str], ttl: int) -> None:
        """Enter a domain's name servers at the registry."""
        put(self._root, domain, ttl, "NS", *name_servers)
