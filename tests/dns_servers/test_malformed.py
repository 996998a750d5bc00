"""BIND serves values that dnspython refuses. They are a stranger's, and the rest of the zone works."""

from collections.abc import Iterator
from datetime import timedelta

import dns.name
import dns.query
import dns.rcode
import dns.rdata
import dns.update
import pytest
from dns.rdataclass import IN
from dns.rdatatype import RdataType

from e2e.nameservers.bind import Bind
from e2e.nameservers.rfc2136_service import service, tsig
from e2e.nameservers.server import HOST, running
from libdnsapi.api.meta import JsonObject
from libdnsapi.testing.items import a, cname, item, leaving
from rfc2136_controller.contents import MALFORMED
from tests.dns_servers.client import look, zone_id, zone_on
from tests.rfc2136_controller.records import DOMAIN

ALIAS_WITH_PARAMETERS = bytes.fromhex("0000 016100 0001 0003 026832")
SHOWN = (r"\# 12 000001610000010003026832",)


@pytest.fixture(scope="module")
def bind(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Bind]:
    server = Bind(tmp_path_factory.mktemp("server"))
    server.first_version += 'cdn 300 HTTPS 0 a. alpn="h2"\n'
    with running(server) as started:
        yield started


def edit_malformed(server: Bind, name: str, *, delete: bool = False) -> None:
    update = dns.update.UpdateMessage(DOMAIN, keyring=tsig(server.key))
    owner = dns.name.from_text(f"{name}.{DOMAIN}")
    rdata = dns.rdata.GenericRdata(IN, RdataType.HTTPS, ALIAS_WITH_PARAMETERS)
    if delete:
        update.delete(owner, rdata)
    else:
        update.add(owner, 300, rdata)
    assert dns.query.tcp(update, HOST, port=server.port, timeout=30).rcode() == dns.rcode.NOERROR


def https(name: str, **fields: object) -> JsonObject:
    return item(name, "HTTPS", content={"ttl": 300, "rdata": {"values": ["1 . alpn=h2"]}}, **fields)


async def values(server: Bind, name: str) -> dict[str, tuple[str, ...]]:
    return {found.key.type: found.values for found in await look(service(server), server, f"{name}.{DOMAIN}")}


@pytest.mark.parametrize(
    "rival",
    [https("cdn"), https("cdn", adoption={"enabled": True, "whenDifferent": "Overwrite"}), cname("cdn")],
    ids=["same type", "adoption", "CNAME"],
)
async def test_other_records_are_published_and_the_malformed_one_stays(bind: Bind, rival: JsonObject) -> None:
    world = await zone_on(bind)
    await world.set_items(a("www"), rival)
    await world.run()
    states = world.all_programmed()
    assert states.pop("www") == "True Programmed"
    assert list(states.values()) == ["False ProviderConflict"]

    await world.set_items(leaving(a("www")), leaving(rival))
    await world.run()
    assert (await values(bind, "www"), await values(bind, "cdn")) == ({}, {"HTTPS": SHOWN})


async def test_an_incremental_transfer_adds_and_removes_it(bind: Bind) -> None:
    client = service(bind)
    await client.page(zone_id(bind))
    copy = client.copies[DOMAIN].zone

    for delete, expected in [(False, [MALFORMED]), (True, [])]:
        edit_malformed(bind, "late", delete=delete)
        listed = (await client.catch_up(zone_id(bind))).record_sets
        assert [found.foreign for found in listed if found.key.name == f"late.{DOMAIN}"] == expected
    assert client.copies[DOMAIN].zone is copy, "a whole transfer makes a new copy"


async def test_one_that_joins_our_record_set_survives_its_repair_and_deletion(bind: Bind) -> None:
    ours = https("joined", claim="joined-https")
    world = await zone_on(bind)
    await world.set_items(ours, a("joined"))
    await world.run()
    edit_malformed(bind, "joined")
    await world.pass_time(timedelta(minutes=15))
    assert world.programmed("joined-https") == "False ProviderConflict"
    assert MALFORMED in world.message("joined-https")

    await world.set_items(leaving(ours), leaving(a("joined")))
    await world.run()
    assert await values(bind, "joined") == {"HTTPS": ('1 . alpn="h2"', *SHOWN)}
