"""Lets the judge of reports listen to the stories of other authors."""

from collections.abc import Callable, Iterator

from tests.simulation.authors.author import Author
from tests.simulation.reports.simulation import TURNS
from tests.simulation.sources.authors import GATEWAYS, SourcesAuthor
from tests.simulation.sources.wishes import Wishes
from tests.simulation.story import Step, step

_FAILURES = ("Unavailable", "Unavailable", "AccessDenied", "Throttled")


def with_reports(usual: type[Author]) -> type[Author]:
    """Return an author whose pauses are spent on commands."""

    class HeardAuthor(usual):
        def __init__(self, seed: int) -> None:
            super().__init__(seed)
            self.options["reports"] = TURNS

        def steps(self, *objects: object) -> Iterator[Step]:
            for planned in super().steps(*objects):
                if planned.action.startswith("operator."):
                    return  # a rebuild replaces the API server and the judges
                yield step("reports.watch", *planned.args) if planned.action == "time.wait" else planned

    return HeardAuthor


def with_troubles(usual: type[SourcesAuthor]) -> type[SourcesAuthor]:
    """Return an author who also has lasting troubles, long stops, drift, and targets that overlap or lead nowhere."""

    class TroubledAuthor(usual):
        def _opening(self) -> Iterator[Step]:
            if self.options["pipeline"] != "managed":  # the pipeline of `init` has no domain filter
                yield step("pipeline.apply", domainFilter={"exclude": []})
            yield from super()._opening()

        def _choices(self, wishes: Wishes) -> list[tuple[float, Step]]:
            one, name = self.one, self._name.replace("*", "any")
            balancer = one("one-more", "one-more", "dual-lost", "inside")
            return [
                *super()._choices(wishes),
                (1, step("troubles.delete_zone")),
                (1.5, step("troubles.relabel_zone")),
                (1, step("troubles.pause")),
                (2, step("troubles.pause", paused=False)),
                (1, step("troubles.allow", one("www", "api|shop"))),
                (3, step("pipeline.add_zones")),
                (6, self._change(balancer=balancer)),
                (1, step("platform.gateway", one(*GATEWAYS), balancer)),
                (3, step("provider.propagate_in", one(0, 0, 20))),
                (2, step("stranger.write", one("put", "delete"), name, "A")),
                (2, step("stranger.write_equal", one("www", "api", "shop"), "one")),
            ]

        def _all_faults(self) -> list[Callable[[], Step]]:
            one = self.one
            return [
                *super()._all_faults(),
                *[lambda: step("machine.kill", one("sources", "core", "engine"), down_for=1200)] * 2,
                *[lambda: step("troubles.fail_calls", one("read", "write"), one(*_FAILURES), 1200)] * 2,
            ]

    return TroubledAuthor
