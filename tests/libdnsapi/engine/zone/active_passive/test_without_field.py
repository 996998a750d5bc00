"""A Zone without `spec.activePassive`, beside a cluster that has the field."""

import pytest

from libdnsapi.api.names import SHARED_TAG
from libdnsapi.testing.items import a, item, leaving, txt
from tests.libdnsapi.engine.zone.active_passive.clusters import (
    BLUE,
    EDITED,
    GREEN,
    MAIL,
    PROVIDERS,
    RECORD,
    Cluster,
    Site,
)

COMPARISON = 700
SIX = item("www", "AAAA", claim="six", ttl=60, aaaa={"addresses": ["2001:db8::1"]})
OTHER = "v=1 ledger=0123456789abcdef turn=2 name=green"


async def replace_dead_cluster(site: Site, *items: dict) -> tuple[Cluster, Cluster]:
    """Blue never got the field. Green is activated, and blue has not compared the zone since."""
    blue = await site.add("blue", MAIL, *(items or [a("www", BLUE)]), group="")
    green = await site.add("green", MAIL, a("www", GREEN))
    await green.activate()
    await green.work(70)
    blue.start()
    blue.calls.log.clear()
    return blue, green


def other_active(cluster: Cluster) -> str | None:
    other = cluster.unit.status.zone.other_active
    return other and f"{other.cluster} in {other.group}"


@pytest.mark.parametrize("provider", PROVIDERS)
@pytest.mark.parametrize("adoption", [None, {"enabled": True, "whenDifferent": "Overwrite"}])
async def test_a_cluster_that_returns_undoes_nothing_but_publishes_new_names(provider: str, adoption: dict) -> None:
    site = Site(provider)
    blue, _ = await replace_dead_cluster(site)
    www = a("www", BLUE, generation=2, adoption=adoption)
    await blue.publish(MAIL, www, a("new"))
    await blue.work(COMPARISON)
    assert blue.causes() == {"mail": "Programmed", "www": "ProviderConflict", "new": "Programmed"}
    assert "Cluster green is active in this zone" in blue.message("www")
    assert (other_active(blue), blue.zone_condition()) == ("green in prod", "True Programmed")
    assert (await site.values("www"), blue.calls.writes, blue.calls.calls["read_txt"]) == ([GREEN], 1, 0)


async def test_a_permission_overwrites_no_name_that_is_new_here() -> None:
    site = Site()
    blue, green = await replace_dead_cluster(site)
    await green.publish(MAIL, a("www", GREEN), a("new", GREEN))
    await blue.publish(MAIL, a("new", adoption={"enabled": True, "whenDifferent": "Overwrite"}))
    assert (blue.programmed("new"), await site.values("new")) == ("False ProviderConflict", [GREEN])


@pytest.mark.parametrize("provider", PROVIDERS)
async def test_a_removed_address_does_not_come_back(provider: str) -> None:
    site = Site(provider)
    blue, _ = await replace_dead_cluster(site, a("www", BLUE), SIX)
    await site.remove("www", "AAAA")
    await blue.work()
    assert (blue.programmed("six"), await site.values("www", "AAAA")) == ("False ProviderConflict", [])


@pytest.mark.parametrize("provider", PROVIDERS)
@pytest.mark.parametrize("flags", [{}, {"disposable": True}])
async def test_deletions_wait_for_a_confirmation_and_spare_what_has_changed(provider: str, flags: dict) -> None:
    site = Site(provider)
    blue, _ = await replace_dead_cluster(site)
    await blue.publish(leaving(MAIL | flags), leaving(a("www", BLUE)))
    assert (blue.causes(), blue.calls.writes) == ({"mail": "OtherCluster", "www": "Deleted"}, 0)
    assert "1 deletion is held because cluster green is active" in blue.zone_message()
    await blue.annotate(confirm_deletions=blue.held_deletions().token)
    await blue.work()
    assert (await site.values("@", "MX"), await site.values("www")) == ([], [GREEN])


async def test_the_field_ends_the_hold_and_the_zone_outlasts_the_old_cluster() -> None:
    site = Site(zoneDeletionPolicy="Delete")
    blue, _ = await replace_dead_cluster(site)
    await blue.delete_zone()
    await blue.work()
    assert (blue.is_released, blue.held_deletions().count, blue.unit.status.zone.shared) == (False, 1, True)
    await blue.join()
    await blue.work()
    assert (blue.is_released, blue.calls.writes) == (True, 0)


@pytest.mark.parametrize("provider", PROVIDERS)
async def test_without_the_record_changes_are_repaired_again(provider: str) -> None:
    site = Site(provider)
    blue, _ = await replace_dead_cluster(site)
    await blue.work()
    await site.remove(RECORD, "TXT")
    await blue.work(COMPARISON)
    assert (other_active(blue), blue.unit.status.zone.shared, await site.values("www")) == (None, None, [BLUE])


