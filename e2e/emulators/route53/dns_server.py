"""A DNS port over the zones: UDP and TCP on one loopback port. dnspython does the wire."""

import asyncio
import struct
from collections.abc import Callable, Mapping
from typing import Final

import dns.exception
import dns.flags
import dns.message
import dns.name
import dns.rcode
import dns.rdatatype
import dns.rrset

from e2e.emulators.dnssec_signer import Signer, denial
from e2e.emulators.program import HOST
from e2e.emulators.route53.errors import SyntaxProblemError
from e2e.emulators.route53.lookup import Answer, find, types_at, zone_for
from e2e.emulators.route53.model import RecordSet
from e2e.emulators.route53.names import canonical, join, labels, within
from e2e.emulators.route53.rdata import to_decimal_escapes
from e2e.emulators.route53.zone import HostedZone

UDP_PAYLOAD: Final = 512
PORT_ATTEMPTS: Final = 20
_MAX_MESSAGE: Final = 65_535
Zones = Callable[[], Mapping[str, HostedZone]]
"""Returns the current zones by id."""


def respond(zones: Zones, wire: bytes, limit: int, vpc_id: str = "") -> bytes | None:
    """Answer a query in wire form with at most `limit` octets (or what EDNS allows); None for what is no query."""
    try:
        query = dns.message.from_wire(wire)
    except dns.exception.DNSException, ValueError:
        return None
    if query.flags & dns.flags.QR:
        return None
    response = dns.message.make_response(query, our_payload=1232)
    try:
        _fill(zones, query, response, vpc_id)
    except SyntaxProblemError, dns.exception.DNSException, ValueError:
        response.set_rcode(dns.rcode.SERVFAIL)
    return _fitted(response, max(limit, query.payload))


def _fitted(response: dns.message.Message, limit: int) -> bytes:
    try:
        return response.to_wire(max_size=limit)
    except dns.exception.TooBig:
        for section in (response.answer, response.authority, response.additional):
            section.clear()
        response.flags |= dns.flags.TC
        return response.to_wire(max_size=limit)


def _fill(zones: Zones, query: dns.message.Message, response: dns.message.Message, vpc_id: str) -> None:
    if len(query.question) != 1:
        response.set_rcode(dns.rcode.FORMERR)
        return
    question = query.question[0]
    name = join(tuple(label.decode("latin-1").lower() for label in question.name.labels if label))
    by_id = zones()
    by_name: dict[str, list[HostedZone]] = {}
    for candidate in by_id.values():
        by_name.setdefault(candidate.name, []).append(candidate)
    zone = zone_for(by_name, name, vpc_id) if name else None
    if zone is None:
        response.set_rcode(dns.rcode.REFUSED)
        return
    type_ = dns.rdatatype.to_text(question.rdtype)
    if (name, type_) == (zone.name, "DS"):  # the parent has it (RFC 4035, section 3.1.4.1)
        zone = zone_for(by_name | {name: []}, name, vpc_id) or zone
    answer = find(by_id, zone, name, type_)
    _write(response, zone, answer)
    if zone.signer and (name, type_) == (zone.name, "DNSKEY"):
        response.answer, response.authority = [zone.signer.dnskeys(question.name)], []
    if zone.signer and query.ednsflags & dns.flags.DO:
        _sign(response, zone, zone.signer, answer, name)


def _sign(response: dns.message.Message, zone: HostedZone, signer: Signer, answer: Answer, name: str) -> None:
    """Add signatures, and the proof of what does not exist (RFC 4035, section 3.1)."""
    soa = _rrset(zone.table.at(zone.name)["SOA", ""])
    if cut := answer.referral:
        ds = zone.table.at(cut.name).get(("DS", ""))
        response.authority.append(_rrset(ds) if ds else denial(_name(cut.name), {"NS"}, soa))
    elif response.authority:
        last = canonical(answer.records[-1].values[0]) if answer.records else name
        types = types_at(zone, last) - {dns.rdatatype.to_text(response.question[0].rdtype)}
        response.authority = [soa, denial(_name(last), types, soa)] if within(last, zone.name) else []
    response.set_rcode(dns.rcode.NOERROR)
    response.want_dnssec()
    response.answer = signer.signed(soa.name, response.answer)
    response.authority = signer.signed(soa.name, response.authority)


