"""Stories in which two clusters of one name both keep running, and both follow Git."""

from collections.abc import Iterator

from tests.simulation.active_passive.author import HAND_MADE, PAUSES, RebuildsAuthor
from tests.simulation.active_passive.publications import SETTLED
from tests.simulation.story import Step, step

HOSTS = {"org": "docs", "net": "wiki"}
"""The Zones that come into Git later, each with its one host."""
NOTICED = 300
"""Seconds in which a cluster that works reads that it was replaced, also if its reads lag."""


class NamesakesAuthor(RebuildsAuthor):
    """The second cluster displaces the first. Then Zones are added and recreated, and a person may switch back."""

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self._active, self._replaced = 2, 1
        self._added: list[str] = []
        self.options = {"zones": 3, "apart": self.one(False, True, True), "protected": self.one(False, False, True)}

    def steps(self, *_: object) -> Iterator[Step]:
        one = self.one
        yield step("owner.apply")
        for _ in range(one(2, 3)):
            yield from self._add_manifest()
        yield step("stranger.write", "put", HAND_MADE, "A")
        yield step("time.wait", SETTLED + 40)

        yield step("clusters.build")
        yield from self._apply_first_zone()
        yield step("time.wait", NOTICED)
        for _ in range(one(3, 5)):
            yield step("clusters.use", one(self._replaced, self._replaced, self._active))
            yield from self._some_faults()
            scene = one(self._add_zone, self._add_zone, self._recreate, self._recreate, self._edit_both, self._switch)
            yield from scene()
            yield step("time.wait", one(*PAUSES))

    def _apply_first_zone(self) -> Iterator[Step]:
        yield step("owner.apply")
        for manifest in self._git:
            yield step("tenants.create", manifest.namespace, manifest.name, manifest.type, series=self.one(1, 2, 3))

    def _apply_added_zone(self, cluster: int, ending: str) -> Iterator[Step]:
        yield step("clusters.use", cluster, ending)
        yield step("owner.apply")
        yield step("tenants.create", "team-a", HOSTS[ending], "A", series=cluster)

    def _add_zone(self) -> Iterator[Step]:
        """Git reaches the clusters in either order."""
        ending = self.one(*HOSTS)
        if ending not in self._added:
            self._added.append(ending)
        for cluster in self._random.sample([1, 2], 2):
            yield from self._apply_added_zone(cluster, ending)
            yield step("time.wait", self.one(*PAUSES, SETTLED))

    def _recreate(self) -> Iterator[Step]:
        """Some or all Zones of the replaced cluster go, and then come again."""
        endings = ["com", *self._added]
        chosen = self._random.sample(endings, self.one(1, len(endings)))
        for ending in chosen:
            yield step("clusters.use", self._replaced, ending)
            yield step("owner.remove_replaced_zone")
        if self.one(False, True):
            yield step("machine.kill", "engine", down_for=1)
        for ending in chosen:
            if ending == "com":
                yield step("clusters.use", self._replaced)
                yield from self._apply_first_zone()
            else:
                yield from self._apply_added_zone(self._replaced, ending)

    def _edit_both(self) -> Iterator[Step]:
        claim = self.one(*self._git).claim
        is_deleted = self.one(False, False, True)
        for cluster in self._random.sample([1, 2], 2):
            yield step("clusters.use", cluster)
            yield step("tenants.delete", claim) if is_deleted else step("tenants.edit", claim, series=3 + cluster)

    def _switch(self) -> Iterator[Step]:
        """A person activates all Zones of the replaced cluster."""
        self._active, self._replaced = self._replaced, self._active
        for ending in ("com", *self._added):
            yield step("clusters.use", self._active, ending)
            yield step("owner.activate")
        yield step("time.wait", NOTICED)
