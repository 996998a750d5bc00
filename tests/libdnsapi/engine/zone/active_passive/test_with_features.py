"""How a passive cluster, and a switch, meet the engine's other features."""

from dataclasses import replace
from unittest.mock import patch

import pytest

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.names import SHARED_TAG
from libdnsapi.engine.adapter import Service
from libdnsapi.testing.items import DOMAIN, a, item, leaving
from tests.libdnsapi.engine.budget.account import Account
from tests.libdnsapi.engine.budget.callers import NEW, publish, records
from tests.libdnsapi.engine.zone.active_passive.clusters import BLUE, EDITED, GREEN, MAIL, RECORD, Calls, Cluster, Site
from tests.libdnsapi.engine.zone.private import ALLOWED, ONE, TWO
from tests.route53_controller.members import alias_to


async def test_aliases_are_taken_over_even_if_their_target_is_new() -> None:
    site, balancer = Site(), alias_to("lb.example.net.", "ZELB")
    same = item("same", "A", options=balancer)
    await site.add("blue", same, item("www", "A", options=balancer))
    green = await site.add("green", same, item("www", "A", options=alias_to(f"new.{DOMAIN}.", site.zone_id)), a("new"))
    assert green.causes() == {"same": "PassiveEqual", "www": "PassiveDiffering", "new": "PassiveMissing"}
    await green.activate()
    assert set(green.causes().values()) == {"Programmed"}
    assert f"new.{DOMAIN}" in str(await site.read("www", "A"))


@pytest.mark.parametrize(("old", "ttl", "addresses"), [("ab", 300, [BLUE, GREEN, GREEN]), ("b", 60, [GREEN, GREEN])])
async def test_members_are_taken_over_by_identifier_and_others_stay(old: str, ttl: int, addresses: list[str]) -> None:
    site, weight = Site(), {"weight": 1}
    blue = await site.add("blue", *(a("www", BLUE, claim=name, setIdentifier=name, options=weight) for name in old))
    members = (a("www", GREEN, ttl=ttl, claim=name, setIdentifier=name, options=weight) for name in "bc")
    green = await site.add("green", *members)
    assert green.causes() == {"b": "PassiveDiffering", "c": "PassiveMissing"}
    await green.activate()
    await blue.delete_zone()
    await blue.work()
    assert (await site.values("www"), set(green.causes().values())) == (addresses, {"Programmed"})


async def test_held_deletions_end_when_the_cluster_becomes_passive() -> None:
    site, items = Site(), records(3)
    blue, green = await site.add("blue", *items), await site.add("green")
    blue.settings = replace(blue.settings, max_delete_count=1)
    blue.start()
    await blue.publish(*map(leaving, items))
    assert blue.held_deletions()
    await green.activate()
    await blue.work()
    assert (blue.held_deletions(), set(blue.causes().values())) == (None, {"Deleted"})
    assert len(site.route53.records(site.zone_id)) == 4


async def test_a_paused_zone_can_become_passive_but_not_active() -> None:
    site = Site()
    blue, green = await site.add_both()
    await blue.annotate(paused="true")
    await blue.publish(leaving(MAIL), a("www", EDITED, generation=2))
    await green.activate()
    await blue.activate()
    assert (blue.causes(), blue.calls.writes) == ({"mail": "Deleted", "www": "PassiveDiffering"}, 0)


async def test_of_two_owners_the_paused_one_becomes_passive() -> None:
    site = Site()
    blue, green = await site.add("blue", a("www"), group=""), Cluster("green", site)
    await green.edit_zone(adoption={"hostedZoneId": site.zone_id})
    await green.publish(a("api"))
    await green.annotate(paused="true")
    for cluster in (green, blue, green):
        await cluster.edit_zone(activePassive={"group": "prod"})
        await cluster.work()
    assert (blue.status.role, green.status.role, green.marked()) == ("Active", "Passive", set())


