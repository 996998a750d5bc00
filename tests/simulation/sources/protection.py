"""The kinds of story about the sources in protected Zones."""

from collections.abc import Iterator

from tests.simulation.sources.authors import PipelinesAuthor, RoutingAuthor, SourcesAuthor
from tests.simulation.sources.wishes import Wishes
from tests.simulation.story import Step, step


class ProtectedSourcesAuthor(SourcesAuthor):
    """Objects are also deleted first, and created again later."""

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self.options["protected"] = True

    def _choices(self, wishes: Wishes) -> list[tuple[float, Step]]:
        one, source = self.one, self._source
        times = {"pause": one(0.1, 5, 100, 250), "address_after": one(0, 15, 120)}
        return [
            *super()._choices(wishes),
            (15, step("teams.reinstall", source, one(source, self._new_source()), **times)),
            (2, step("pipeline.confirm")),
            (4, step("teams.clear_statuses", one(100, 400, 900))),
        ]


class ProtectedRoutingAuthor(ProtectedSourcesAuthor, RoutingAuthor):
    """With routing groups."""


class ProtectedPipelinesAuthor(ProtectedSourcesAuthor, PipelinesAuthor):
    """With pipelines of any policy."""


class UnmanagedSourcesAuthor(ProtectedSourcesAuthor):
    """The zone was in use before. Objects ask for hosts that have a stranger's address or alias."""

    HOSTS = ("www", "api", "shop", "blog", "www api")
    BALANCERS = ("one", "dual", "dual", "host", "elb", "other-elb", "cdn")

    def _opening(self) -> Iterator[Step]:
        yield step("stranger.write", "put", "www", "A")
        yield step("stranger.write", "put", "api", "AAAA")
        yield step("stranger.write_alias", "shop", "A", self.one("elb", "cdn"))
        yield step("stranger.write_alias", "blog", "AAAA", self.one("elb", "cdn"))
        yield step("machine.kill", "engine")
        yield from super()._opening()


class OtherNamesSourcesAuthor(ProtectedSourcesAuthor):
    """Objects ask for the targets of hand-made records, and for hosts far below a hand-made wildcard."""

    HOSTS = ("www", "api", "www api", "mx.apps", "shop.apps", "api.shop.apps", "api.shop.apps shop.apps", "*.eu")

    def _opening(self) -> Iterator[Step]:
        yield step("stranger.write", "put", "any.apps", "A")
        yield step("stranger.point", "apex", "MX", "mx.apps")
        yield step("stranger.point", "portal", self.one("CNAME", "CNAME", "A"), self.one("www", "db.eu", "x.shop.apps"))
        yield step("stranger.fix_records")
        yield step("machine.kill", "engine")
        yield from super()._opening()

    def _choices(self, wishes: Wishes) -> list[tuple[float, Step]]:
        return [choice for choice in super()._choices(wishes) if choice[1].action != "stranger.write"]