async def test_a_confirmation_takes_a_record_back_only_once() -> None:
    site = Site()
    blue, green = await replace_dead_cluster(site)
    await blue.work()
    await blue.annotate(confirm_adoptions=blue.item_status("www").adoptable.token)
    await blue.work()
    assert await site.values("www") == [BLUE]
    for cluster in (green, blue):
        await cluster.work(COMPARISON)
    assert await site.values("www") == [GREEN]


@pytest.mark.parametrize(
    ("parameters", "claims", "values", "expected"),
    [
        ({}, [], [OTHER], "green in prod"),
        ({}, [], [OTHER, "something else"], None),
        ({"tags": {SHARED_TAG: "true"}}, [], [OTHER], None),
        ({}, [txt(RECORD, OTHER)], [], None),
        ({}, [txt(RECORD, "a team's value")], [OTHER], "green in prod"),
    ],
)
async def test_which_records_name_another_cluster(parameters: dict, claims: list, values: list, expected: str) -> None:
    site = Site(**parameters)
    blue = await site.add("blue", a("www"), *claims, group="")
    if values:
        await site.put_record(*values)
    await blue.work(COMPARISON)
    assert other_active(blue) == expected


async def test_a_retained_value_of_a_team_names_no_cluster_with_or_without_the_field() -> None:
    site = Site()
    blue = await site.add("blue", a("www"), txt(RECORD, OTHER), group="")
    await blue.publish(a("www"))
    blue.start()
    await blue.work()
    assert (other_active(blue), await site.values(RECORD, "TXT")) == (None, [OTHER])
    await blue.join()
    await blue.work()
    assert (blue.status.role, blue.marked()) == ("Unknown", {"www"})


async def test_the_activated_cluster_keeps_its_record_without_the_field() -> None:
    site = Site()
    blue, green = await replace_dead_cluster(site)
    await green.leave()
    await green.work(COMPARISON)
    await blue.work()
    assert (other_active(green), other_active(blue), await site.values("www")) == (None, "green in prod", [GREEN])


async def test_the_record_of_an_old_group_counts_no_more() -> None:
    site = Site()
    blue, green = await site.add_both()
    for cluster in (blue, green):
        await cluster.edit_zone(activePassive={"group": "live"})
        await cluster.work()
    await green.activate()
    await green.leave()
    await green.work(COMPARISON)
    assert (await site.active(), other_active(green)) == ("turn=1 name=blue", None)


async def test_the_spare_stays_passive_when_a_reverted_commit_comes_back() -> None:
    site = Site()
    blue, green = await site.add_both()
    for cluster in (blue, green):
        await cluster.leave()
        await cluster.work(COMPARISON)
    await green.publish(MAIL, a("www", GREEN), a("new", EDITED))
    assert (green.marked(), await site.active()) == ({"new"}, "")
    for cluster in (green, blue):
        await cluster.join()
        await cluster.work()
    assert (await site.active(), green.status.role) == ("turn=1 name=blue", "Passive")


@pytest.mark.parametrize("provider", PROVIDERS)
@pytest.mark.parametrize("nightly_name", ["nightly", "blue"])
async def test_with_a_group_of_its_own_a_cluster_goes_on_beside_one_with_other_names(
    provider: str, nightly_name: str
) -> None:
    site = Site(provider)
    blue = await site.add("blue", MAIL, a("www", BLUE), group="")
    nightly = await site.add("nightly", a("test", GREEN), cluster_name=nightly_name, activation="Automatic")
    await blue.work(COMPARISON)
    assert other_active(blue) == f"{nightly_name} in prod"

    await blue.edit_zone(activePassive={"group": "own"})
    await blue.publish(leaving(MAIL), a("www", EDITED, generation=2))
    await nightly.publish(a("test", EDITED, generation=2))

    assert (blue.status.role, other_active(blue), nightly.status.role) == ("Active", None, "Active")
    assert await site.values("www") == await site.values("test") == [EDITED]
    assert await site.values("@", "MX") == []


async def test_with_conflicts_a_group_of_its_own_needs_an_activation() -> None:
    site = Site()
    blue, _ = await replace_dead_cluster(site)
    await blue.work()
    await blue.edit_zone(activePassive={"group": "prdo"})
    await blue.work(COMPARISON)
    assert (blue.status.role, blue.status.other_group, blue.calls.writes) == ("Passive", "prod", 0)

    await blue.activate()
    assert (blue.status.role, await site.values("www")) == ("Active", [BLUE])
