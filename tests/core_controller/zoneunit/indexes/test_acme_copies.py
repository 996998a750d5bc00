"""The label of a wildcard's copy passes a full quota only on a true copy."""

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import WILDCARD_COPY_LABEL
from tests.apiserver.manifests import changed
from tests.core_controller.zoneunit.edits import REFUSED, quota
from tests.core_controller.zoneunit.objects import allow, namespace, record_set, zone
from tests.core_controller.zoneunit.reading import PROGRAMMED, words
from tests.core_controller.zoneunit.world import World

WILDCARD, OTHER_ADDRESS = ObjectKey("a", "wild.apps"), {"a": {"addresses": ["192.0.2.9"]}}


@pytest.fixture
async def full(world: World) -> World:
    """The one place of team a has its wildcard, and that of team b another record."""
    world.put(zone(allowedRecordSets=[allow()], quotas=[quota(perNamespace=1)]))
    world.put(*(namespace(name, dns="yes", limited="yes") for name in "ab"))
    world.put(record_set("*.apps", "a"), record_set("www", "b"))
    await world.settle()
    return world


async def add_labelled(world: World, name: str, team: str = "a", **spec: object) -> ObjectKey:
    kind, body = record_set(name, team, **spec)
    world.put((kind, changed(body, metadata__labels={WILDCARD_COPY_LABEL: "true"})))
    await world.settle()
    return ObjectKey(team, body["metadata"]["name"])


@pytest.mark.parametrize(
    ("name", "team", "spec", "passes"),
    [
        ("shop.apps", "a", {}, True),
        ("*.x.shop.apps", "a", {}, True),
        ("shop", "a", {}, False),
        ("shop.apps", "b", {}, False),
    ],
)
async def test_a_copy_repeats_its_namespaces_wildcard(
    full: World, name: str, team: str, spec: dict, passes: bool
) -> None:
    key = await add_labelled(full, name, team, **spec)

    assert words(full, key) == (PROGRAMMED if passes else REFUSED)


async def test_a_new_copy_with_other_content_than_its_wildcard_waits(full: World) -> None:
    copy = await add_labelled(full, "shop.apps", **OTHER_ADDRESS)

    assert words(full, copy)["Accepted"] == ("Unknown", "Reconciling")


async def test_a_copy_may_follow_its_wildcard_late_but_may_not_go_its_own_way(full: World) -> None:
    copy = await add_labelled(full, "shop.apps")

    for key in (WILDCARD, copy):
        await full.edit(RECORD_SETS, key, {"spec": OTHER_ADDRESS})
        await full.settle()
        assert words(full, copy) == PROGRAMMED

    await full.edit(RECORD_SETS, copy, {"spec": {"ttl": 60}})
    await full.settle()
    assert words(full, copy)["Accepted"] == REFUSED["Accepted"]
