"""Stories in which the zone or a kind cannot be seen for a while."""

from collections.abc import Iterator

from tests.simulation.authors.author import Author
from tests.simulation.authors.bridge import BridgeAuthor
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step


class SightAuthor(Author):
    """The usual story. Some scenes begin with a trouble, and people go on working."""

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self._migrates = False

    def _events(self, objects: Objects) -> Iterator[Step]:
        if self._random.random() < 0.25:
            seconds = self.one(5, 100, 100, 900)
            yield self.pick(
                (3, step("account.hide_zone", seconds)),
                (2, step("account.delete_zone", seconds, copies=self.one(False, True))),
                (3, step("admin.point_at_other_account", seconds)),
                (3, step("admin.reinstall_crd", self.one("RecordSet", "Zone"), seconds)),
            )
            if self.one(False, True):
                yield step("tenants.delete", self._claim)
        yield from super()._events(objects)


class BridgeSightAuthor(SightAuthor, BridgeAuthor):
    """The same with the bridge's types and faults."""
