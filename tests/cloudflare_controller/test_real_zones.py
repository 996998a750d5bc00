"""The engine with Cloudflare's adapter, in zones as people really have them."""

from datetime import timedelta

import pytest

from e2e.emulators.cloudflare.errors import CloudflareError
from e2e.emulators.cloudflare.records import Record
from e2e.emulators.cloudflare.world import PLANS
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject
from libdnsapi.testing.conformance import ProviderSetup, TestedZone
from libdnsapi.testing.items import UNIT, a, cname, item, leaving, txt
from tests.cloudflare_controller.accounts import adopted, delegation
from tests.cloudflare_controller.builders import DIALECT, without_sockets

OTHER_PROVIDER: Record = {"name": "@", "type": "NS", "content": "ns1.example.net"}
WORKER: Record = {"name": "app", "type": "AAAA", "content": "100::", "proxied": True, "meta": {"read_only": True}}
DS: Record = {"type": "DS", "data": {"key_tag": 2371, "algorithm": 13, "digest_type": 2, "digest": "AB" * 32}}


async def test_a_caa_value_with_an_umlaut_is_published_and_goes_with_its_record_set() -> None:
    here = await adopted()
    value = {"flags": 0, "tag": "iodef", "value": "mailto:jürg@example.com"}
    caa = item("@", "CAA", content={"ttl": 300, "caa": {"records": [value]}})
    await here.publish(caa)
    here.world.check_programmed(caa)
    assert [record["data"] for record in here.cf.zone.records.values()] == [value]
    await here.publish(leaving(caa))
    assert here.contents() == []


@pytest.mark.parametrize("address", [a("@"), cname("@")])
async def test_name_servers_of_a_second_provider_at_the_apex_block_nothing_and_stay(address: JsonObject) -> None:
    here = await adopted(OTHER_PROVIDER)
    await here.publish(address, txt("@", claim="spf"))
    here.world.check_programmed(address, txt("@", claim="spf"))
    await here.publish(leaving(address), leaving(txt("@", claim="spf")))
    assert here.contents() == [("NS", "ns1.example.net")]


async def test_a_delegation_below_the_apex_still_excludes_other_types() -> None:
    here = await adopted({**OTHER_PROVIDER, "name": "child"})
    await here.publish(a("child"))
    assert here.world.programmed("child") == "False ProviderConflict"
    assert here.cf.world.calls["change_records"] == 0


async def test_a_signed_delegation_can_be_changed_and_repaired() -> None:
    here = await adopted()
    await here.publish(delegation("child", "ns1.example.net"))
    ds = here.cf.world.put(here.cf.zone, name="child", **DS)
    moved = delegation("child", "ns2.example.net", generation=2)
    await here.world.pass_time(timedelta(minutes=15))
    await here.publish(moved)
    here.world.check_programmed(moved)
    here.cf.zone.records = {ds["id"]: ds}
    await here.world.pass_time(timedelta(minutes=15))
    assert here.contents() == [("DS", ds["content"]), ("NS", "ns2.example.net")]


async def test_a_domain_without_mail_has_a_null_mx() -> None:
    here = await adopted()
    no_mail = item("@", "MX", content={"ttl": 300, "mx": {"records": [{"preference": 0, "exchange": "."}]}})
    await here.publish(no_mail)
    here.world.check_programmed(no_mail)
    assert [(record["priority"], record["content"]) for record in here.cf.zone.records.values()] == [(0, ".")]


async def test_a_zone_that_is_listed_in_unicode_is_adopted_by_its_name_in_punycode() -> None:
    here = await adopted(OTHER_PROVIDER, domain="xn--bcher-kva.example.com")
    assert here.cf.zone.body()["name"] == "bücher.example.com"
    await here.publish(a("@"), a("www"))
    here.world.check_programmed(a("@"), a("www"))
    assert {record["name"] for record in here.cf.zone.records.values()} == {
        "xn--bcher-kva.example.com",
        "www.xn--bcher-kva.example.com",
    }


@pytest.mark.parametrize(("namespace", "told"), [(UNIT.namespace, "Worker"), ("app", "use another name")])
async def test_a_name_of_a_worker_is_a_conflict_until_the_worker_is_removed(namespace: str, told: str) -> None:
    here = await adopted(WORKER)
    app = a("app", ttl=None, options={"ttl": "Auto", "proxied": True}) | {"recordSetNamespace": namespace}
    await here.publish(app, a("www"))
    assert here.world.all_programmed() == {"app": "False ProviderConflict", "www": "True Programmed"}
    assert told in here.world.message("app", namespace)
    here.cf.zone.records = {key: one for key, one in here.cf.zone.records.items() if one["type"] == "A"}
    await here.world.pass_time(timedelta(minutes=15))
    here.world.check_programmed(app, a("www"))


async def test_an_unknown_refusal_is_tried_again_slowly() -> None:
    here = await adopted()
    here.cf.world.faults.extend([("change_records", CloudflareError(400, 4711, "Not today."))] * 100)
    await here.publish(a("www"))
    for _ in range(60):
        await here.world.pass_time(timedelta(minutes=1))
    assert "Not today (error 4711)" in here.world.message("www")
    assert 2 < here.cf.world.calls["change_records"] < 20
    here.cf.world.faults.clear()
    await here.world.pass_time(timedelta(minutes=15))
    here.world.check_programmed(a("www"))


