"""A zone transfer ends, whatever the server sends, and only signed answers count."""

import asyncio
from datetime import timedelta
from itertools import count

import dns.flags
import dns.message
import dns.rrset
import dns.tsig
import pytest

from libdnsapi.engine.errors import ServiceError
from libdnsapi.engine.failures import consequence_of, failure_message
from rfc2136_controller.exchange import Server, ServerConnection, connected
from rfc2136_controller.transfers import TransferLimits, ZoneCopy
from tests.rfc2136_controller.accounts import SECRET, accounts, identity, listening
from tests.rfc2136_controller.records import DOMAIN, create, record_set

KEY = dns.tsig.Key("dnsapi", SECRET)
SOA = dns.rrset.from_text(f"{DOMAIN}.", 300, "IN", "SOA", "ns. hostmaster. 1 1 1 1 1")


async def endless(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    """Send a correctly signed zone that never ends."""
    connection = ServerConnection(reader, writer)
    query, context = dns.message.from_wire(await connection.receive(), keyring=KEY), None
    for number in count():
        answer = dns.message.make_response(query)
        answer.answer = [dns.rrset.from_text(f"n{number}.{DOMAIN}.", 300, "IN", "A", "192.0.2.1") if number else SOA]
        await connection.send(answer.to_wire(multi=True, tsig_ctx=context))
        context = answer.tsig_ctx
        await asyncio.sleep(0)


@pytest.mark.parametrize(
    ("setting", "limit", "words"),
    [
        ("max_transfer_records", 50, "more than 50 records; ask the platform team to raise --max-transfer-records"),
        ("max_transfer_bytes", 5000, "more than 5,000 bytes; ask the platform team to raise --max-transfer-bytes"),
    ],
)
async def test_a_transfer_that_never_ends_is_stopped_at_its_size(setting: str, limit: int, words: str) -> None:
    async with listening(endless) as (port, _):
        service = accounts(SECRET, **{setting: limit}).service(identity(f"127.0.0.1:{port}"))
        with pytest.raises(ServiceError) as caught:
            await service.page(service.zone_id(DOMAIN))
    assert words in failure_message(caught.value)
    assert consequence_of(caught.value).reason == "ProviderUnavailable"


async def test_a_transfer_that_never_ends_is_stopped_at_its_time() -> None:
    copy = ZoneCopy(DOMAIN, TransferLimits(time=timedelta(milliseconds=50)))
    async with listening(endless) as (port, _):
        with pytest.raises(ServiceError, match="took longer than 50ms"):
            await copy.refresh(Server("127.0.0.1", port, KEY))
    assert copy.zone is None


async def test_a_server_can_send_a_large_zone_before_any_of_it_is_parsed() -> None:
    sent, size = asyncio.Event(), TransferLimits().octets

    async def hurried(_: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        writer.write(bytes(size))
        await writer.drain()
        sent.set()

    async with listening(hurried) as (port, _), connected(Server("127.0.0.1", port, KEY), ahead=size):
        assert await asyncio.wait_for(sent.wait(), 60)


async def unsigned(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    """Answer every request with success and a whole zone, but without a signature."""
    connection = ServerConnection(reader, writer)
    answer = dns.message.make_response(dns.message.from_wire(await connection.receive(), keyring=KEY))
    answer.tsig, answer.sections[1] = None, [SOA, dns.rrset.from_text(SOA.name, 300, "IN", "NS", "ns."), SOA]
    answer.flags |= dns.flags.AA
    await connection.send(answer.to_wire())
    await reader.read()


async def test_an_unsigned_answer_is_neither_data_nor_success() -> None:
    async with listening(unsigned) as (port, _):
        service = accounts().service(identity(f"127.0.0.1:{port}"))
        zone = service.zone_id(DOMAIN)
        with pytest.raises(ServiceError, match="not signed"):
            await service.version(zone)
        with pytest.raises(ServiceError, match="not signed"):
            await service.submit(zone, [create(record_set("www", "A", "192.0.2.1"))])
        with pytest.raises(ServiceError, match="aborted a zone transfer"):
            await service.page(zone)
