"""Which cluster is active, what a passive one does, and how they switch."""

from itertools import pairwise

import pytest

from libdnsapi.testing.items import DOMAIN, a, leaving, txt
from tests.libdnsapi.engine.zone.active_passive.clusters import BLUE, EDITED, GREEN, MAIL, PROVIDERS, RECORD, Site

PUBLISHED = {"mail": "Programmed", "www": "Programmed"}
COMPARED = {"mail": "PassiveEqual", "www": "PassiveDiffering"}


@pytest.mark.parametrize("provider", PROVIDERS)
async def test_clusters_switch_back_and_forth_and_the_old_one_is_retired(provider: str) -> None:
    site = Site(provider, zoneDeletionPolicy="Delete")
    blue, green = await site.add_both()
    assert (await site.active(), green.zone_id, green.calls.writes) == ("turn=1 name=blue", blue.zone_id, 0)
    for new, old, address in ((green, blue, GREEN), (blue, green, BLUE), (green, blue, GREEN)):
        await new.activate()
        old.calls.log.clear()
        await old.work(70)
        assert (new.status.role, new.causes(), new.marked()) == ("Active", PUBLISHED, {"mail", "www"})
        assert (old.status.role, old.causes(), old.marked()) == ("Passive", COMPARED, set())
        assert (await site.values("www"), old.calls.writes) == ([address], 0)
    await blue.delete_zone()
    await blue.work()
    assert (blue.is_released, blue.calls.writes, await site.active()) == (True, 0, "turn=4 name=green")


async def test_a_passive_cluster_counts_what_differs_and_adopts_nothing() -> None:
    _, green = await Site().add_both()
    await green.publish(MAIL | {"adoption": {"enabled": True}, "observedGeneration": 2}, a("www", GREEN), a("new"))
    status = green.status
    assert (status.active, status.equal, status.differing, status.missing) == ("blue", 1, 1, 1)
    assert (green.marked(), green.calls.writes, green.zone_condition()) == (set(), 0, "True Programmed")
    await green.publish(leaving(MAIL), leaving(a("www", GREEN)))
    assert (green.status.equal, green.status.differing, green.status.missing, green.calls.writes) == (0, 0, 0, 0)


async def test_in_a_zone_of_somebody_else_nobody_is_active_until_an_activation() -> None:
    site = Site()
    site.route53.add_zone(DOMAIN)
    blue = await site.add("blue", a("www"))
    assert (blue.status.role, blue.status.active, blue.calls.writes) == ("Passive", None, 0)
    assert blue.zone_condition() == "False ProviderConflict"
    assert blue.zone_message().startswith("No cluster is known to publish this Zone: the TXT record")
    await blue.activate()
    assert (await site.active(), await site.values("www")) == ("turn=2 name=blue", [BLUE])


async def test_the_owner_of_the_records_becomes_active_although_it_gets_the_field_last() -> None:
    site = Site()
    zone = site.route53.add_zone(DOMAIN)
    blue = await site.add("blue", MAIL, a("www"), group="")
    await blue.edit_zone(adoption={"hostedZoneId": zone.id})
    await blue.work(700)
    assert "read_txt" not in blue.calls.log
    assert "role" not in blue.state()
    green = await site.add("green", MAIL)
    await blue.edit_zone(activePassive={"group": "prod"})
    await blue.work()
    await green.work()
    assert (blue.status.role, blue.causes(), green.status.active) == ("Active", PUBLISHED, "blue")


async def test_each_write_follows_a_read_of_the_record() -> None:
    blue = await Site(zoneDeletionPolicy="Delete", tags={"team": "dns"}).add("blue", a("www"))
    await blue.delete_zone()
    await blue.work()
    writes = {"submit", "change_tags", "delete_zone"}
    pairs = {pair for pair in pairwise(call for call in blue.calls.log if call != "tags") if pair[1] in writes}
    assert pairs == {("read_txt", write) for write in writes}


@pytest.mark.parametrize("provider", PROVIDERS)
async def test_idle_clusters_read_the_record_once_a_minute_and_write_nothing(provider: str) -> None:
    for cluster in await Site(provider).add_both():
        await cluster.work(70)
        cluster.calls.log.clear()
        version = cluster.unit.metadata.resource_version
        await cluster.work(180)
        assert [call for call in cluster.calls.log if call != "version"] == ["read_txt"] * 3
        assert cluster.unit.metadata.resource_version == version


async def test_a_row_that_changed_since_the_list_stays_in_conflict() -> None:
    site = Site()
    _, green = await site.add_both()
    await green.confirm()
    await site.put(a("www", EDITED))
    await green.work()
    assert (green.marked(), green.programmed("www")) == ({"mail"}, "False ProviderConflict")
    assert await site.values("www") == [EDITED]


@pytest.mark.parametrize("provider", PROVIDERS)
async def test_a_late_call_of_the_old_cluster_is_repaired_after_a_minute(provider: str) -> None:
    site = Site(provider)
    _, green = await site.add_both()
    await green.activate()
    await site.remove("www", "A")
    await green.work(30)
    assert await site.values("www") == [GREEN]