async def test_tags_are_published_once_the_plan_has_them() -> None:
    here = await adopted()
    here.cf.zone.plan = PLANS["free"]
    tagged = a("www", options={"tags": ["team:dns"]})
    await here.publish(tagged)
    assert here.world.programmed("www") == "False ProviderInvalidRequest"
    here.cf.zone.plan = PLANS["pro"]
    await here.world.pass_time(timedelta(minutes=15))
    here.world.check_programmed(tagged)


async def test_content_that_cloudflare_calls_invalid_is_sent_only_once() -> None:
    here = await adopted()
    here.cf.world.faults.append(("change_records", CloudflareError(400, 9007, "Content for CNAME record is invalid.")))
    await here.publish(cname("www"))
    await here.world.pass_time(timedelta(hours=1))
    assert here.world.programmed("www") == "False ProviderInvalidRequest"
    assert here.cf.world.calls["change_records"] == 1


@pytest.mark.slow
@pytest.mark.parametrize(("code", "says"), [(1105, "three hours"), (1118, "pending"), (4711, "Not today")])
async def test_a_refused_zone_is_tried_again_slowly(code: int, says: str) -> None:
    cf = without_sockets()
    if code == 1118:
        cf.world.pending_zones = 0
    else:
        cf.world.faults.extend([("create_zone", CloudflareError(400, code, "Not today."))] * 100)
    world = await TestedZone.begin(ProviderSetup(DIALECT, cf.service, "example.net"))
    for _ in range(60):
        await world.pass_time(timedelta(minutes=1))
    assert says in world.zone_message()
    assert 2 < cf.world.calls["create_zone"] < 20
    cf.world.pending_zones = 1
    cf.world.faults.clear()
    await world.pass_time(timedelta(minutes=15))
    assert world.zone_condition() == "True Programmed"


async def test_a_record_with_a_tag_without_value_is_adopted() -> None:
    here = await adopted({"name": "www", "type": "A", "content": "192.0.2.1", "tags": ["legacy", "team:dns"]})
    await here.world.annotate(allow_adoption="true")
    www = a("www", options={"tags": ["team:dns", "legacy"]}, adoption={"recordIDs": list(here.cf.zone.records)})
    await here.publish(www)
    here.world.check_programmed(www)
    assert here.cf.world.calls["change_records"] == 0


async def test_adoption_by_name_owns_only_the_records_that_it_found() -> None:
    here = await adopted(*({"name": "www", "type": "A", "content": f"192.0.2.{last}"} for last in (1, 2)))
    await here.world.annotate(allow_adoption="true")
    www = a("www", "192.0.2.2", "192.0.2.1", adoption={"enabled": True})
    await here.publish(www)
    here.world.check_programmed(www)
    assert here.cf.world.calls["change_records"] == 0
    here.cf.stranger("198.51.100.9")
    await here.world.pass_time(timedelta(minutes=15))
    await here.publish(leaving(www))
    assert here.contents() == [("A", "198.51.100.9")]


@pytest.mark.parametrize("theirs", [{"proxied": True}, {"comment": "theirs"}, {"meta": {"read_only": True}}])
async def test_adoption_by_name_never_changes_a_record_that_differs(theirs: Record) -> None:
    here = await adopted({"name": "www", "type": "A", "content": "192.0.2.1", "ttl": 1, **theirs})
    await here.publish(a("www", ttl=None, options={"ttl": "Auto"}, adoption={"enabled": True}))
    assert here.world.programmed("www").startswith("False")
    assert here.cf.world.calls["change_records"] == 0


@pytest.mark.parametrize("tags", [["flag"], ["flag:"], ["a:b", "a:b"], ["Team:x", "team:x"]])
async def test_tags_that_cloudflare_lists_in_another_form_are_still_ours(tags: list[str]) -> None:
    here = await adopted()
    www = a("www", options={"tags": tags})
    await here.publish(www)
    here.world.check_programmed(www)
    await here.publish(leaving(www))
    assert here.contents() == []


async def test_a_partial_zone_is_neither_adopted_nor_changed() -> None:
    cf = without_sockets()
    cf.zone.type = "partial"
    world = await TestedZone.begin(ProviderSetup(DIALECT, cf.service, adoption={"zoneID": cf.zone.id}))
    await world.set_items(a("www"))
    await world.run()
    assert world.zone_condition() == "False ExternalResourceMismatch"
    assert "partial" in world.zone_message()
    assert cf.zone.records == {}


@pytest.mark.parametrize(("server", "is_on"), [("ns1.example.net", True), ("ns1.example.org", False)])
async def test_multi_provider_dns_is_kept_on_unless_it_would_publish_unknown_servers(server: str, is_on: bool) -> None:
    here = await adopted(OTHER_PROVIDER)
    await here.world.edit(ZONE_UNITS, UNIT, {"spec": {"zone": {"additionalNameServers": [server]}}})
    for _ in range(2):
        here.cf.zone.multi_provider = False
        await here.world.pass_time(timedelta(minutes=15))
        report = here.world.unit.status.zone.apex_servers
        assert (here.cf.zone.multi_provider, report.added == (server,), report.problem is None) == (is_on,) * 3
        assert here.contents() == [("NS", "ns1.example.net")]
