"""A zone is deleted at a webhook provider, which has no error for that. The whole process of the bridge runs."""

from contextlib import closing
from dataclasses import replace
from functools import partial
from pathlib import Path

import pytest

from bridge_controller.identity import BridgeIdentities
from bridge_controller.main import CONTROLLER
from bridge_controller.settings import BridgeSettings
from e2e.emulators.bridge.api import InProcess
from e2e.emulators.bridge.world import World
from e2e.interop.bridge_adapter import NO_SERVER, zone
from kubectl_dns.commands.check import findings
from libdnsapi.api.dns.provider import PROVIDERS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.meta import NAMESPACES
from libdnsapi.api.providers.bridge.identity import BRIDGE_IDENTITIES
from libdnsapi.api.providers.bridge.names import BRIDGE_GROUP, controller_name
from libdnsapi.engine.assembly import assemble
from tests.charts.incidents.prometheus import SimulatedPrometheus, alert
from tests.core_controller.zoneunit.objects import namespace
from tests.kubectl_dns.memory_cluster import MemoryCluster
from tests.simulation.world import providers
from tests.simulation.world.cluster import ApiServer
from tests.simulation.world.network import Network
from tests.simulation.world.process import Events, Process, assemble_core
from tests.simulation.world.records import DOMAIN
from tests.simulation.world.world import ZONE, Stage

MISSING = alert("DnsapiBridgeZoneMissing", "critical", identity="dns/home")


def install(stage: Stage, api: ApiServer, provider: World) -> dict[str, Process]:
    """Start core and the bridge, with an identity for all of the provider's zones and a Zone for one."""
    reference = {"name": BRIDGE_GROUP, "version": "v1alpha1"}
    zone_class = {"provider": reference, "controllerName": controller_name("home"), "identityRef": {"name": "home"}}
    zone_class |= {"parameters": {}, "allowedZones": {"namespaces": {"from": "Same"}}}
    api.seed(NAMESPACES, namespace(ZONE.namespace)[1])
    api.seed(PROVIDERS, stage.provider.document)
    for resource, name, spec in (
        (BRIDGE_IDENTITIES, "home", {"instance": "home", "zones": [*map(zone, sorted(provider.zones))]}),
        (ZONE_CLASSES, "home", zone_class),
        (ZONES, ZONE.name, {"domainName": DOMAIN, "zoneClassRef": {"name": "home"}, "provider": reference}),
    ):
        stage.run(api.create(resource, ZONE.namespace, {"metadata": {"name": name}, "spec": spec}))
    settings = BridgeSettings(instance="home", identity_namespaces=(ZONE.namespace,), webhook_url=NO_SERVER)
    controller = replace(CONTROLLER, connect=partial(BridgeIdentities, transport=InProcess(provider)))
    parts = {"core": assemble_core, "engine": partial(assemble, controller, settings)}
    network = Network(stage.clock, stage.counts)
    return {name: Process(name, api, network, Events(), part) for name, part in parts.items()}


@pytest.mark.parametrize(
    ("others", "reason"), [((), "ProviderIdentityNotReady"), (("example.org",), "ProviderUnavailable")]
)
@pytest.mark.parametrize("only_witness", [False, True])
def test_a_zone_that_is_listed_no_more_is_critical_but_a_lost_witness_is_not(
    others: tuple[str, ...],
    reason: str,
    only_witness: bool,
    all_rules: Path,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    provider = World()
    for domain in (DOMAIN, *others):
        provider.add_zone(domain)
    with closing(Stage(providers.PROVIDERS["bridge"])) as stage:
        api = ApiServer(stage.clock)
        processes = install(stage, api, provider)
        with SimulatedPrometheus(stage, processes, all_rules, tmp_path) as prometheus:
            prometheus.wait(2)
            prometheus.expect()
            provider.records = {key: one for key, one in provider.records.items() if not key[0].endswith(DOMAIN)}
            if only_witness:
                provider.put(f"www.{DOMAIN}", "A", ["192.0.2.1"])
            else:
                provider.zones.remove(DOMAIN)
            alerts = [alert("DnsapiZoneFailing", "warning", zone=str(ZONE), reason=reason)]
            alerts += [] if only_witness else [MISSING]

            prometheus.wait(16)  # ten of them until the next comparison
            prometheus.expect(*alerts)
            found = findings.zones(MemoryCluster(monkeypatch, api.read(ZONES, ZONE)))
            assert found.result == ("wait" if only_witness and others else "fail")
            processes["engine"].kill(1)
            prometheus.wait(6)
            prometheus.expect(*alerts)

            provider.add_zone(DOMAIN)
            prometheus.wait(3)
            prometheus.expect()
