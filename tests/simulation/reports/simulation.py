"""Worlds in which the judge of reports listens, beside the usual one."""

from typing import Any

from libdnsapi.api.dns.zone import ZONES
from tests.simulation.reports.askers import RecordSets, SourceObjects
from tests.simulation.reports.judge import ReportJudge
from tests.simulation.reports.troubles import ZONE, Troubles
from tests.simulation.simulation import Simulation
from tests.simulation.sources.manifests import HOME
from tests.simulation.sources.simulation import SourcesSimulation

TURNS = "turns"
"""The option `reports` of random stories. With any other value, each user runs each command."""


class HeardSimulation(Simulation):
    """With hand-written RecordSets."""

    def __init__(self, provider: str, *, reports: str = "all", **options: Any) -> None:  # noqa: ANN401 — Simulation's
        super().__init__(provider, **options, grants=True)
        world = self.world
        self.reports = ReportJudge(world, RecordSets(world), world.key.namespace, takes_turns=reports == TURNS)
        world.annotate(ZONES, world.key, "list-unmanaged", "true")  # as `init` does

    def _check_end(self) -> None:
        super()._check_end()
        self.reports.hear()
        self.reports.hear_alarms()


class HeardSourcesSimulation(SourcesSimulation):
    """With source objects, and lasting troubles."""

    def __init__(self, provider: str, *, reports: str = "all", **options: Any) -> None:  # noqa: ANN401 — the same
        super().__init__(provider, **options, grants=True)
        world = self.world
        self.troubles = Troubles(world)
        self.reports = ReportJudge(world, SourceObjects(world), HOME, takes_turns=reports == TURNS)
        world.annotate(ZONES, ZONE, "list-unmanaged", "true")  # as `init` does

    def end(self) -> None:
        """A record without updates looks right until it needs one, so all addresses change before the troubles end."""
        self.reports.hear()
        if self.troubles.have_begun:
            balancer = "other-both" if self.world.judge.view.is_split else "two"
            for name in ("east", "west"):
                self.platform.gateway(name, balancer)
            for source in self.teams.apps:
                self.teams.apply(source, balancer=balancer)
            self.reports.watch(30)
            self.reports.watch(400)
            self.troubles.end(self.pipeline)
        super().end()

    def _check_end(self) -> None:
        super()._check_end()
        self.reports.hear()
        self.reports.hear_alarms()
