"""Entries of DNSEndpoints: a bad one harms no other and keeps its record, and Events say which one it is."""

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.runtime.events import EVENTS
from tests.sources_controller.world import DNS_ENDPOINTS, Document, World

DKIM = "v=DKIM1; k=rsa; p=" + "A" * 400


def entry(name: str, type_: object, *targets: object, **more: object) -> Document:
    return {"dnsName": f"{name}.example.com".removeprefix("@."), "recordType": type_, "targets": [*targets], **more}


def endpoint(*entries: object) -> Document:
    return {"metadata": {"namespace": "apps", "name": "web"}, "spec": {"endpoints": [*entries]}}


async def started(world: World, *entries: object) -> None:
    world.install(DNS_ENDPOINTS)
    world.cluster_provider("main", "example-com", rdataTypes=["SRV"])
    world.put(DNS_ENDPOINTS, endpoint(*entries))
    await world.start()


def warnings(world: World) -> list[str]:
    """Return each warning as `kubectl describe` 1.35 prints it: a field path comes before the note."""
    events = (world.api.read(EVENTS, key) for key in world.api.keys(EVENTS))
    found = [(one["regarding"].get("fieldPath"), one["note"]) for one in events if one and one["type"] == "Warning"]
    return [f"{path}: {note}" if path else note for path, note in found]


ADDRESS, MAIL = entry("www", "A", "192.0.2.1"), entry("www", "MX", "10 mail.example.com")
MISTAKES = [
    (ADDRESS, ADDRESS | {"targets": "192.0.2.1"}),
    (ADDRESS, ADDRESS | {"targets": ["192.0.2.300"]}),
    (ADDRESS, ADDRESS | {"targets": ["2001:db8::1"]}),
    (ADDRESS, ADDRESS | {"targets": None}),
    (ADDRESS, ADDRESS | {"recordTTL": "5m"}),
    (ADDRESS, ADDRESS | {"recordType": "a"}),
    (ADDRESS, ADDRESS | {"dnsName": "www..example.com"}),
    (ADDRESS, ADDRESS | {"providerSpecific": [{"name": "alias", "value": True}]}),
    (MAIL, MAIL | {"dnsName": ["www.example.com"]}),
    (MAIL, MAIL | {"recordType": 15}),
    (MAIL, MAIL | {"targets": ["mail.example.com"]}),
    (MAIL, MAIL | {"targets": [{"preference": 10}]}),
    (MAIL, "www.example.com"),
    (MAIL, None),
]


@pytest.mark.slow
@pytest.mark.parametrize(("good", "bad"), MISTAKES)
async def test_a_bad_entry_keeps_its_record_blocks_no_other_and_is_named(
    world: World, good: Document, bad: object
) -> None:
    await started(world, entry("api", "A", "192.0.2.2"), entry("www", "TXT", "old"), good)
    before = world.records()
    edited = endpoint(entry("api", "A", "192.0.2.3"), entry("www", "TXT", "new"), bad, entry("new", "A", "192.0.2.4"))

    world.put(DNS_ENDPOINTS, edited)
    await world.settle(6)

    assert world.records() == before | {
        "apps/api A": ["192.0.2.3"],
        "apps/www TXT": ["new"],
        "apps/new A": ["192.0.2.4"],
    }
    paths = {(line.partition(": ")[0], line.count("spec.endpoints[")) for line in warnings(world)}
    assert paths == {("spec.endpoints[2]", 1)}


async def test_a_bad_entry_keeps_its_values_in_a_record_set_that_it_shares(world: World) -> None:
    await started(world, ADDRESS, entry("www", "A", "192.0.2.2"))

    world.put(DNS_ENDPOINTS, endpoint(entry("www", "A", "192.0.2.1", "192.0.2.3"), entry("www", "A", "192.0.2.2x")))
    await world.settle()
    assert world.records() == {"apps/www A": ["192.0.2.1", "192.0.2.2", "192.0.2.3"]}

    world.put(DNS_ENDPOINTS, endpoint(ADDRESS))
    await world.settle()
    assert world.records() == {"apps/www A": ["192.0.2.1"]}


