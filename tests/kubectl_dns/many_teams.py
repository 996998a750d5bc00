"""The real controllers in virtual time, as the Zone's owner or one team sees them."""

from collections.abc import Iterator
from contextlib import closing, contextmanager

import pytest

from core_controller.grants.deletions import deletions_in, shown
from core_controller.grants.kept_records import count_kept, list_kept_names
from core_controller.grants.plan import grant_of, offer_of
from kubectl_dns.client.cluster import Document
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES, Zone
from libdnsapi.api.dns.zoneunit import ZONE_UNITS, ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES, ZoneUnitSlice
from libdnsapi.api.meta import NAMESPACES, ObjectKey, ObjectMeta
from tests.core_controller.zoneunit.objects import namespace
from tests.golden.cluster import claim
from tests.kubectl_dns.commands.plan.live_cluster import LiveCluster
from tests.kubectl_dns.connection.rights import ADMIN, make_team_rights
from tests.kubectl_dns.connection.stores import ComputedStore
from tests.simulation.simulation import Simulation
from tests.simulation.world.world import ZONE, World


class SharedCluster(LiveCluster):
    """While `team` is set, it serves only that namespace."""

    def __init__(self, world: World, monkeypatch: pytest.MonkeyPatch) -> None:
        super().__init__(world, monkeypatch)
        self.store = ComputedStore(self.store, zonegrants=lambda: [self._build_grant()] if self.team else [])
        self.team = ""

    @property
    def team(self) -> str:
        return self._team

    @team.setter
    def team(self, namespace: str) -> None:
        self._team = namespace
        self.rights = make_team_rights(namespace) if namespace else ADMIN

    def _build_grant(self) -> Document:
        api, kinds = self._world.api, ((ZONE_UNITS, ZoneUnit), (ZONE_UNIT_SLICES, ZoneUnitSlice))
        offer = offer_of(Zone.model_validate(api.read(ZONES, ZONE)))
        team = ObjectMeta.model_validate(api.read(NAMESPACES, ObjectKey("", self.team))["metadata"])
        ledgers = [model.model_validate(api.read(kind, key)) for kind, model in kinds for key in api.keys(kind)]
        waiting = [one for ledger in ledgers for one in deletions_in(ledger).get(self.team, ())]
        zone = offer.describe_zone(team)
        deletions = shown(waiting, zone.provider, team.creation_timestamp, held=False)
        kept = count_kept(map(list_kept_names, ledgers), offer.to(team))
        spec = grant_of(zone, offer.to(team), deletions, kept_count=kept)
        return {"kind": "ZoneGrant", "metadata": {"namespace": self.team, "name": "grant"}, "spec": spec.to_json()}


@contextmanager
def share_zone(monkeypatch: pytest.MonkeyPatch) -> Iterator[tuple[Simulation, SharedCluster]]:
    s = Simulation("route53", most_deletions=100)
    monkeypatch.setattr(s.world.judge, "check", lambda: None)  # the simulation's own stories judge the controllers
    with closing(s.time):
        cluster = SharedCluster(s.world, monkeypatch)
        for team in ("team-a", "team-b"):
            add_namespace(s, team, {"dns": "yes"})
        s.owner.protect("5m")
        s.time.wait(60)
        yield s, cluster


def add_namespace(s: Simulation, name: str, labels: dict[str, str]) -> None:
    kind, document = namespace(name, **labels)
    document["metadata"]["creationTimestamp"] = s.world.clock.now().isoformat()
    s.world.api.seed(kind, document)


def publish(s: Simulation, *record_sets: Document) -> None:
    for one in record_sets:
        s.world.run(s.world.api.create(RECORD_SETS, one["metadata"]["namespace"], one))
    s.time.wait(60)


def make_records(names: str, team: str = "team-a") -> list[Document]:
    """`www-2` is a second RecordSet for www."""
    return [claim(name, namespace=team, at=name.partition("-")[0]) for name in names.split()]
