"""Stories in which a private Zone lies below the public one."""

from collections.abc import Iterator

from tests.simulation.authors.author import PAUSES
from tests.simulation.sources.authors import GATEWAYS, NAMESPACES, POLICIES, SourcesAuthor
from tests.simulation.sources.wishes import Wishes
from tests.simulation.story import Step, step

MARKED = ("db.sub", "api.sub", "new.sub")
"""ExternalDNS may publish these names at any time."""
HAND_MADE = "hand.sub"
OWNER = "blue"


class PrivateAuthor(SourcesAuthor):
    """The private Zone comes and goes, and so does a migration. Every fourth story is about a rebuild instead."""

    SCENES = 8
    HOSTS = (*MARKED, HAND_MADE, "db.sub www", "*.apps.sub")
    BALANCERS = ("one", "one", "one", "two", "dual", "host", "elb")

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self._is_rebuilt = seed % 4 == 3
        self.options |= {"pipeline": "cluster", "protected": self.one(False, True)}
        if self._is_rebuilt:
            self.options["rebuildable"] = self.one(False, True)
        else:
            self.options["policy"] = self.one("sync", "sync", *POLICIES)

    def steps(self, wishes: Wishes) -> Iterator[Step]:
        yield step("stranger.write_equal", HAND_MADE, "one")
        if self._is_rebuilt:
            yield from self._rebuild()
            return
        yield from super().steps(wishes)
        yield from self._late_marker()

    def _opening(self) -> Iterator[Step]:
        yield step("stranger.write_as_external_dns", self.one(*MARKED), OWNER)
        yield from (self._new_app() for _ in range(self.one(0, 1, 2)))
        yield step("time.wait", self.one(0, 60, 60))
        yield from self._add_private_zone()
        if self.one(False, True):
            yield step("pipeline.take_over", OWNER, preview=False)
        yield from super()._opening()

    def _add_private_zone(self) -> Iterator[Step]:
        yield step("stranger.create_private_child")
        yield step("pipeline.add_zones")
        yield step("time.wait", self.one(0, 60, 60))

    def _choices(self, wishes: Wishes) -> list[tuple[float, Step]]:
        one, source = self.one, self._source
        times = {"pause": one(0.1, 5, 100, 250), "address_after": one(0, 15)}
        return [
            *super()._choices(wishes),
            (6, step("teams.reinstall", source, source, **times)),
            (3, step("pipeline.delete_child_zone")),
            (4, step("pipeline.release_child_zone")),
            (6, step("pipeline.add_zones")),
            (8, step("pipeline.take_over", OWNER)),
            (6, step("pipeline.apply", takeOver=None)),
            (2, step("pipeline.allow_adoption")),
            (8, step("stranger.write_as_external_dns", one(*MARKED), OWNER)),
        ]

    def _late_marker(self) -> Iterator[Step]:
        """ExternalDNS publishes a new name about when its probe has found nothing, and the controllers are slow."""
        one = self.one
        yield step("pipeline.apply", labelFilter=None, namespaces=None)
        yield step("pipeline.take_over", OWNER)
        yield step("time.wait", 60)
        yield step("teams.apply", "Ingress/team-a/late", hosts="late.sub")
        yield step("time.wait", one(0.03, 0.1, 0.3, 1))
        yield step("machine.kill", "sources", down_for=one(1, 20, 20))
        yield step("time.wait", one(5, 15))
        yield one(step("machine.kill", "core", down_for=one(1, 40, 90)), one(*self._faults)())
        yield step("stranger.write_as_external_dns", "late.sub", OWNER)
        yield step("machine.kill", "engine")
        yield step("time.wait", one(*PAUSES))
        yield one(
            step("time.wait", 60), step("pipeline.apply", takeOver=None), step("teams.delete", "Ingress/team-a/late")
        )

    def _rebuild(self) -> Iterator[Step]:
        """Two names are public from before the private Zone. The third gets the address of the hand-made record."""
        one = self.one
        for name in ("db", "api"):
            source = f"{one(*self.KINDS)}/{one(*NAMESPACES)}/{name}"
            yield step(
                "teams.apply", source, hosts=f"{name}.sub", balancer=one(*self.BALANCERS), gateway=one(*GATEWAYS)
            )
        yield step("time.wait", 120)
        yield from self._add_private_zone()
        yield step("time.wait", 60)
        yield step("teams.apply", f"Ingress/{one('team-a', 'dns')}/hand", hosts=f"{HAND_MADE} new.sub", balancer="two")
        yield step("time.wait", 180)
        if not self.options["rebuildable"]:
            yield step("operator.back_up")
        yield step("operator.lose_cluster")
        for _ in range(one(1, 2)):
            yield step("machine.kill_at", one("sources", "core", "engine"), after=one(False, True), skip=one(0, 2, 5))
        yield step("operator.install")
        if not self.options["rebuildable"]:
            yield step("operator.finish")
