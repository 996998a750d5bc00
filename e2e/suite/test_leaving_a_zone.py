# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The manual's recipe that deletes a Zone and keeps its records, typed as the page prints it."""

from pathlib import Path

import pytest

from e2e.claims import DNS
from e2e.kube import Document, load_documents
from e2e.stack import demo
from e2e.stack.layout import ROOT
from e2e.suite import manifests
from e2e.suite.cluster import WITHIN, Cluster
from e2e.suite.users import ADDRESS, ROUTE53, await_live, deployed, ingress, run
from e2e.switch.reader import Reader

pytest_plugins = ("e2e.suite.sources_process",)
PAGE = ROOT / "docs" / "how-to" / "zones.md"
RECIPE = "Delete a Zone and keep all its records"
OWNER = "e2e-leaving"
"""Stands for the page's namespace dns-platform, which other tests use."""


def a_record(namespace: str, name: str, zone: str, zone_namespace: str = "") -> Document:
    """Return a RecordSet. Its `zoneRef` has a namespace only if one is given."""
    record_set = manifests.a_record(namespace, name, zone)
    if zone_namespace:
        record_set["spec"]["zoneRef"]["namespace"] = zone_namespace
    return record_set


@pytest.mark.usefixtures("sources")
def test_the_recipe_deletes_only_its_zone_and_no_record(cluster: Cluster, team: str, tmp_path: Path) -> None:
    domain = "leaving.example"
    reader = Reader(cluster.kube.kubeconfig, tmp_path, {"example.com": domain, "dns-platform": OWNER}, PAGE)
    printed = load_documents(run(f"kubectl dns init {domain} {ROUTE53} --all-namespaces -n {OWNER}").stdout)
    (zone,) = (document for document in printed if document["kind"] == "Zone")
    waiting = a_record(team, "waiting", zone=domain, zone_namespace=OWNER)
    leaving = [
        a_record(OWNER, "short", zone=domain),
        a_record(OWNER, "long", zone=domain, zone_namespace=OWNER),
        a_record(team, "teams", zone=domain, zone_namespace=OWNER),
    ]
    # One Zone has the same name in another namespace, and one has another name in the same namespace.
    namesake = manifests.zone(team, domain, "namesake.example", shared=True)
    neighbour = manifests.zone(OWNER, "neighbour", "neighbour.example")
    staying = [
        a_record(team, "short", zone=domain),
        a_record(team, "long", zone=domain, zone_namespace=team),
        a_record(OWNER, "guest", zone=domain, zone_namespace=team),
        a_record(OWNER, "next-door", zone="neighbour"),
    ]
    try:
        cluster.apply(*printed, manifests.namespace(OWNER, manifests.TEAM_LABEL), namesake, neighbour)
        cluster.programmed(*cluster.apply(waiting, *leaving, *staying))
        with deployed(cluster, ADDRESS, ingress(team, f"shop.{domain}")):
            await_live(cluster, team, 5)
            zone_ids = [cluster.hosted_zone_id(each) for each in (zone, namesake, neighbour)]
            published = [cluster.route53.records(zone_id) for zone_id in zone_ids]
            untouched = [cluster.get(record_set)["metadata"] for record_set in staying]
            cluster.delete(waiting)
            cluster.wait([zone], lambda found: "waitingDeletions" in found["status"], "a waiting record", WITHIN)

            refusal = reader.type(f"kubectl delete zone {domain} --namespace {OWNER}")
            reader.follow(RECIPE)

            assert f"To keep the records, follow {PAGE.relative_to(ROOT)}#delete-a-zone-and" in refusal.stdout
            assert cluster.is_gone(zone)
            assert {name for name, type_ in published[0] if type_ == "A"} == {
                f"{name}.{domain}." for name in ("waiting", "short", "long", "teams", "shop")
            }
            assert [cluster.route53.records(zone_id) for zone_id in zone_ids] == published
            assert [cluster.get(record_set)["metadata"] for record_set in staying] == untouched
            assert len(cluster.kube.list(DNS, "RecordSet", OWNER) + cluster.kube.list(DNS, "RecordSet", team)) == 4
    finally:
        *others, pipeline = printed
        cluster.delete(pipeline)
        demo.remove(cluster.kube, [*others, neighbour, waiting, *leaving, *staying], print)
    cluster.emulator.delete_zone(zone_ids[0])


@pytest.mark.parametrize("is_spelt_out", [True, False])
def test_the_recipe_works_if_one_of_its_lists_is_empty(
    cluster: Cluster, team: str, domain: str, tmp_path: Path, is_spelt_out: bool
) -> None:
    reader = Reader(cluster.kube.kubeconfig, tmp_path, {"example.com": "zone", "dns-platform": team}, PAGE)
    zone = manifests.zone(team, "zone", domain, class_name=manifests.RETAIN)
    cluster.programmed(*cluster.apply(zone, a_record(team, "www", "zone", team if is_spelt_out else "")))
    zone_id = cluster.hosted_zone_id(zone)

    reader.run(*(line for line in reader.commands(RECIPE) if "clusterdnsprovider" not in line))

    assert cluster.is_gone(zone)
    assert (f"www.{domain}.", "A") in cluster.route53.records(zone_id)
    cluster.emulator.delete_zone(zone_id)