def _write(response: dns.message.Message, zone: HostedZone, answer: Answer) -> None:
    response.set_rcode(dns.rcode.from_text(answer.rcode))
    response.answer.extend(map(_rrset, answer.records))
    if answer.referral is not None:
        response.authority.append(_rrset(answer.referral))
        return
    response.flags |= dns.flags.AA
    wanted = dns.rdatatype.to_text(response.question[0].rdtype)
    if not any(record.type == wanted for record in answer.records):
        response.authority.append(_rrset(zone.table.at(zone.name)["SOA", ""]))


def _name(name: str) -> dns.name.Name:
    return dns.name.Name([*(label.encode("latin-1") for label in labels(name)), b""])


def _rrset(record: RecordSet) -> dns.rrset.RRset:
    values = [to_decimal_escapes(value) for value in record.values]
    return dns.rrset.from_text_list(
        _name(record.name), record.ttl or 0, "IN", record.type, values, origin=dns.name.root, relativize=False
    )


class _Datagrams(asyncio.DatagramProtocol):
    """Queries over UDP."""

    def __init__(self, zones: Zones, vpc_id: str) -> None:
        """Answer from these zones."""
        self._zones, self._vpc_id = zones, vpc_id
        self._transport: asyncio.DatagramTransport | None = None

    def connection_made(self, transport: asyncio.DatagramTransport) -> None:  # type: ignore[override] # as asyncio calls it
        """Keep the transport to answer through."""
        self._transport = transport

    def datagram_received(self, data: bytes, addr: tuple[str, int]) -> None:
        """Answer a query."""
        answer = respond(self._zones, data, UDP_PAYLOAD, self._vpc_id)
        if answer is not None and self._transport is not None:
            self._transport.sendto(answer, addr)


class DnsServer:
    """The two sockets. `port` is the one both are bound to."""

    def __init__(self, zones: Zones, vpc_id: str = "") -> None:
        """Answer from these zones, as the internet or one VPC sees it."""
        self._zones, self._vpc_id = zones, vpc_id
        self._udp: asyncio.DatagramTransport | None = None
        self._tcp: asyncio.Server | None = None
        self.port = 0

    async def start(self, port: int) -> None:
        """Listen; port 0 picks one that is free for both. Raises OSError if the port is taken."""
        for attempt in range(PORT_ATTEMPTS):
            try:
                await self._bind(port)
            except OSError:
                self.stop()
                if port or attempt == PORT_ATTEMPTS - 1:
                    raise
            else:
                return

    async def _bind(self, port: int) -> None:
        loop = asyncio.get_running_loop()
        self._udp, _ = await loop.create_datagram_endpoint(
            lambda: _Datagrams(self._zones, self._vpc_id), local_addr=(HOST, port)
        )
        self.port = self._udp.get_extra_info("sockname")[1]
        self._tcp = await asyncio.start_server(self._serve_stream, HOST, self.port)

    def stop(self) -> None:
        """Close both sockets."""
        if self._udp is not None:
            self._udp.close()
        if self._tcp is not None:
            self._tcp.close()

    async def _serve_stream(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            while True:
                (length,) = struct.unpack("!H", await reader.readexactly(2))
                answer = respond(self._zones, await reader.readexactly(length), _MAX_MESSAGE, self._vpc_id)
                if answer is None:
                    break
                writer.write(struct.pack("!H", len(answer)) + answer)
                await writer.drain()
        except asyncio.IncompleteReadError, ConnectionError:
            pass
        finally:
            writer.close()
