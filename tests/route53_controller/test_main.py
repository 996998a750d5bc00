"""Names that stand in clusters: rights, alerts and dashboards know them."""

from libdnsapi.engine.assembly import assemble
from libdnsapi.runtime.manager import Manager
from libdnsapi.testing.kubernetes import FakeKubernetes
from route53_controller.main import CONTROLLER
from route53_controller.settings import Route53Settings


async def test_names_that_clusters_know_stay() -> None:
    names = CONTROLLER.names
    assert names.unit_finalizer == "route53.dns.appthrust.io/zoneunit-finalizer"
    assert names.in_use_finalizer == "route53.dns.appthrust.io/in-use"

    settings = Route53Settings(_cli_parse_args=["--secret-namespaces=platform"])
    manager = Manager(names.process, FakeKubernetes(), settings)
    assemble(CONTROLLER, settings, manager)
    assert set(manager.queue_views(0)) == {
        "route53identity",
        "zoneclass",
        "zoneunit",
        "in-use",
        "history",
        "inventory",
        "dnssec",
    }
    metrics = {family.name for family in manager.metrics.registry.collect()}
    assert {"route53_api_calls", "route53_zone_programmed", "route53_drift"} <= metrics
