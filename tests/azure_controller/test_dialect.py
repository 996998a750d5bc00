"""How Azure's JSON and our record sets translate into each other, and what payloads mean."""

import pytest

from azure_controller.dialect import DIALECT
from azure_controller.records import ApiRecordSet, ListedSet, body, read
from e2e.emulators.azure.world import SUBSCRIPTION
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import InvalidPayloadError, UnwritableError, ZonePolicy
from libdnsapi.rules.ownership.markers import owners_in
from libdnsapi.testing.items import DOMAIN, a, cname, item, ns, rdata, txt
from tests.azure_controller.builders import PROFILE, PROVIDERS, alias, desired, scope_of, texts


def listed(type_: str, name: str = "www", **properties: object) -> ListedSet:
    return read(ApiRecordSet(name, f"Microsoft.Network/dnszones/{type_}", "etag", {"TTL": 300, **properties}), DOMAIN)


def with_body(type_: str, *records: JsonObject) -> JsonObject:
    return item("www", type_, content={"ttl": 300, type_.lower(): {"records": list(records)}})


@pytest.mark.parametrize(
    ("written", "name", "records"),
    [
        (a("www"), "ARecords", [{"ipv4Address": "192.0.2.1"}]),
        (cname("www"), "CNAMERecord", {"cname": "lb.example.net"}),
        (txt("www", 'say "a\\b"; c'), "TXTRecords", [{"value": ['say "a\\b"; c']}]),
        (txt("www", "x" * 300), "TXTRecords", [{"value": ["x" * 255, "x" * 45]}]),
        (txt("www", "é" * 128), "TXTRecords", [{"value": ["é" * 127, "é"]}]),
        (with_body("MX", {"preference": 0, "exchange": "."}), "MXRecords", [{"preference": 0, "exchange": "."}]),
        (
            with_body("CAA", {"flags": 0, "tag": "issue", "value": "ca.example; a=b"}),
            "caaRecords",
            [{"flags": 0, "tag": "issue", "value": "ca.example; a=b"}],
        ),
        (
            rdata("www", "SRV", "1 2 443 a.example.net."),
            "SRVRecords",
            [{"priority": 1, "weight": 2, "port": 443, "target": "a.example.net"}],
        ),
    ],
)
def test_values_are_written_as_json_and_read_back_alike(written: JsonObject, name: str, records: object) -> None:
    wanted = desired(written)
    found = listed(wanted.key.type, **{name: records})

    assert body(wanted, None, private=False) == {"properties": {"TTL": 300, name: records}}
    assert DIALECT.matches(wanted, found)
    assert DIALECT.digest(wanted) == DIALECT.digest(found)


def test_case_final_dots_and_metadata_have_no_meaning() -> None:
    found = listed("CNAME", "WWW", CNAMERecord={"cname": "LB.example.net."}, metadata={"a": "b"}, targetResource={})
    assert DIALECT.matches(desired(cname("www")), found)


def test_the_history_spells_an_alias_as_people_do() -> None:
    found = listed("A", targetResource={"id": PROFILE.replace("/resourceGroups/", "/resourcegroups/")})
    assert DIALECT.spec_fields(found) == {"options": {"alias": {"resourceID": PROFILE}}}


def test_an_alias_has_no_ttl_and_no_values_and_its_id_has_no_case() -> None:
    found = listed("A", targetResource={"id": PROFILE.upper()}, ARecords=[{"ipv4Address": "192.0.2.1"}])

    assert DIALECT.matches(desired(alias("www")), found)
    assert DIALECT.digest(desired(alias("www"))) == DIALECT.digest(found)
    assert not DIALECT.matches(desired(alias("www", f"{PROFILE}2")), found)
    assert DIALECT.shown(found) == "alias to trafficmanagerprofiles/shop"


@pytest.mark.parametrize(
    ("target", "names"),
    [
        (PROFILE, ()),
        (f"{PROVIDERS}/dnszones/Example.com/A/Shop", ("shop.example.com",)),
        (f"{PROVIDERS}/dnsZones/example.com/A/@", ("example.com",)),
    ],
)
def test_an_alias_waits_for_a_record_set_that_it_refers_to(target: str, names: tuple[str, ...]) -> None:
    assert DIALECT.targets(desired(alias("www", target))) == names


@pytest.mark.parametrize(
    ("type_", "properties", "why"),
    [
        (
            "A",
            {"aRecords": [{"ipv4Address": "192.0.2.1"}], "isAutoRegistered": True},
            "registered by a virtual machine",
        ),
        ("TLSA", {"TLSARecords": [{"usage": 3}]}, "type TLSA"),
    ],
)
def test_some_record_sets_are_never_ours(type_: str, properties: JsonObject, why: str) -> None:
    assert listed(type_, **properties).foreign == why


def test_a_marker_is_found_with_the_quotes_that_external_dns_writes_into_it() -> None:
    found = listed("TXT", TXTRecords=[{"value": ['"heritage=external-dns,external-dns/owner=prod"']}])
    assert owners_in(found.values) == {"prod"}


@pytest.mark.parametrize(
    ("written", "words"),
    [
        (alias("www", type_="TXT"), "is for types A, AAAA and CNAME"),
        ({**alias("www"), "ttl": 300}, "without ttl and values"),
        (a("www", options={"proxied": True}), "do not fit"),
        (item("www", "TXT", content={"ttl": 300, "txt": {"values": ["a" * 4000, "b" * 97]}}), "4097 characters"),
        (a("www", *(f"192.0.2.{number}" for number in range(21))), "21 values, and Azure allows 20"),
        (ns("*.sub"), "no NS records at a wildcard"),
        (rdata("www", "SSHFP", f"1 1 {'ab' * 20}"), "no records of type SSHFP"),
    ],
)
def test_what_azure_cannot_store_is_refused(written: JsonObject, words: str) -> None:
    with pytest.raises(UnwritableError, match=words):
        desired(written)


def test_a_record_set_may_reach_the_limits() -> None:
    addresses = a("www", *(f"192.0.2.{number}" for number in range(20)))
    assert [len(desired(each).values) for each in (addresses, texts(400))] == [20, 400]


def test_a_zone_has_one_id_however_it_is_named_and_that_hides_the_subscription() -> None:
    public, private = (scope_of(private=each).zone_id(DOMAIN) for each in (False, True))

    assert DIALECT.adopted_zone({"resourceID": f"{PROVIDERS}/dnsZones/{DOMAIN}".upper()}) == public
    assert DIALECT.adopted_zone({"resourceID": f"{PROVIDERS}/privateDnsZones/{DOMAIN}"}) == private != public
    assert DIALECT.adopted_zone({"zoneID": public}) == public == "example.com@a149b0e81afc"
    assert SUBSCRIPTION[:8] not in public


@pytest.mark.parametrize("payload", [{}, {"resourceID": PROFILE}, {"resourceID": f"{PROVIDERS}/dnsZones/{DOMAIN}/A/a"}])
def test_only_a_zone_can_be_adopted(payload: JsonObject) -> None:
    with pytest.raises(InvalidPayloadError):
        DIALECT.adopted_zone(payload)


def test_a_private_class_neither_creates_nor_deletes() -> None:
    assert DIALECT.policy({"zoneType": "Private", "zoneDeletionPolicy": "Delete"}) == ZonePolicy(private=True)
