"""What providers really list, and the record sets that the engine gets."""

import asyncio
import json
from dataclasses import dataclass, field

import pytest

from bridge_controller.dialect import DIALECT
from bridge_controller.filters import read_filter
from e2e.interop.bridge_adapter import adapter, identity, zone
from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.testing.items import DOMAIN
from tests.bridge_controller.builders import provider_with_zone, service

WITNESS = {"dnsName": "_dnsapi.example.com", "recordType": "TXT", "targets": ['"x"']}
WWW = "www.example.com"


@dataclass
class Canned:
    """Answers each list with the same body, when `may_answer` is set."""

    body: bytes
    lists: int = 0
    may_answer: asyncio.Event = field(default_factory=asyncio.Event)

    async def send(self, _method: str, path: str, _body: bytes | None) -> tuple[int, bytes]:
        self.lists += path == "/records"
        await self.may_answer.wait()
        return 200, self.body if path == "/records" else b"{}"

    async def aclose(self) -> None:
        pass


async def read(body: object, **spec: object) -> list[RecordSet]:
    transport = Canned(body if isinstance(body, bytes) else json.dumps(body).encode())
    transport.may_answer.set()
    ours = adapter(transport).service(identity(**spec))
    return [each for each in (await ours.page(ours.zone_id("example.com"))).record_sets if each.key.name[0] != "_"]


def entry(type_: str, *targets: str, name: str = WWW, **more: object) -> dict[str, object]:
    return {"dnsName": name, "recordType": type_, "targets": targets, "recordTTL": 60, **more}


@pytest.mark.parametrize(
    ("listed", "name"),
    [
        ("WWW.Example.COM.", WWW),
        ("example.com", "example.com"),
        ("*.example.com", "*.example.com"),
        (r"\052.example.com.", "*.example.com"),
        (r"\042.example.com", "*.example.com"),
        (r"\*.example.com", "*.example.com"),
        ("Bücher.example.com", "xn--bcher-kva.example.com"),
        ("faß.example.com", "xn--fa-hia.example.com"),
        ("notexample.com", None),
        ("", None),
    ],
)
async def test_names_become_canonical(listed: str, name: str | None) -> None:
    found = await read([WITNESS, entry("A", "192.0.2.1", name=listed)])
    assert [each.key.name for each in found] == ([name] if name else [])


@pytest.mark.parametrize(
    ("type_", "target", "txt", "value"),
    [
        ("CNAME", "LB.example.net", "Quoted", "lb.example.net."),
        ("CNAME", "bücher.example.", "Quoted", "xn--bcher-kva.example."),
        ("NS", "ns.example.net", "Quoted", "ns.example.net."),
        ("MX", "10 Mail.example.net", "Quoted", "10 mail.example.net."),
        ("MX", "0 ", "Quoted", "0 ."),
        ("SRV", "1 2 443 a.example.net.", "Quoted", "1 2 443 a.example.net."),
        ("SRV", "1 2 443 a.example.net", "Quoted", "1 2 443 a.example.net."),
        ("ANAME", "Anything at all", "Quoted", "Anything at all"),
        ("TXT", '"a b."', "Quoted", '"a b."'),
        ("TXT", r'"a\"" "b"', "Quoted", r'"a\"" "b"'),
        ("TXT", "a b; c", "Quoted", '"a b; c"'),
        ("TXT", '"a" b', "Quoted", r'"\"a\" b"'),
        ("TXT", "a b", "Bare", '"a b"'),
        ("TXT", '"a"', "Bare", r'"\"a\""'),
        ("TXT", "é", "Bare", r'"\195\169"'),
        ("TXT", "a b", "QuotedWrites", '"a b"'),
        ("TXT", r"\"\195\169", "QuotedWrites", r'"\"\195\169"'),
    ],
)
async def test_targets_become_values_of_zone_files(type_: str, target: str, txt: str, value: str) -> None:
    found = await read([WITNESS, entry(type_, target)], txt=txt)
    assert found == [RecordSet(RecordKey(WWW, type_), 60, (value,))]


@pytest.mark.parametrize(
    ("type_", "target", "value"),
    [
        ("CNAME", "LB.example.net.", "lb.example.net."),
        ("CNAME", "lb", f"lb.{DOMAIN}."),
        ("CNAME", "@", f"{DOMAIN}."),
        ("MX", "10 mx.example.net", f"10 mx.example.net.{DOMAIN}."),
        ("MX", "0 .", "0 ."),
        ("MX", "0 ", "0 ."),
        ("PTR", "host", f"host.{DOMAIN}."),
        ("SRV", "1 2 443 sip", f"1 2 443 sip.{DOMAIN}."),
        ("A", "192.0.2.1", "192.0.2.1"),
    ],
)
async def test_beside_final_dots_a_target_without_one_is_relative(type_: str, target: str, value: str) -> None:
    dotted = {"dnsName": "other.example", "recordType": "NS", "targets": ["ns.example.net."]}
    found = await read([WITNESS, dotted, entry(type_, target)])
    assert found == [RecordSet(RecordKey(WWW, type_), 60, (value,))]


