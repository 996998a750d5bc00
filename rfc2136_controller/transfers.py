"""Copies of zones, kept up to date by zone transfers: IXFR where the server has one, else AXFR.

Messages are parsed in a thread, one at a time: ten thousand record sets take more than a second.
"""

import asyncio
from contextlib import suppress
from dataclasses import dataclass, field

import dns.exception
import dns.message
import dns.tsig
import dns.xfr
import dns.zone
from dns.rcode import Rcode

from libdnsapi.engine.errors import Failure, ServiceError
from rfc2136_controller.contents import ZoneContent
from rfc2136_controller.exchange import ANSWER_SECONDS, RefusedError, Server, connected, failure


@dataclass(slots=True)
class ZoneCopy:
    """What a zone holds, as it was transferred last."""

    domain: str
    zone: dns.zone.Zone | None = None
    lock: asyncio.Lock = field(default_factory=asyncio.Lock)

    async def refresh(self, server: Server, *, whole: bool = False) -> ZoneContent:
        """Bring the copy up to date and return it; with `whole`, transfer everything anew.

        Raises ServiceError, and RefusedError where the server refuses the transfer.
        """
        async with self.lock:
            if self.zone is not None and not whole:
                # Without IXFR, with an older serial than ours, or with a journal that does not fit, everything is read.
                with suppress(RefusedError, dns.exception.DNSException):
                    await self._transfer(server, self.zone)
                    return ZoneContent(self.zone.get_soa(), self.zone.nodes)
            zone = dns.zone.Zone(self.domain, relativize=False)
            self.zone = None
            try:
                await self._transfer(server, zone)
            except dns.exception.DNSException:
                raise ServiceError(Failure.UNAVAILABLE, "the DNS server broke a zone transfer off") from None
            self.zone = zone
            return ZoneContent(zone.get_soa(), zone.nodes)

    async def _transfer(self, server: Server, zone: dns.zone.Zone) -> None:
        query, serial = dns.xfr.make_query(zone, keyring=server.key)
        wire = query.to_wire()
        context: dns.tsig.HMACTSig | None = None
        with dns.xfr.Inbound(zone, query.question[0].rdtype, serial) as inbound:
            async with connected(server) as connection:
                try:
                    await connection.send(wire)
                    done = False
                    while not done:
                        async with asyncio.timeout(ANSWER_SECONDS):
                            answer = await connection.receive()
                        done, context = await asyncio.to_thread(_take, answer, query, inbound, context)
                except (OSError, EOFError):
                    raise ServiceError(Failure.UNAVAILABLE, "the DNS server broke a zone transfer off") from None


def _take(
    wire: bytes, query: dns.message.Message, inbound: dns.xfr.Inbound, context: dns.tsig.HMACTSig | None
) -> tuple[bool, dns.tsig.HMACTSig | None]:
    """Take one message of a transfer in; return whether it was the last one."""
    try:
        message = dns.message.from_wire(
            wire,
            keyring=query.keyring,
            request_mac=query.mac,
            xfr=True,
            origin=None,
            tsig_ctx=context,
            multi=True,
            one_rr_per_rrset=inbound.incremental,
        )
    except dns.tsig.PeerBadKey:  # so Knot refuses a transfer
        raise RefusedError(Rcode.NOTAUTH, signed=False) from None
    except dns.tsig.PeerError as error:
        raise failure(error, wire) from None
    if message.rcode() != Rcode.NOERROR:
        raise RefusedError(message.rcode(), signed=message.had_tsig)
    return inbound.process_message(message), message.tsig_ctx