async def test_a_value_that_a_record_set_wrote_names_no_active_cluster() -> None:
    site, claim = Site(), txt(RECORD, "v=1 ledger=0123456789abcdef turn=9", claim="claim")
    blue = await site.add("blue", a("www"), claim, group="")
    await blue.edit_zone(activePassive={"group": "prod"})
    await blue.work()
    blue.start()
    await blue.work()
    assert (blue.status.role, blue.marked()) == ("Unknown", {"www"})
    await blue.activate()
    assert blue.programmed("claim") != "True Programmed"
    await blue.publish(a("www"), leaving(claim))
    assert (await site.active(), blue.causes()) == ("turn=2 name=blue", {"www": "Programmed", "claim": "Deleted"})


async def test_own_names_are_published_in_both_roles_and_follow_an_edit_of_the_pattern() -> None:
    site = Site()
    blue = await site.add("blue", a("api.blue"), ownNames=r".+\.(blue|green)")
    green = await site.add("green", a("api.green"), a("api.green.eu"), ownNames=r".+\.(blue|green)")
    assert green.causes() == {"api.green": "Programmed", "api.green.eu": "PassiveMissing"}
    await green.edit_zone(activePassive={"ownNames": r".+\.eu"})
    await green.work()
    assert green.causes() == {"api.green": "PassiveEqual", "api.green.eu": "Programmed"}
    await green.activate()
    await blue.work()
    assert (blue.status.role, blue.causes()) == ("Passive", {"api.blue": "Programmed"})
    await blue.delete_zone()
    await blue.work()
    assert (await site.values("api.blue"), green.marked()) == ([], {"api.green", "api.green.eu"})


@pytest.mark.parametrize("has_records", [True, False])
async def test_a_new_group_keeps_the_roles_even_if_the_old_cluster_missed_a_switch(*, has_records: bool) -> None:
    site = Site()
    blue, green = await site.add("blue", MAIL), await site.add("green", *[MAIL] * has_records)
    await green.activate()
    for cluster in (blue, green):
        await cluster.edit_zone(activePassive={"group": "live"})
        await cluster.work()
    assert (blue.status.role, green.status.role) == ("Passive", "Active")
    assert await site.active("_dnsapi-active-live") == await site.active() == "turn=2 name=green"


async def test_without_the_field_the_active_cluster_removes_the_record_and_goes_on() -> None:
    site = Site()
    blue, green = await site.add_both()
    await blue.edit_zone(activePassive=None)
    await blue.work()
    await green.work()
    assert (blue.status, await site.active(), green.status.role) == (None, "", "Passive")
    blue.calls.log.clear()
    await blue.publish(MAIL, a("www", EDITED, generation=2))
    assert (blue.causes(), blue.calls.calls["read_txt"], blue.unit.status.zone.shared) == (PUBLISHED, 0, None)


@pytest.mark.parametrize("has_noticed", [True, False])
async def test_without_the_field_a_passive_cluster_owns_nothing_but_creates_names(*, has_noticed: bool) -> None:
    site = Site()
    blue, green = await site.add_both()
    await green.activate()
    if has_noticed:
        await blue.work()
    await blue.edit_zone(activePassive=None)
    await blue.publish(MAIL, a("www"), a("new"))
    assert (blue.status, blue.marked(), blue.programmed("mail")) == (None, {"new"}, "False ProviderConflict")
    assert (await site.active(), await site.values("www")) == ("turn=2 name=green", [GREEN])


async def test_a_cluster_that_missed_the_switch_is_passive_although_the_other_has_lost_the_field() -> None:
    site = Site()
    blue, green = await site.add_both()
    await green.activate()
    await green.edit_zone(activePassive=None)
    await green.work()
    await blue.publish(MAIL, a("www", EDITED, generation=2))
    assert (green.status, blue.status.role, await site.values("www")) == (None, "Passive", [GREEN])


async def test_a_mistyped_group_is_pointed_out_and_can_be_corrected_after_an_activation() -> None:
    site = Site()
    blue, green = await site.add_both()
    await green.edit_zone(activePassive={"group": "prdo"})
    await green.work()
    assert (green.status.active, green.status.other_group) == (None, "prod")
    await green.activate()
    await green.edit_zone(activePassive={"group": "prod"})
    await green.work()
    assert (green.status.role, green.status.active, green.status.other_group) == ("Passive", "blue", None)
    await blue.compare()
    await blue.work()
    assert (green.marked(), await site.values("www")) == (set(), [BLUE])


async def test_a_deleting_class_deletes_the_zone_with_the_active_cluster() -> None:
    site = Site(zoneDeletionPolicy="Delete")
    for cluster in await site.add_both():
        await cluster.delete_zone()
        await cluster.work(600)
        assert (cluster.is_released, site.route53.zones) == (True, {})
