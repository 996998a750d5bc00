"""A team's member with the rights of the manual, and a Zone that admits the team."""

from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from e2e.claims import DNS
from e2e.kube import Document
from e2e.polling import eventually
from e2e.protection import unprotect
from e2e.stack.layout import ROOT
from e2e.suite import manifests
from e2e.suite.cluster import Cluster
from e2e.switch.reader import Reader

PAGE = ROOT / "docs" / "teams" / "help.md"
EDIT, DNS_ONLY = ("edit",), ("dnsapi-tenant-view", "dnsapi-tenant-edit")


@pytest.fixture
def zone(cluster: Cluster, team: str, domain: str) -> Iterator[Document]:
    """Yield a Zone of the platform that admits the team."""
    made = manifests.zone(manifests.PLATFORM, team, domain, shared=True)
    cluster.apply(made)
    cluster.programmed(made)
    yield made
    unprotect(cluster.kube, made)
    cluster.delete(made, wait=False)
    for one in cluster.kube.list(DNS, "RecordSet", team):
        cluster.kube.delete(DNS, "RecordSet", team, one["metadata"]["name"])
    cluster.delete(made)


def member(cluster: Cluster, team: str, roles: tuple[str, ...], folder: Path) -> Reader:
    """Return somebody whose kubeconfig has only the token of a new service account with these roles."""
    owner = Reader(cluster.kube.kubeconfig, folder)
    owner.run(f"kubectl create serviceaccount member --namespace {team}")
    for role in roles:
        owner.run(f"kubectl create rolebinding {role} --clusterrole {role} --serviceaccount {team}:member -n {team}")
    config = yaml.safe_load(cluster.kube.kubeconfig.read_text())
    token = owner.run(f"kubectl create token member --namespace {team}").strip()
    config["users"] = [{"name": "member", "user": {"token": token}}]
    for one in config["contexts"]:
        one["context"] |= {"user": "member", "namespace": team}
    (folder / "kubeconfig").write_text(yaml.safe_dump(config))
    reader = Reader(folder / "kubeconfig", folder, page=PAGE)
    rights = "kubectl auth can-i create recordsets && kubectl auth can-i list zonegrants"
    eventually(lambda: reader.type(rights).returncode == 0, what="the member's rights")
    assert reader.type(f"kubectl get zoneunits --namespace {manifests.PLATFORM}").returncode == 1
    return reader