async def test_a_bad_text_entry_causes_no_second_policy(world: World) -> None:
    await started(world, entry("@", "TXT", "v=spf1 -all"), entry("@", "TXT", "token"))

    world.put(DNS_ENDPOINTS, endpoint(entry("@", "TXT", "v=spf1 mx -all"), entry("@", "TXT", 12345)))
    await world.settle()

    assert world.records() == {"apps/@ TXT": ["v=spf1 -all", "token"]}


async def test_the_sources_write_each_entry_and_an_edit_touches_one_record_set(world: World) -> None:
    entries = [
        entry("@", "MX", "10 mail.example.com", "20 Backup.example.net."),
        entry("@", "TXT", '"v=spf1 mx -all"'),
        entry("@", "TXT", "verification=1"),
        entry("@", "CAA", '0 issue "letsencrypt.org"'),
        entry("s1._domainkey", "TXT", DKIM),
        entry("s2._domainkey", "TXT", f'"{DKIM[:255]}" "{DKIM[255:]}"'),
        entry("s3._domainkey", "CNAME", "s3._domainkey.example.net."),
        entry("_sip._tcp", "SRV", "10 5 5060 sip.example.com", recordTTL=60),
        entry("*.Apps", "", "192.0.2.1", "2001:DB8::1"),
    ]
    await started(world, *entries)

    assert warnings(world) == []
    assert world.records() == {
        "apps/@ MX": [
            {"preference": 10, "exchange": "mail.example.com"},
            {"preference": 20, "exchange": "backup.example.net"},
        ],
        "apps/@ TXT": ["v=spf1 mx -all", "verification=1"],
        "apps/@ CAA": [{"flags": 0, "tag": "issue", "value": "letsencrypt.org"}],
        "apps/s1._domainkey TXT": [DKIM],
        "apps/s2._domainkey TXT": [DKIM],
        "apps/s3._domainkey CNAME": ["s3._domainkey.example.net"],
        "apps/_sip._tcp SRV": ["10 5 5060 sip.example.com."],
        "apps/*.apps A": ["192.0.2.1"],
        "apps/*.apps AAAA": ["2001:db8::1"],
    }
    assert [one["spec"]["type"] for one in world.record_sets() if one["spec"]["ttl"] != 300] == ["SRV"]

    writes = world.recordset_writes()
    world.put(DNS_ENDPOINTS, endpoint(*entries[1:], entry("@", "MX", "10 mail.example.com")))
    await world.settle()
    assert world.recordset_writes() == writes + 1


async def test_no_event_calls_a_refused_name_published_and_the_refusal_names_its_entry(world: World) -> None:
    await started(world, ADDRESS, MAIL, {**ADDRESS, "dnsName": "www.example.org"}, entry("www", "HTTPS", "1 ."))
    (mail,) = (one for one in world.record_sets() if one["spec"]["type"] == "MX")
    refused = {"type": "Accepted", "status": "False", "reason": "NotAllowedByZone", "message": "MX is not allowed"}

    world.put(
        RECORD_SETS, mail | {"status": {"conditions": [refused | {"lastTransitionTime": "2026-01-01T00:00:00Z"}]}}
    )
    await world.settle()

    notes = dict(line.split(": ", 1) for line in warnings(world))
    assert "publishes" not in world.notes()
    assert notes.keys() == {f"spec.endpoints[{index}]" for index in (1, 2, 3)}
    assert "is not Accepted: MX is not allowed. Use another host" in notes["spec.endpoints[1]"]


async def test_a_pipeline_that_lists_crd_in_vain_is_ready_and_names_the_chart_value() -> None:
    world = World(source="ingress")
    world.zone("example.com")
    world.cluster_provider("main", "example-com", sources=["ingress", "crd"])
    await world.start()

    (ready,) = world.api.read(CLUSTER_DNS_PROVIDERS, ObjectKey("", "main"))["status"]["conditions"]
    await world.stop()
    assert (ready["status"], "sources.dnsEndpoints.enabled=true" in ready["message"]) == ("True", True)
