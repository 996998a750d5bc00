"""Writes a story while it is played. One seed decides everything, and the next step depends on what there is."""

from collections.abc import Callable, Iterator
from itertools import product
from random import Random

from tests.simulation.actors.contents import DELEGATING_TYPES, NAMES, NAMESPACES, TYPES, label
from tests.simulation.actors.stranger import ACTIONS, THEIRS
from tests.simulation.authors import migration
from tests.simulation.judge.objects import Claim, Objects
from tests.simulation.story import Step, step
from tests.simulation.world.process import MOST_DELETIONS

ROUTES = ("write", "write", "write", "engine", "engine", "read", "core")
LEDGER = ("ZoneUnit", "ZoneUnitSlice", "ZoneUnitSlice")
WATCHES = (*product(("engine", "core"), LEDGER), *product(["core"], ("RecordSet", "RecordSet", "Zone", "Namespace")))
PAUSES = (0, 0.03, 0.1, 0.3, 1, 1, 5, 5, 15, 40, 40, 90)
JUMPS = (120, 660, 800, 800, 800, 7200)


class Author:
    """A scene is about one RecordSet, often that of the scene before. A value that stands twice is drawn more often."""

    SCENES = 25

    def __init__(self, seed: int) -> None:
        self._random = Random(seed)  # noqa: S311 — no secret
        self._namespace, self._name, self._type, self._claim = "team-a", "www", "A", "team-a/www-a"
        self._types = DELEGATING_TYPES if seed % 4 == 3 else TYPES
        self._migrates = seed % 6 == 2
        self._lets_teams_adopt = seed % 7 < 3
        # A story has only some kinds of fault, so that these meet each other often.
        self._faults = self._random.sample(self._all_faults(), self.one(2, 3, 5, 8))
        # In some stories one watch is behind most of the time.
        self._slow_watch = self.one(None, None, None, self.one(*WATCHES))
        self.options: dict[str, object] = {"deletes_zones": self.one(False, True)}

    def one[T](self, *values: T) -> T:
        return self._random.choice(values)

    def steps(self, objects: Objects) -> Iterator[Step]:
        """Yield the story. Each step must be played before the next is asked for."""
        yield from self._opening()
        for _ in range(self.SCENES):
            yield from self._scene(objects)

    def pick(self, *weighted: tuple[float, Step]) -> Step:
        weights, steps = zip(*weighted, strict=True)
        return self._random.choices(steps, weights)[0]

    def _opening(self) -> Iterator[Step]:
        if self._migrates:
            yield from migration.opening(self._random)
        elif self._lets_teams_adopt:
            yield step("owner.allow_adoption", allowed=True)
        for _ in range(self.one(2, 4, 7)):
            yield self._creation(near=False)
        yield step("time.wait", self.one(0, 60, 60, 60))

    def _scene(self, objects: Objects) -> Iterator[Step]:
        self._choose_subject([*objects.claims.values()])
        if self._slow_watch and self.one(False, True):
            yield step("machine.delay_watch", *self._slow_watch, self.one(20, 100, 100, 800))
        yield from (self.one(*self._faults)() for _ in range(self.one(0, 0, 1, 1, 2)))
        yield from self._events(objects)
        if self._random.random() < 0.12:
            yield step("time.wait", self.one(*JUMPS))

    def _events(self, objects: Objects) -> Iterator[Step]:
        for draw in (self._main_step, *[self._follow_up] * self.one(0, 1, 1, 2)):
            migrates = self._migrates and self.one(False, True)
            yield migration.draw(self._random, objects, self._name, self._type) if migrates else draw(objects)
            yield step("time.wait", self.one(*PAUSES))

    def _choose_subject(self, claims: list[Claim]) -> None:
        live = [claim for claim in claims if not claim.deleting]
        published = [claim for claim in live if claim.was_programmed]
        near = [claim for claim in live if claim.name.startswith(self._name)]
        if chosen := self.one(near, near, published, published, live, claims) or live:
            claim = self.one(*chosen)
            self._namespace, self._claim, self._type = claim.namespace, str(claim), claim.key.type
            self._name = label(claim.document["spec"]["name"])

    def _main_step(self, objects: Objects) -> Step:
        """Return what somebody does on purpose. The owner soon ends a state in which nothing else can happen."""
        one, live = self.one, [claim for claim in objects.claims.values() if not claim.deleting]
        everything = [str(claim) for claim in objects.claims.values()]
        holds, is_paused = "heldDeletions" in objects.zone.get("status", {}), objects.pauses[-1][1]
        is_ending = not objects.zone or "deletionTimestamp" in objects.zone["metadata"]
        is_crowded = sum(claim.was_programmed and claim.namespace == "team-a" for claim in live) > MOST_DELETIONS
        return self.pick(
            (20 if len(live) < 4 else 5, self._creation(near=False)),
            (4, self._creation(near=True)),
            (8, self._edit()),
            (8, step("tenants.delete", self._claim)),
            (8, self._replacement()),
            (3, step("tenants.abandon", self._claim)),
            (2, step("tenants.move", self._claim, one(*NAMESPACES))),
            (2, step("tenants.retain", one(self._claim, *everything), policy=one("Retain", "Retain", None))),
            (0.5 + 40 * is_ending + 3 * is_crowded, step("tenants.delete", *everything)),
            (
                0.5 + 8 * is_crowded,
                step("tenants.delete_namespace", one("team-a", "team-a", "team-b"), pace=one(0.1, 2)),
            ),
            (3, self._strangers_write()),
            (1.5, step("owner.allow", one(".*", ".*", "www|api", "mail"))),
            (0.5, step("owner.allow_retain", allowed=one(False, True, True))),
            (1, step("owner.pause")),
            (40 * is_paused, step("owner.resume")),
            (28 * holds, step("owner.confirm")),
            (12 * holds, step("owner.keep")),
            (0.5, step("owner.delete_zone", with_ledger=one(False, True))),
            (200 * (not objects.zone), step("owner.create_zone")),
        )

    def _follow_up(self, _: Objects) -> Step:
        """Return what happens to the same name while the change may still be on its way."""
        return self.one(
            *[self._strangers_write()] * 4,
            self._edit(),
            self._creation(near=True),
            step("tenants.delete", self._claim),
            step("tenants.retain", self._claim),
            step("tenants.adopt", self.one(*NAMESPACES), self._name, self._type, twin=self.one("", "-b")),
            step("owner.ask_for_comparison"),
        )

    def _creation(self, *, near: bool) -> Step:
        one = self.one
        if near:
            place = one(self._namespace, *NAMESPACES), self._name, one(self._type, *self._types)
        else:
            place = one(*NAMESPACES), one(*NAMES), one(self._types[0], *self._types)
        return step("tenants.create", *place, series=one(1, 2, 3), size=one(1, 1, 2, 3, 12), twin=one("", "", "-b"))

    def _edit(self) -> Step:
        one = self.one
        edit = step("tenants.edit", self._claim, series=one(1, 2, 3), size=one(1, 2, 3, 12), ttl=one(300, 300, 600))
        return one(*[edit] * 5, step("tenants.copy_from_provider", self._claim))

    def _replacement(self) -> Step:
        type_ = self.one(self._type, "CNAME", *self._types)
        return step("tenants.replace", self._claim, type_, series=self.one(1, 2), pause=self.one(0, 0.02, 1, 15))

    def _strangers_write(self) -> Step:
        one = self.one
        place = self._name, one(self._type, self._type, self._type, one(*self._types))
        series, new_version = one(THEIRS, THEIRS, THEIRS, 1), one(True, True, False)
        return step("stranger.write", one("put", *ACTIONS), *place, series=series, new_version=new_version)

    def _all_faults(self) -> list[Callable[[], Step]]:
        one = self.one

        def skip() -> int:
            return one(0, 0, 0, 0, 1, 1, 2, 3)

        def after() -> bool:
            return one(False, True)

        def race() -> Step:
            call, type_, series = one("write", "write", "read"), one("", "", one(*self._types)), one(THEIRS, THEIRS, 1)
            return step("stranger.write_at_call", one(*ACTIONS), call, after=after(), type_=type_, series=series)

        def crash() -> Step:
            return step("machine.kill_at", one(*ROUTES), after=after(), skip=skip(), down_for=one(1, 1, 1, 40, 700))

        return [
            *[race, crash] * 2,
            lambda: step("provider.refuse", self._name, one(5, 200)),
            lambda: step("provider.throttle", one("write", "read"), skip=skip()),
            lambda: step("provider.lose_call", one("write", "write", "read")),
            lambda: step("provider.lose_answer"),
            lambda: step("provider.apply_late", one(2, 20, 20, 90)),
            lambda: step("provider.lag", one(2, 20, 200)),
            lambda: step("provider.list_nothing", one(1, 3)),
            lambda: step("provider.propagate_in", one(1, 20, 90)),
            lambda: step("machine.kill", one("engine", "core"), down_for=one(1, 1, 40, 700)),
            lambda: step("machine.replace_leader", one(*ROUTES), skip=skip(), frozen_for=one(16, 25, 90)),
            lambda: step("machine.fail_write", one("engine", "engine", "core"), applied=after(), skip=skip()),
            lambda: step("machine.delay_watch", *one(*WATCHES), one(1, 10, 100)),
        ]
