# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""A real zone of 75 claims: each is programmed, equal, and stays untouched."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from e2e.kube import Document, load_documents
from e2e.suite import manifests
from e2e.suite.cluster import WITHIN, Cluster, listed_name
from e2e.suite.values import answered, asked

NAMESPACE = "e2e-k8s-io"
FIXTURE = Path(__file__).parent / "fixtures" / "k8s.io.yaml"
ZONE = manifests.zone(NAMESPACE, "k8s-io", "k8s.io")


def _claims() -> list[Document]:
    claims = load_documents(FIXTURE.read_text())
    for claim in claims:
        claim["metadata"]["namespace"] = NAMESPACE
    return claims


CLAIMS = _claims()


@pytest.fixture(scope="module")
def zone(cluster: Cluster) -> Iterator[Document]:
    """Yield the zone with all its claims Programmed."""
    cluster.apply(manifests.namespace(NAMESPACE), ZONE, *CLAIMS)
    cluster.programmed(ZONE, *CLAIMS, within=2 * WITHIN)
    yield ZONE
    cluster.clean(NAMESPACE)


def test_every_value_reads_back_as_it_was_asked_for(cluster: Cluster, zone: Document) -> None:
    found = {key: answered(answer) for key, answer in cluster.records(zone).items()}
    assert found == {listed_name(claim, zone): asked(claim["spec"]) for claim in CLAIMS}


def test_every_ttl_reads_back(cluster: Cluster, zone: Document) -> None:
    found = {key: answer.ttl for key, answer in cluster.records(zone).items()}
    assert found == {listed_name(claim, zone): claim["spec"]["ttl"] for claim in CLAIMS}


def test_the_address_at_a_service_label_is_live_with_a_warning(cluster: Cluster, zone: Document) -> None:
    (claim,) = (one for one in CLAIMS if (one["spec"]["name"], one["spec"]["type"]) == ("_acme-challenge.docs", "A"))
    warnings = cluster.get(claim)["status"]["warnings"]
    assert any('host names have no "_"' in one["message"] for one in warnings)
