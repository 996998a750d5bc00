"""A namespace orders from a ClusterIssuer only names that it could prove itself."""

from pathlib import Path

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.names import RECORDSET_FINALIZER
from tests.acme.objects import FQDN, NAME, order, solver, zone
from tests.acme.world import AcmeWorld
from tests.sources_controller.world import Document
from tests.webhook.objects import creation
from tests.webhook.running import running
from webhook.acme.orders import CLUSTER_ISSUERS, AcmeIssuer, Order, ordered_records

PATH = "/validate-acme-cert-manager-io-v1-order"
HTTP = {"http01": {}}
X = {"recordName": "x.example.org"}
NO_SOLVER = f"The ClusterIssuer has no solver for {NAME}."


@pytest.mark.parametrize(
    ("solvers", "ordered", "checked"),
    [
        ([solver()], order(NAME, f"*.{NAME}"), [FQDN, FQDN]),
        ([solver()], order(commonName=NAME), [FQDN]),
        ([solver()], order(commonName="192.0.2.1"), []),
        ([solver()], order(commonName="Example Inc."), []),
        ([HTTP], order(f"*.{NAME}"), []),
        ([HTTP, solver()], order(NAME), []),
        ([solver(), HTTP], order(NAME), [FQDN]),
        ([HTTP, solver()], order(f"*.{NAME}"), [FQDN]),
        ([HTTP, solver(dnsZones=["example.com"])], order(f"{NAME.upper()}.", "notexample.com"), [FQDN]),
        ([solver(dnsZones=["example.com"]), solver(X, dnsZones=[NAME])], order(NAME), ["x.example.org"]),
        ([solver(dnsZones=[NAME]), solver(X, dnsNames=[NAME])], order(NAME, f"*.{NAME}"), [FQDN, "x.example.org"]),
        ([solver(), solver(X, matchLabels={"a": "b"})], order(NAME, labels={"a": "b"}), ["x.example.org"]),
        ([solver(X, matchLabels={"a": "b"}), solver(dnsZones=[NAME])], order(NAME, labels={"a": "b"}), [FQDN]),
        ([solver(matchLabels={"a": "b"})], order(NAME), [NO_SOLVER]),
    ],
)
def test_each_name_is_checked_with_the_solver_that_cert_manager_would_choose(
    solvers: list[Document], ordered: Document, checked: list[str]
) -> None:
    records = ordered_records("team-a", Order.model_validate(ordered), AcmeIssuer(solvers=solvers))
    assert [getattr(one, "fqdn", None) or one.message for one in records] == checked


async def test_admission_refuses_each_name_that_the_zone_does_not_give_to_the_namespace(
    world: AcmeWorld, tmp_path: Path
) -> None:
    world.put(CLUSTER_ISSUERS, {"metadata": {"name": "acme"}, "spec": {"acme": {"solvers": [solver()]}}})
    delegation = {"type": "NS", "name": "child.team-a", "ttl": 60, "ns": {"nameServers": ["ns.example.org"]}}
    spec = {"zoneRef": {"name": "main"}, "provider": zone()["spec"]["provider"], **delegation}
    metadata = {"namespace": "dns", "name": "child", "finalizers": [RECORDSET_FINALIZER]}
    world.put(RECORD_SETS, {"metadata": metadata, "spec": spec})
    world.put(ZONES, zone("never-accepted", status={}, namespace="team-b"))
    async with running(world.api, tmp_path) as webhook:

        async def refusal(*names: str, **fields: object) -> str | None:
            return (await webhook.review(PATH, creation(order(*names, **fields)))).get("status", {}).get("message")

        assert await refusal(NAME, f"*.{NAME}") is None
        assert (await refusal(NAME, f"*.{NAME}", team="team-b")).count("does not allow namespace team-b") == 1
        assert "the TXT record _acme-challenge.example.com." in await refusal(NAME, commonName="example.com")
        assert "to another zone" in await refusal(f"www.child.{NAME}")
        assert "does not exist" in await refusal(NAME, issuerRef={"kind": "ClusterIssuer", "name": "later"})
        assert await refusal(NAME, team="team-b", issuerRef={"name": "acme"}) is None
