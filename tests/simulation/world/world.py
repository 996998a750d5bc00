"""Clusters with both controllers, and one provider, in one process and in virtual time."""

import asyncio
import random
from collections import Counter
from collections.abc import Awaitable, Callable
from contextlib import AbstractContextManager, ExitStack
from datetime import timedelta
from functools import partial

from structlog.testing import capture_logs

from core_controller.grants.reconciler import CLUSTER_ROLES
from libdnsapi.api.dns.provider import PROVIDERS
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.meta import NAMESPACES, JsonObject, ObjectKey, ResourceType
from libdnsapi.engine.adapter import Service
from libdnsapi.runtime.manager import Manager
from libdnsapi.testing.world import ACCOUNTS
from tests.core_controller.zoneunit.objects import condition, namespace
from tests.simulation.judge.azure import AzureJudge
from tests.simulation.judge.bridge import BridgeJudge
from tests.simulation.judge.judge import Judge
from tests.simulation.judge.lifecycle import check_ledger
from tests.simulation.judge.replacements import ReplacementJudge
from tests.simulation.world.bulks import small_bulks
from tests.simulation.world.calls import Calls
from tests.simulation.world.clock import VirtualClock
from tests.simulation.world.cluster import ApiServer
from tests.simulation.world.network import Network
from tests.simulation.world.plain import ACCOUNT
from tests.simulation.world.process import (
    CONTROLLER_NAME,
    MOST_DELETIONS,
    Events,
    Process,
    assemble_core,
    assemble_engine,
)
from tests.simulation.world.providers import SimulatedProvider
from tests.simulation.world.records import CHILD_DOMAIN, DOMAIN
from tests.simulation.world.zone import Zone

ZONE = ObjectKey("dns", "example-com")
CLASS = ObjectKey("dns", "public")
LONGEST_RUN = 200
GRANTS_OWNER = "dnsapi-core"


