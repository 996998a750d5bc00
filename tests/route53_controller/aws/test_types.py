"""The types with an `rdata` body go through the engine, the SDK and the emulator, which lists other spellings."""

from dataclasses import replace

import dns.message
import dns.query
import dns.rdata
import pytest

from e2e.emulators.program import HOST
from e2e.emulators.route53.remote import Remote
from libdnsapi.testing.conformance import ProviderSetup, TestedZone
from libdnsapi.testing.conformance import TestTypes as TestTypes  # noqa: PLC0414 — its scenarios run here
from libdnsapi.testing.items import a, cname, leaving, ns, rdata
from route53_controller.dialect import ROUTE53
from route53_controller.service import Route53Service
from tests.route53_controller.aws.adapter import Adapter
from tests.route53_controller.record_types import TYPES

REVERSE = "2.0.192.in-addr.arpa"


@pytest.fixture
def provider(adapter: Adapter, remote: Remote) -> ProviderSetup:
    remote.settings(insyncDelaySeconds=0, respellValues=True)
    return ProviderSetup(ROUTE53, Route53Service(adapter.client()), types=TYPES)


def answer(remote: Remote, name: str, type_: str) -> dns.rdata.Rdata:
    reply = dns.query.tcp(dns.message.make_query(name, type_), HOST, port=remote.dns_port, timeout=30)
    return reply.answer[0][0]


async def test_a_back_reference_survives_and_another_spelling_causes_no_write(
    provider: ProviderSetup, remote: Remote
) -> None:
    world = await TestedZone.open(provider)
    naptr = rdata("enum", "NAPTR", r'1 1 "u" "E2U+sip" "!^(.*)$!sip:\\1@example.net!" .')
    await world.set_items(naptr, rdata("www", "HTTPS", "1 web.example.net. alpn=h2 port=443"))
    await world.run()
    assert answer(remote, "enum.example.com", "NAPTR").regexp == rb"!^(.*)$!sip:\1@example.net!"
    assert ("1 WEB.EXAMPLE.NET port=443 alpn=h2",) in [each.values for each in remote.records(world.zone_id)]

    world.forget_calls()
    respelled = rdata("www", "HTTPS", '1 Web.Example.net port="443" alpn="h2"', generation=2)
    await world.set_items(naptr, respelled)
    await world.run()
    world.check_programmed(naptr, respelled)
    assert not world.service.writes


async def test_what_route53_cannot_hold_says_why_and_delays_nothing_else(provider: ProviderSetup) -> None:
    world = await TestedZone.open(provider)
    hints = ",".join(f"2001:db8::{number}" for number in range(1000, 1265))
    refused = {
        "32767": rdata("priority", "HTTPS", "32768 ."),
        "keyNNNNN": rdata("key", "SVCB", "1 . key65280=a"),
        "at most 4000": rdata("long", "HTTPS", f"1 {'a' * 10}.net ipv6hint={hints}"),
    }
    await world.set_items(*refused.values(), a("www"))
    await world.run()
    await world.check(a("www"))
    for cause, item in refused.items():
        assert world.programmed(item["recordSetName"]) == "False ProviderInvalidRequest"
        assert cause in world.message(item["recordSetName"])


async def test_a_pointer_in_a_classless_zone_resolves_through_its_parent(
    provider: ProviderSetup, remote: Remote
) -> None:
    items = {
        REVERSE: [ns("0/26", claim="part"), cname("1", f"1.0/26.{REVERSE}")],
        f"0/26.{REVERSE}": [rdata("1", "PTR", "host.example.com")],
    }
    worlds = [await TestedZone.open(replace(provider, domain=domain)) for domain in items]
    for world in worlds:
        await world.set_items(*items[world.domain])
        await world.run()
        world.check_programmed(*items[world.domain])
    alias = answer(remote, f"1.{REVERSE}", "CNAME").target.to_text()
    assert (alias, answer(remote, alias, "PTR").to_text().lower()) == (f"1.0/26.{REVERSE}.", "host.example.com.")

    for world in worlds:
        await world.set_items(*map(leaving, items[world.domain]))
        await world.run()
        await world.check()
