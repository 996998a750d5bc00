"""A quota is full, and two RecordSets wait. Any two things then happen."""

from collections.abc import Iterator
from itertools import permutations, product

from tests.simulation.enumerations import quota_recoveries
from tests.simulation.enumerations.returns import RETURN, SUCCESSOR, WWW
from tests.simulation.enumerations.zones import RIVAL
from tests.simulation.story import Story, step

DELETE = step("tenants.delete", WWW)
MOVES = (
    [DELETE],
    [RETURN],
    [SUCCESSOR, DELETE],
    [RIVAL],
    [step("tenants.delete_namespace", "team-a")],
    [
        step("owner.allow_adoption", allowed=True),
        step("stranger.write", "put", "docs", "A"),
        step("tenants.adopt", "team-a", "docs", "A"),
    ],
    [step("tenants.take_over", "team-a/chat-a", overwrite=False)],
    [step("machine.kill", "core", down_for=5), step("quotas.limit", each=2, total=3)],
)
LIMITS = ((False, {"each": 1}), (True, {"total": 2}))


def later_stories() -> Iterator[Story]:
    return quota_recoveries.stories()


def stories() -> Iterator[Story]:
    for (protected, limit), moves in product(LIMITS, permutations(MOVES, 2)):
        steps = [step("tenants.create", "team-a", "www", "A"), step("tenants.create", "team-b", "mail", "A")]
        steps += [step("quotas.limit", **limit), step("time.wait", 60), step("tenants.edit", "team-b/mail-a", series=2)]
        for name in ("shop", "api"):
            steps += [step("tenants.create", "team-a", name, "A"), step("time.wait", 5)]
        for move in moves:
            steps += [*move, step("time.wait", 30)]
        yield Story("route53", {"protected": protected}, [*steps, step("time.wait", 400)])
