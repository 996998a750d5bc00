"""A label comes or goes at each moment in the life of a team's records, which are too many to go unconfirmed."""

from collections.abc import Iterator
from itertools import permutations, product

from tests.simulation.story import Story, step

NAMES = ("www", "api", "mail")
CLAIMS = [f"team-a/{name}-a" for name in NAMES]
LABEL = [step("tenants.label", "team-a")]
CREATE = [step("tenants.create", "team-a", name, "A") for name in NAMES]
ADOPT = [step("stranger.write", "put", name, "A") for name in NAMES]
ADOPT += [step("tenants.adopt", "team-a", name, "A") for name in NAMES]
MOVES = (
    LABEL,
    [step("tenants.label", "team-a", disposable=False)],
    [step("tenants.replace", claim, "CNAME") for claim in CLAIMS],
    [step("tenants.recreate", claim, name) for claim, name in zip(CLAIMS, NAMES, strict=True)],
    [step("tenants.create", "team-b", name, "A") for name in NAMES],
    [step("owner.delete_zone")],
)


def stories() -> Iterator[Story]:
    origins = ((CREATE,), (LABEL, CREATE), (LABEL, ADOPT))
    for protected, origin, moves in product((False, True), origins, permutations(MOVES, 2)):
        steps = [step("owner.allow_disposable"), step("owner.allow_adoption", allowed=True)]
        for move in (*origin, *moves, [step("tenants.delete_namespace", "team-a")]):
            steps += [step("time.wait", 40), *move]
        yield Story("route53", {"protected": protected}, [*steps, step("time.wait", 400)])
