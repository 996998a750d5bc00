# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The owner of a Zone lists what other people made at the provider, and adopts it without a file."""

import json

from e2e.claims import DNS
from e2e.emulators.route53.edits import RecordDocument, RecordEdits
from e2e.kube import load_documents
from e2e.polling import eventually
from e2e.suite import manifests
from e2e.suite.cluster import Cluster
from e2e.suite.users import dns
from libdnsapi.api.names import LIST_UNMANAGED_ANNOTATION, RECONCILE_REQUEST_ANNOTATION


def test_a_strangers_record_is_listed_and_adopted(cluster: Cluster, team: str, domain: str) -> None:
    zone = manifests.zone(team, "zone", domain)
    cluster.apply(zone)
    cluster.programmed(zone)

    def annotate(name: str, value: str | None) -> None:
        cluster.kube.merge_patch(DNS, "Zone", team, "zone", {"metadata": {"annotations": {name: value}}})

    def await_listed(number: int) -> None:
        def count() -> tuple[int | None, int]:
            pages = cluster.kube.list(DNS, "ZoneInventory", team)
            listed = sum(len(page["spec"]["recordSets"]) for page in pages)
            return cluster.get(zone)["status"].get("unmanagedRecordSets"), listed

        eventually(count, lambda counts: counts == (number, number), what=f"{number} unmanaged record sets")

    annotate(LIST_UNMANAGED_ANNOTATION, "true")
    foreign = RecordDocument(name=f"legacy.{domain}.", type="A", ttl=60, values=("203.0.113.9",))
    cluster.emulator.edit(RecordEdits(hosted_zone_id=cluster.hosted_zone_id(zone), put=(foreign,)))
    annotate(RECONCILE_REQUEST_ANNOTATION, "now")
    await_listed(1)
    (found,) = json.loads(dns("records", "--namespace", team, "--points-to=203.0.113.0/24", "-ojson").stdout)["items"]
    assert (found["name"], found["unclaimed"]) == (f"legacy.{domain}", "unmanaged")
    published = cluster.records(zone)

    adopting = load_documents(dns("import", f"--zone={team}/zone").stdout)
    cluster.apply(*adopting)
    cluster.programmed(*adopting)
    await_listed(0)
    assert cluster.records(zone) == published

    annotate(LIST_UNMANAGED_ANNOTATION, None)
    eventually(lambda: not cluster.kube.list(DNS, "ZoneInventory", team), what="the deletion of the pages")
