"""Stories in which the owner confirms the deletions of one team."""

from collections.abc import Iterator

from tests.simulation.authors.protection import ProtectionAuthor
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step

TEAMS = ("team-a", "team-b")


class ChoicesAuthor(ProtectionAuthor):
    """Two teams delete too much together. Anything may happen before and after the owner's choice."""

    SCENES = 6

    def _events(self, objects: Objects) -> Iterator[Step]:
        one = self.one
        live = [str(each) for each in objects.claims.values() if each.was_programmed and not each.deleting]
        if len(live) < 6:
            yield from (step("tenants.create", TEAMS[number % 2], f"host{number}", "A") for number in range(8))
        else:
            yield step("tenants.delete_at_once", *self._random.sample(live, 6))
            yield step("time.wait", one(5, 40, 400))
        yield step("owner.list_part", one(*TEAMS), releases=one(False, True, True))
        yield from super()._events(objects) if one(False, True) else ()
        yield step("owner.confirm_part")
        yield from super()._events(objects) if one(False, True) else ()
        yield step("time.wait", one(40, 100, 400))
