"""Quotas refuse the newest record sets, which enter by themselves when there is room."""

from unittest.mock import patch

import pytest

from core_controller.zoneunit import reconciler
from core_controller.zoneunit.facts import quota_room
from libdnsapi.api.deletions.delay import ACME_CHALLENGE_LABEL
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES, Quota
from libdnsapi.api.meta import NAMESPACES, JsonObject, ObjectKey
from libdnsapi.api.names import RECORDSET_FINALIZER
from libdnsapi.contract.specs.zones import check_quotas
from tests.apiserver.manifests import changed
from tests.core_controller.grants import world as grants_world
from tests.core_controller.zoneunit.edits import REFUSED, quota
from tests.core_controller.zoneunit.objects import ZONE, allow, cname, namespace, record_set, renamed, zone
from tests.core_controller.zoneunit.reading import PROGRAMMED, items, message, words
from tests.core_controller.zoneunit.world import World


async def set_quotas(world: World, *quotas: JsonObject) -> None:
    await world.edit(ZONES, ZONE, {"spec": {"quotas": [*quotas] or None}})
    await world.settle()


def flood(world: World, team: str, count: int, **metadata: object) -> None:
    """The oldest has the last name."""
    for number in range(count):
        kind, body = record_set(f"{team}{99 - number}", team, created=f"2025-01-01T00:00:{number:02}Z")
        world.put((kind, body | {"metadata": body["metadata"] | metadata}))


@pytest.fixture
async def teams(world: World) -> World:
    world.put(zone(allowedRecordSets=[allow()]), *(namespace(name, dns="yes", limited="yes") for name in "ab"))
    await world.edit(NAMESPACES, ObjectKey("", "platform"), {"metadata": {"labels": {"limited": "yes"}}})
    await world.settle()
    return world


@pytest.mark.parametrize("finalizers", [[], [RECORDSET_FINALIZER]])
@pytest.mark.parametrize("restarts", [False, True])
async def test_the_oldest_of_a_flood_enter(teams: World, finalizers: list[str], restarts: bool) -> None:
    await set_quotas(teams, quota(perNamespace=2), quota("all", total=3))
    for team, count in {"a": 12, "b": 12, "platform": 3}.items():
        flood(teams, team, count, finalizers=finalizers)
    if restarts:
        teams.restart()
    with patch.object(reconciler, "NAMES_A_PASS", 5 if restarts else 500):
        await teams.settle()

    assert items(teams).keys() == {"a99", "b99", "a98", "platform99", "platform98", "platform97"}
    assert '(entry "teams", perNamespace: 2)' in message(teams, ObjectKey("a", "a97"))
    assert '"all"' in message(teams, ObjectKey("b", "b98"))


async def test_a_free_place_concerns_only_the_oldest_and_a_restart_writes_nothing(teams: World) -> None:
    await set_quotas(teams, quota(total=2))
    flood(teams, "a", 20)
    await teams.settle()
    await teams.delete(RECORD_SETS, ObjectKey("a", "a99"))
    with patch.object(reconciler, "plan", wraps=reconciler.plan) as plan:
        await teams.settle()

    assert items(teams).keys() == {"a98", "a97"}
    assert {group.name for call in plan.call_args_list for group in call.args[0].groups} == {"a99", "a97"}
    writes = teams.api.writes()
    teams.restart()
    await teams.settle()
    assert teams.api.writes() == writes


async def test_a_new_or_renamed_quota_counts_old_records_and_lets_them_be_edited(teams: World) -> None:
    flood(teams, "a", 3)
    await teams.settle()
    flood(teams, "b", 1)
    await teams.edit(RECORD_SETS, ObjectKey("a", "a97"), {"spec": {"ttl": 61}})
    for name in ("first", "second"):
        await set_quotas(teams, quota(name, total=2))
        assert [item.quotas for item in teams.unit(ZONE).spec.record_sets] == [(name,)] * 3
        assert words(teams, ObjectKey("a", "a97")) == PROGRAMMED
        assert words(teams, ObjectKey("b", "b99")) == REFUSED

    await set_quotas(teams)
    assert [item.quotas for item in teams.unit(ZONE).spec.record_sets] == [None] * 4


async def test_a_namespace_that_loses_its_label_makes_room(teams: World) -> None:
    await set_quotas(teams, quota(total=1))
    for team in "ab":
        flood(teams, team, 2)
        await teams.settle()
    await teams.edit(NAMESPACES, ObjectKey("", "a"), {"metadata": {"labels": {"limited": None}}})
    await teams.settle()

    assert items(teams).keys() == {"a99", "a98", "b99"}


async def test_tokens_have_their_own_limit_and_become_no_ordinary_records(teams: World) -> None:
    await set_quotas(teams, quota(perNamespace=0))
    for name in "xyz":
        kind, body = record_set(name, "a", type="TXT", a=None, txt={"values": ["A" * 43]})
        teams.put((kind, changed(body, metadata__labels={ACME_CHALLENGE_LABEL: "true"})))
    with patch.object(quota_room, "MAX_CHALLENGE_RECORDS", 2):
        await teams.settle()
        await teams.edit(RECORD_SETS, ObjectKey("a", "x"), {"spec": {"txt": {"values": ["text"]}}})
        await teams.settle()

    assert [item.txt.values for item in teams.unit(ZONE).spec.record_sets] == [("A" * 43,)] * 2
    assert "perNamespace" in message(teams, ObjectKey("a", "x"))
    assert "ACME" in message(teams, ObjectKey("a", "z"))


@pytest.mark.parametrize("programmed", [("True", "Programmed"), ("False", "Passive")])
async def test_far_above_the_limit_a_record_has_only_one_successor(teams: World, programmed: tuple[str, str]) -> None:
    teams.provider.item_verdicts[ObjectKey("a", "www")] = (("True", "Accepted"), programmed)
    teams.put(cname("www", "a"))
    await teams.settle()
    teams.put(renamed(record_set("www", "a"), "first"))
    teams.put(renamed(record_set("www", "a", type="TXT", a=None, txt={"values": ["text"]}), "second"))
    await teams.delete(RECORD_SETS, ObjectKey("a", "www"))
    with patch("core_controller.zoneunit.plan.ownership.quotas.MAX_EXCESS", 1):
        await set_quotas(teams, quota(perNamespace=0))

    assert items(teams).keys() == {"first"}


async def test_a_grant_shows_the_lowest_limit_of_its_own_namespace() -> None:
    world, quotas = grants_world.World(), [quota(perNamespace=9), quota("low", perNamespace=5, total=3)]
    world.zone(changed(grants_world.zone(a="api", b="blog"), spec__quotas=quotas))
    await world.settle()
    world.namespace("a", labels={"team": "a", "limited": "yes"})

    assert world.queued == [grants_world.A]
    assert [world.wanted.get(key).record_set_limit for key in (grants_world.A, grants_world.B)] == [5, None]
    assert world.wanted.get(grants_world.A).record_set_limit_entry == "low"


def test_an_entry_needs_its_own_name_a_selector_and_an_effect() -> None:
    entries = quota(total=0), quota() | {"namespaces": {"selector": {}}}
    paths = [problem.path for problem in check_quotas(tuple(map(Quota.model_validate, entries)))]
    assert paths == ["spec.quotas[1].name", "spec.quotas[1].namespaces.selector", "spec.quotas[1]"]
