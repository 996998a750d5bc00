# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""A delegation with `ns.fromZone` between two hosted zones. test_dns_servers.py has one across providers."""

from e2e.polling import eventually
from e2e.suite import manifests
from e2e.suite.cluster import Cluster


def test_a_delegation_changes_its_form_without_a_call_and_leaves_before_its_namespace(
    cluster: Cluster, team: str, domain: str
) -> None:
    inner, name = f"{team}-child", f"child.{domain}"
    parent, child = manifests.zone(team, "parent", domain), manifests.zone(inner, "child", name)
    spec = {"name": "child", "type": "NS", "ttl": 300}
    following = manifests.record_set(
        team, "delegation", {"name": "parent"}, spec | {"ns": {"fromZone": {"namespace": inner, "name": "child"}}}
    )
    cluster.apply(manifests.namespace(inner), following, parent, child)
    cluster.programmed(parent, child, following)
    servers = cluster.get(child)["status"]["nameServers"]
    assert cluster.get(following)["status"]["nameServers"] == servers

    parent_id = cluster.hosted_zone_id(parent)
    for form in (
        manifests.record_set(team, "delegation", {"name": "parent"}, spec | {"ns": {"nameServers": servers[::-1]}}),
        following,
    ):
        cluster.apply(form)
        cluster.programmed(form)
    assert len([batch for batch in cluster.emulator.log() if batch.hosted_zone_id == parent_id]) == 1

    cluster.apply(parent | {"metadata": parent["metadata"] | {"annotations": {"dns.appthrust.io/paused": "true"}}})
    cluster.wait([parent], lambda one: "paused" in one["status"], "paused", 60)
    cluster.kube.delete("v1", "Namespace", "", inner)
    cluster.wait([child], lambda one: "is paused" in str(one["status"]["conditions"]), "the wait for the parent", 60)
    eventually(
        lambda: "core deletes ZoneUnit" in str(cluster.kube.get("v1", "Namespace", "", inner)["status"]),
        what="the refused deletion of the ledger",
    )
    assert cluster.zone_ids(name)

    cluster.apply(parent)
    eventually(lambda: cluster.is_gone(child), what="the end of the child")
    assert (cluster.records(parent), cluster.zone_ids(name)) == ({}, [])
