"""Stories in which people change their minds while a deletion waits or is on its way."""

from collections.abc import Iterator

from tests.simulation.authors.author import PAUSES, Author
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step


class RevocationsAuthor(Author):
    """Something holds a deletion up. Then its policy, its successors and the Zone's permissions change."""

    def _events(self, objects: Objects) -> Iterator[Step]:
        one = self.one
        if not objects.zone or one(False, True):
            yield from super()._events(objects)
            return
        yield one(step("owner.pause"), step("provider.refuse", self._name, 200), one(*self._faults)())
        yield one(step("tenants.delete", self._claim), self._replacement(), self._replacement())
        for _ in range(one(1, 2, 4)):
            yield step("time.wait", one(0.01, 0.02, 0.03, 0.05, 0.1, 1, 5, 15))
            yield self._second_thought(objects)
        yield step("owner.resume")
        yield step("time.wait", one(*PAUSES))
        yield self._creation(near=False)

    def _second_thought(self, objects: Objects) -> Step:
        one, prefix = self.one, f"{self._namespace}/{self._name}-"
        claim = one(self._claim, *(each for each in map(str, objects.claims.values()) if each.startswith(prefix)))
        return self.pick(
            (8, step("tenants.retain", claim, policy=one("Retain", "retain", None))),
            (3, step(one("tenants.delete", "tenants.abandon"), claim)),
            (3, step("tenants.create", self._namespace, self._name, one(self._type, "CNAME"), twin=one("", "-b"))),
            (1, step("owner.allow_retain", allowed=one(False, True))),
            (1, step("owner.resume")),
        )
