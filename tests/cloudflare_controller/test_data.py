"""Values that Cloudflare splits into fields: how they are written, and that they keep their meaning."""

import asyncio

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from cloudflare_controller.data import FIELDS
from cloudflare_controller.records import ApiRecord, bodies, record_sets
from libdnsapi.api.meta import JsonObject
from libdnsapi.dns import generic
from libdnsapi.engine.adapter import RecordSet, UnwritableError
from tests.cloudflare_controller.builders import DIALECT, DOMAIN, item, without_sockets
from tests.dialects.rdata_values import VALUES, meant

HASH = "ab" * 32
SRV = {"priority": 10, "weight": 5, "port": 5060, "target": "sip.example.com"}
NAPTR = {"order": 100, "preference": 10, "flags": "u", "service": "E2U+sip", "regex": "", "replacement": "."}


def desired(type_: str, *values: str) -> RecordSet:
    return DIALECT.desired(item(type_, rdata={"values": values}), DOMAIN)


@pytest.mark.parametrize(
    ("type_", "value", "content"),
    [
        ("PTR", "Host.example.com.", {"content": "host.example.com"}),
        ("PTR", ".", {"content": "."}),
        ("SRV", "10  5 5060 SIP.example.com.", {"data": SRV}),
        ("SRV", "0 0 0 .", {"data": {"priority": 0, "weight": 0, "port": 0, "target": "."}}),
        (
            "DS",
            f"2371 ECDSAP256SHA256 2 {HASH[:8].upper()} {HASH[8:]}",
            {"data": {"key_tag": 2371, "algorithm": 13, "digest_type": 2, "digest": HASH}},
        ),
        ("HTTPS", "0 lb.example.net", {"data": {"priority": 0, "target": "lb.example.net.", "value": ""}}),
        ("SVCB", "1 . port=53 alpn=dot", {"data": {"priority": 1, "target": ".", "value": 'alpn="dot" port="53"'}}),
        ("HTTPS", '1 . key667="a  b"', {"data": {"priority": 1, "target": ".", "value": 'key667="a  b"'}}),
        (
            "TLSA",
            f"3 1 0 {HASH * 4}",
            {"data": {"usage": 3, "selector": 1, "matching_type": 0, "certificate": HASH * 4}},
        ),
        ("SSHFP", f"4 2 {HASH}", {"data": {"algorithm": 4, "type": 2, "fingerprint": HASH}}),
        ("NAPTR", '100 10 u E2U+sip "" sip.example.com', {"data": {**NAPTR, "replacement": "sip.example.com."}}),
        ("NAPTR", r'100 10 "u" "E2U+sip" "!(.*)!\"a b\" \\1!" .', {"data": {**NAPTR, "regex": r'!(.*)!"a b" \1!'}}),
    ],
)
def test_each_type_is_written_as_the_api_takes_it(type_: str, value: str, content: JsonObject) -> None:
    (body,) = bodies(desired(type_, value))
    common = {"name": "www.example.com", "type": type_, "ttl": 300, "proxied": False, "comment": "", "tags": []}
    assert body == common | content


@pytest.mark.parametrize(
    ("type_", "value", "data", "same"),
    [
        ("SRV", "10 5 5060 sip.example.com", {**SRV, "port": 5060.0, "target": "SIP.example.com."}, True),
        ("SRV", "10 5 5060 sip.example.com", {**SRV, "service": "_sip", "proto": "_tcp", "name": DOMAIN}, True),
        ("SRV", "10 5 5060 .", {**SRV, "target": False}, True),
        ("SRV", "5 10 5060 sip.example.com", SRV, False),
        ("SRV", "10 5 5060 sip.example.com", {**SRV, "port": 5060.5}, False),
        ("SRV", "10 1 5060 sip.example.com", {**SRV, "weight": True}, False),
        ("SRV", "10 0 5060 sip.example.com", {**SRV, "weight": None}, False),
        ("SRV", "10 5 5060 .", {**SRV, "target": ["x"]}, False),
        ("HTTPS", "0 lb.example.net", {"priority": 0, "target": "lb.example.net"}, True),
        ("HTTPS", "1 . alpn=h2 port=1", {"priority": 1, "target": ".", "value": ' port=1 alpn="h2"'}, True),
        ("HTTPS", "1 . alpn=h2,h3", {"priority": 1, "target": ".", "value": "alpn=h3,h2"}, False),
        ("HTTPS", "1 .", {"priority": 1, "target": ".", "value": "unknown=1"}, False),
        ("NAPTR", '100 10 "u" "E2U+sip" "" .', {**NAPTR, "regex": None}, True),
        ("NAPTR", '100 10 "u" "E2U+sip" "" .', {**NAPTR, "regex": "ü"}, False),
        ("NAPTR", r'100 10 "u" "E2U+sip" "\\123" .', {**NAPTR, "regex": r"\123"}, True),
        ("NAPTR", '100 10 "u" "E2U+sip" "{" .', {**NAPTR, "regex": r"\123"}, False),
    ],
)
def test_listed_fields_are_compared_by_what_they_mean(type_: str, value: str, data: JsonObject, same: bool) -> None:
    (listed,) = record_sets([ApiRecord("0" * 32, "www.example.com", type_, "", 300.0, data=data)])
    wanted = desired(type_, value)
    assert DIALECT.matches(wanted, listed) is same
    assert (DIALECT.digest(wanted) == DIALECT.digest(listed)) is same


@pytest.mark.parametrize(
    ("type_", "values", "says"),
    [
        ("SRV", ["10 5 sip.example.com."], "spec.rdata"),
        ("TLSA", [f"3 0 0 {digit * 3000}" for digit in "abc"], "8192"),
    ],
)
def test_what_cloudflare_cannot_hold_is_said_before_a_call(type_: str, values: list[str], says: str) -> None:
    with pytest.raises(UnwritableError, match=says):
        desired(type_, *values)


@pytest.mark.slow
@pytest.mark.parametrize("type_", ["PTR", *FIELDS])
@settings(max_examples=50, deadline=None)
@given(data=st.data())
def test_every_admitted_value_is_read_back_with_its_meaning(type_: str, data: st.DataObject) -> None:
    value = data.draw(VALUES[type_].filter(lambda text: generic.problem(type_, text) is None))
    asyncio.run(read_back(type_, value))


async def read_back(type_: str, value: str) -> None:
    cf, wanted = without_sockets(), desired(type_, value)
    if type_ == "DS":
        cf.stranger("ns.example.net", type_="NS")
    await cf.create(wanted)
    (stored,) = (record for record in cf.zone.records.values() if record["type"] == type_)
    served = f"{stored.get('priority', '')} {stored['content']}"
    assert meant(type_, served) == meant(type_, value)
    for cf.world.respells in (False, True):
        listed = (await cf.read())[wanted.key.name, type_]
        assert DIALECT.matches(wanted, listed), listed
        assert DIALECT.digest(wanted) == DIALECT.digest(listed)
