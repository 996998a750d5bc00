"""Stories that end with the deletion of the Zone's own namespace."""

from collections.abc import Iterator

from tests.simulation.authors.author import Author
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step


class ZoneNamespaceAuthor(Author):
    """The namespace has young and adopted records. A cache may be late, and a process may die."""

    SCENES = 4

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self.options = {"deletes_zones": self.one(False, False, True), "protected": self.one(False, False, True)}

    def steps(self, objects: Objects) -> Iterator[Step]:
        one = self.one
        yield step("time.wait", 60)
        yield step("stranger.write", "put", "host0", "A")
        yield step("tenants.adopt", "dns", "host0", "A")
        yield step("tenants.create", "dns", "host1", "A")
        yield from super().steps(objects)

        yield from (one(*self._faults)() for _ in range(one(0, 1, 2)))
        if one(False, True):
            yield step("machine.delay_watch", "engine", "Namespace", one(20, 800))
        yield step("owner.delete_namespace", zone_after=one(None, 0, 2, 400), pace=one(0.1, 3))
        yield step("time.wait", one(8, 40))
        yield step("machine.kill", one("core", "engine"))
        yield step("time.wait", 500)
        yield step(one("owner.confirm", "owner.keep"))
