"""Stories on a DNS server that signs the zone most of the time."""

from collections.abc import Iterator

from tests.simulation.authors.author import Author
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step


class SigningAuthor(Author):
    """The usual story, with more records that become CNAMEs."""

    def _events(self, objects: Objects) -> Iterator[Step]:
        yield step("account.sign_zone", signed=self._random.random() < 0.9)
        if self._random.random() < 0.3:
            yield step("tenants.replace", self._claim, "CNAME", series=self.one(1, 2), pause=self.one(0, 1, 15))
        yield from super()._events(objects)
