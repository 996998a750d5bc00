"""A value that dnspython refuses spoils neither its message nor the check of the signature."""

import asyncio
from functools import partial

import dns.flags
import dns.message
import dns.rdata
import dns.rrset
import dns.tsig
import pytest
from dns.rdataclass import IN
from dns.rdatatype import RdataType

from libdnsapi.engine.errors import ServiceError
from rfc2136_controller.contents import MALFORMED
from rfc2136_controller.dnssec import Answer, signing_of
from rfc2136_controller.exchange import ServerConnection
from rfc2136_controller.opaque import OpaqueRdata
from tests.rfc2136_controller.accounts import SECRET, accounts, identity, listening
from tests.rfc2136_controller.records import DOMAIN

KEY = dns.tsig.Key("dnsapi", SECRET)
SOA = dns.rrset.from_text(f"{DOMAIN}.", 300, "IN", "SOA", "ns. hostmaster. 1 1 1 1 1")
WWW = dns.rrset.from_text(f"www.{DOMAIN}.", 300, "IN", "A", "192.0.2.1")
ODD = f"odd.{DOMAIN}"
MALFORMED_VALUES = {
    "HTTPS in alias mode with parameters": ("HTTPS", "0000 016100 0001 0003 026832"),
    "SVCB with keys out of order": ("SVCB", "0001 00 0003 0002 01bb 0001 0003 026832"),
    "short TLSA": ("TLSA", "0301"),
    "TLSA without data": ("TLSA", "030101"),
    "SSHFP without a fingerprint": ("SSHFP", "0101"),
    "DS with a short digest": ("DS", "0001 0d 02 abcd"),
    "CAA with a hyphen in its tag": ("CAA", "00 03 612d62 78"),
    "LOC of another version": ("LOC", "01" + "00" * 15),
    "address with five octets": ("A", "c000020101"),
    "empty TXT": ("TXT", ""),
}


def raw(name: str, type_: str, octets: str) -> dns.rrset.RRset:
    return dns.rrset.from_rdata(f"{name}.", 300, dns.rdata.GenericRdata(IN, RdataType[type_], bytes.fromhex(octets)))


async def answering(
    messages: list[list[dns.rrset.RRset]], reader: asyncio.StreamReader, writer: asyncio.StreamWriter, *, sign: str = ""
) -> None:
    """Answer with these messages. The one with ODD can have no signature, or a wrong one."""
    connection = ServerConnection(reader, writer)
    query, context = dns.message.from_wire(await connection.receive(), keyring=KEY), None
    for records in messages:
        answer = dns.message.make_response(query)
        answer.answer = records
        answer.flags |= dns.flags.AA
        is_odd = any(rrset.name.to_text() == f"{ODD}." for rrset in records)
        if is_odd and sign == "not":
            answer.tsig = None
        if is_odd and sign == "wrongly":
            answer.keyring = dns.tsig.Key("dnsapi", "b3RoZXI=")
            context = None
        await connection.send(answer.to_wire(multi=True, tsig_ctx=context))
        context = answer.tsig_ctx or context
    await reader.read()


@pytest.mark.parametrize(("type_", "octets"), MALFORMED_VALUES.values(), ids=MALFORMED_VALUES)
async def test_a_transfer_has_a_malformed_record_as_a_foreign_one(type_: str, octets: str) -> None:
    async with listening(partial(answering, [[SOA], [raw(ODD, type_, octets), WWW], [SOA]])) as (port, _):
        service = accounts().service(identity(f"127.0.0.1:{port}"))
        page = await service.page(service.zone_id(DOMAIN))

    found = {(listed.key.name, listed.key.type): listed.foreign for listed in page.record_sets}
    assert found == {(DOMAIN, "SOA"): "", (ODD, type_): MALFORMED, (f"www.{DOMAIN}", "A"): ""}


async def test_a_query_has_the_records_beside_a_malformed_one() -> None:
    server = dns.rrset.from_text(f"{DOMAIN}.", 300, "IN", "NS", "ns.example.net.")
    async with listening(partial(answering, [[raw(DOMAIN, "NS", ""), server]])) as (port, _):
        service = accounts().service(identity(f"127.0.0.1:{port}"))
        assert (await service.zone(service.zone_id(DOMAIN))).name_servers == ("ns.example.net",)


@pytest.mark.parametrize("sign", ["not", "wrongly"])
async def test_a_malformed_record_does_not_excuse_a_message_from_its_signature(sign: str) -> None:
    odd = raw(ODD, "TLSA", "0301")
    async with listening(partial(answering, [[SOA, odd]], sign=sign)) as (port, _):
        service = accounts().service(identity(f"127.0.0.1:{port}"))
        with pytest.raises(ServiceError, match="not signed"):
            await service.version(service.zone_id(DOMAIN))
    async with listening(partial(answering, [[SOA], [odd], [SOA]], sign=sign)) as (port, _):
        service = accounts().service(identity(f"127.0.0.1:{port}"))
        with pytest.raises(ServiceError, match="aborted a zone transfer"):
            await service.page(service.zone_id(DOMAIN))


async def test_a_transfer_with_a_malformed_soa_is_no_zone() -> None:
    soa = raw(DOMAIN, "SOA", "0000")
    async with listening(partial(answering, [[soa, WWW, soa]])) as (port, _):
        service = accounts().service(identity(f"127.0.0.1:{port}"))
        with pytest.raises(ServiceError, match="aborted a zone transfer"):
            await service.page(service.zone_id(DOMAIN))


@pytest.mark.parametrize(("value", "ds"), [("1 13 2 " + "ab" * 32, ("1 13 2 " + "ab" * 32,)), ("0 0 0 00", ())])
def test_a_malformed_cds_is_no_ds_and_lets_none_be_deleted(value: str, ds: tuple[str, ...]) -> None:
    keys = dns.rrset.from_text(f"{DOMAIN}.", 300, "IN", "DNSKEY", "257 3 13 AAAA")
    signature = dns.rdata.from_text(IN, "RRSIG", f"DNSKEY 13 2 300 2000 1 {keys[0].key_id()} {DOMAIN}. AAAA")
    cds = dns.rrset.from_text(f"{DOMAIN}.", 300, "IN", "CDS", value)
    cds.add(OpaqueRdata(IN, RdataType.CDS, b"\x00\x01\x0d\x02\xab"))

    signing = signing_of(Answer(cds, ()), Answer(keys, (signature,)), Answer(SOA, (signature,)), 1000)

    assert (len(signing.keys), signing.ds, signing.deletes_ds) == (1, ds, False)
