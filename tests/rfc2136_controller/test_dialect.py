"""How records are written and compared: value tables, and digests that must never change."""

import pytest

from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import InvalidPayloadError, RecordSet, UnwritableError
from rfc2136_controller.dialect import Rfc2136Dialect
from tests.rfc2136_controller.records import DOMAIN, item, record_set

DIALECT = Rfc2136Dialect()
LONG = "x" * 255 + "y"

WRITTEN: list[tuple[str, JsonObject, tuple[str, ...]]] = [
    ("A", {"addresses": ["192.0.2.2", "192.0.2.1"]}, ("192.0.2.1", "192.0.2.2")),
    ("AAAA", {"addresses": ["2001:db8::1"]}, ("2001:db8::1",)),
    ("TXT", {"values": ['say "hi"']}, ('"say \\"hi\\""',)),
    ("TXT", {"values": [LONG]}, (f'"{"x" * 255}" "y"',)),
    ("TXT", {"values": ["né"]}, ('"n\\195\\169"',)),
    ("CNAME", {"target": "lb.example.net"}, ("lb.example.net.",)),
    ("MX", {"records": [{"preference": 10, "exchange": "mx.example.net"}]}, ("10 mx.example.net.",)),
    ("MX", {"records": [{"preference": 0, "exchange": "."}]}, ("0 .",)),
    ("CAA", {"records": [{"flags": 0, "tag": "issue", "value": "ca.example"}]}, ('0 issue "ca.example"',)),
    ("NS", {"nameServers": ["ns1.example.net"]}, ("ns1.example.net.",)),
]

EQUAL: list[tuple[RecordSet, RecordSet]] = [
    (record_set("www", "A", "192.0.2.1", "192.0.2.2"), record_set("www", "A", "192.0.2.2", "192.0.2.1")),
    (record_set("www", "AAAA", "2001:db8::1"), record_set("www", "AAAA", "2001:DB8:0::1")),
    (record_set("www", "TXT", '"abcd"'), record_set("www", "TXT", '"ab" "cd"')),
    (record_set("www", "CNAME", "lb.example.net."), record_set("www", "CNAME", "LB.example.net.")),
    (record_set("www", "MX", "10 mx.example.net."), record_set("www", "MX", "10 MX.example.net.")),
    (record_set("www", "CAA", '0 issue "ca.example"'), record_set("www", "CAA", '0 ISSUE "ca.example"')),
]

DIFFERENT: list[tuple[RecordSet, RecordSet]] = [
    (record_set("www", "A", "192.0.2.1"), record_set("www", "A", "192.0.2.1", ttl=60)),
    (record_set("www", "A", "192.0.2.1"), record_set("www", "A", "192.0.2.1", "192.0.2.2")),
    (record_set("www", "A", "192.0.2.1"), record_set("web", "A", "192.0.2.1")),
    (record_set("www", "TXT", '"a"'), record_set("www", "TXT", '"A"')),
    (record_set("www", "CAA", '0 issue "ca.example"'), record_set("www", "CAA", '0 issue "CA.example"')),
]

DIGESTS = [
    (record_set("www", "A", "192.0.2.1", "192.0.2.2"), "486d77d27876f4c6"),
    (record_set("www", "AAAA", "2001:db8::1"), "5ebfd97fc40a6d85"),
    (record_set("www", "TXT", '"say \\"hi\\""', '"n\\195\\169"'), "2df8132af645fb95"),
    (record_set("www", "CNAME", "lb.example.net."), "7195cf5e0a2f588e"),
    (record_set("", "MX", "10 mx.example.net.", ttl=3600), "e37a50e34fcc26c7"),
    (record_set("", "CAA", '0 issue "ca.example"'), "5d4f40102f093f57"),
    (record_set("team", "NS", "ns1.example.net."), "878e402f426b3348"),
    (record_set("sip", "SRV", "1 1 5060 sip.example.net."), "6ccd928ca1ebd94d"),
    (record_set("sip", "RP", "a.example.net. ."), "db40c4ddcf85bed0"),
]


@pytest.mark.parametrize(("type_", "body", "values"), WRITTEN, ids=[f"{row[0]}-{n}" for n, row in enumerate(WRITTEN)])
def test_an_item_is_written_as_zone_files_write_it(type_: str, body: JsonObject, values: tuple[str, ...]) -> None:
    assert DIALECT.desired(item(type_, body), DOMAIN) == record_set("www", type_, *values)


def test_the_apex_and_a_wildcard_have_their_full_names() -> None:
    body: JsonObject = {"addresses": ["192.0.2.1"]}
    assert DIALECT.desired(item("A", body, name="@"), DOMAIN).key.name == DOMAIN
    assert DIALECT.desired(item("A", body, name="*"), DOMAIN).key.name == f"*.{DOMAIN}"


@pytest.mark.parametrize(("one", "other"), EQUAL, ids=[row[0].key.type for row in EQUAL])
def test_other_spellings_of_the_same_content_match_and_have_one_digest(one: RecordSet, other: RecordSet) -> None:
    assert DIALECT.matches(one, other)
    assert DIALECT.digest(one) == DIALECT.digest(other)


@pytest.mark.parametrize(("one", "other"), DIFFERENT)
def test_other_content_does_not_match(one: RecordSet, other: RecordSet) -> None:
    assert not DIALECT.matches(one, other)
    assert DIALECT.digest(one) != DIALECT.digest(other)


@pytest.mark.parametrize(("content", "digest"), DIGESTS, ids=[row[0].key.type for row in DIGESTS])
def test_digests_are_stored_so_that_they_never_change(content: RecordSet, digest: str) -> None:
    assert DIALECT.digest(content) == digest


def test_what_could_not_be_changed_in_one_message_is_refused_with_its_size() -> None:
    values = [f"{number:04}{'x' * 200}" for number in range(200)]
    with pytest.raises(UnwritableError, match="the limit is 30000"):
        DIALECT.desired(item("TXT", {"values": values}), DOMAIN)


def test_a_cname_excludes_all_other_types() -> None:
    assert DIALECT.excludes("CNAME", "TXT")
    assert DIALECT.excludes("A", "CNAME")
    assert not DIALECT.excludes("A", "NS")


def test_adoption_is_read_and_other_fields_are_refused() -> None:
    assert DIALECT.adoption({"enabled": True, "whenMissing": "Create"}).creates_missing
    with pytest.raises(InvalidPayloadError, match="recordIDs"):
        DIALECT.adoption({"enabled": True, "recordIDs": []})
    with pytest.raises(InvalidPayloadError, match="zoneID"):
        DIALECT.adopted_zone({"zoneID": "x"})
