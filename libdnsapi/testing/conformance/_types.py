"""Each record type that the provider declares is written, read back and left alone."""

from collections.abc import Iterable, Mapping
from datetime import timedelta
from pathlib import Path

import yaml

from libdnsapi.api.dns.provider import Provider
from libdnsapi.api.meta import JsonObject
from libdnsapi.dns import rdata
from libdnsapi.testing.conformance.provider import ProviderSetup, TestedZone
from libdnsapi.testing.items import item, leaving

DRIFT = timedelta(minutes=15)
DELEGATION = "sub"
_SHA256 = "0123456789abcdef" * 4


def _values(*values: str) -> JsonObject:
    return {"values": list(values)}


_BODIES: Mapping[str, tuple[JsonObject, JsonObject]] = {
    "A": ({"addresses": ["192.0.2.1"]}, {"addresses": ["192.0.2.2", "192.0.2.3"]}),
    "AAAA": ({"addresses": ["2001:db8::1"]}, {"addresses": ["2001:db8::2", "2001:db8::3"]}),
    "TXT": (_values("one"), _values("two", "three")),
    "CNAME": ({"target": "one.example.net"}, {"target": "two.example.net"}),
    "MX": (
        {"records": [{"preference": 10, "exchange": "one.example.net"}]},
        {"records": [{"preference": 20, "exchange": "two.example.net"}]},
    ),
    "CAA": (
        {"records": [{"flags": 0, "tag": "issue", "value": "one.example.net"}]},
        {"records": [{"flags": 128, "tag": "issue", "value": "two.example.net; account=1"}]},
    ),
    "NS": ({"nameServers": ["one.example.net"]}, {"nameServers": ["two.example.net", "three.example.net"]}),
    "SRV": (_values("10 5 5060 Sip.Example.net"), _values("0 0 443 one.example.net.", "1 0 443 two.example.net.")),
    "PTR": (_values("One.Example.net"), _values("two.example.net.")),
    "DS": (_values(f"2371 ECDSAP256SHA256 2 {_SHA256.upper()}"), _values(f"1 13 2 {_SHA256}", f"2 8 2 {_SHA256}")),
    "HTTPS": (_values("1 . port=8443 alpn=h2,h3"), _values('1 One.example.net alpn="h3" ipv6hint=2001:DB8:0::1')),
    "SVCB": (_values("0 One.Example.net"), _values("1 . alpn=dot port=853", "2 two.example.net. ipv4hint=192.0.2.1")),
    "TLSA": (_values(f"3 1 1 {_SHA256.upper()}"), _values(f"3 1 2 {_SHA256} {_SHA256}", f"2 0 0 {_SHA256 * 5}")),
    "SSHFP": (_values(f"4 2 {_SHA256.upper()}"), _values(f"1 1 {_SHA256[:40]}", f"1 2 {_SHA256}")),
    "NAPTR": (
        _values(r'100 10 "U" "E2U+sip" "!^\\+49(.*)$!sip:\\1@example.net;user=phone!" .'),
        _values('10 0 "s" "SIP+D2T" "" _sip._tcp.Example.net', r'20 0 "u" "E2U+sip" "!^(.*)$!sip:\\100@a.example!" .'),
    ),
    "CERT": (_values("PKIX 1 RSASHA256 AQIDBA=="), _values(f"3 0 0 {_SHA256 * 3}")),
    "LOC": (_values("52 22 23 N 4 53 32 E -2m"), _values("33 51 35.9 S 151 12 40 W 58.25m 10m 100m 2m")),
    "OPENPGPKEY": (_values("AQIDBA=="), _values(_SHA256 * 8)),
    "SMIMEA": (_values(f"3 1 1 {_SHA256.upper()}"), _values(f"3 0 0 {_SHA256 * 5}")),
    "URI": (_values('10 1 "https://example.net/One?a=b;c"'), _values('1 0 "ftp://a.example/"', '2 0 "tel:+1"')),
}
"""Two contents of each type. Their spellings are valid, but not those that a provider lists."""


