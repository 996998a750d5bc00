"""A ZoneGrant counts the records that take a namespace's room, and that it cannot see."""

import pytest

from tests.apiserver.manifests import changed
from tests.core_controller.grants.ledgers import at, deleted, live, names, piece, unit
from tests.core_controller.grants.world import A, World, zone

QUOTA = {"name": "teams", "namespaces": {"selector": {"matchLabels": {"team": "a"}}}, "perNamespace": 5}


@pytest.mark.parametrize(("quotas", "counts"), [([QUOTA], [4, 2, None]), ([], [None, None, None])])
async def test_kept_records_and_an_earlier_namespaces_deletions_count(quotas: list, counts: list) -> None:
    world = World()
    world.zone(changed(zone(a="api", b="blog"), spec__quotas=quotas))
    world.namespace("a", labels={"team": "a"}, uid="second", creationTimestamp=at(200))
    unit(world, deleted("a", "old"), deleted("a", "older"), deleted("a", "own", since=300), deleted("b", "other"))
    piece(world, 0, live("a", "www"), live("a", "kept") | {"kept": True}, live("a", "lost") | {"orphaned": True})

    async def count_left_overs() -> int | None:
        await world.settle()
        return world.read(A)["spec"].get("leftOverRecordSets")

    assert await names(world) == ["own"]
    assert await count_left_overs() == counts[0]
    piece(world, 0)
    assert await count_left_overs() == counts[1]
    unit(world)
    assert await count_left_overs() == counts[2]
