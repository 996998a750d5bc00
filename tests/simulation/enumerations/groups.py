"""Routing groups: a simple record or a group answers, and three different changes follow in each order."""

from collections.abc import Iterator
from itertools import permutations, product

from tests.simulation.enumerations.contests import ENDING
from tests.simulation.story import Step, Story, step
from tests.simulation.world.records import MISSING_CHECK

SIMPLE = "team-a/www-a"
BLUE, GREEN, RED = (f"{SIMPLE}-{member}" for member in ("blue", "green", "red"))
ROLES = (({"weight": 10}, {"weight": 0}), ({"failover": "Primary"}, {"failover": "Secondary"}))
"""The routing of a main member, and of a standby."""


def stories() -> Iterator[Story]:
    for protected, (main, standby) in product((False, True), ROLES):
        for beginning, deletion, others in _list_worlds(main, standby):
            for moves in permutations((deletion, *others), 3):
                if deletion in moves and sum(RED in move.args for move in moves) <= 1:
                    steps = [*beginning, step("time.wait", 30)]
                    for move in moves:
                        steps += [move, step("time.wait", 15)]
                    yield Story("route53", {"protected": protected, "most_deletions": 100}, [*steps, *ENDING])


def _list_worlds(main: dict, standby: dict) -> Iterator[tuple[list[Step], Step, list[Step]]]:
    """Yield what is published, the deletion of its main record, and the other changes."""
    blue, green = step("tenants.join", BLUE, **main), step("tenants.join", GREEN, series=2, **standby)
    simple, cname = (step("tenants.create", "team-a", "www", type_) for type_ in ("A", "CNAME"))
    red = step("tenants.join", RED, series=3, **main)
    refused = step("tenants.join", RED, series=3, healthCheckID=MISSING_CHECK, **main)
    foreign = step("tenants.join", "team-b/www-a-red", series=3, **main)
    standby_cname = step("tenants.join", "team-a/www-cname-red", **standby)
    promotion, end_of_standby = step("tenants.route", GREEN, **main), step("tenants.delete", GREEN)
    invalid = step("tenants.join", RED, series=3, latencyRegion="eu-west-1", **main)  # core refuses two policies
    renamed, demoted = (step("tenants.join", RED, **role) for role in (main, standby))
    rechecked = step("tenants.join", RED, healthCheckID="other", **main)
    yield [simple], step("tenants.delete", SIMPLE), [blue, green, refused, invalid, foreign]
    yield [blue, green], step("tenants.delete", BLUE), [end_of_standby, renamed, demoted, rechecked]
    yield [blue], step("tenants.delete", BLUE), [green, red, simple, standby_cname, foreign]
    yield [blue, green], step("tenants.delete", BLUE), [end_of_standby, promotion, refused, cname, blue]
