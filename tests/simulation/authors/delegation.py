"""Stories about a child Zone whose parent delegates to it with `fromZone`."""

from collections.abc import Iterator

from tests.simulation.authors.author import PAUSES, Author
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step


class DelegationAuthor(Author):
    """The parent stays. Other RecordSets come and go beside the delegation."""

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self._migrates = False
        self.options["deletes_zones"] = self.one(False, True, True, True)
        self._faults = [*self._faults, self._delay]

    def _delay(self) -> Step:
        watch = self.one(("core", "Zone"), ("core", "RecordSet"), ("core", "ZoneUnit"), ("engine", "ZoneUnit"))
        return step("machine.delay_watch", *watch, self.one(1, 10, 100))

    def _events(self, objects: Objects) -> Iterator[Step]:
        for _ in range(self.one(1, 2, 3)):
            other = self._main_step(objects)
            yield self.pick(
                (8, step("child.create")),
                (8, step("child.delegate")),
                (5, step("child.delete")),
                (1.5, step("child.undelegate")),
                (1, step("child.edit_delegation", self.one(60, 300))),
                (1.5, step("child.lose_hosted_zone")),
                (4, step("child.recreate_hosted_zone")),
                (6 * (other.action != "owner.delete_zone"), other),
            )
            yield step("time.wait", self.one(*PAUSES))
