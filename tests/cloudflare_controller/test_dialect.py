"""Ledger items written for Cloudflare and recognised again however it spells them."""

from dataclasses import replace

import pytest

from cloudflare_controller.records import ApiRecord, Meta, bodies, record_sets
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import Adoption, InvalidPayloadError, RecordSet, UnwritableError, ZonePolicy
from tests.cloudflare_controller.builders import DIALECT, DOMAIN, a, item

ID = "0123456789abcdef0123456789abcdef"
AUTO = {"ttl": "Auto"}
CAA = {"records": [{"flags": 0, "tag": "issue", "value": "letsencrypt.org"}]}
UMLAUT = {"flags": 0, "tag": "iodef", "value": "mailto:jürg@example.com"}
MX = {"records": [{"preference": 10, "exchange": "mail.example.com"}, {"preference": 20, "exchange": "m2.example.net"}]}


def listed(type_: str, *contents: str, name: str = "www.example.com", ttl: int = 300, **fields: object) -> RecordSet:
    (found,) = record_sets(ApiRecord(f"{n:032x}", name, type_, each, ttl, **fields) for n, each in enumerate(contents))
    return found


def agree(wanted: RecordSetItem, seen: RecordSet) -> bool:
    desired = DIALECT.desired(wanted, DOMAIN)
    same = DIALECT.matches(desired, seen)
    assert same == (DIALECT.digest(desired) == DIALECT.digest(seen))
    return same


@pytest.mark.parametrize(
    ("wanted", "content"),
    [
        (item("A", a={"addresses": ["192.0.2.1"]}), {"content": "192.0.2.1"}),
        (item("AAAA", aaaa={"addresses": ["2001:db8::1"]}), {"content": "2001:db8::1"}),
        (item("TXT", txt={"values": ['say "hi"']}), {"content": '"say \\"hi\\""'}),
        (item("TXT", txt={"values": ["x" * 256]}), {"content": '"' + "x" * 255 + '" "x"'}),
        (item("CNAME", cname={"target": "x.example.net"}), {"content": "x.example.net"}),
        (item("MX", mx={"records": MX["records"][:1]}), {"content": "mail.example.com", "priority": 10}),
        (item("MX", mx={"records": [{"preference": 0, "exchange": "."}]}), {"content": ".", "priority": 0}),
        (item("CAA", caa=CAA), {"data": {"flags": 0, "tag": "issue", "value": "letsencrypt.org"}}),
        (item("NS", ns={"nameServers": ["ns1.example.net"]}), {"content": "ns1.example.net"}),
    ],
)
def test_each_type_is_written_as_the_api_takes_it(wanted: RecordSetItem, content: dict[str, object]) -> None:
    (body,) = bodies(DIALECT.desired(wanted, DOMAIN))
    common = {"name": "www.example.com", "type": wanted.type, "ttl": 300, "proxied": False, "comment": "", "tags": []}
    assert body == common | content


@pytest.mark.parametrize(
    ("wanted", "seen", "same"),
    [
        (item("A", a={"addresses": ["192.0.2.1", "192.0.2.2"]}), listed("A", "192.0.2.2", "192.0.2.1"), True),
        (item("A", a={"addresses": ["192.0.2.1"]}), listed("A", "192.0.2.1", "192.0.2.2"), False),
        (item("A", a={"addresses": ["192.0.2.1"]}), listed("A", "192.0.2.1", ttl=600), False),
        (item("A", a={"addresses": ["192.0.2.1"]}), listed("A", "192.0.2.1", comment="theirs"), False),
        (item("A", a={"addresses": ["192.0.2.1"]}), listed("A", "192.0.2.1", comment="", tags=()), True),
        (item("AAAA", aaaa={"addresses": ["2001:0DB8::0010"]}), listed("AAAA", "2001:db8::10"), True),
        (item("TXT", txt={"values": ["v=spf1 -all"]}), listed("TXT", '"v=spf1 -all"'), True),
        (item("TXT", txt={"values": ["v=spf1 -all"]}), listed("TXT", "v=spf1 -all"), True),
        (item("TXT", txt={"values": ["ab"]}), listed("TXT", '"a" "b"'), True),
        (item("TXT", txt={"values": ["ab"]}), listed("TXT", '"ab'), False),
        (item("CNAME", cname={"target": "x.example.net"}), listed("CNAME", "X.example.net."), True),
        (item("CAA", caa=CAA), listed("CAA", '0 issue "letsencrypt.org"'), True),
        (item("CAA", caa=CAA), listed("CAA", "", data=CAA["records"][0]), True),
        (item("CAA", caa=CAA), listed("CAA", "0 issue"), False),
        (item("NS", ns={"nameServers": ["ns1.example.net"]}), listed("NS", "NS1.example.net"), True),
    ],
)
def test_records_are_compared_by_what_they_mean(wanted: RecordSetItem, seen: RecordSet, same: bool) -> None:
    assert agree(wanted, seen) is same


