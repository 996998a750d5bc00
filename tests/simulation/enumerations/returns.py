"""Repeated deletions and returns: a record is deleted, and any three things happen before it is due."""

from collections.abc import Iterator
from itertools import pairwise, product

from tests.simulation.enumerations.contests import ENDING
from tests.simulation.story import Story, step

WWW = "team-a/www-a"
DELETION, RETURN = step("tenants.delete", WWW), step("tenants.apply_again", WWW)
SUCCESSOR = step("tenants.create", "team-a", "www", "CNAME")
AT_ANY_TIME = (
    RETURN,
    SUCCESSOR,
    step("tenants.create", "team-b", "www", "A", series=2),
    step("stranger.write", "edit", "www", "A"),
    step("owner.keep"),
)
ONLY_AFTER = (
    (DELETION, RETURN),
    (step("tenants.abandon", WWW), RETURN),
    (step("tenants.edit", WWW, series=3), RETURN),
    (step("tenants.recreate", WWW, "new-www"), RETURN),
    (step("tenants.delete", "team-a/www-cname"), SUCCESSOR),
)
"""Moves that do nothing without an earlier one."""
WORLDS = (("route53", True, 15), ("cloudflare", True, 0.05), ("azure", True, 140), ("route53", False, 15))
"""The provider, whether the Zone is protected, and the seconds between two moves."""


def stories() -> Iterator[Story]:
    possible = (*AT_ANY_TIME, *(move for move, _ in ONLY_AFTER))
    for (provider, protected, pause), moves in product(WORLDS, product(possible, repeat=3)):
        is_early = any(move in moves and needed not in moves[: moves.index(move)] for move, needed in ONLY_AFTER)
        if is_early or any(first == second for first, second in pairwise(moves)):
            continue
        steps = [step("tenants.create", "team-a", "www", "A", size=2), step("time.wait", 30), DELETION]
        for move in moves:
            steps += [step("time.wait", pause), move]
        yield Story(provider, {"protected": protected, "most_deletions": 100}, [*steps, *ENDING])