def declared_types(path: Path) -> tuple[str, ...]:
    """Return the record types of the Provider object in a YAML file, for `ProviderSetup.types`."""
    documents = yaml.safe_load_all(path.read_text())
    (document,) = (loaded for loaded in documents if loaded and loaded.get("kind") == "Provider")
    declared = filter(None, (version.record_set for version in Provider.model_validate(document).spec.versions))
    types = {str(type_) for version in declared for type_ in (*version.supported_types, *(version.rdata_types or ()))}
    return tuple(type_ for type_ in rdata.TYPES if type_ in types)


def examples(types: Iterable[str], *, edited: bool = False) -> list[JsonObject]:
    """Return one item of each type, named after it. NS and DS share their owner name, and NS comes first."""
    return [
        item(
            DELEGATION if type_ in {"NS", "DS"} else type_.lower(),
            type_,
            claim=type_.lower(),
            generation=1 + edited,
            content={"ttl": 300, rdata.body_field(type_): _BODIES[type_][edited]},
        )
        for type_ in sorted(types, key=lambda type_: type_ == "DS")
    ]


class TestTypes:
    """All of `ProviderSetup.types` go through each scenario together."""

    async def test_each_type_is_created_edited_restored_and_deleted(self, provider: ProviderSetup) -> None:
        """Every record type can be created, edited, repaired and deleted. A restart causes no write."""
        world = await TestedZone.open(provider)
        first, edited = examples(provider.types), examples(provider.types, edited=True)
        for items in (first, edited):
            await world.set_items(*items)
            await world.run()
            world.check_programmed(*items)
            await world.check(*items)
        await _check_silent(world)

        for theirs in first:
            await world.stranger_puts(theirs)
        await world.pass_time(DRIFT)
        world.check_programmed(*edited)
        await world.check(*edited)

        await world.set_items(*map(leaving, edited))
        await world.run()
        await world.check()

    async def test_each_type_is_adopted_without_a_write(self, provider: ProviderSetup) -> None:
        """Adopting an equal record set needs no write, and lets dnsapi delete it later."""
        world = await TestedZone.open(provider)
        await world.annotate(allow_adoption="true")
        theirs = examples(provider.types)
        for example in theirs:
            await world.stranger_puts(example)
        found = await world.standing()
        items = [{**example, "adoption": provider.adopts(found[world.written(example).key])} for example in theirs]
        await world.set_items(*items)
        await _check_silent(world)
        world.check_programmed(*items)

        await world.set_items(*map(leaving, items))
        await world.run()
        await world.check()

    async def test_the_other_types_do_not_wait_for_a_delegation(self, provider: ProviderSetup) -> None:
        """Only a DS waits for its NS record. It is published with the NS, and its status stays true without the NS."""
        world = await TestedZone.open(provider)
        items = examples(provider.types)
        others = [item for item in items if item["name"] != DELEGATION]
        await world.set_items(*(item for item in items if item["type"] != "NS"))
        await world.run()
        await world.check(*others)
        if "DS" not in provider.types:
            return
        assert world.programmed("ds") == "False ProviderChangeDeferred", world.message("ds")

        await world.set_items(*items)
        await world.run()
        world.check_programmed(*items)
        await world.check(*items)
        assert not [entry.warnings for entry in world.item_statuses() if entry.warnings]
        assert not [event.reason for event in world.events if event.type == "Warning"]

        await world.set_items(*(leaving(item) if item["type"] == "NS" else item for item in items))
        await world.run()
        stays = await world.has(items[-1])
        await world.check(*others, *(items[-1:] if stays else ()))
        assert world.programmed("ds") == ("True Programmed" if stays else "False ProviderChangeDeferred")


async def _check_silent(world: TestedZone) -> None:
    world.forget_calls()
    world.start()
    await world.run()
    await world.pass_time(DRIFT)
    assert not world.service.writes, world.service.calls
