"""A resolver without a cache for name servers on this machine. Pebble needs one to follow a CNAME to another zone."""

import socketserver
import threading
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager

import dns.message
import dns.name
import dns.query
import dns.rcode
from dns.rdatatype import CNAME, RdataType

from e2e.nameservers.server import HOST
from e2e.toolchain.ports import free_ports


def ask(port: int, name: str | dns.name.Name, type_: str | RdataType) -> dns.message.Message:
    """Return the response of the server at this port."""
    return dns.query.tcp(dns.message.make_query(name, type_), HOST, port=port, timeout=30)


def values(port: int, name: str, type_: str = "TXT") -> list[str]:
    """Return the sorted values of this type in the answer, without quotes."""
    answer = ask(port, name, type_).answer
    return sorted(one.to_text().strip('"') for rrset in answer if rrset.rdtype.name == type_ for one in rrset)


def _resolve(ports: Sequence[int], query: dns.message.Message) -> dns.message.Message:
    response = dns.message.make_response(query, recursion_available=True)
    name, type_ = query.question[0].name, query.question[0].rdtype
    while found := next((one for port in ports if (one := ask(port, name, type_)).rcode() != dns.rcode.REFUSED), None):
        response.set_rcode(found.rcode())
        response.answer += found.answer
        if type_ == CNAME or not found.answer or found.answer[-1].rdtype != CNAME:
            break
        name = found.answer[-1][0].target
    return response


@contextmanager
def resolving(*ports: int) -> Iterator[int]:
    """Answer over UDP and TCP from the first of these servers that has the zone. Yield the port."""

    class Datagram(socketserver.DatagramRequestHandler):
        def handle(self) -> None:
            self.wfile.write(_resolve(ports, dns.message.from_wire(self.rfile.read())).to_wire())

    class Stream(socketserver.BaseRequestHandler):
        def handle(self) -> None:
            dns.query.send_tcp(self.request, _resolve(ports, dns.query.receive_tcp(self.request)[0]))

    class StreamServer(socketserver.TCPServer):
        allow_reuse_address = True

    (port,) = free_ports(1)
    with ExitStack() as ending:
        for server in (socketserver.UDPServer((HOST, port), Datagram), StreamServer((HOST, port), Stream)):
            ending.enter_context(server)
            threading.Thread(target=server.serve_forever, args=(0.1,), daemon=True).start()
            ending.callback(server.shutdown)
        yield port
