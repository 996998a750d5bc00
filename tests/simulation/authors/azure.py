"""Stories in which Azure interrupts a change of type, or empties a record set."""

from collections.abc import Iterator

from tests.simulation.authors.author import Author
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step


class AzureAuthor(Author):
    """The usual story. Some scenes begin with one of these."""

    def _events(self, objects: Objects) -> Iterator[Step]:
        if self._random.random() < 0.1:
            yield from self._interrupted_change_of_type()
        if self._random.random() < 0.1:
            yield step("azure.empty", self._name, self._type)
        yield from super()._events(objects)

    def _interrupted_change_of_type(self) -> Iterator[Step]:
        one = self.one
        if is_refused := one(False, True):
            yield step("azure.refuse_successor")
        yield step("azure.be_busy", one(0.1, 1, 10), status=one(409, 429), skip=one(0, int(is_refused)))
        yield step("tenants.replace", self._claim, "A" if self._type == "CNAME" else "CNAME")
        yield step("time.wait", one(1, 20, 20))
