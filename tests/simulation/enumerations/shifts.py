"""A member is refused by core or by the provider. Another one changes meanwhile, and the team then reacts, or not."""

from collections.abc import Iterator
from itertools import product

from tests.simulation.enumerations.contests import ENDING
from tests.simulation.enumerations.groups import BLUE, GREEN, RED, ROLES
from tests.simulation.story import Step, Story, step
from tests.simulation.world.records import MISSING_CHECK

MISTAKES = ({"healthCheckID": MISSING_CHECK}, {"latencyRegion": "eu-west-1"})
PAUSE = step("time.wait", 15)


def stories() -> Iterator[Story]:
    for protected, is_paused, (main, standby), mistake in product((False, True), (False, True), ROLES, MISTAKES):
        for published, refused, change in _list_shifts(main, standby, mistake):
            reactions = ([], [step("tenants.delete", *refused.args)], [step("tenants.route", *refused.args, **main)])
            # During a pause, the mistake can come second and still be in time.
            first, second = (change, refused) if is_paused else (refused, change)
            steps = [*published, step("time.wait", 30), *[step("owner.pause"), PAUSE] * is_paused]
            steps += [first, PAUSE, second, PAUSE, step("owner.resume"), step("time.wait", 400)]
            for reaction in reactions:
                yield Story("route53", {"protected": protected, "most_deletions": 100}, [*steps, *reaction, *ENDING])


def _list_shifts(main: dict, standby: dict, mistake: dict) -> Iterator[tuple[list[Step], Step, Step]]:
    """Yield what is published, the refused change, and the other one."""
    blue, green = step("tenants.join", BLUE, **main), step("tenants.join", GREEN, series=2, **standby)
    new, edit = step("tenants.join", RED, series=3, **main, **mistake), step("tenants.route", GREEN, **main, **mistake)
    yield [], new, green
    for change in (step("tenants.route", BLUE, **standby), step("tenants.delete", BLUE)):
        yield [blue], new, change
        yield [blue, green], edit, change
