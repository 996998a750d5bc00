"""Stories in which core collects changes, divides them into passes, and interrupts these."""

from collections.abc import Iterator

from tests.simulation.actors.contents import NAMES
from tests.simulation.authors.author import PAUSES, Author
from tests.simulation.authors.protection import ProtectionAuthor
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step


class BulksAuthor(Author):
    """Half of the scenes begin with a series of new or deleted RecordSets, and single changes follow quickly."""

    SCENES = 12

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self.options["bulks"] = True

    def _events(self, objects: Objects) -> Iterator[Step]:
        one = self.one
        if one(False, True):
            own = [str(each) for each in objects.claims.values() if each.namespace == "team-a"]
            if len(own) > 3:
                yield step("tenants.delete", *own)
            else:
                yield from (step("tenants.create", "team-a", name, type_) for name in NAMES for type_ in ("A", "TXT"))
            yield step("time.wait", one(0.02, 0.5, 0.5, 0.5))  # until the collected names are passed on
            for _ in range(one(2, 4)):
                neighbour = step("tenants.create", "team-b", one(*NAMES), one(*self._types))
                yield step("time.wait", 0.015)
                yield one(neighbour, self._edit(), self._follow_up(objects))
            yield step("time.wait", one(*PAUSES))
        yield from super()._events(objects)


class ProtectedBulksAuthor(BulksAuthor, ProtectionAuthor):
    """The guard must count collected deletions before the first of them is due."""
