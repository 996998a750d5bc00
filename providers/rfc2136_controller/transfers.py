"""Copies of zones, kept up to date by zone transfers: IXFR if the server supports it, else AXFR.

Messages are parsed in a thread, one at a time: ten thousand record sets take more than a second.
"""

import asyncio
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import timedelta
from functools import partial
from math import inf

import dns.exception
import dns.message
import dns.tsig
import dns.xfr
import dns.zone
from dns.rcode import Rcode
from dns.rdatatype import RdataType

from libdnsapi.provider import Failure, Reason, ServiceError, duration_text, worker_released
from rfc2136_controller.contents import ZoneContent
from rfc2136_controller.exchange import ANSWER_SECONDS, RefusedError, Server, ServerConnection, connected, failure
from rfc2136_controller.opaque import read_message

BROKEN_OFF = "the DNS server aborted a zone transfer"
QUIET_SECONDS = 10.0
"""For this long after a transfer without news, a query for the serial can replace the next one.

It is short, because PowerDNS answers queries from a cache that may miss a direct change of its database.
"""
_SIGNATURES = frozenset({RdataType.RRSIG, RdataType.NSEC, RdataType.NSEC3})
"""These are dropped as they arrive, so only the limit of time applies to them."""
_RECORD_HEADER = 12
"""The octets before a record's data, if its name is compressed (RFC 1035, 4.1.3)."""


@dataclass(frozen=True, slots=True)
class TransferLimits:
    """The limits of one transfer. Without them, a server could send forever."""

    time: timedelta = timedelta(minutes=5)
    records: int = 200_000
    octets: int = 32 << 20


class TooLargeError(ServiceError):
    """A transfer has exceeded a size limit."""

    def __init__(self, limit: str, option: str) -> None:
        """Build the error from the exceeded zone transfer limit and the option that raises it."""
        message = f"the zone transfer has more than {limit}"
        advice = f"ask the platform team to raise {option}, and the controller's memory"
        super().__init__(Failure.LIMIT_EXCEEDED, message, advice=advice, reason=Reason.PROVIDER_UNAVAILABLE)


@dataclass(slots=True)
class ZoneCopy:
    """A zone's content at the last transfer."""

    domain: str
    limits: TransferLimits = field(default_factory=TransferLimits)
    zone: dns.zone.Zone | None = None
    lock: asyncio.Lock = field(default_factory=asyncio.Lock)
    records: int = 0
    octets: int = 0
    """The octets of all transfers since the copy was empty, so that many IXFRs cannot exceed the limits."""
    quiet_until: float = -inf
    """In the event loop's time. See `QUIET_SECONDS`."""

    def quiet_content(self) -> ZoneContent | None:
        """Return the copy if a recent transfer found it unchanged, else None."""
        if self.zone is None or asyncio.get_running_loop().time() >= self.quiet_until:
            return None
        return ZoneContent(self.zone.get_soa(), self.zone.nodes)

    def expect_change(self) -> None:
        """Make the next read a transfer, whatever the serial says."""
        self.quiet_until = -inf

    async def refresh(self, server: Server, *, whole: bool = False) -> ZoneContent:
        """Bring the copy up to date and return it; with `whole`, transfer everything again.

        Raises ServiceError, and RefusedError if the server refuses the transfer.
        """
        async with worker_released(), self.lock:
            self.expect_change()
            if self.zone is not None and not whole:
                # Without IXFR, with an older serial than ours, or with a journal that does not fit, everything is read.
                with suppress(RefusedError, TooLargeError, dns.exception.DNSException):
                    serial = self.zone.get_soa().serial
                    content = await self._transfer(server, self.zone)
                    if content.soa.serial == serial:
                        self.quiet_until = asyncio.get_running_loop().time() + QUIET_SECONDS
                    return content
            zone = dns.zone.Zone(self.domain, relativize=False)
            self.zone, self.records, self.octets = None, 0, 0
            try:
                content = await self._transfer(server, zone)
            except dns.exception.DNSException:
                raise ServiceError(Failure.UNAVAILABLE, BROKEN_OFF) from None
            self.zone = zone
            return content

    async def _transfer(self, server: Server, zone: dns.zone.Zone) -> ZoneContent:
        # Parsing is slower than the network, and Knot DNS hangs up if it cannot send for half a second.
        async with connected(server, ahead=self.limits.octets) as connection:
            deadline = asyncio.timeout(self.limits.time.total_seconds())
            try:
                async with deadline:
                    await self._receive(connection, server.key, zone)
            except OSError, EOFError:
                if not deadline.expired():
                    raise ServiceError(Failure.UNAVAILABLE, BROKEN_OFF) from None
                message = f"the zone transfer took longer than {duration_text(self.limits.time)} (--transfer-timeout)"
                raise ServiceError(Failure.UNAVAILABLE, message) from None
        return ZoneContent(zone.get_soa(), zone.nodes)

    async def _receive(self, connection: ServerConnection, key: dns.tsig.Key, zone: dns.zone.Zone) -> None:
        query, serial = dns.xfr.make_query(zone, keyring=key)
        await connection.send(query.to_wire())
        context: dns.tsig.HMACTSig | None = None
        with dns.xfr.Inbound(zone, query.question[0].rdtype, serial) as inbound:
            done = False
            while not done:
                async with asyncio.timeout(ANSWER_SECONDS):
                    answer = await connection.receive()
                message, octets = await asyncio.to_thread(_parse, answer, query, inbound, context)
                self._count(sum(map(len, message.answer)), octets)
                done, context = await asyncio.to_thread(inbound.process_message, message), message.tsig_ctx

    def _count(self, records: int, octets: int) -> None:
        """Count a message before it is stored. Raises TooLargeError."""
        self.records += records
        self.octets += octets
        if self.records > self.limits.records:
            raise TooLargeError(f"{self.limits.records:,} records", "--max-transfer-records")
        if self.octets > self.limits.octets:
            raise TooLargeError(f"{self.limits.octets:,} bytes", "--max-transfer-bytes")


def _parse(
    wire: bytes, query: dns.message.Message, inbound: dns.xfr.Inbound, context: dns.tsig.HMACTSig | None
) -> tuple[dns.message.Message, int]:
    """Return one message of a transfer without its DNSSEC signatures, and the size of the rest."""
    parse = partial(
        dns.message.from_wire,
        keyring=query.keyring,
        request_mac=query.mac,
        xfr=True,
        origin=None,
        tsig_ctx=context,
        multi=True,
        one_rr_per_rrset=inbound.incremental,
    )
    try:
        message = read_message(wire, parse)
    except dns.tsig.PeerBadKey:  # so Knot refuses a transfer
        raise RefusedError(Rcode.NOTAUTH, signed=False) from None
    except dns.tsig.PeerError as error:
        raise failure(error, wire) from None
    if message.rcode() != Rcode.NOERROR:
        raise RefusedError(message.rcode(), signed=message.had_tsig)
    kept = [rrset for rrset in message.answer if rrset.rdtype not in _SIGNATURES]
    if len(kept) == len(message.answer):
        return message, len(wire)
    message.answer = kept
    return message, sum(_RECORD_HEADER + len(rdata.to_digestable()) for rrset in kept for rdata in rrset)