@pytest.mark.parametrize(
    ("entries", "ttl", "values", "foreign"),
    [
        ([entry("A", "192.0.2.2", recordTTL=30), entry("a", "192.0.2.1", "192.0.2.2")], 30, 2, ""),
        ([entry("A", "192.0.2.1", recordTTL=0)], None, 1, ""),
        ([None, entry("A", "192.0.2.1", recordTTL=None, labels=None, providerSpecific=None, new=1)], None, 1, ""),
        ([entry("A", "192.0.2.1", labels={"id": "1"}, providerSpecific=[{"name": "a"}])], 60, 1, ""),
        ([entry("A", "192.0.2.1", setIdentifier="eu"), entry("A", "192.0.2.2")], 60, 2, "a routing policy"),
        ([entry("A", "lb.example.net")], 60, 1, "an alias"),
        ([entry("A", targets=None)], 60, 0, "an entry without values"),
    ],
)
async def test_the_entries_of_a_name_and_type_make_one_record_set(
    entries: list[object], ttl: int | None, values: int, foreign: str
) -> None:
    (found,) = await read([WITNESS, *entries])
    assert (found.ttl, len(found.values), found.foreign) == (ttl, values, foreign)
    assert [found] == await read([*reversed(entries), WITNESS])


@pytest.mark.parametrize(
    ("body", "words"),
    [
        (b"null", "lists no records of example.com"),
        (b"[]", "lists no records of example.com"),
        ([entry("A", "192.0.2.1")], "does not list the witness _dnsapi.example.com TXT"),
        ([{**WITNESS, "recordType": "A"}], "does not list the witness"),
        (b"", "does not follow"),
        (b"<html>hunter2</html>", "does not follow"),
        (json.dumps([WITNESS]).encode()[:-1], "does not follow"),
        (b'[{"dnsName": "\xff"}]', "does not follow"),
        (b'[{"x": ' + b"[" * 100_000, "does not follow"),
        ({"error": "hunter2"}, "does not follow"),
        ([WITNESS, {"dnsName": WWW, "targets": ["hunter2"]}], "does not follow"),
        ([WITNESS, entry("A", targets="hunter2")], "does not follow"),
    ],
    ids=range(12),
)
async def test_a_doubtful_list_is_not_believed(body: object, words: str) -> None:
    with pytest.raises(ServiceError, match=words) as raised:
        await read(body)
    assert (raised.value.failure, "hunter2" in repr(raised.value)) == (Failure.UNAVAILABLE, False)


async def test_a_name_belongs_to_the_longest_domain_and_no_witness_can_be_ours() -> None:
    world = provider_with_zone()
    world.add_zone("sub.example.com")
    for name in (WWW, "sub.example.com", "a.sub.example.com", "asub.example.com"):
        world.put(name, "A", ["192.0.2.1"])
    ours = service(world, zones=[zone(), zone("sub.example.com", "@", "A")])
    parent, child = [(await ours.page(ours.zone_id(each))).record_sets for each in ("example.com", "sub.example.com")]
    assert [each.key.name for each in parent] == ["_dnsapi.example.com", "asub.example.com", WWW]
    assert [each.key.name for each in (*parent, *child) if each.foreign] == ["_dnsapi.example.com", "sub.example.com"]
    assert not DIALECT.matches(parent[0], parent[0])


async def test_callers_share_only_a_list_that_begins_after_they_asked() -> None:
    transport = Canned(json.dumps([WITNESS]).encode())
    ours = adapter(transport).service(identity())
    pages = asyncio.gather(*(ours.page(ours.zone_id("example.com")) for _ in range(5)))
    asyncio.get_running_loop().call_soon(transport.may_answer.set)
    assert (len(await pages), transport.lists) == (5, 2)


async def test_a_zone_that_the_identity_no_longer_lists_does_not_count_as_missing() -> None:
    ours = service(provider_with_zone(), zones=[zone("example.org")])
    for zone_id, failure in ((ours.zone_id("example.com"), Failure.ACCESS_DENIED), ("example.org@0", "NoSuchZone")):
        with pytest.raises(ServiceError) as raised:
            await ours.zone(zone_id)
        assert raised.value.failure == failure


@pytest.mark.parametrize(
    ("answer", "names"),
    [
        ("null", "example.com www.example.com example.org"),
        ('{"include": [""], "exclude": null}', "example.com www.example.com example.org"),
        ('{"include": ["Example.com."]}', "example.com www.example.com"),
        ('{"filters": ["example.org", "ample.com"]}', "example.org"),
        ('{"include": [".example.com"]}', "www.example.com"),
        ('{"exclude": ["www.example.com"]}', "example.com example.org"),
        ('{"regexInclude": "com$", "regexExclude": "^w"}', "example.com"),
        ('{"regexExclude": "org"}', "example.com www.example.com"),
    ],
)
def test_each_spelling_of_the_domain_filter_is_read(answer: str, names: str) -> None:
    assert " ".join(filter(read_filter(answer.encode()).has, ("example.com", WWW, "example.org"))) == names
