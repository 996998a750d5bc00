"""Stories in which reads are deferred, and the plan goes on with what is known."""

from collections.abc import Iterator

from tests.simulation.authors.author import Author
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step


class BudgetAuthor(Author):
    """The usual story. Half of the scenes begin with a short budget."""

    def _events(self, objects: Objects) -> Iterator[Step]:
        if self.one(False, True):
            yield step("provider.limit_reads", self.one(0, 0, 2, 10), self.one(5, 30, 100, 900))
        yield from super()._events(objects)
