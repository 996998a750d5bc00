"""Green is activated, while a commit reaches either cluster, and blue crashes, returns, or is activated again."""

from collections.abc import Iterator
from dataclasses import replace
from itertools import product

from tests.simulation.authors.active_passive import SwitchesAuthor
from tests.simulation.enumerations.returns import DELETION, WWW
from tests.simulation.story import Step, Story, step

PAUSE = 25
CREATION = step("tenants.create", "team-a", "www", "A")
COMMITS = (step("tenants.edit", WWW, series=3), DELETION)
EVENTS = {
    "crash": step("machine.kill", "engine", down_for=600),
    "return": step("machine.kill", "engine", down_for=0),
    "switch": step("green.roles.activate"),
    "back": step("roles.activate"),
}
COURSES = (
    ("switch", "back"),
    ("crash", "switch", "return"),
    ("switch", "crash", "return"),
    ("crash", "switch", "return", "back"),
)


def stories() -> Iterator[Story]:
    """The providers take turns."""
    providers = SwitchesAuthor.PROVIDERS
    for number, (course, protected) in enumerate(product(COURSES, (False, True))):
        options = {"clusters": 2, "protected": protected, "most_deletions": 100}
        for series, commit in product((1, 2), COMMITS):
            for steps in _list_orders(course, commit):
                yield Story(providers[number % len(providers)], options, [*set_up(series, protected=protected), *steps])


def set_up(series: int, *, protected: bool) -> Iterator[Step]:
    """Faults begin after `time.wait`, so the first waits have another name."""
    yield from (CREATION, step("world.wait", 60), step("roles.join"), step("world.wait", 5))
    if protected:
        yield step("green.owner.protect")
    yield from (
        step("green.roles.join"),
        replace(_in_green(CREATION), kwargs={"series": series}),
        step("time.wait", 30),
    )


def _list_orders(course: tuple[str, ...], commit: Step) -> Iterator[list[Step]]:
    """Each cluster gets the commit before any of the events, or after the last."""
    for places in product(range(len(course) + 1), repeat=2):
        steps = []
        for place, event in enumerate((*map(EVENTS.get, course), step("time.wait", 400))):
            steps += (move for move, at in zip((commit, _in_green(commit)), places, strict=True) if at == place)
            steps += [event, step("time.wait", PAUSE)]
        yield steps


def _in_green(move: Step) -> Step:
    return replace(move, action=f"green.{move.action}")
