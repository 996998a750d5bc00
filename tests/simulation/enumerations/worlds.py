"""The small worlds of each subject: alone, side by side, and with one fault."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from functools import cache
from itertools import chain
from random import Random

from tests.simulation.actors.contents import MORE_NAMES
from tests.simulation.enumerations import active_passive as activations
from tests.simulation.enumerations import (
    contests,
    deadlines,
    followers,
    groups,
    holds,
    origins,
    pipelines,
    quotas,
    returns,
    shifts,
    takeovers,
    writes,
    zones,
)
from tests.simulation.enumerations import dnssec as signing
from tests.simulation.enumerations import quota_disposables as disposables
from tests.simulation.story import Step, Story, step

AT_ONE_NAME = {
    "contests": contests,
    "deadlines": deadlines,
    "groups": groups,
    "returns": returns,
    "writes": writes,
    "origins": origins,
    "zones": zones,
    "pipelines": pipelines,
    "shifts": shifts,
    "takeovers": takeovers,
    "activations": activations,
}
SUBJECTS = {**AT_ONE_NAME, "holds": holds, "signing": signing, "copies": followers, "disposables": disposables}
SUBJECTS |= {"quotas": quotas}
FAULTS = (
    *(step("machine.kill_at", route, after=True) for route in ("core", "engine", "write")),
    *(step("machine.fail_write", process, applied=False) for process in ("core", "engine")),
    *(step("provider.lose_call", route) for route in ("write", "read")),
    step("provider.lose_answer"),
)
"""A crash before a call is left out, because it equals one after the call before it."""
SECOND_SIDE = {"signing": "child_", "copies": "follower.", "activations": "green."}
"""How the actors of the second provider and its controller begin."""


@cache
def list_worlds(subject: str) -> list[Story]:
    """Return the worlds in a fixed, mixed order, so that the first few are a fair sample."""
    worlds = [*SUBJECTS[subject].stories()]
    Random(0).shuffle(worlds)  # noqa: S311 — no secret
    return [*worlds, *getattr(SUBJECTS[subject], "later_stories", list)()]  # these change no other world's number


@cache
def list_stories(subject: str) -> list[Story]:
    """Return stories that have each world once. Side by side in one Zone, a world costs a quarter of the time."""
    if subject not in AT_ONE_NAME:
        return list_worlds(subject)
    rows: list[list[Story]] = []
    open_rows: dict[str, list[Story]] = {}
    for world in list_worlds(subject):
        frame = str(replace(world, steps=[*filter(_is_shared, world.steps)]))
        if frame not in open_rows or len(open_rows[frame]) == len(MORE_NAMES):
            open_rows[frame] = []
            rows.append(open_rows[frame])
        open_rows[frame].append(world)
    return [replace(row[0], steps=[*_interleave(row)]) for row in rows]


def list_faults(subject: str) -> list[Step]:
    faults = [*FAULTS]
    if side := SECOND_SIDE.get(subject):
        faults += (replace(fault, action=side + fault.action) for fault in FAULTS if "core" not in fault.args)
    return faults


def add_fault(story: Story, fault: Step, call: int) -> Story:
    """Let a fault meet one call. Calls count from 0, and from the end of the first wait, which is the set-up."""
    start = 1 + [move.action for move in story.steps].index("time.wait")
    timed = replace(fault, kwargs=fault.kwargs | {"skip": call})
    return replace(story, steps=[*story.steps[:start], timed, *story.steps[start:]])


def draw_story(seed: int) -> Story:
    """Return any world or row of worlds, with any fault. All of them together would take days."""
    random, subject = Random(seed), [*SUBJECTS][seed % len(SUBJECTS)]  # noqa: S311 — no secret
    story = random.choice(random.choice((list_worlds, list_stories))(subject))
    fault = random.choice(list_faults(subject))
    return add_fault(story, fault, random.randrange(20 if {"core", "engine"} & {*fault.args} else 3))


def _is_shared(move: Step) -> bool:
    return "www" not in str(move)


def _interleave(row: list[Story]) -> Iterator[Step]:
    worlds = {name: iter(world.steps) for name, world in zip(MORE_NAMES, row, strict=False)}
    for shared in filter(_is_shared, row[0].steps):
        yield from chain.from_iterable(_take_own_steps(steps, name) for name, steps in worlds.items())
        yield shared


def _take_own_steps(steps: Iterable[Step], name: str) -> Iterator[Step]:
    for move in steps:
        if _is_shared(move):
            return
        keywords = {keyword: _rename(argument, name) for keyword, argument in move.kwargs.items()}
        yield Step(move.action, tuple(_rename(argument, name) for argument in move.args), keywords)


def _rename(argument: object, name: str) -> object:
    return argument.replace("www", name) if isinstance(argument, str) else argument