class Stage:
    """What all clusters have in common: the time, and the zone at the provider."""

    def __init__(
        self, provider: SimulatedProvider, most_deletions: int = MOST_DELETIONS, *, bulks: bool = False
    ) -> None:
        random.seed(0)  # the services spread their timers with it
        self.provider, self.clock, self.counts = provider, VirtualClock(), Counter[str]()
        self.zone = Zone(self.clock, self.counts, provider.excludes, provider.id_form, provider.removes_orphans)
        self.child = Zone(self.clock, self.counts, provider.excludes, "ZC{:011d}", domain=CHILD_DOMAIN)
        self.most_deletions = most_deletions
        self.judges: list[Judge] = []
        self._closing = ExitStack()
        if bulks:
            self._closing.enter_context(small_bulks())
        self._log = self._closing.enter_context(capture_logs())
        self._closing.callback(self.clock.close)

    def keep(self, context: AbstractContextManager[object]) -> None:
        """Enter a context until the story ends."""
        self._closing.enter_context(context)

    def run(self, step: Awaitable[object]) -> None:
        """Run the world until this step is done. Raises BrokenPromiseError."""
        self.clock.loop.run_until_complete(step)
        for line in self._log:
            if line.get("frames"):
                self.broken("It ends", f"{line['event']}: {line['error']} in {line['frames'][-3:]}")
        self._log.clear()
        for judge in self.judges:
            judge.check()

    def broken(self, promise: str, what: str) -> None:
        self.judges[0].broken(promise, what)

    def wait(self, seconds: float) -> None:
        """Wait in parts, so that controllers that never rest are caught before they have run for hours."""
        for _ in range(int(seconds // LONGEST_RUN)):
            self.run(asyncio.sleep(LONGEST_RUN))
        self.run(asyncio.sleep(seconds % LONGEST_RUN))

    def move_date(self, process: str, hours: float, *, node: int = 0) -> None:
        """Step the date of a process's node, also for its successors. `node` chooses among processes of one name."""
        nodes = self.clock.nodes[process]
        nodes[node % len(nodes)].offset += timedelta(hours=hours)
        self.counts["steps of the date"] += 1

    def close(self) -> None:
        self._closing.close()


def judge_for(provider: SimulatedProvider) -> type[Judge]:
    usual = Judge if provider.dialect.traits.atomic else ReplacementJudge
    return {"azure": AzureJudge, "bridge": BridgeJudge}.get(provider.chart, usual)


class World:
    """One cluster with everything that a Zone needs, but no Zone yet. `parameters` are those of its class."""

    key, class_key, domain, controller_name = ZONE, CLASS, DOMAIN, CONTROLLER_NAME
    account = ACCOUNT

    def __init__(self, stage: Stage, parameters: JsonObject, *, grants: bool = False) -> None:
        self.provider = provider = stage.provider
        self.clock, self.run, self.wait = stage.clock, stage.run, stage.wait
        self.zone, self.child = stage.zone, stage.child
        self.parameters = parameters if provider.zone_field else {}
        self.reference: JsonObject = {"name": provider.document["metadata"]["name"], "version": "v1alpha1"}
        self.network = Network(self.clock, stage.counts)
        self.api = ApiServer(self.clock)
        self.events = Events()
        deletes_zones = self.parameters.get("zoneDeletionPolicy") == "Delete"
        self.judge = judge_for(provider)(provider, self.zone, self.child, self.network, deletes_zones=deletes_zones)
        self.zone.logs[self.network], self.child.logs[self.network] = self.judge, self.judge.delegation
        self.judge.objects.most_deletions = limit = stage.most_deletions
        stage.judges.append(self.judge)
        self.api.watchers.append(self.judge.object_changed)
        self.api.ledger_written = partial(check_ledger, stage.broken)
        self._install()
        connect = provider.serve([Calls(zone, self.network) for zone in (self.zone, self.child)], provider.dialect)
        self.connect = self.judge.server = connect
        engine = partial(assemble_engine, self.reference["name"], provider.dialect, self.service, most_deletions=limit)
        self.processes = {
            route: Process(route, self.api, self.network, self.events, assemble)
            for route, assemble in (("core", self._prepare_core(grants=grants)), ("engine", engine))
        }

    def _prepare_core(self, *, grants: bool) -> Callable[[Manager], None]:
        """With `grants`, core also writes the ZoneGrants that a team's commands read."""
        if not grants:
            return assemble_core
        self.api.seed(CLUSTER_ROLES, {"metadata": {"name": GRANTS_OWNER}})
        return partial(assemble_core, grants_owner=GRANTS_OWNER)

    def service(self) -> Service:
        """Return the service of a new process."""
        return self.connect()

    def keys(self, resource: ResourceType) -> list[ObjectKey]:
        """Return the objects that this world's actors look after."""
        return self.api.keys(resource)

    def patch(self, resource: ResourceType, key: ObjectKey, patch: JsonObject) -> None:
        """Change an object if it exists, and the API server admits that."""
        if self.api.read(resource, key) is not None and not self.network.admission.refuses(resource, patch):
            self.run(self.api.merge_patch(resource, key, patch))

    def annotate(self, resource: ResourceType, key: ObjectKey, name: str, value: str | None) -> None:
        self.patch(resource, key, {"metadata": {"annotations": {f"dns.appthrust.io/{name}": value}}})

    def delete(self, resource: ResourceType, key: ObjectKey) -> None:
        """Delete an object if it exists."""
        if self.api.read(resource, key) is not None:
            self.run(self.api.delete(resource, key))

    def _install(self) -> None:
        if not (self.provider.zone_field or self.zone.id):
            self.zone.create()
        ready = [condition(type_, "True", type_) for type_ in ("Accepted", "Ready")]
        zone_class = {
            "provider": self.reference,
            "controllerName": self.controller_name,
            "identityRef": {"name": self.class_key.name},
            "parameters": self.parameters,
            "allowedZones": {"namespaces": {"from": "Same"}},
        }
        self.api.seed(NAMESPACES, namespace(self.key.namespace)[1])
        self.api.seed(PROVIDERS, self.provider.document)
        for resource, spec in ((ACCOUNTS.resource, {"account": self.account}), (ZONE_CLASSES, zone_class)):
            metadata = self.class_key._asdict()
            self.api.seed(resource, {"metadata": metadata, "spec": spec, "status": {"conditions": ready}})
