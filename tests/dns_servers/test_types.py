"""What real servers answer for the types with an `rdata` body. The conformance suite has their whole life."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import dns.message
import dns.query
import dns.rdata
import pytest

from e2e.nameservers.bind import Bind
from e2e.nameservers.server import HOST, NameServer, running
from libdnsapi.api.meta import JsonObject
from libdnsapi.testing.conformance import TestedZone
from libdnsapi.testing.items import a, cname, leaving, ns, rdata
from tests.dns_servers.client import stranger, zone_on
from tests.dns_servers.conftest import KINDS
from tests.rfc2136_controller.records import DOMAIN

REVERSE = "2.0.192.in-addr.arpa"
CLASSLESS = f"0/26.{REVERSE}"
DS = f"1 13 2 {'ab' * 32}"


@pytest.fixture(scope="module", params=KINDS)
def server(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[NameServer]:
    with running(KINDS[request.param](tmp_path_factory.mktemp("server"), zones=[DOMAIN, REVERSE, CLASSLESS])) as found:
        yield found


def answers(server: NameServer, name: str, type_: str) -> list[dns.rdata.Rdata]:
    reply = dns.query.tcp(dns.message.make_query(name, type_), HOST, port=server.port, timeout=30)
    return [record for rrset in reply.answer for record in rrset]


async def published(server: NameServer, *items: JsonObject, domain: str = DOMAIN) -> TestedZone:
    world = await zone_on(server, domain)
    await world.set_items(*items)
    await world.run()
    return world


async def test_a_back_reference_survives_and_another_spelling_causes_no_write(server: NameServer) -> None:
    naptr = rdata("enum", "NAPTR", r'1 1 "u" "E2U+sip" "!^(.*)$!sip:\\1@example.net!" .')
    world = await published(server, naptr, rdata("www", "HTTPS", "1 web.example.net. alpn=h2 port=443"))
    assert [each.regexp for each in answers(server, f"enum.{DOMAIN}", "NAPTR")] == [rb"!^(.*)$!sip:\1@example.net!"]

    serial = server.serial(DOMAIN)
    respelled = rdata("www", "HTTPS", '1 Web.Example.net port="443" alpn="h2"', generation=2)
    await world.set_items(naptr, respelled)
    await world.run()
    world.check_programmed(naptr, respelled)
    assert server.serial(DOMAIN) == serial


async def test_an_altitude_is_served_to_the_centimetre_and_can_be_edited(server: NameServer) -> None:
    world = await published(server, rdata("hill", "LOC", "1 N 1 E 1.14m"))
    assert [each.altitude for each in answers(server, f"hill.{DOMAIN}", "LOC")] == [114]

    edited = rdata("hill", "LOC", "1 N 1 E 0.29m", generation=2)
    await world.set_items(edited)
    await world.run()
    world.check_programmed(edited)
    assert [each.altitude for each in answers(server, f"hill.{DOMAIN}", "LOC")] == [29]


async def test_drift_that_admission_would_refuse_is_corrected(server: NameServer) -> None:
    items = (
        rdata("drift", "NAPTR", '1 1 "u" "" "" .'),
        rdata("drift", "SVCB", "1 ."),
        rdata("drift", "URI", '1 1 "a:b"'),
    )
    world = await published(server, *items)
    theirs = {"NAPTR": r'1 1 "u" "\200" "" .', "SVCB": r'1 Odd.Example.NET. key9="\000\200"', "URI": r'1 1 "a:\200"'}
    for type_, value in theirs.items():
        stranger(server, f"drift.{DOMAIN}", type_, value)
    await world.pass_time(timedelta(minutes=15))
    world.check_programmed(*items)
    assert [await world.has(each) for each in items] == [True] * len(items)


async def test_a_pointer_in_a_classless_zone_resolves_through_its_parent(server: NameServer) -> None:
    parent, pointer = (ns("0/26", claim="part"), cname("1", f"1.{CLASSLESS}")), rdata("1", "PTR", "host.example.com")
    (await published(server, *parent, domain=REVERSE)).check_programmed(*parent)
    (await published(server, pointer, domain=CLASSLESS)).check_programmed(pointer)

    alias = answers(server, f"1.{REVERSE}", "PTR")[0].to_text()
    assert alias == f"1.{CLASSLESS}."
    assert [each.to_text() for each in answers(server, alias, "PTR")] == ["host.example.com."]


async def test_values_that_a_server_would_mishandle_are_refused_and_the_zone_stays_readable(server: NameServer) -> None:
    refused = [
        ("semicolon", rdata("alpn", "HTTPS", '1 . alpn="a;b"')),
        ("parenthesis", rdata("key", "SVCB", '1 . key65280="a(b"')),
        ("parenthesis", rdata("length", "SVCB", f"1 . docpath={'x' * ord('(')}")),
        ("40000000m", rdata("large", "LOC", "1 N 1 E 0m 50000000m")),
        ("reserved", rdata("zero", "CERT", "0 1 1 AA==")),
    ]
    taken = rdata("_dns", "SVCB", '1 example.net alpn=h2 dohpath="/q{?dns}" ipv4hint=34.40.41.59 port=59', claim="doh")
    world = await published(server, *(item for _, item in refused), taken)
    assert (world.programmed("doh"), await world.has(taken)) == ("True Programmed", True)
    for cause, item in refused:
        assert world.programmed(item["recordSetName"]) == "False ProviderInvalidRequest"
        assert cause in world.message(item["recordSetName"])


async def test_a_value_that_bind_calls_malformed_names_the_cause(tmp_path: Path) -> None:
    with running(Bind(tmp_path)) as server:
        naptr, svcb = rdata("a", "NAPTR", '1 1 "u" "" "!(a!b!" .'), rdata("b", "SVCB", "1 . dohpath=x")
        world = await published(server, naptr, svcb, a("www"))
        await world.check(a("www"))
    assert world.programmed("a-naptr") == world.programmed("b-svcb") == "False ProviderInvalidRequest"
    assert "!pattern!replacement!" in world.message("a-naptr")
    assert "URI template" in world.message("b-svcb")


async def test_the_status_of_a_ds_follows_when_bind_removes_it_with_its_ns(tmp_path: Path) -> None:
    delegation, signer = ns("sub"), rdata("sub", "DS", DS)
    with running(Bind(tmp_path)) as server:
        world = await published(server, delegation, signer)
        await world.set_items(leaving(delegation), signer)
        await world.run()
        await world.check()
        assert world.programmed("sub-ds") == "False ProviderChangeDeferred"

        await world.set_items(delegation, signer)
        await world.run()
        world.check_programmed(delegation, signer)
        assert [each.key_tag for each in answers(server, f"sub.{DOMAIN}", "DS")] == [1]


async def test_an_underscore_that_bind_refuses_is_named_with_its_remedy(tmp_path: Path) -> None:
    refused = [
        a("a_b", claim="owner"),
        ns("sub", "a_b.example.net"),
        rdata("_sip._tcp", "SRV", "0 0 1 a_b.example.net", claim="service"),
        rdata("www", "HTTPS", "1 a_b.example.net"),
    ]
    taken, signer = rdata("_xmpp._tcp", "SRV", "0 0 1 example.net", claim="taken"), rdata("sub", "DS", DS)
    with running(Bind(tmp_path)) as server:
        world = await published(server, *refused, taken, signer)
        await world.check(taken)
        assert all("check-names warn" in world.message(each["recordSetName"]) for each in refused)
        assert world.programmed("sub-ds") == "False ProviderChangeDeferred"

        server.zone_options = "check-names warn;"
        server.restart()
        await world.annotate(reconcile_request="1")
        await world.run()
        world.check_programmed(*refused, taken, signer)
