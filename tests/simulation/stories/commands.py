"""Commands of `kubectl dns` that stories run on the simulation's objects."""

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.shared.plans import dry_run
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.meta import ObjectKey
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.memory_cluster import MemoryCluster
from tests.kubectl_dns.teams import TeamCluster
from tests.simulation.helpers import WWW
from tests.simulation.simulation import Simulation
from tests.simulation.world.world import ZONE

RESOURCES = {each.plural: each for each in (ZONES, RECORD_SETS, ZONE_UNITS, ZONE_UNIT_SLICES)}
KEY = ObjectKey.parse(WWW)


class SimulatedCluster(MemoryCluster):
    """The simulation's objects at one moment. Writes go to the simulation."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, s: Simulation) -> None:
        self._world, api = s.world, s.world.api
        super().__init__(monkeypatch, *(api.read(each, key) for each in RESOURCES.values() for key in api.keys(each)))
        monkeypatch.setattr(dry_run, "Cluster", lambda _: self)

    def get(self, resource: str, name: str, namespace: str = "", group: str = "") -> Document:
        return {"metadata": {"labels": {"dns": "yes"}}} if group == "v1" else super().get(resource, name, namespace)

    def _write(self, method: str, key: tuple[str, str, str], body: Document) -> None:
        send = self._world.api.replace if method == "PUT" else self._world.api.merge_patch
        self._world.run(send(RESOURCES[key[0]], ObjectKey(*key[1:]), body))


def dns(s: Simulation, command: str) -> str:
    with pytest.MonkeyPatch.context() as monkeypatch:
        SimulatedCluster(monkeypatch, s)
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


def restore(s: Simulation, *options: str) -> Ended:
    with pytest.MonkeyPatch.context() as monkeypatch:
        SimulatedCluster(monkeypatch, s)
        return called("restore", "--timeout=0", *options)
