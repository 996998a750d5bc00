"""Stories in which a team's policy engine fails, hangs or denies, and in which labels decide about names."""

from collections.abc import Iterator

from tests.simulation.actors.contents import NAMES
from tests.simulation.authors.author import PAUSES, Author
from tests.simulation.authors.choices import TEAMS
from tests.simulation.authors.protection import ProtectionAuthor
from tests.simulation.judge.objects import Objects
from tests.simulation.sources.authors import SourcesAuthor
from tests.simulation.sources.wishes import Wishes
from tests.simulation.story import Step, step

PATTERNS = ("{label:team}", "www|{label:team}", r"www|api|{namespace}|(.+\.)?{label:team}")


def _break_policy(author: Author | SourcesAuthor, namespace: str) -> Step:
    one = author.one
    return step("machine.break_policy", namespace, one(5, 20, 50, 100, 400), hangs_for=one(None, None, 0, 1, 10, 10))


class PolicyAuthor(Author):
    """The usual story. A third of the scenes begin with a fault of the subject's policy engine."""

    SCENES = 14

    def _events(self, objects: Objects) -> Iterator[Step]:
        if self.one(False, False, True):
            yield _break_policy(self, self._namespace)
            yield self.one(step("tenants.delete", self._claim), self._replacement(), self._creation(near=True))
        yield from super()._events(objects)


class ProtectedPolicyAuthor(PolicyAuthor, ProtectionAuthor):
    """The fault may also begin during a delay."""

    def _meanwhile(self) -> Step:
        return self.one(super()._meanwhile(), _break_policy(self, self._namespace))


class SourcesPolicyAuthor(SourcesAuthor):
    """The writes of the sources fail too."""

    def _choices(self, wishes: Wishes) -> list[tuple[float, Step]]:
        return [*super()._choices(wishes), (20, _break_policy(self, self._source.split("/")[1]))]


class LabelsAuthor(ProtectionAuthor):
    """The Zone's rule has placeholders. Teams get, share and lose the label that gives them a name."""

    SCENES = 14

    def _events(self, objects: Objects) -> Iterator[Step]:
        yield step("owner.allow", self.one(*PATTERNS))
        yield self._relabel()
        yield step("time.wait", self.one(*PAUSES))
        yield from super()._events(objects)

    def _meanwhile(self) -> Step:
        return self.one(super()._meanwhile(), self._relabel())

    def _relabel(self) -> Step:
        team = self.one(*[self._name] * 6, *NAMES, self._name.upper(), None)
        return step("owner.label_namespace", self.one(self._namespace, *TEAMS), team)