def test_an_mx_record_has_its_priority_in_a_field_of_its_own() -> None:
    seen = record_sets(
        [
            ApiRecord("2" * 32, "www.example.com", "MX", "m2.example.net", 300, 20),
            ApiRecord("1" * 32, "www.example.com", "MX", "Mail.example.com", 300, 10),
        ]
    )
    assert agree(item("MX", mx=MX), seen[0])


def test_records_of_one_name_with_different_ttls_or_options_match_nothing_of_ours() -> None:
    (mixed,) = record_sets(
        [
            ApiRecord("1" * 32, "www.example.com", "A", "192.0.2.1", 300),
            ApiRecord("2" * 32, "www.example.com", "A", "192.0.2.2", 600),
        ]
    )
    assert not agree(item("A", a={"addresses": ["192.0.2.1", "192.0.2.2"]}), mixed)
    assert DIALECT.shown(mixed) == "192.0.2.1, 192.0.2.2 (with different TTLs or options)"


def test_a_record_of_another_cloudflare_product_is_foreign() -> None:
    seen = listed("A", "192.0.2.1", meta=Meta(read_only=True))
    assert "another Cloudflare product" in seen.foreign
    assert not agree(item("A", a={"addresses": ["192.0.2.1"]}), seen)


def test_options_are_a_part_of_the_content() -> None:
    options = {"ttl": "Auto", "proxied": True, "comment": "app endpoint", "tags": ["app:frontend", "a:b"]}
    wanted = item("A", ttl=None, a={"addresses": ["192.0.2.10"]}, options=options)
    seen = listed("A", "192.0.2.10", ttl=1, proxied=True, comment="app endpoint", tags=("a:b", "app:frontend"))
    assert agree(wanted, seen)
    assert bodies(DIALECT.desired(wanted, DOMAIN))[0] | {"tags": []} == {
        "name": "www.example.com",
        "type": "A",
        "ttl": 1,
        "proxied": True,
        "comment": "app endpoint",
        "tags": [],
        "content": "192.0.2.10",
    }
    assert DIALECT.shown(seen) == "192.0.2.10 (proxied, comment 'app endpoint', tags a:b, app:frontend)"
    assert not agree(wanted, replace(seen, ttl=300))


@pytest.mark.parametrize(
    ("written", "seen", "same"),
    [
        (["flag"], ("flag",), True),
        (["flag", "flag2:x"], ("flag2:x", "flag:"), True),
        (["flag:"], ("flag",), True),
        (["a:b", "a:b", "flag", "flag:"], ("a:b", "flag"), True),
        (["flag"], ("flag:x",), False),
        (["a:b:"], ("a:b",), False),
        (["team:DNS"], ("team:dns",), False),
    ],
)
def test_tags_are_compared_by_what_they_mean(written: list[str], seen: tuple[str, ...], same: bool) -> None:
    wanted = item("A", a={"addresses": ["192.0.2.1"]}, options={"tags": written})
    assert agree(wanted, listed("A", "192.0.2.1", tags=seen)) is same


def test_the_case_of_a_tags_name_does_not_matter() -> None:
    assert DIALECT.matches(a("192.0.2.1", tags=["Team:DNS", "b"]), listed("A", "192.0.2.1", tags=("b", "team:DNS")))


@pytest.mark.parametrize(
    ("wanted", "says"),
    [
        (item("A", ttl=30, a={"addresses": ["192.0.2.1"]}), "60 to 86400"),
        (item("A", ttl=1, a={"addresses": ["192.0.2.1"]}), "options.ttl Auto"),
        (item("A", ttl=None, a={"addresses": ["192.0.2.1"]}), "60 to 86400"),
        (item("A", a={"addresses": ["192.0.2.1"]}, options=AUTO), "exclude each other"),
        (item("A", a={"addresses": ["192.0.2.1"]}, options={"proxied": True}), "options.proxied"),
        (item("TXT", ttl=None, txt={"values": ["x"]}, options={"proxied": True, **AUTO}), "options.proxied"),
        (item("A", a={"addresses": ["192.0.2.1"]}, options={"weight": 3}), "weight"),
        (item("A", a={"addresses": ["192.0.2.1"]}, options={"comment": "x" * 101}), "comment"),
        (item("A", a={"addresses": ["192.0.2.1"]}, options={"tags": [":noname"]}), "tags"),
        (item("TXT", txt={"values": [f"{n}{'x' * 3999}" for n in range(3)]}), "8192"),
        (item("A"), "spec.a"),
    ],
)
def test_what_cloudflare_cannot_hold_is_said_before_a_call(wanted: RecordSetItem, says: str) -> None:
    with pytest.raises(UnwritableError, match=says):
        DIALECT.desired(wanted, DOMAIN)


