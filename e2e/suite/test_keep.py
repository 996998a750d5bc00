# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The runbook of held deletions, after a namespace was deleted by mistake."""

from collections.abc import Iterator

import pytest

from e2e.claims import DNS
from e2e.kube import Document, load_documents
from e2e.polling import eventually
from e2e.suite import manifests
from e2e.suite.cluster import WITHIN, Cluster
from e2e.suite.users import claim, dns

RBAC = "rbac.authorization.k8s.io"
OWNER = "e2e-zone-owner"
TOO_MANY = 101
"""The default of the deletion guard allows 100."""


@pytest.fixture
def as_owner(cluster: Cluster) -> Iterator[str]:
    """Yield the option for a user who has only the chart's role dnsapi-platform."""
    binding = {
        "apiVersion": f"{RBAC}/v1",
        "kind": "ClusterRoleBinding",
        "metadata": {"name": OWNER},
        "subjects": [{"kind": "User", "name": OWNER, "apiGroup": RBAC}],
        "roleRef": {"kind": "ClusterRole", "name": "dnsapi-platform", "apiGroup": RBAC},
    }
    cluster.apply(binding)
    yield f"--as={OWNER}"
    cluster.delete(binding)


@pytest.mark.nightly("It waits for a hold in real time.")
def test_the_records_of_a_deleted_namespace_are_kept_and_adopted_again(
    cluster: Cluster, team: str, domain: str, as_owner: str
) -> None:
    zone = manifests.zone(manifests.PLATFORM, team, domain, shared=True)
    records = [claim(zone, team, f"host-{number}") for number in range(TOO_MANY)]
    cluster.apply(zone, *records)
    cluster.programmed(*records)
    published = cluster.records(zone)
    cluster.kube.delete("v1", "Namespace", "", team)
    cluster.wait([zone], lambda one: "heldDeletions" in one["status"], "a hold", WITHIN)

    kept = dns("keep", domain, "--yes", as_owner)
    assert kept.returncode == 0, kept.stderr
    eventually(lambda: cluster.kube.find("v1", "Namespace", "", team) is None, within=WITHIN, what="no namespace")
    (after,) = cluster.wait([zone], lambda one: "heldDeletions" not in one["status"], "no hold", WITHIN)
    reserved = cluster.records(zone)
    adopting: list[Document] = load_documents(kept.stdout)
    cluster.apply(manifests.namespace(team, manifests.TEAM_LABEL), *adopting)
    cluster.programmed(*adopting)
    adopted = cluster.records(zone)
    cluster.delete(zone, *adopting)

    assert [(one["apiVersion"], one["kind"]) for one in adopting] == [(DNS, "RecordSet")] * TOO_MANY
    assert not after["metadata"].get("annotations")
    assert (len(published), reserved, adopted) == (TOO_MANY, published, published)
