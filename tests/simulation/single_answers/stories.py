"""The short stories of the sweep. A ZoneUnit takes two items here, so the third name is alone in a slice."""

from dataclasses import dataclass, field

from tests.simulation.story import Step, Story, step

FIRST, SECOND, THIRD = (f"Ingress/team-a/{name}" for name in ("api", "mail", "www"))
SUCCESSOR = "Ingress/team-b/www"
PAUSE = 5
SET_UP_SECONDS = 136
"""Refused writes are tried every 15 seconds. A story begins just after that, so that they wait longest."""


@dataclass(frozen=True)
class Change:
    """What people do at one moment, after some Ingresses were published."""

    steps: list[Step]
    published: tuple[str, ...] = (FIRST, SECOND, THIRD)
    options: dict[str, object] = field(default_factory=dict)

    @property
    def set_up(self) -> Story:
        steps = []
        for ingress in self.published:
            balancer = "two" if ingress == SUCCESSOR else "one"
            steps.append(step("teams.apply", ingress, hosts=ingress.rpartition("/")[2], balancer=balancer))
            steps.append(step("time.wait", PAUSE))
        if steps:
            steps.append(step("time.wait", SET_UP_SECONDS - PAUSE * len(self.published)))
        return Story("route53", {"pipeline": "cluster", "grants": True} | self.options, steps)


_CREATE = step("teams.apply", THIRD, hosts="www")
_EDIT = step("teams.apply", FIRST, balancer="two")
_DELETE = step("teams.delete", THIRD)
_MOVE = step("teams.move", THIRD, SUCCESSOR, balancer="two")
_RESTARTS = [step("machine.kill", process) for process in ("core", "engine", "sources")]

CHANGES = {
    "create": Change([_CREATE], published=(FIRST, SECOND)),
    "edit": Change([_EDIT, step("teams.apply", THIRD, balancer="two")]),
    "change of type": Change([step("teams.apply", THIRD, balancer="host")]),
    "hand-over": Change([_DELETE], published=(FIRST, SECOND, THIRD, SUCCESSOR)),
    "hand-over without deletions": Change(
        [step("pipeline.apply", namespaceHandover=True), _MOVE], options={"policy": "upsert-only"}
    ),
    "deletion": Change([_DELETE]),
    "protected deletion": Change([_DELETE], options={"protected": True}),
    "start": Change([*_RESTARTS, _EDIT, _DELETE], options={"pipeline": "managed"}),
    "installation": Change([_CREATE], published=(), options={"pipeline": "managed"}),
}
