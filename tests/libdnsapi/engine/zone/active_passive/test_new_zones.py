"""A new Zone follows the role of the other Zones in its namespace and group."""

from itertools import permutations

import pytest

from libdnsapi.testing.items import DOMAIN, a
from tests.libdnsapi.engine.zone.active_passive.clusters import BLUE, GREEN, MAIL, Cluster, Site

FAILING = "False ProviderConflict"


@pytest.mark.parametrize("exists", [True, False])
@pytest.mark.parametrize("order", list(permutations([("blue", "Active", BLUE), ("green", "Passive", GREEN)])))
async def test_the_active_cluster_publishes_whichever_is_first(order: tuple, *, exists: bool) -> None:
    site = Site()
    if exists:
        site.route53.add_zone(DOMAIN)
    clusters = {name: await site.add(name, a("www", address), beside=[role]) for name, role, address in order}
    green = clusters["green"]
    await green.work(200)
    assert (await site.active(), await site.values("www")) == ("turn=1 name=blue", [BLUE])
    assert (green.status.active, green.zone_condition(), green.calls.writes) == ("blue", "True Programmed", 0)
    assert len(site.route53.zones) == 1


async def test_a_passive_cluster_creates_the_zone_only_after_its_activation() -> None:
    site = Site()
    green = await site.add("green", a("www", GREEN), beside=["Passive", "Passive"])
    assert (green.zone_condition(), site.route53.zones) == ("False ExternalResourceNotFound", {})
    assert "Apply this Zone in the active cluster too" in green.zone_message()
    for name in ("other-0", "other-1"):
        green.put_other_zone(name, "Active")
    await green.work()
    assert (green.status.role, green.causes()) == ("Active", {"www": "Programmed"})


@pytest.mark.parametrize(
    ("others", "role"),
    [
        ([], "Passive"),
        ([{}, {"role": "Passive"}], "Passive"),
        ([{}, {"role": "Unknown"}], "Passive"),
        ([{"group": "test"}], "Passive"),
        ([{"namespace": "team"}], "Passive"),
        ([{}, {"role": "Passive", "group": "test"}], "Active"),
        ([{}, {"role": "Passive", "active": ""}], "Active"),
    ],
)
async def test_which_zones_count(others: list[dict], role: str) -> None:
    site = Site()
    site.route53.add_zone(DOMAIN)
    blue = Cluster("blue", site)
    for number, fields in enumerate(others):
        blue.put_other_zone(f"other-{number}", **({"role": "Active"} | fields))
    await blue.join()
    await blue.publish(a("www"))
    assert (blue.status.role, blue.zone_condition()) == (role, "True Programmed" if role == "Active" else FAILING)


async def test_a_role_is_not_taken_from_other_zones_later() -> None:
    site = Site()
    site.route53.add_zone(DOMAIN)
    blue = await site.add("blue", a("www"))
    blue.put_other_zone("other", "Active")
    await blue.work(700)
    assert (blue.status.role, blue.calls.writes) == ("Passive", 0)


async def test_a_preview_needs_no_publisher() -> None:
    site = Site()
    site.route53.add_zone(DOMAIN)
    blue = Cluster("blue", site)
    blue.put_other_zone("other", "Active")
    await blue.annotate(preview="true")
    await blue.join()
    await blue.work()
    assert (blue.status.role, blue.zone_condition()) == ("Passive", "True Programmed")


@pytest.mark.parametrize(("roles", "own_names"), [(("Active", "Passive"), ["new"]), (("Passive", "Active"), [])])
async def test_a_zone_that_gets_the_field_late_stays_with_its_publisher(roles: tuple, own_names: list) -> None:
    """Green gets the field first. It owns a name by chance, or has been activated for the other Zones."""
    site = Site()
    blue, green = await site.add("blue", MAIL, group=""), Cluster("green", site)
    await green.edit_zone(adoption={"hostedZoneId": site.zone_id})
    await green.publish(MAIL, *map(a, own_names))
    assert green.marked() == set(own_names)
    for cluster, role in ((green, roles[1]), (blue, roles[0])):
        cluster.put_other_zone("parent", role)
        await cluster.join()
        await cluster.work()
    assert await site.active() == "turn=1 name=blue"