async def test_in_a_shared_zone_each_activation_needs_allow_adoption() -> None:
    site = Site(tags={SHARED_TAG: "true"})
    blue, green = await site.add_both()
    for cluster, address in ((green, GREEN), (blue, BLUE)):
        await cluster.activate()
        assert cluster.status.role == "Passive"
        await cluster.annotate(allow_adoption="true", confirm_adoptions=None)
        await cluster.activate()
        assert (cluster.marked(), await site.values("www")) == ({"mail", "www"}, [address])


async def test_a_passive_cluster_changes_no_network_and_no_tag() -> None:
    site = Site()
    blue, green = Cluster("blue", site), Cluster("green", site)
    for cluster, vpc in ((blue, ONE), (green, TWO)):
        parameters = {"zoneType": "Private", "vpcs": [{"id": vpc.id, "region": vpc.region}], "tags": {"vpc": vpc.id}}
        cluster.put_class(parameters, allowedZones=ALLOWED)
        await cluster.edit_zone(activePassive={"group": "prod"})
        await cluster.work()
    assert (green.zone_id, green.calls.writes) == (blue.zone_id, 0)
    await green.activate()
    await blue.compare()
    hosted = site.route53.zones[blue.zone_id]
    assert (hosted.vpcs, hosted.tags["vpc"]) == ([ONE, TWO], TWO.id)


@pytest.mark.slow
async def test_with_a_short_budget_all_roles_are_read_and_an_edit_goes_first() -> None:
    account, change = Account(20), {"spec": {"zone": {"activePassive": {"group": "prod"}}}}
    for key in account.keys:
        await account.edit(ZONE_UNITS, key, change)
    async with account.running():
        await publish(account, 1)
        with patch.object(account.reconciler, "reconcile", wraps=account.reconciler.reconcile) as reconcile:
            await account.after(15)
            assert len({call.zone for call in account.calls}) < 20
            await account.want(19, *records(1, 1))
            await account.after(2)
            assert account.serving(NEW) == 1
            await account.after(120)
            account.calls.clear()
            await account.after(70)
    assert len({call.zone for call in account.calls}) == 20
    assert 20 < reconcile.call_count < 20 * 15


async def test_a_provider_without_read_txt_can_switch(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Calls, "read_txt", Service.read_txt)
    site = Site()
    blue, green = await site.add_both()
    await green.activate()
    await blue.publish(MAIL, a("www", EDITED, generation=2))
    assert (blue.status.role, await site.active()) == ("Passive", "turn=2 name=green")
    assert (await site.values("www"), green.calls.calls["read_txt"]) == ([GREEN], 0)


def zone_message(cluster: Cluster) -> str:
    return next(found.message for found in cluster.unit.status.zone.conditions if found.type == "Programmed")


@pytest.mark.parametrize("field", [None, {"group": "live"}])
async def test_a_leftover_record_is_named_while_it_keeps_the_zone(field: dict | None) -> None:
    site = Site(zoneDeletionPolicy="Delete")
    _, green = await site.add_both()
    await green.activate()
    await green.edit_zone(activePassive=field)
    await green.work()
    await green.delete_zone()
    await green.work(120)
    assert f"Left over from spec.activePassive: TXT {RECORD}.{DOMAIN}. Such a record" in zone_message(green)
    assert (green.is_released, await site.active()) == (False, "turn=2 name=green")

    await site.remove(RECORD, "TXT")
    await green.work(1200)
    assert (green.is_released, site.route53.zones) == (True, {})


@pytest.mark.parametrize(("field", "is_named"), [(None, False), ({"group": "prod"}, False), ({"group": "live"}, True)])
async def test_the_message_follows_our_own_writes_of_the_record(field: dict | None, *, is_named: bool) -> None:
    site = Site(zoneDeletionPolicy="Delete")
    blue = await site.add("blue", MAIL)
    await site.put(a("stranger"))
    if not is_named:
        await blue.compare()
    await blue.edit_zone(activePassive=field)
    await blue.work()
    await blue.delete_zone()
    await blue.work(120)
    assert "remove them at the provider" in zone_message(blue)
    assert (RECORD in zone_message(blue), bool(await site.active())) == (is_named, is_named)
