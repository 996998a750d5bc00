"""One cluster with two Zones. They share core; each has its own provider, controller, faults and judge."""

from collections.abc import Iterator
from functools import cached_property, partial
from itertools import count

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.meta import JsonObject, ObjectKey, ResourceType
from libdnsapi.engine.adapter import Service
from libdnsapi.runtime.manager import Manager
from tests.simulation.followers.apex import Apex, WithApex
from tests.simulation.followers.domains import OtherDomain
from tests.simulation.judge.judge import _claim_key
from tests.simulation.judge.objects import Document
from tests.simulation.world.accounts import Accounts
from tests.simulation.world.calls import Calls
from tests.simulation.world.network import Network
from tests.simulation.world.process import Process, assemble_instance
from tests.simulation.world.providers import SimulatedProvider
from tests.simulation.world.records import DOMAIN, Records
from tests.simulation.world.world import ZONE, Stage, World, judge_for
from tests.simulation.world.zone import Zone

FOLLOWER = ZONE._replace(name="follower")


class Side(World):
    """The objects of one Zone."""

    def has(self, document: Document) -> bool:
        """Namespaces belong to both sides."""
        spec = document.get("spec", {})
        name = (spec.get("zoneRef") or spec.get("zoneUnitRef") or document["metadata"])["name"]
        return document["kind"] == "Namespace" or name in {self.key.name, self.class_key.name}

    def keys(self, resource: ResourceType) -> list[ObjectKey]:
        return [key for key in self.api.keys(resource) if self.has(self.api._objects[resource][key])]

    def stored(self, *resources: ResourceType) -> list[Document]:
        """Return the objects themselves, because copying them would take most of the judge's time."""
        return [each for kind in resources for each in self.api._objects.get(kind, {}).values() if self.has(each)]

    @property
    def document(self) -> Document:
        """The Zone. Empty if there is none."""
        return next(iter(self.stored(ZONES)), {})

    @property
    def records(self) -> Records:
        return self.zone.records

    @cached_property
    def apex(self) -> Apex:
        return Apex(f"ns.{self.key.name}.example", is_dns_server=not self.provider.zone_field)

    def service(self) -> Service:
        return WithApex(self.connect(), Calls(self.zone, self.network), self.apex)

    def items(self) -> Iterator[tuple[Document, Document]]:
        """Yield each item of the ledger with its entry."""
        for ledger in self.stored(ZONE_UNITS, ZONE_UNIT_SLICES):
            entries = {_claim_key(each): each for each in ledger.get("status", {}).get("recordSets", ())}
            yield from ((each, entries.get(_claim_key(each), {})) for each in ledger["spec"].get("recordSets", ()))


class _FollowerNetwork(Network):
    """Core's faults are on the leader's network. The follower's faults excuse nothing at the leader."""

    def __init__(self, leaders: Network) -> None:
        super().__init__(leaders.clock, leaders.counts)
        self._leaders, self.admission = leaders, leaders.admission
        self.crashes["core"], self.stalls["core"] = leaders.crashes["core"], leaders.stalls["core"]

    def worked(self, since: float, until: float) -> bool:
        return super().worked(since, until) and self._leaders.worked(since, until)


class _FollowerAccount(Accounts):
    async def account(self) -> str:
        await super().account()
        return FollowerSide.account


class FollowerSide(Side):
    """Joins the leader's cluster."""

    key, class_key, controller_name = FOLLOWER, FOLLOWER, "simulation.example/follower"
    account = "follower"

    def __init__(
        self, stage: Stage, parameters: JsonObject, *, leader: Side, provider: SimulatedProvider, domain: str
    ) -> None:
        self.provider, self.domain, self.api, self.events = provider, domain, leader.api, leader.events
        self.clock, self.run, self.wait, self.child = stage.clock, stage.run, stage.wait, stage.child
        self.zone = Zone(self.clock, stage.counts, provider.excludes, provider.id_form, provider.removes_orphans)
        self.zone._numbers = count(10**6)  # two zones at one provider need different ids
        self.parameters = parameters if provider.zone_field else {}
        self.reference = {"name": provider.document["metadata"]["name"], "version": "v1alpha1"}
        self.network = _FollowerNetwork(leader.network)
        self.judge = judge_for(provider)(provider, self.zone, self.child, self.network, deletes_zones=False)
        self.zone.logs[self.network], self.judge.objects.most_deletions = self.judge, stage.most_deletions
        stage.judges.append(self.judge)
        self._install()
        self.connect = self.judge.server = provider.serve([Calls(self.zone, self.network)], provider.dialect)
        engine = Process("engine", self.api, self.network, self.events, partial(self._assemble, stage.most_deletions))
        self.processes = {"engine": engine}

    def _assemble(self, limit: int, manager: Manager) -> None:
        adapter = _FollowerAccount(self.service() if self.domain == DOMAIN else OtherDomain(self.service))
        names = self.controller_name, self.reference["name"]
        assemble_instance(*names, self.provider.dialect, adapter, manager, most_deletions=limit)