@pytest.mark.parametrize(
    ("one", "other", "excludes"),
    [
        ("CNAME", "A", True),
        ("AAAA", "CNAME", True),
        ("CNAME", "TXT", False),
        ("CNAME", "MX", False),
        ("CNAME", "CAA", False),
        ("NS", "TXT", True),
        ("NS", "CNAME", True),
        ("NS", "DS", False),
        ("A", "AAAA", False),
    ],
)
def test_a_cname_stands_beside_txt_mx_and_caa_and_ns_beside_ds(one: str, other: str, excludes: bool) -> None:
    assert DIALECT.excludes(one, other) is excludes
    assert DIALECT.excludes(other, one) is excludes


def test_payloads_of_classes_and_zones_are_read() -> None:
    assert DIALECT.policy({}) == ZonePolicy(creates=True, deletes=False)
    assert DIALECT.policy({"zoneCreationPolicy": "Deny", "zoneDeletionPolicy": "Delete"}) == ZonePolicy(deletes=True)
    assert DIALECT.adopted_zone({"zoneID": ID}) == ID


@pytest.mark.parametrize(
    ("payload", "means"),
    [
        ({"enabled": True}, Adoption(enabled=True)),
        ({"enabled": False}, Adoption()),
        ({"enabled": True, "whenMissing": "Create"}, Adoption(enabled=True, creates_missing=True)),
        ({"recordIDs": [ID]}, Adoption(enabled=True, handles=(ID,))),
        ({"enabled": True, "recordIDs": [ID]}, Adoption(enabled=True, handles=(ID,))),
        ({"enabled": False, "recordIDs": [ID]}, Adoption(handles=(ID,))),
    ],
)
def test_a_record_set_adopts_by_name_or_by_ids(payload: JsonObject, means: Adoption) -> None:
    assert DIALECT.adoption(payload) == means


@pytest.mark.parametrize(
    "payload", [{}, {"whenMissing": "Create"}, {"enabled": True, "recordIDs": []}, {"enabled": True, "zoneID": ID}]
)
def test_an_adoption_that_does_not_say_what_to_adopt_is_refused(payload: JsonObject) -> None:
    with pytest.raises(InvalidPayloadError):
        DIALECT.adoption(payload)


@pytest.mark.parametrize("payload", [{}, {"zoneID": "Z1"}, {"zoneID": ID.upper()}, {"zoneID": ID, "more": 1}])
def test_a_zone_id_is_32_lower_case_hex_digits(payload: dict[str, object]) -> None:
    with pytest.raises(InvalidPayloadError):
        DIALECT.adopted_zone(payload)  # type: ignore[arg-type]


def test_record_ids_are_shown_so_that_they_can_be_adopted() -> None:
    assert DIALECT.record_set_data(listed("A", "192.0.2.1")) == {"records": [{"id": "0" * 32}]}


@pytest.mark.parametrize(
    ("record_set", "digest"),
    [
        (a("192.0.2.1", "192.0.2.2"), "dd9bd03206769221"),
        (a("192.0.2.10", name="@"), "3990df26a00d0ee8"),
        (DIALECT.desired(item("AAAA", aaaa={"addresses": ["2001:db8::1"]}), DOMAIN), "91348465b9632f06"),
        (DIALECT.desired(item("TXT", txt={"values": ['say "hi"', "x" * 300]}), DOMAIN), "26d689fb06d9e901"),
        (DIALECT.desired(item("CNAME", cname={"target": "x.example.net"}), DOMAIN), "9a5a41aa676dce77"),
        (DIALECT.desired(item("MX", mx=MX), DOMAIN), "3fc8e7339ab0b0a3"),
        (DIALECT.desired(item("CAA", caa=CAA), DOMAIN), "a263b85a97e0a7f1"),
        (DIALECT.desired(item("NS", ns={"nameServers": ["ns1.example.net"]}), DOMAIN), "6e65183136665b19"),
        (
            DIALECT.desired(
                item(
                    "A",
                    ttl=None,
                    a={"addresses": ["192.0.2.10"]},
                    options={"ttl": "Auto", "proxied": True, "comment": "app endpoint", "tags": ["app:frontend"]},
                ),
                DOMAIN,
            ),
            "9e6a6c30546935b1",
        ),
        (DIALECT.desired(item("CAA", caa={"records": [UMLAUT]}), DOMAIN), "02441c020aa3a7b7"),
        (a("192.0.2.1", tags=["Team:DNS"]), "679d0ecca9e79ff8"),
        (a("192.0.2.1", tags=["flag:"]), "f531c4d2ad91a069"),
        (a("192.0.2.1", tags=["a:b", "a-b:c", "flag:", "flag2:x"]), "9340329dc9208103"),
        (a("192.0.2.1", comment="two\nlines"), "7384291ca46ad4ef"),
        (listed("SRV", "1 2 3 x.example.net"), "95e627311328fc8c"),
    ],
)
def test_stored_digests_never_change(record_set: RecordSet, digest: str) -> None:
    """Clusters hold these as proof of what is theirs: a changed one makes their own records strangers to them."""
    assert DIALECT.digest(record_set) == digest
