"""Aliases of other types than addresses, from creation to deletion."""

import pytest

from libdnsapi.api.dns.fields.adoption import MarkerSettings
from libdnsapi.api.meta import JsonObject
from libdnsapi.rules.ownership.markers import marker_names
from libdnsapi.testing.items import DOMAIN, a, cname, item, leaving, rdata, txt
from tests.libdnsapi.engine.zone.observe.referrers import dangling
from tests.libdnsapi.engine.zone.plan.names.groups import PROGRAMMED
from tests.libdnsapi.engine.zone.plan.warnings.neighbours import warned
from tests.libdnsapi.engine.zone.world import World
from tests.route53_controller.members import alias_to

TARGETS = [
    a("*.apps"),
    cname("_pool"),
    txt("text"),
    rdata("*.apps", "HTTPS", "1 ."),
    item("mail", "MX", ttl=300, mx={"records": [{"preference": 1, "exchange": "mx.example.net"}]}),
]


@pytest.mark.parametrize("target", TARGETS, ids=lambda each: each["type"])
async def test_an_alias_is_published_dangles_and_is_deleted_after_a_restart(target: JsonObject) -> None:
    world = World()
    await world.run()
    alias = item("alias", target["type"], options=alias_to(f"{target['name']}.{DOMAIN}.", world.zone_id))
    assert not await dangling(world, alias, target)
    assert world.programmed("alias") == PROGRAMMED
    assert await dangling(world, alias, leaving(target)) == ["alias"]

    world.start()
    await dangling(world, leaving(alias))
    left = await world.route53.list_record_sets(world.zone_id)
    assert {each.key.type for each in left.record_sets} == {"NS", "SOA"}


async def test_a_primary_whose_health_nothing_checks_has_a_warning() -> None:
    world = World()
    options = {"failover": "Primary", **alias_to("lb.example.net.", "ZELB")}
    await dangling(world, item("www", "A", setIdentifier="main", options=options))
    assert "never fails over" in warned(world)["www"]


def test_the_cname_marker_of_an_address_alias_does_not_cover_an_https_alias() -> None:
    settings = MarkerSettings(txt_owner_id="old")
    assert f"cname-www.{DOMAIN}" not in marker_names(f"www.{DOMAIN}", "HTTPS", settings, alias=True)


async def test_a_wildcard_higher_up_does_not_hide_that_a_teams_target_is_gone() -> None:
    world = World()
    await world.run()
    target = f"gone.team-b.apps.{DOMAIN}"
    staying = (
        a("*.apps"),
        cname("www.team-b.apps", target),
        item("alias.team-b.apps", "A", options=alias_to(f"{target}.", world.zone_id)),
    )
    assert not await dangling(world, *staying, a("gone.team-b.apps"))

    assert sorted(await dangling(world, *staying, leaving(a("gone.team-b.apps")))) == [
        "alias.team-b.apps",
        "www.team-b.apps",
    ]
