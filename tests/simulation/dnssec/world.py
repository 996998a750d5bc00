"""One cluster in which the parent Zone and its children have different controllers."""

from functools import cache, partial
from typing import NamedTuple

from libdnsapi.api.dns.provider import PROVIDERS
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.meta import NAMESPACES, JsonObject, ResourceType
from libdnsapi.engine.assembly import add_zone_units, shared_caches
from libdnsapi.engine.controller import ProviderController
from libdnsapi.engine.settings import EngineSettings
from libdnsapi.runtime.manager import Manager
from libdnsapi.testing.memory import ACCOUNT
from libdnsapi.testing.world import ACCOUNTS, NAMES, PlainParameters
from tests.core_controller.zoneunit.objects import condition, namespace
from tests.simulation.dnssec.judge import ChainJudge
from tests.simulation.dnssec.objects import NAMESPACE, PARENT, Objects, is_live, key
from tests.simulation.dnssec.provider import Remote, SignerDialect, SigningProvider
from tests.simulation.judge.lifecycle import check_ledger
from tests.simulation.world.cluster import ApiServer
from tests.simulation.world.network import Network
from tests.simulation.world.process import Events, Process, assemble_core
from tests.simulation.world.records import DOMAIN
from tests.simulation.world.world import Stage, World


class Side(NamedTuple):
    """Processes whose faults are drawn together."""

    network: Network
    processes: dict[str, Process]


class SignedWorld(World):
    """`network` and `processes` are those of core and the parent's controller; `below` has the children's."""

    def __init__(self, stage: Stage, provider: SigningProvider, *, deletes_zones: bool, interval: int) -> None:
        self.provider, self.clock, self.run, self.wait = provider, stage.clock, stage.run, stage.wait
        self.reference = {"name": stage.provider.document["metadata"]["name"], "version": "v1alpha1"}
        self.parameters = {"zoneDeletionPolicy": "Delete" if deletes_zones else "Retain"}
        self.api, self.events = ApiServer(self.clock), Events()
        self.objects, self.parent_id = Objects(self.api, provider), provider.add_zone(DOMAIN).id
        self.sides = above, self.below = [Side(Network(self.clock, stage.counts), {}) for _ in range(2)]
        self.network, self.processes = above
        self.judge = ChainJudge(self.objects, self.parent_id, [each.network for each in self.sides])
        stage.judges.append(self.judge)
        self.api.watchers.append(self.judge.object_changed)
        self.api.ledger_written = partial(check_ledger, stage.broken)
        self.api.seed(NAMESPACES, namespace(NAMESPACE)[1])
        self.api.seed(PROVIDERS, stage.provider.document)
        self.processes["core"] = Process("core", self.api, self.network, self.events, assemble_core)
        for name, side in zip((PARENT, "children"), self.sides, strict=True):
            self._add_controller(name, side, _settings(name, self.reference["name"], interval))

    def apply(self, resource: ResourceType, name: str, spec: JsonObject) -> None:
        """Create an object, or replace its spec. One that is being deleted stays as it is."""
        found, spec = self.api.read(resource, key(name)), spec | {"provider": self.reference}
        if found is None:
            self.run(self.api.create(resource, NAMESPACE, {"metadata": {"name": name}, "spec": spec}))
        elif is_live(found):
            self.run(self.api.replace(resource, key(name), found | {"spec": spec}))

    def end_faults(self) -> None:
        for side in self.sides:
            side.network.accidents.clear()
        self.wait(max(0, *(side.network.works_again_at - self.judge.now for side in self.sides)))

    def _add_controller(self, name: str, side: Side, settings: EngineSettings) -> None:
        zone_class = {
            "provider": self.reference,
            "controllerName": settings.controller_name,
            "identityRef": {"name": name},
            "parameters": self.parameters,
            "allowedZones": {"namespaces": {"from": "Same"}},
        }
        status = {"conditions": [condition(type_, "True", type_) for type_ in ("Accepted", "Ready")]}
        for resource, spec in ((ACCOUNTS.resource, {"account": ACCOUNT}), (ZONE_CLASSES, zone_class)):
            self.api.seed(resource, {"metadata": key(name)._asdict(), "spec": spec, "status": status})
        dialect, remote = SignerDialect(self.provider.traits), Remote(self.provider, side.network, self.judge.called)
        controller = ProviderController(NAMES, ACCOUNTS, dialect, None)

        def assemble(manager: Manager) -> None:
            caches = shared_caches(controller, settings, manager)
            add_zone_units(controller, settings, manager, caches, PlainParameters(dialect), remote)

        side.processes["engine"] = Process("engine", self.api, side.network, self.events, assemble)


@cache
def _settings(name: str, provider_name: str, interval: int) -> EngineSettings:
    return EngineSettings(
        _cli_parse_args=[],
        controller_name=f"simulation.example/{name}",
        provider_name=provider_name,
        workers=1,
        drift_interval=f"{interval}s",
    )
