"""A team deletes too much, in each way. Any two things then happen during the hold."""

from collections.abc import Iterable, Iterator
from itertools import permutations, product

from tests.simulation.actors.contents import MORE_NAMES
from tests.simulation.enumerations.returns import RETURN, SUCCESSOR
from tests.simulation.enumerations.zones import RIVAL
from tests.simulation.story import Step, Story, step

*NAMES, LAST = MORE_NAMES[:7]
CLAIMS = [f"team-a/{name}-a" for name in NAMES]
PRUNES = (
    [step("tenants.delete_at_once", *CLAIMS)],
    [step("tenants.delete", *CLAIMS[3:]), step("time.wait", 200), step("tenants.delete", *CLAIMS[:3])],
    [step("tenants.delete_namespace", "team-a")],
)
MOVES = (RETURN, SUCCESSOR, RIVAL, step("tenants.delete", f"team-b/{LAST}-a"), step("owner.confirm_old"))
MOVES += (step("owner.keep"),)
CHOICES = (step("owner.choose", "team-a"), step("owner.choose", "team-a", releases=True))
CHOICES += (step("owner.choose", releases=True),)
LIMITS = ({"protected": False, "most_deletions": 4}, {"protected": True, "most_deletions": 100})
"""The first holds because of the number, and the second because too little would be left."""


def stories() -> Iterator[Story]:
    return _build_stories(PRUNES, permutations(MOVES, 2))


def later_stories() -> Iterator[Story]:
    """One of the two moves is a partial confirmation."""
    pairs = permutations((*MOVES, *CHOICES), 2)
    return _build_stories(PRUNES[:1], (pair for pair in pairs if any(move in CHOICES for move in pair)))


def _build_stories(prunes: Iterable[list[Step]], pairs: Iterable[tuple[Step, ...]]) -> Iterator[Story]:
    for options, prune, moves in product(LIMITS, prunes, pairs):
        steps = [step("tenants.create", "team-a", name, "A") for name in NAMES]
        steps += [step("tenants.create", "team-b", LAST, "A"), step("time.wait", 60), *prune]
        for move in moves:
            steps += [step("time.wait", 30), move]
        yield Story("route53", options, [*steps, step("time.wait", 400)])
