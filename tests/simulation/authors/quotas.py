"""Stories in which the teams are often at their quotas."""

from collections.abc import Iterator

from tests.simulation.actors.contents import MORE_NAMES
from tests.simulation.authors.author import Author
from tests.simulation.authors.protection import ProtectionAuthor
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step


class QuotasAuthor(Author):
    """The usual story, with more new records and with limits that change."""

    SCENES = 12

    def _events(self, objects: Objects) -> Iterator[Step]:
        one = self.one
        if "quotas" not in objects.zone.get("spec", ()) or one(False, False, False, True):
            yield step("quotas.limit", each=one(None, 2, 3, 5), total=one(None, 4, 6, 8))
            yield step("time.wait", one(0, 60, 60))
        for _ in range(one(0, 1, 3)):
            yield step("tenants.create", one("team-a", "team-b"), one(*MORE_NAMES), "A")
        yield from super()._events(objects)


class ProtectedQuotasAuthor(QuotasAuthor, ProtectionAuthor):
    """Deleted records keep their places for a while."""
