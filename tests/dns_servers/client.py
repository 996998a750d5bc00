"""The service as the engine uses it, and a stranger who edits zones on his own."""

from pathlib import Path

import dns.name
import dns.query
import dns.rcode
import dns.tsig
import dns.update
import dns.xfr
import dns.zone

from e2e.nameservers.rfc2136_service import service, tsig
from e2e.nameservers.server import HOST, NameServer
from libdnsapi.engine.adapter import Priority, RecordSet
from libdnsapi.testing.conformance import ProviderSetup, TestedZone, declared_types
from rfc2136_controller.dialect import Rfc2136Dialect
from rfc2136_controller.service import Rfc2136Service
from tests.rfc2136_controller.records import DOMAIN

TYPES = declared_types(Path(__file__).parents[2] / "providers/rfc2136_controller/provider.yaml")


def zone_id(server: NameServer) -> str:
    """Return the id of the zone that all tests use."""
    return service(server).zone_id(DOMAIN)


async def look(client: Rfc2136Service, server: NameServer, name: str) -> tuple[RecordSet, ...]:
    """Return what stands at a name."""
    found = await client.look_up(zone_id(server), [name], 1, lambda: True, Priority.USER)
    return found[name]


def stranger(server: NameServer, name: str, type_: str, value: str, ttl: int = 60) -> None:
    """Put a record in the place of all of its type, as a person with nsupdate would."""
    update = dns.update.UpdateMessage(DOMAIN, keyring=tsig(server.key))
    update.replace(dns.name.from_text(name), ttl, type_, value)
    assert dns.query.tcp(update, HOST, port=server.port, timeout=30).rcode() == dns.rcode.NOERROR


def edit_by_hand(server: NameServer, name: str, address: str) -> None:
    """Change the address of a name in the zone file and leave the serial as it is; "" removes the name."""
    zone = dns.zone.Zone(DOMAIN, relativize=False)
    query, _ = dns.xfr.make_query(zone, keyring=tsig(server.key))
    dns.query.inbound_xfr(HOST, zone, query, port=server.port, lifetime=30)
    serial = server.serial(DOMAIN)
    zone.delete_node(f"{name}.")
    server.load(DOMAIN, zone.to_text(relativize=False) + (f"{name}. 300 IN A {address}\n" if address else ""))
    assert server.serial(DOMAIN) == serial


async def zone_on(server: NameServer, domain: str = DOMAIN) -> TestedZone:
    """Return a Zone that the engine serves on this server."""
    return await TestedZone.open(ProviderSetup(dialect=Rfc2136Dialect(), service=service(server), domain=domain))
