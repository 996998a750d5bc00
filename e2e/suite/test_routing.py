# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""examples/routing, and groups of members at Route 53."""

from collections.abc import Iterator

import pytest

from e2e.dns_client import asking
from e2e.kube import Document
from e2e.stack import demo
from e2e.stack.layout import ROOT
from e2e.suite import manifests
from e2e.suite.cluster import Cluster
from e2e.suite.provider import last_batch

SHOP = "shop.routing.example.com"
CONFLICT = "False/RecordSetConflict"
MISSING_CHECK = "0f1e2d3c-0000-4000-8000-123456789abc"


@pytest.fixture
def example(cluster: Cluster) -> Iterator[list[Document]]:
    """Yield the objects of the example, and remove them afterwards."""
    documents = demo.documents(ROOT / "examples" / "routing")
    demo.remove(cluster.kube, documents, print)
    yield documents
    demo.remove(cluster.kube, documents, print)


def batches(cluster: Cluster, zone: Document, since: int) -> list[list[str]]:
    """Return the batches that Route 53 applied to a Zone, with changes such as `CREATE blue`."""
    zone_id = cluster.hosted_zone_id(zone)
    return [
        sorted(f"{one.action} {one.record_set.set_identifier or 'simple'}" for one in batch.changes)
        for batch in cluster.emulator.log(since)
        if batch.hosted_zone_id == zone_id
    ]


def member(team: str, zone: Document, identifier: str, ttl: int = 60, **options: object) -> Document:
    spec = {"name": "www", "type": "A", "setIdentifier": identifier, "ttl": ttl, "a": {"addresses": ["192.0.2.1"]}}
    return manifests.record_set(team, identifier, zone["metadata"], spec | {"options": options})


def test_constant_queries_see_no_gap_from_simple_to_weighted_and_back(
    cluster: Cluster, example: list[Document]
) -> None:
    *platform, zone, simple, blue, green = example
    cluster.apply(*platform, zone, simple)
    cluster.programmed(zone, simple)
    since = last_batch(cluster)

    with asking(cluster.emulator.dns_port, SHOP) as client:
        for old, new in (([simple], [blue, green]), ([blue, green], [simple])):
            for one in cluster.apply(*new):
                cluster.having(one, "Accepted", CONFLICT)
            for one in old:
                cluster.delete(one, wait=False)
            cluster.programmed(*new)
            cluster.delete(*old)
            assert not client.missed()

        assert client.answers() == {SHOP: [("192.0.2.10",), ("192.0.2.11",), ("192.0.2.10",)]}
    assert batches(cluster, zone, since) == [
        ["CREATE blue", "CREATE green", "DELETE simple"],
        ["CREATE simple", "DELETE blue", "DELETE green"],
    ]


def test_members_are_independent_except_for_what_the_group_shares(cluster: Cluster, team: str, domain: str) -> None:
    zone = manifests.zone(team, "zone", domain, shared=True)
    siblings = [member(team, zone, "blue", weight=1), member(team, zone, "green", weight=1)]
    checked = member(team, zone, "checked", weight=1, healthCheckID=MISSING_CHECK)
    cluster.apply(zone, checked, *siblings)

    # A missing health check delays no sibling.
    cluster.programmed(zone, *siblings)
    assert MISSING_CHECK in str(cluster.having(checked, "Programmed", "False/ProviderInvalidRequest")["status"])
    cluster.delete(checked)

    # Two TTL edits become one batch.
    since = last_batch(cluster)
    blue, green = (member(team, zone, identifier, 30, weight=1) for identifier in ("blue", "green"))
    cluster.apply(blue)
    assert "the same TTL" in str(cluster.having(blue, "Programmed", "False/ProviderConflict")["status"])
    cluster.apply(green)
    cluster.programmed(blue, green)
    assert batches(cluster, zone, since) == [["CREATE blue", "CREATE green", "DELETE blue", "DELETE green"]]

    # Another namespace cannot join.
    other = f"{team}-b"
    cluster.apply(manifests.namespace(other, manifests.TEAM_LABEL))
    try:
        (stranger,) = cluster.apply(member(other, zone, "red", 30, weight=255))
        assert "one namespace" in str(cluster.having(stranger, "Accepted", CONFLICT)["status"])
    finally:
        cluster.clean(other)
