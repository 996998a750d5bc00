"""Stories in which RecordSets come from a repository, also for the apex and a wildcard."""

from collections.abc import Iterator

from tests.simulation.actors.contents import TYPES
from tests.simulation.actors.gitops import Manifest
from tests.simulation.authors.author import PAUSES, Author
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step

CLAIMS = tuple(f"{namespace}/app-{number}" for namespace in ("team-a", "team-a", "team-b") for number in range(4))


class GitOpsAuthor(Author):
    """One commit often changes several names, and lists have several pages."""

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self._types, self._migrates = TYPES, False

    def _opening(self) -> Iterator[Step]:
        yield step("provider.list_in_pages", self.one(1, 1, 2, 3))
        yield step("gitops.commit", {claim: self._manifest() for claim in CLAIMS[:4]})
        yield step("gitops.sync")
        yield step("time.wait", 60)

    def _events(self, objects: Objects) -> Iterator[Step]:
        one = self.one
        if one(False, False, False, True):
            yield from super()._events(objects)
            return
        if one(False, False, False, True):
            yield from self._prune_without_answer(objects)
        for change in (self._commit(), *[step("gitops.revert")] * one(0, 0, 1)):
            yield change
            yield step("gitops.sync", prunes_first=one(False, True), force=one(False, True), pause=one(0, 0, 0.1, 15))
            yield step("time.wait", one(*PAUSES))
        if one(False, True):
            yield one(self._follow_up(objects), step("owner.confirm"))

    def _prune_without_answer(self, objects: Objects) -> Iterator[Step]:
        """Only a read of several names can tell what became of such a call. The pause makes it one call."""
        live = [str(each) for each in objects.claims.values() if each.was_programmed and not each.deleting]
        yield step("owner.pause")
        yield step("gitops.commit", dict.fromkeys(self._random.sample(live, min(3, len(live)))))
        yield step("gitops.sync", prunes_first=True, pause=5)
        yield self.one(*[step("provider.lose_call", "write")] * 3, step("provider.lose_answer"))
        for action in ("owner.resume", "owner.confirm"):
            yield step(action)
            yield step("time.wait", 60)
        yield step("gitops.revert")

    def _manifest(self, name: str = "") -> Manifest:
        name = name or self.one("www", "api", "mail", "apex", "any")
        return name, self.one("A", *TYPES), self.one(1, 2, 3)

    def _commit(self) -> Step:
        one, claim = self.one, self._claim
        changes = one(
            {claim: (self._name, self._type, one(1, 2, 3))},
            {claim: self._manifest(self._name)},
            {claim: None, one(*CLAIMS): (self._name, self._type, 1)},
            {claim: None, one(*CLAIMS): self._manifest(self._name)},
            {claim: None, one(*CLAIMS): None},
            *[{one(*CLAIMS): self._manifest() for _ in range(3)}] * 2,
        )
        return step("gitops.commit", changes)
