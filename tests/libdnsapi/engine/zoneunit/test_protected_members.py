"""Which members of a routing group pass the hold of a protected Zone."""

import pytest

from tests.libdnsapi.engine.test_protected_holds import TWELVE, due, held, protect, waiting
from tests.libdnsapi.engine.zoneunit.test_groups import member, publish
from tests.libdnsapi.engine.zoneunit.world import World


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
