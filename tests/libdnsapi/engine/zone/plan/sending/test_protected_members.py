"""Which members of a routing group pass the hold of a protected Zone."""

import pytest

from tests.libdnsapi.engine.zone.plan.names.groups import member, publish
from tests.libdnsapi.engine.zone.plan.sending.holds import TWELVE, due, held, protect, waiting
from tests.libdnsapi.engine.zone.world import World


@pytest.mark.parametrize(
    ("other", "deletions", "count"), [("stays", 1, 12), ("waits", 1, 13), ("due", 1, 13), ("immediate", 0, 14)]
)
async def test_an_immediate_member_goes_while_its_group_answers(other: str, deletions: int, count: int) -> None:
    world, blue, green = World(), [member("blue")], [member("green")]
    await protect(world)
    await publish(world, *TWELVE, *blue, *green)
    rest = {
        "stays": green,
        "waits": waiting(world, green),
        "due": due(world, green),
        "immediate": due(world, green, skipsDelay="Immediate"),
    }[other]
    batches = await publish(world, *waiting(world, TWELVE), *due(world, blue, skipsDelay="Immediate"), *rest)
    assert (["blue" in change for batch in batches for change in batch], held(world)) == ([True] * deletions, count)


async def test_members_that_get_new_identifiers_are_no_loss() -> None:
    world = World()
    old, new = ([member(f"{word}{number}") for number in range(6)] for word in ("old", "new"))
    await protect(world)
    await publish(world, member("stays"), *old)
    batches = await publish(world, member("stays"), *due(world, old, yieldsTo="app", replacedBy="new0"), *new)
    assert (list(map(len, batches)), held(world)) == ([12], 0)
