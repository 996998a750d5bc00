"""Clusters that are built, lost and return, and up to three zones at one provider that outlive them."""

import asyncio
from collections.abc import Container
from dataclasses import dataclass
from functools import cache
from itertools import count
from math import inf

from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.meta import JsonObject, ObjectKey, ResourceType
from libdnsapi.engine.adapter import Service
from libdnsapi.engine.assembly import add_zone_units, shared_caches
from libdnsapi.engine.controller import ProviderController
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.identity.adapter import IdentityAdapter
from libdnsapi.engine.settings import EngineSettings
from libdnsapi.runtime.manager import Manager
from libdnsapi.testing.world import ACCOUNTS, NAMES, PlainParameters
from tests.simulation.active_passive.judge import RebuildJudge
from tests.simulation.active_passive.ledgers import Ledger, Read
from tests.simulation.followers.domains import OtherDomain
from tests.simulation.judge.objects import Document
from tests.simulation.sources.judge import ZoneLog
from tests.simulation.world import azure
from tests.simulation.world.accounts import Accounts
from tests.simulation.world.calls import Calls
from tests.simulation.world.cluster import ApiServer
from tests.simulation.world.network import Network
from tests.simulation.world.process import CONTROLLER_NAME, Events, Process, assemble_core
from tests.simulation.world.records import Records
from tests.simulation.world.world import ZONE, Stage, World
from tests.simulation.world.zone import Log, Write, Zone

ENDINGS = ("com", "org", "net")
"""A story names each zone by the end of its domain. Its records and its judge always have the first domain."""


class ClusterLog(ZoneLog):
    """Tells the zone which ledger makes a call, and notes what its reads showed."""

    def __init__(self, ledger: Ledger) -> None:
        super().__init__(lambda _: None, self._note_read)
        self.ledger = ledger

    def _note_read(self, shown: Records, names: Container[str] | None) -> None:
        self.ledger.reads.append(Read(self.ledger.now, shown, names))


@dataclass
class JudgedZone(Zone):
    """It has one judge for all clusters, to whom another cluster is no stranger."""

    judge: RebuildJudge | None = None

    def create(self, token: str = "", *, is_late: bool = False) -> None:
        """Refuse a second zone, as Cloudflare and Azure do. Route 53 and Google would keep both, which this cannot."""
        if self.id:
            raise ServiceError(Failure.CONFLICT, "a zone of this name exists already")
        super().create(token, is_late=is_late)

    def store(self, write: Write, by: Log | None = None, *, new_version: bool = True) -> None:
        super().store(write, by, new_version=new_version)
        if write.after != write.before:
            self.judge.written(write, by.ledger if by else None)


def make_zone(stage: Stage, ending: str, *, exists: bool) -> JudgedZone:
    provider = stage.provider
    zone = JudgedZone(stage.clock, stage.counts, provider.excludes, provider.id_form)
    zone._numbers = count(1 + 10**6 * ENDINGS.index(ending))  # the zones of one account need different ids
    zone.judge = RebuildJudge(provider, zone)
    stage.judges.append(zone.judge)
    if exists or not provider.zone_field:
        zone.create()
        if provider.chart == "azure":
            zone.id = azure.ZONE_ID
    return zone


class ClusterNetwork(Network):
    """Nothing works while its cluster is lost."""

    lost_at = inf

    def worked(self, since: float, until: float) -> bool:
        return until < self.lost_at and super().worked(since, until)

    def come_back(self) -> None:
        self._outages.append((self.lost_at, self.clock.monotonic()))
        self.lost_at = inf


class ClusterProcess(Process):
    """It does not start again while its cluster is lost."""

    def _start(self, delay: float) -> None:
        if self._network.lost_at == inf:
            super()._start(delay)


