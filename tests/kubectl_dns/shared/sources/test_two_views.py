"""A team sees no pipeline. Its commands still know which of two views gets which target."""

import pytest

from libdnsapi.api.dns.zone import ZONES
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.shared.sources.beside import GRANTS, TEAM, Beside, ingress

SERVER = {"name": "rfc2136.dns.appthrust.io", "version": "v1alpha1"}


def add_inside_view(cluster: Beside) -> None:
    world = cluster.world
    world.zone("example.com", "inside", provider=SERVER["name"])
    world.put(ZONES, {"metadata": {"name": "inside", "namespace": "dns"}, "status": {"visibility": "Private"}})
    world.cluster_provider("inside", "inside")
    rule = {"name": {"pattern": ".+"}, "types": ["A", "CNAME"]}
    spec = {"zoneRef": {"namespace": "dns", "name": "inside"}, "domainName": "example.com", "records": [rule]}
    spec |= {"provider": SERVER, "visibility": "Private"}
    world.put(GRANTS, {"metadata": {"namespace": TEAM, "name": "inside"}, "spec": spec})


@pytest.mark.parametrize("target", ["cdn.example.net,10.0.0.5", "192.0.2.1,10.0.0.5", "192.0.2.1", "10.0.0.5"])
async def test_a_host_that_each_view_serves_as_it_should_is_live(monkeypatch: pytest.MonkeyPatch, target: str) -> None:
    cluster = Beside(monkeypatch)
    add_inside_view(cluster)
    await cluster.apply(ingress("app.example.com", {"target": target}))
    await cluster.world.stop()
    cluster.tenant = TEAM

    waited = called("wait", "ingress/app", f"--namespace={TEAM}", "--timeout=0s")
    assert waited.status == 0, waited
    assert called("records", "--problems", f"--namespace={TEAM}").status == 0
