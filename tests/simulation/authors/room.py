"""Stories in a zone that is often full."""

from collections.abc import Iterator

from tests.simulation.authors.author import Author
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step


class RoomAuthor(Author):
    """The usual story. Half of the scenes begin with little or no room."""

    def _events(self, objects: Objects) -> Iterator[Step]:
        if self.one(False, True):
            yield step("provider.leave_room", self.one(0, 0, 0, 1, 2), self.one(20, 100, 300))
        yield from super()._events(objects)