class Cluster:
    """An API server, core, and one controller for all zones."""

    def __init__(self, stage: Stage, number: int, name: str, zones: dict[str, JudgedZone], *, apart: bool) -> None:
        self.number, self.name = number, name
        self.api, self.network = ApiServer(stage.clock), ClusterNetwork(stage.clock, stage.counts)
        self.api._uids += number * 10**6  # no two clusters have a uid in common
        self.api.watchers.append(self._object_changed)
        self.processes: dict[str, ClusterProcess] = {}
        self.ledgers: list[Ledger] = []
        self.sites: dict[str, Site] = {}
        for ending, zone in zones.items():
            zone_namespace = f"{ZONE.namespace}-{ending}" if apart else ZONE.namespace
            self.sites[ending] = Site(stage, self, ending, zone, zone_namespace)
        for route, assemble in (("core", assemble_core), ("engine", self._assemble_engine)):
            self.processes[route] = ClusterProcess(route, self.api, self.network, Events(), assemble)

    @property
    def is_lost(self) -> bool:
        return self.network.lost_at < inf

    def stop(self) -> None:
        """Its objects stay as they are. Calls that are on their way still arrive."""
        if not self.is_lost:
            self.network.lost_at = self.network.clock.monotonic()
            for process in self.processes.values():
                process.kill(0)

    def start(self) -> None:
        if self.is_lost:
            self.network.come_back()
            for process in self.processes.values():
                process.kill(0)

    def _object_changed(self, kind: str, event: str, document: Document) -> None:
        for site in self.sites.values():
            if site.has(document):
                site.judge.object_changed(site.ledger, kind, document, gone=event == "DELETED")

    def _assemble_engine(self, manager: Manager) -> None:
        provider = self.sites["com"].provider
        controller = ProviderController(NAMES, ACCOUNTS, provider.dialect, None)
        settings = _engine_settings(provider.document["metadata"]["name"], self.name)
        services = _Services({site.class_key.name: site.service() for site in self.sites.values()})
        caches = shared_caches(controller, settings, manager)
        add_zone_units(controller, settings, manager, caches, PlainParameters(provider.dialect), services)


@dataclass(frozen=True)
class _Services(IdentityAdapter[Identity]):
    """Each zone has an identity of its own."""

    by_identity: dict[str, Service]

    def service(self, identity: Identity, **_: object) -> Service:
        return self.by_identity[identity.metadata.name]


class Site(World):
    """One zone as one cluster sees it. It has a class, but no Zone yet."""

    def __init__(self, stage: Stage, cluster: Cluster, ending: str, zone: JudgedZone, namespace: str) -> None:
        self.key = self.class_key = ObjectKey(namespace, f"example-{ending}")
        self.ending, self.domain = ending, f"example.{ending}"
        self.provider, self.clock, self.run, self.wait = stage.provider, stage.clock, stage.run, stage.wait
        self.api, self.network, self.processes = cluster.api, cluster.network, cluster.processes
        self.zone, self.judge = zone, zone.judge
        self.hangs_until = -inf
        self.parameters = {"zoneCreationPolicy": "Create", "zoneDeletionPolicy": "Retain"}
        if not self.provider.zone_field:
            self.parameters = {}
        self.reference: JsonObject = {"name": self.provider.document["metadata"]["name"], "version": "v1alpha1"}

        label = f"{self.domain} of cluster {cluster.number}"
        self.ledger = Ledger(label, cluster.name, self.network, cluster.ledgers)
        self.judge.ledgers.append(self.ledger)
        zone.logs[self.network] = ClusterLog(self.ledger)
        self.connect = self.provider.serve([Calls(zone, self.network)], self.provider.dialect)
        self._install()

    def expect_new_ledger(self) -> None:
        """The Zone is gone. If it comes again, the judge knows it as another ledger."""
        old = self.ledger
        old.is_gone = True
        self.ledger = Ledger(f"the next {old.label}", old.cluster_name, self.network, old.siblings)
        self.judge.ledgers.append(self.ledger)
        self.zone.logs[self.network].ledger = self.ledger

    def service(self) -> Service:
        service = Accounts(self.connect() if self.ending == "com" else OtherDomain(self.connect, self.domain))
        service.before = self._await_end_of_hang
        return service

    async def _await_end_of_hang(self, _call: str) -> None:
        if self.clock.monotonic() < self.hangs_until:
            await asyncio.sleep(self.hangs_until - self.clock.monotonic())

    def has(self, document: Document) -> bool:
        spec = document.get("spec", {})
        return (spec.get("zoneRef") or spec.get("zoneUnitRef") or document["metadata"])["name"] == self.key.name

    def keys(self, resource: ResourceType) -> list[ObjectKey]:
        return [key for key in self.api.keys(resource) if self.has(self.api._objects[resource][key])]


@cache
def _engine_settings(provider_name: str, cluster_name: str) -> EngineSettings:
    return EngineSettings(
        _cli_parse_args=[],
        controller_name=CONTROLLER_NAME,
        provider_name=provider_name,
        workers=2,
        cluster_name=cluster_name,
    )
