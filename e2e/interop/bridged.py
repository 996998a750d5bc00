"""The bridge in front of a real ExternalDNS. With a DNS server behind that, DNS itself checks each list and change."""

from collections.abc import AsyncIterator, Hashable, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass
from pathlib import Path

import dns.asyncquery
import dns.message
import dns.name
import dns.update
from dns.rcode import Rcode

from bridge_controller.dialect import DIALECT
from bridge_controller.entries import Entry
from bridge_controller.service import BridgeService
from e2e.interop.bridge_adapter import adapter, identity, zone
from e2e.interop.webhook_server import URL, webhook_server
from e2e.nameservers import rfc2136_service
from e2e.nameservers.server import HOST, NameServer
from libdnsapi.dns.presentation import meaning
from libdnsapi.engine.adapter import NameChange, Page, Priority, RecordKey, RecordSet
from libdnsapi.testing.conformance import ProviderSetup

TIMEOUT = 30


@dataclass(frozen=True)
class Dns:
    """A DNS server as others use it: with queries, transfers and updates."""

    server: NameServer
    domain: str

    async def answer(self, key: RecordKey) -> RecordSet | None:
        """Return what a query gets. A delegation is in the authority section."""
        query = dns.message.make_query(key.name, key.type, flags=0)
        found = await dns.asyncquery.tcp(query, HOST, TIMEOUT, self.server.port)
        asked = (query.question[0].name, query.question[0].rdtype)
        rrset = next((one for one in (*found.answer, *found.authority) if (one.name, one.rdtype) == asked), None)
        return None if rrset is None else RecordSet(key, rrset.ttl, tuple(each.to_text() for each in rrset))

    async def digests(self) -> dict[RecordKey, str]:
        """Return the content of a zone transfer, without the SOA."""
        service = rfc2136_service.service(self.server)
        found = (await service.page(service.zone_id(self.domain))).record_sets
        return {each.key: DIALECT.digest(each) for each in found if each.key.type != "SOA"}

    async def put(self, _zone_id: str, record_set: RecordSet) -> None:
        """Replace a record set. Without values, delete it."""
        update = dns.update.UpdateMessage(self.domain, keyring=rfc2136_service.tsig(self.server.key))
        name = dns.name.from_text(record_set.key.name)
        update.delete(name, record_set.key.type)
        for value in record_set.values:
            update.add(name, record_set.ttl, record_set.key.type, value)
        assert (await dns.asyncquery.tcp(update, HOST, TIMEOUT, self.server.port)).rcode() == Rcode.NOERROR

    async def remove(self, zone_id: str, key: RecordKey) -> None:
        """Delete a record set."""
        await self.put(zone_id, RecordSet(key, None))


@dataclass(frozen=True)
class CheckedService(BridgeService):
    """Fails if a list differs from a zone transfer, or if a query does not show an accepted change."""

    dns: Dns

    async def page(self, zone_id: str, start: Hashable = None, *, priority: Priority = Priority.USER) -> Page:
        """Compare the list with a zone transfer."""
        page = await super().page(zone_id, start, priority=priority)
        assert {each.key: DIALECT.digest(each) for each in page.record_sets} == await self.dns.digests()
        return page

    async def submit(self, zone_id: str, batch: Sequence[NameChange]) -> str:
        """Ask for each new record set. A stranger's write in the same moment may add values, or block the name."""
        change_id = await super().submit(zone_id, batch)
        for new in (new for change in batch for new in change.after):
            found = await self.dns.answer(new.key)
            values = meaning(new.key.type, found.values if found else ())
            assert set(meaning(new.key.type, new.values) or ()) <= set(values or ()), f"{new} is answered as {found}"
        return change_id


@asynccontextmanager
async def bridged(
    folder: Path, domain: str, flags: Sequence[str], dns_: Dns | None, *, checked: bool = True, **spec: object
) -> AsyncIterator[ProviderSetup]:
    """Run ExternalDNS with these flags, and create the witness. `spec` is that of the identity."""
    witness, ours = RecordKey(f"_dnsapi.{domain}", "TXT"), identity("platform", zones=[zone(domain)], **spec)
    with webhook_server(folder, *flags):
        identities = adapter(None, webhook_url=URL)
        try:
            service = identities.service(ours)
            if dns_ is None:
                await service.webhook.apply("test", {"create": [Entry(witness.name, "TXT", ('"witness"',))]})
            else:
                await dns_.put("", RecordSet(witness, 300, ('"witness"',)))
                if checked:
                    service = CheckedService(service.webhook, service.spec, service.caller, service.listed, dns_)
            yield ProviderSetup(
                DIALECT,
                service,
                domain,
                put_record_set=dns_.put if dns_ else None,
                remove_record_set=dns_.remove if dns_ else None,
                types=ours.spec.types or ("A", "AAAA", "CNAME", "TXT"),
                permanent=[witness],
            )
        finally:
            await identities.aclose()
