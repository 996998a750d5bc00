"""Commands of `kubectl dns` that stories run on the simulation's objects."""

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.teams import TeamCluster
from tests.simulation.helpers import WWW
from tests.simulation.simulation import Simulation
from tests.simulation.world.terminal import Terminal
from tests.simulation.world.world import ZONE

KEY = ObjectKey.parse(WWW)


def dns(s: Simulation, command: str) -> str:
    with pytest.MonkeyPatch.context() as monkeypatch:
        Terminal(s.world).serve_commands(monkeypatch)
        ended = called(*command.split(), *(() if "-A" in command.split() else ["-n=dns"]))
    assert ended.status == 0, ended
    return ended.out


def undo(s: Simulation) -> Ended:
    with pytest.MonkeyPatch.context() as monkeypatch:
        TeamCluster(monkeypatch, s.world.api.read(RECORD_SETS, KEY))
        return called("undo", WWW, "--namespace=team-a")


def keep(s: Simulation) -> None:
    """Do what `kubectl dns keep` does with waiting records."""
    for request in (s.world.api.read(ZONES, ZONE)["status"]["waitingDeletions"]["newestSince"], None):
        s.world.annotate(ZONES, ZONE, "keep-records", request)
        s.time.wait(10)


def take_over(s: Simulation, *options: str) -> Ended:
    with pytest.MonkeyPatch.context() as monkeypatch:
        Terminal(s.world).serve_commands(monkeypatch)
        return called("take-over", "--timeout=0", *options)
