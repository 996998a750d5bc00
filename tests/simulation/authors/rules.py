"""Stories in which people meet the rules about deleting: Retain and its permission, the guard, and the pause."""

from collections.abc import Iterator

from tests.simulation.actors.contents import NAMES, NAMESPACES, TYPES
from tests.simulation.authors.author import PAUSES, Author
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step


class RulesAuthor(Author):
    """A story has two rounds, and each ends with the deletion of the Zone."""

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self._types, self._migrates = TYPES, False
        self._slow_watch = self.one(None, self._slow_watch)
        self.options = {"deletes_zones": self.one(False, True, True, True, True)}

    def steps(self, objects: Objects) -> Iterator[Step]:
        for _ in range(2):
            yield step("owner.create_zone")
            for name in NAMES:
                for type_ in ("A", "AAAA", "TXT"):
                    yield step("tenants.create", self.one(*NAMESPACES), name, type_)
            yield step("time.wait", 60)
            for _ in range(8):
                yield from self._scene(objects)
            yield from self._teardown(objects)

    def _events(self, objects: Objects) -> Iterator[Step]:
        yield from self.one(self._with_policy, self._with_policy, self._one_by_one, super()._events)(objects)
        yield step(self.one("owner.confirm", "owner.confirm", "owner.resume"))

    def _with_policy(self, _: Objects) -> Iterator[Step]:
        one = self.one
        yield step("owner.allow_retain", allowed=one(False, False, True))
        yield step("time.wait", one(0, 15, 15, 15))
        yield step(
            "tenants.retain", self._claim, policy=one("Retain", "Retain", "Retain", "retain", "Orphan", "Delete")
        )
        yield one(*[step("tenants.delete", self._claim)] * 3, self._replacement())
        yield step("time.wait", one(*PAUSES, 40, 40))
        if one(False, True):
            yield step("owner.confirm")
            yield step("time.wait", one(1, 40))
        if one(False, False, True):
            yield step("tenants.retain", self._claim, policy=one("Retain", "retain", None))

    def _one_by_one(self, objects: Objects) -> Iterator[Step]:
        for claim in [str(each) for each in objects.claims.values() if not each.deleting][: self.one(2, 3, 3)]:
            yield step("tenants.delete", claim)
            yield step("time.wait", self.one(1, 15, 40, 200))

    def _teardown(self, objects: Objects) -> Iterator[Step]:
        """Empty the zone first, because a provider keeps a zone that has records."""
        for claim in [*map(str, objects.claims.values())]:
            yield step("tenants.retain", claim, policy=None)
            yield step("tenants.delete", claim)
        for action in ("owner.resume", "owner.confirm", "stranger.empty_zone"):
            yield step(action)
            yield step("time.wait", 60 + round(max(0, objects.network.works_again_at - objects.now)))
        yield step(self.one("owner.pause", "owner.pause", "owner.pause", "owner.resume"))
        yield step("time.wait", self.one(0, 15, 15, 15))
        yield step("owner.delete_zone", with_ledger=self.one(False, False, True))
        yield step("time.wait", 120)
        yield step("owner.resume")
        yield step("time.wait", 120)
