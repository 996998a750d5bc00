"""Follows delegations for the validators, which could do so themselves only if all servers had the same port.

Like a resolver, it keeps each delegation for its TTL. It keeps no answer and changes no record.
"""

import socket
import time
from contextlib import suppress
from socketserver import BaseRequestHandler, ThreadingUDPServer

import dns.flags
import dns.message
import dns.name
from dns.rdatatype import RdataType

from e2e.nameservers.server import HOST

_FLAGS = slice(2, 4)
_ANSWER_SECONDS = 20


def exchange(query: bytes, port: int) -> bytes:
    """Ask a port of the loopback address. Raises OSError."""
    with socket.socket(type=socket.SOCK_DGRAM) as connection:
        connection.settimeout(_ANSWER_SECONDS)
        connection.connect((HOST, port))
        connection.send(query)
        return connection.recv(65_535)


def flags_of(message: bytes) -> int:
    """Return the flags and the response code of a message, which is much cheaper than parsing it."""
    return int.from_bytes(message[_FLAGS])


class Referrals(ThreadingUDPServer):
    """Passes each query to the server that the published delegations lead to."""

    def __init__(self, root: int) -> None:
        """Listen at a free port. `root` is the port of the root's server."""
        super().__init__((HOST, 0), _Handler)
        self.ports: dict[str, int] = {}
        """The port of each name server, by its name without the final dot."""
        self._cuts = {dns.name.root: (root, float("inf"))}

    def remembers(self, domain: str) -> bool:
        """Return True while the delegation of a domain is cached."""
        return self._cuts.get(dns.name.from_text(domain), (0, 0))[1] >= time.monotonic()

    def answer(self, query: bytes) -> bytes:
        """Return the authoritative answer, with the flags of a recursive one."""
        question = dns.message.from_wire(query, question_only=True).question[0]
        zone = question.name
        if question.rdtype == RdataType.DS and zone != dns.name.root:
            zone = zone.parent()
        while not self.remembers(zone.to_text()):
            zone = zone.parent()
        answer = self._follow(query, zone)
        flags = flags_of(answer) & ~int(dns.flags.AA) | dns.flags.RA
        return answer[: _FLAGS.start] + flags.to_bytes(2) + answer[_FLAGS.stop :]

    def _follow(self, query: bytes, zone: dns.name.Name) -> bytes:
        asked_at, answer = time.monotonic(), exchange(query, self._cuts[zone][0])
        for one in () if flags_of(answer) & dns.flags.AA else dns.message.from_wire(answer).authority:
            if one.rdtype == RdataType.NS and len(one.name) > len(zone):
                self._cuts[one.name] = self.ports[one[0].target.to_text(omit_final_dot=True)], asked_at + one.ttl
                return self._follow(query, one.name)
        return answer


class _Handler(BaseRequestHandler):
    server: Referrals

    def handle(self) -> None:
        query, connection = self.request
        with suppress(OSError):  # a server that is down stays silent
            connection.sendto(self.server.answer(query), self.client_address)
