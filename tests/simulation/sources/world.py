"""A cluster in which the sources controller writes the RecordSets, for two hosted zones at Route 53."""

from collections.abc import Callable
from dataclasses import replace
from functools import cache, partial

from libdnsapi.api.dns.provider import PROVIDERS
from libdnsapi.api.meta import NAMESPACES, JsonObject, ObjectKey, ResourceType
from libdnsapi.api.providers.route53.identity import Route53Identity
from libdnsapi.engine.assembly import assemble
from libdnsapi.engine.identity.adapter import CheckedCredentials, IdentityAdapter
from libdnsapi.runtime.manager import Manager
from route53_controller.aws.api import HostedZone
from route53_controller.identity.check import checked
from route53_controller.main import CONTROLLER
from route53_controller.settings import Route53Settings
from sources_controller.assembly import add_sources
from sources_controller.settings import SourcesSettings
from tests.simulation.sources.judge import SourcesJudge, ZoneLog
from tests.simulation.sources.manifests import ACCOUNT, HOME
from tests.simulation.world.calls import Calls
from tests.simulation.world.cluster import ApiServer
from tests.simulation.world.network import Network
from tests.simulation.world.process import Events, Process
from tests.simulation.world.route53 import SimulatedRoute53, WatchedService
from tests.simulation.world.world import Stage, World

SETTINGS = SourcesSettings(source=("ingress", "gateway-httproute", "service", "crd"), pipeline_namespace=HOME)


class Account(SimulatedRoute53, IdentityAdapter[Route53Identity]):
    """The account of all identities. Their real controller discovers its hosted zones."""

    async def caller_account(self) -> str:
        return ACCOUNT

    async def list_hosted_zones(self, *, matching: Callable[[HostedZone], bool], **_: object) -> tuple[HostedZone, ...]:
        found = [each for domain in self._zones for each in await self.list_hosted_zones_by_name(domain)]
        return tuple(filter(matching, found))

    async def check(self, identity: Route53Identity) -> CheckedCredentials:
        return await checked(identity, self)

    def service(self, _identity: Route53Identity, **_: object) -> WatchedService:
        return WatchedService(self)


class SourcesWorld(World):
    """It begins with the parent's hosted zone and three processes. The guard has its usual limits."""

    def __init__(self, stage: Stage, *, grants: bool = False) -> None:
        self.provider, self.clock, self.run, self.wait = stage.provider, stage.clock, stage.run, stage.wait
        self.zone, self.child = zones = stage.zone, stage.child
        self.network, self.api, self.events = Network(self.clock, stage.counts), ApiServer(self.clock), Events()
        self.judge = SourcesJudge(zones, self.network)
        stage.judges.append(self.judge)
        self.api.watchers.append(self.judge.object_changed)
        for zone in zones:
            zone.logs[self.network] = ZoneLog(partial(self.judge.written, zone), self.judge.read)
        self.zone.create()
        self.api.seed(PROVIDERS, self.provider.document)
        engine = partial(_assemble_engine, Account(*(Calls(zone, self.network) for zone in zones)))
        core = self._prepare_core(grants=grants)
        programs = {"core": core, "engine": engine, "sources": partial(add_sources, settings=SETTINGS)}
        self.processes = {
            route: Process(route, self.api, self.network, self.events, each) for route, each in programs.items()
        }

    def put(self, resource: ResourceType, key: ObjectKey, body: JsonObject) -> bool:
        """Create or replace an object with its status. Return False if the API server would refuse that."""
        is_refused = resource in self.api.missing or self.network.admission.refuses(resource, body)
        if is_refused or not self._has_namespace(key.namespace):
            return False
        old = self.api.read(resource, key) or {"metadata": {"generation": 0}}
        metadata = old["metadata"] | body.get("metadata", {}) | {k: v for k, v in key._asdict().items() if v}
        metadata["generation"] += old.get("spec") != body["spec"]
        for parent in body.get("status", {}).get("parents", ()):
            parent["conditions"][0]["observedGeneration"] = metadata["generation"]
        self.api.seed(resource, old | body | {"metadata": metadata})
        return True

    def _has_namespace(self, name: str) -> bool:
        found = self.api.read(NAMESPACES, ObjectKey("", name))
        if name and found is None:
            metadata = {"name": name, "labels": {"dns": "yes"}, "finalizers": ["kubernetes"]}
            self.api.seed(NAMESPACES, {"metadata": metadata})
        return found is None or "deletionTimestamp" not in found["metadata"]


def _assemble_engine(account: Account, manager: Manager) -> None:
    assemble(replace(CONTROLLER, connect=lambda *_: account), _engine_settings(), manager)


@cache
def _engine_settings() -> Route53Settings:
    return Route53Settings(_cli_parse_args=[], workers=2, cluster_name="lab")
