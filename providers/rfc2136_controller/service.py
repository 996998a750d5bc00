"""The engine's `Service` for one DNS server and key."""

import asyncio
from collections.abc import Callable, Collection, Hashable, Mapping, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass, field
from functools import partial
from hashlib import sha256

import dns.flags
import dns.message
import dns.update
from dns.rcode import Rcode
from dns.rdatatype import RdataType
from dns.serial import Serial

from libdnsapi.provider import (
    Failure,
    NameChange,
    Page,
    Priority,
    ProviderZone,
    RecordSet,
    Service,
    ServiceError,
    Signing,
)
from rfc2136_controller.contents import ZoneContent
from rfc2136_controller.dates import DATE
from rfc2136_controller.dnssec import Answer, signing_of
from rfc2136_controller.exchange import KeyRefusedError, RefusedError, Server, ask
from rfc2136_controller.transfers import TransferLimits, ZoneCopy
from rfc2136_controller.updating import ZoneUpdate

VIEW_DIGITS = 12


Watch = Callable[[str], AbstractContextManager[None]]
"""A context manager that counts the request made inside it, by its action."""


@dataclass(slots=True)
class Rfc2136Service(Service):
    """The calls that the engine needs, with one key."""

    name: str
    """The account: server and key."""
    server: Server
    source: Server
    """The server for zone transfers: the same server or a secondary."""
    permit: Callable[[], None]
    watch: Watch
    copies: dict[str, ZoneCopy] = field(default_factory=dict, repr=False)
    """The copies of zones by domain. All services of an identity share them."""
    limits: TransferLimits = field(default_factory=TransferLimits)

    async def account(self) -> str:
        """Return the text that identifies the DNS server and TSIG key, which serve as the account."""
        return self.name

    def zone_id(self, domain: str) -> str:
        """Return a zone's id: its domain and a hash of server and key, because each key may get another view.

        Tenants see ids in statuses and Events, so an id does not name the server.
        """
        return f"{domain}@{sha256(self.name.encode()).hexdigest()[:VIEW_DIGITS]}"

    def _domain(self, zone_id: str) -> str:
        """Return the domain of a zone; raises NO_SUCH_ZONE for one of another server or key."""
        domain = zone_id.partition("@")[0]
        if zone_id != self.zone_id(domain):
            raise ServiceError(Failure.NO_SUCH_ZONE, "the zone belongs to another DNS server or TSIG key")
        return domain

    async def zone(self, zone_id: str, *, priority: Priority = Priority.USER) -> ProviderZone:
        """Return a zone with its name servers; raises NO_SUCH_ZONE."""
        del priority
        domain = self._domain(zone_id)
        answer = await self._ask(domain, RdataType.NS)
        servers = sorted(rdata.target.to_text(omit_final_dot=True).lower() for rdata in answer.readable)
        return ProviderZone(zone_id, domain, name_servers=tuple(servers))

    async def zones_of(self, domain: str) -> tuple[ProviderZone, ...]:
        """Return the zone of this domain, if the server has it."""
        try:
            return (await self.zone(self.zone_id(domain)),)
        except ServiceError as error:
            if error.failure is Failure.NO_SUCH_ZONE:
                return ()
            raise

    async def version(self, zone_id: str, *, priority: Priority = Priority.DRIFT) -> str:
        """Return the zone's serial."""
        del priority
        return str(await self._serial(self._domain(zone_id)))

    async def _serial(self, domain: str) -> int:
        return int((await self._ask(domain, RdataType.SOA)).records[0].serial)

    async def signing(self, zone_id: str) -> Signing:
        """Return the signing at the server for transfers, which may sign for a hidden primary.

        It sends queries, because PowerDNS changes keys without raising the serial. The keys are read last, so that
        they are never older than the CDS.
        """
        domain = self._domain(zone_id)
        least = await self._least_serial(domain)
        types = (RdataType.SOA, RdataType.CDS, RdataType.DNSKEY)
        soa, cds, dnskey = [await self._ask(domain, type_, dnssec=True) for type_ in types]
        _check_serial(soa.records[0].serial, least)
        return signing_of(cds, dnskey, soa, int(DATE.time()))

    async def _least_serial(self, domain: str) -> int | None:
        return await self._serial(domain) if self.source != self.server else None

    async def _ask(self, domain: str, type_: RdataType, *, dnssec: bool = False) -> Answer:
        """Return the records of the zone's apex; raises NO_SUCH_ZONE if the server has no authority over it."""
        server = self.source if dnssec else self.server
        query = dns.message.make_query(domain, type_, flags=0, want_dnssec=dnssec)
        query.use_tsig(server.key)
        with self.watch("Query"):
            try:
                answer = await ask(server, query)
            except RefusedError as error:
                raise _no_answer(error) from None
            except ServiceError as error:
                if error.failure is Failure.UNKNOWN_OUTCOME:  # a question changes nothing
                    raise ServiceError(Failure.UNAVAILABLE, error.message) from None
                raise
        find = partial(answer.find_rrset, answer.answer, query.question[0].name, query.question[0].rdclass, create=True)
        if not answer.flags & dns.flags.AA or (type_ in {RdataType.SOA, RdataType.NS} and not find(type_)):
            raise ServiceError(Failure.NO_SUCH_ZONE, NOT_SERVED)
        return Answer(find(type_), tuple(find(RdataType.RRSIG, type_)))

    async def page(self, zone_id: str, start: Hashable = None, *, priority: Priority = Priority.USER) -> Page:
        """Return all record sets in one page. This is always an AXFR: an edit can leave the serial as it was."""
        del start, priority
        content = await self._read(self._domain(zone_id), whole=True)
        return Page(await asyncio.to_thread(content.record_sets))

    async def catch_up(self, zone_id: str) -> Page:
        """Return all record sets after a change of the serial. Only the differences are transferred, if possible."""
        content = await self._read(self._domain(zone_id))
        return Page(await asyncio.to_thread(content.record_sets))

    async def look_up(
        self, zone_id: str, names: Collection[str], known: int, goes_on: Callable[[], bool], priority: Priority
    ) -> Mapping[str, tuple[RecordSet, ...]]:
        """Return all record sets of these names."""
        del known, priority
        if not goes_on():
            return {}
        domain = self._domain(zone_id)
        content = await self._unchanged(domain) or await self._read(domain)
        return await asyncio.to_thread(content.of_names, names)

    async def _unchanged(self, domain: str) -> ZoneContent | None:
        """Return the copy if the serial shows that it is current. Adopting a large zone asks hundreds of times."""
        copy = self.copies.get(domain)
        # A secondary that signs has serials of its own.
        content = copy.quiet_content() if copy is not None and self.source == self.server else None
        return content if content is not None and content.soa.serial == await self._serial(domain) else None

    async def _read(self, domain: str, *, whole: bool = False) -> ZoneContent:
        """Return the zone with every change that `server` had before this call."""
        copy = self.copies.setdefault(domain, ZoneCopy(domain, self.limits))
        least = await self._least_serial(domain)
        try:
            with self.watch("Transfer"):
                content = await copy.refresh(self.source, whole=whole)
        except RefusedError as error:
            await self._serial(domain)  # says so where the zone or the key is the reason
            message = f"the DNS server refuses zone transfers with the TSIG key ({error})"
            raise ServiceError(Failure.ACCESS_DENIED, message, advice=ALLOW_TRANSFERS) from None
        _check_serial(content.soa.serial, least)
        return content

    async def submit(self, zone_id: str, batch: Sequence[NameChange]) -> str:
        """Apply all changes, or none if any name has changed since it was read."""
        domain = self._domain(zone_id)
        read, check_zone = partial(self._read, domain), partial(self._serial, domain)
        try:
            await ZoneUpdate(domain, self.server.key, batch, self._send, read, check_zone).run()
        finally:
            if copy := self.copies.get(domain):
                copy.expect_change()
        return ""

    async def _send(self, update: dns.update.UpdateMessage) -> Rcode:
        self.permit()  # and again after the wait for a connection
        try:
            with self.watch("Update"):
                await ask(self.server, update, self.permit)
        except RefusedError as error:
            return error.rcode
        except KeyRefusedError:  # so Knot DNS also denies a name or type; a query then shows whether it knows the key
            return Rcode.NOTAUTH
        return Rcode.NOERROR


NOT_SERVED = "the DNS server has no authority over this zone, or shows it to other keys only"
ALLOW_TRANSFERS = "allow them at the server: allow-transfer (BIND), acl (Knot DNS) or TSIG-ALLOW-AXFR (PowerDNS)"


def _check_serial(serial: int, least: int | None) -> None:
    if least is not None and not Serial(serial) >= least:  # serials wrap around (RFC 1982)
        raise ServiceError(Failure.UNAVAILABLE, "the server for zone transfers does not have the latest changes yet")


def _no_answer(error: RefusedError) -> ServiceError:
    """Return why a query for a zone's apex was refused."""
    if error.rcode == Rcode.NOTAUTH and not error.signed:
        return KeyRefusedError()
    if error.rcode == Rcode.SERVFAIL:
        return ServiceError(Failure.UNAVAILABLE, "the DNS server cannot answer for this zone now", advice="see its log")
    return ServiceError(Failure.NO_SUCH_ZONE, NOT_SERVED)
