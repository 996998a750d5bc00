"""Stories in which the Zone has the rules that `kubectl dns init` prints, and the owner runs it again with others."""

from collections.abc import Iterator

from tests.simulation.actors.contents import NAMES
from tests.simulation.authors.author import PAUSES
from tests.simulation.authors.other_names import OtherNamesAuthor
from tests.simulation.authors.protection import ProtectionAuthor
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step

OWNERS_OF_HOSTS = (
    "--all-namespaces --owner team-a=www",
    "--all-namespaces --owner team-b=www,api",
    "--all-namespaces --owner team-a=www,mail --owner team-b=api,mail",
    "--owner team-a=** --owner team-b=shop",
    "--owner team-a=www,api,mail --owner team-b=www",
)
OWNERS_OF_SUBDOMAINS = (
    "--all-namespaces",
    "--subdomains apps --owner team-b=app,eu,mx.apps",
    "--all-namespaces --owner team-a=*.apps --owner team-b=mx.apps,*",
    "--all-namespaces --owner team-b=app,*.eu --owner team-a=api.shop.apps",
    "--subdomains apps --owner team-a=** --owner team-b=www.team-a.apps,eu",
)


class InitAuthor(ProtectionAuthor):
    """Names become reserved for another team, also while their records are published or wait."""

    SCENES = 14

    def _opening(self) -> Iterator[Step]:
        yield step("owner.init", self.one(*OWNERS_OF_HOSTS))
        yield from super()._opening()

    def _events(self, objects: Objects) -> Iterator[Step]:
        if self.one(False, True):
            yield self._new_rules()
            yield step("time.wait", self.one(*PAUSES))
        yield from super()._events(objects)

    def _meanwhile(self) -> Step:
        return self.one(super()._meanwhile(), self._new_rules())

    def _new_rules(self) -> Step:
        by_init = step("owner.init", self.one(*OWNERS_OF_HOSTS))
        by_hand = step("owner.allow", ".*", exceptions=[self.one(self._name, *NAMES)])
        return self.one(by_init, by_init, by_hand)


class InitOtherNamesAuthor(OtherNamesAuthor):
    """The rules give away some of the names on which the strangers' records depend."""

    def _new_rules(self) -> Step:
        return step("owner.init", self.one(*OWNERS_OF_SUBDOMAINS))
