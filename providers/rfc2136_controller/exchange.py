"""Sends signed messages to one server over TCP, and translates errors into the engine's kinds of failure.

Servers refuse in different ways (BIND 9.18, Knot 3.2, PowerDNS 4.7). A wrong key gives a TSIG error or an unsigned
NOTAUTH. A zone that is not served can give an unsigned REFUSED. An unsigned answer is trusted only if it is an error.
"""

import asyncio
import struct
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from functools import partial

import dns.exception
import dns.message
import dns.rcode
import dns.tsig
from dns.rcode import Rcode

from libdnsapi.provider import Failure, ServiceError, worker_released
from rfc2136_controller.network import Network
from rfc2136_controller.opaque import read_message

ANSWER_SECONDS = 30.0
_LENGTH = struct.Struct("!H")
_LONGEST_MESSAGE = 65_535
_HEADER_OCTETS = 12
_RCODE_OCTET, _RCODE_BITS = 3, 0x0F
_TSIG_CAUSES: dict[type[Exception], str] = {
    dns.tsig.PeerBadKey: "it knows no key of this name and algorithm (BADKEY): compare both with the server's",
    dns.tsig.PeerBadSignature: "the signature is wrong (BADSIG): compare the key's secret with the server's",
}
"""The message for each TSIG error that a server can report (RFC 8945, 5.2.1 and 5.2.2)."""


@dataclass(frozen=True, slots=True)
class Server:
    """A server and the key that its messages are signed with."""

    host: str
    port: int
    key: dns.tsig.Key = field(repr=False)
    network: Network = field(default_factory=Network, repr=False, compare=False)


class RefusedError(Exception):
    """The server refused a message. `signed` is True if the refusal has a valid signature."""

    def __init__(self, rcode: Rcode, *, signed: bool) -> None:
        """Store the response code."""
        super().__init__(dns.rcode.to_text(rcode))
        self.rcode = rcode
        self.signed = signed


class KeyRefusedError(ServiceError):
    """The server does not know the key, or has another secret or algorithm for it. At PowerDNS, also clock skew."""

    def __init__(self, cause: str = "") -> None:
        """Set the message and the advice. Without the server's `cause`, the advice lists all."""
        advice = "compare its name, algorithm and secret with the server's, and check the clocks of server and node"
        super().__init__(Failure.ACCESS_DENIED, "the DNS server does not accept the TSIG key", advice=cause or advice)


@dataclass(frozen=True, slots=True)
class ServerConnection:
    """An open connection."""

    reader: asyncio.StreamReader
    writer: asyncio.StreamWriter

    async def send(self, wire: bytes) -> None:
        """Send one message."""
        self.writer.write(_LENGTH.pack(len(wire)) + wire)
        await self.writer.drain()

    async def receive(self) -> bytes:
        """Return the next message. Raises EOFError if the server has closed the connection."""
        (length,) = _LENGTH.unpack(await self.reader.readexactly(_LENGTH.size))
        return await self.reader.readexactly(length)


@asynccontextmanager
async def connected(server: Server, ahead: int = _LONGEST_MESSAGE) -> AsyncIterator[ServerConnection]:
    """Connect to a server. Other identities and zones go on meanwhile. Raises as `Network.open` does."""
    async with worker_released(), server.network.limit((server.host, server.port, server.key.name)):
        reader, writer = await server.network.open(server.host, server.port, ahead)
        try:
            yield ServerConnection(reader, writer)
        finally:
            writer.transport.abort()  # `close` would wait for a server that does not read


async def ask(
    server: Server, query: dns.message.Message, permit: Callable[[], None] = lambda: None
) -> dns.message.Message:
    """Send a signed message and return the answer, whose signature is valid.

    `permit` is called right before it is sent. Raises RefusedError for a code other than NOERROR. Raises ServiceError:
    UNKNOWN_OUTCOME where the message may have arrived without a usable answer, ACCESS_DENIED where the key is not
    accepted.
    """
    async with connected(server) as connection:
        wire = await asyncio.to_thread(query.to_wire)
        permit()
        try:
            async with asyncio.timeout(ANSWER_SECONDS):
                await connection.send(wire)
                answer = await connection.receive()
        except OSError, EOFError:
            raise ServiceError(Failure.UNKNOWN_OUTCOME, "the DNS server did not answer in time") from None
    message = read(answer, query)
    if message.rcode() != Rcode.NOERROR:
        raise RefusedError(message.rcode(), signed=True)
    return message


def read(wire: bytes, query: dns.message.Message) -> dns.message.Message:
    """Read the answer to a signed message. Raises as `ask` does."""
    try:
        return read_message(wire, partial(dns.message.from_wire, keyring=query.keyring, request_mac=query.mac))
    except dns.exception.DNSException as error:
        raise failure(error, wire) from None


def failure(error: dns.exception.DNSException, wire: bytes) -> ServiceError | RefusedError:
    """Return the ServiceError for an answer that is not accepted."""
    if isinstance(error, dns.tsig.PeerBadTime | dns.tsig.BadTime):
        message = "the clocks of the DNS server and of this controller differ by minutes"
        return ServiceError(Failure.ACCESS_DENIED, message, advice="correct the time on the server or on the node")
    if isinstance(error, dns.tsig.PeerError):
        return KeyRefusedError(_TSIG_CAUSES.get(type(error), ""))
    rcode = Rcode(wire[_RCODE_OCTET] & _RCODE_BITS) if len(wire) >= _HEADER_OCTETS else Rcode.NOERROR
    if rcode == Rcode.NOERROR or isinstance(error, dns.tsig.BadSignature):
        return ServiceError(Failure.UNKNOWN_OUTCOME, "the answer of the DNS server is not signed with the key")
    return RefusedError(rcode, signed=False)
