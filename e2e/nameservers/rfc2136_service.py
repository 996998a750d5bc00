"""The RFC 2136 provider's service in front of one of these servers."""

from contextlib import nullcontext

import dns.name
import dns.query
import dns.rcode
import dns.tsig
import dns.update
import dns.xfr
import dns.zone

from e2e.nameservers.server import HOST, Key, NameServer
from rfc2136_controller.exchange import Server
from rfc2136_controller.service import Rfc2136Service


def tsig(key: Key) -> dns.tsig.Key:
    """Return a key as dnspython has it."""
    return dns.tsig.Key(dns.name.from_text(key.name), key.secret, key.algorithm)


def service(server: NameServer, key: Key | None = None) -> Rfc2136Service:
    """Return the service of an identity with this key, the server's own if none is given."""
    key = key or server.key
    address = Server(HOST, server.port, tsig(key))
    name = f"{HOST}:{server.port}/{key.name}"
    return Rfc2136Service(name, address, address, permit=lambda: None, watch=lambda _: nullcontext())
