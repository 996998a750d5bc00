"""Stories in which the cluster is lost, and its successor has other addresses."""

from collections.abc import Iterator

from tests.simulation.sources.authors import GATEWAYS, NAMESPACES, SourcesAuthor
from tests.simulation.sources.wishes import Wishes
from tests.simulation.story import Step, step

HOSTS = ("www", "api", "shop", "*.apps", "late", "later")
BALANCERS = ("one", "one", "two", "dual", "host", "elb")


class RebuildAuthor(SourcesAuthor):
    """Odd seeds have a backup, which lacks the newest objects. A stranger has a wanted name, and edits another.

    Every second of the other seeds has `activation: Automatic`, and nobody types a command.
    """

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self._has_backup = seed % 2 == 1
        self.options |= {"pipeline": self.one("managed", "cluster", "cluster"), "protected": self.one(False, True)}
        self.options["rebuildable"] = seed % 4 == 2

    def steps(self, _: Wishes) -> Iterator[Step]:
        one = self.one
        yield step("stranger.write", "put", "taken", "A")
        yield step("teams.apply", "Ingress/team-b/taken", hosts="taken")
        yield step("teams.apply", "Ingress/team-a/web", hosts="web")
        yield from map(self._app, HOSTS[:4])
        yield step("time.wait", 120)
        if self._has_backup:
            yield step("operator.back_up")
            yield step("teams.apply", "Ingress/team-a/web", balancer=one("one", "last"))
        yield from map(self._app, HOSTS[4:])
        yield step("time.wait", 60)
        yield from self._rebuild_by_itself() if self.options["rebuildable"] else self._restore()

    def _rebuild_by_itself(self) -> Iterator[Step]:
        one = self.one
        for _ in range(one(1, 1, 2)):
            yield step("operator.lose_cluster")
            if one(False, True):
                yield step("stranger.write", "put", "web", "A")
            for _ in range(one(0, 1, 2)):
                crash = step("machine.kill_at", one("core", "engine", "write"), after=one(False, True), skip=one(0, 2))
                yield one(crash, step("provider.lose_answer", skip=one(0, 1, 2)))
            yield step("operator.install", zone_ids=one(False, True))
            yield step("time.wait", 60)

    def _restore(self) -> Iterator[Step]:
        one = self.one
        yield step("operator.rebuild", zone_ids=self._has_backup or one(False, True))
        if one(False, True):
            yield step("operator.read_list")
            yield step("operator.confirm")
        yield step("operator.read_list")
        if not self._has_backup and one(False, True):
            yield step("stranger.write_unless_live", "web")
        for _ in range(one(0, 1, 2)):
            yield step("machine.kill_at", one("core", "engine", "write"), after=one(False, True), skip=one(0, 1, 2))
        yield step("operator.confirm")
        yield step("time.wait", 120)
        yield step("operator.finish")

    def _app(self, host: str) -> Step:
        source = f"{self.one(*self.KINDS)}/{self.one(*NAMESPACES)}/{host.strip('*.')}"
        return step("teams.apply", source, hosts=host, balancer=self.one(*BALANCERS), gateway=self.one(*GATEWAYS))
