# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""examples/private: a public and a private Zone of one domain."""

from collections.abc import Iterator
from copy import deepcopy

import dns.message
import dns.query
import pytest

from e2e.kube import Document
from e2e.stack import demo
from e2e.stack.layout import ROOT
from e2e.suite.cluster import WITHIN, Cluster

DOMAIN = "split.example.com"
VPC = {"id": "vpc-0a1b2c3d", "region": "eu-central-1"}


@pytest.fixture
def example(cluster: Cluster) -> Iterator[dict[str, Document]]:
    """Apply all of the example at once; yield its objects by `kind/name`."""
    documents = demo.documents(ROOT / "examples" / "private")
    demo.remove(cluster.kube, documents, print)
    cluster.apply(*documents)
    yield {f"{one['kind']}/{one['metadata']['name']}": one for one in documents}
    demo.remove(cluster.kube, documents, print)
    assert cluster.zone_ids(DOMAIN) == []


def addresses(port: int) -> list[str]:
    answer = dns.query.udp(dns.message.make_query(f"app.{DOMAIN}", "A"), "127.0.0.1", 30, port)
    return [str(value) for record_set in answer.answer for value in record_set]


def test_zones_of_one_domain_answer_differently_without_warnings(
    cluster: Cluster, example: dict[str, Document]
) -> None:
    claims = [one for name, one in example.items() if name.startswith(("Zone/", "RecordSet/"))]
    public, private, *records = (one["status"] for one in cluster.programmed(*claims))

    assert addresses(cluster.emulator.dns_port) == ["192.0.2.10"]
    assert addresses(cluster.emulator.vpc_dns_port(VPC["id"])) == ["10.0.0.10"]
    assert [status["warnings"] for status in (public, private, *records) if "warnings" in status] == []
    assert ("visibility" in public, private["visibility"], "nameServers" in private) == (False, "Private", False)
    assert private["provider"]["data"]["vpcs"] == [VPC]

    # While another account has not associated its VPC, the Zone says how, and its records go on.
    zone_class, record = deepcopy(example["ZoneClass/private"]), deepcopy(example["RecordSet/app-private"])
    zone_class["spec"]["parameters"]["vpcs"].append({**VPC, "id": "vpc-0e4f5a6b", "association": "Authorize"})
    record["spec"]["a"]["addresses"] = ["10.0.0.11"]
    command = "--vpc VPCRegion=eu-central-1,VPCId=vpc-0e4f5a6b"
    cluster.apply(zone_class)
    cluster.wait([example["Zone/private"]], lambda one: command in str(one["status"]), "the command", WITHIN)
    cluster.programmed(*cluster.apply(record))
    assert addresses(cluster.emulator.vpc_dns_port(VPC["id"])) == ["10.0.0.11"]
