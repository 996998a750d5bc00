# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The examples of the specification publish, and their deletion finishes without a confirmation."""

from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from e2e.kube import Document, load_documents
from e2e.suite import manifests
from e2e.suite.cluster import WITHIN, Cluster, listed_name
from e2e.suite.users import run

EXAMPLES = load_documents((Path(__file__).parent / "fixtures/specification.yaml").read_text())
PLATFORM = manifests.namespace("tenant-a-platform")
APP = manifests.namespace("tenant-a-app", {"appthrust.io/tenant": "tenant-a"})
DOMAIN = "specification.example"
ADDRESSES_AND_MAIL = {"www", "www-v6", "mail"}
CNAME_AND_NO_MAIL = {"www-cname", "no-mail"}
"""The examples of these two sets exclude each other."""


@pytest.fixture
def zone_ids(cluster: Cluster) -> Iterator[list[str]]:
    """Yield a list for the hosted zones, which the class of the examples retains. Afterwards remove everything."""
    cluster.apply(PLATFORM, APP)
    retained: list[str] = []
    yield retained
    cluster.delete(APP, PLATFORM)
    for zone_id in retained:
        cluster.emulator.delete_zone(zone_id)


def publish(cluster: Cluster, zone_ids: list[str], *, without: set[str]) -> str:
    """Apply the examples, and return them as a file. The RecordSets name a Zone that no example has."""
    identity, zone_class, zone, *record_sets = (one for one in EXAMPLES if one["metadata"]["name"] not in without)
    metadata = zone["metadata"] | {"name": "example-com"}
    named_zone: Document = zone | {"metadata": metadata, "spec": zone["spec"] | {"domainName": DOMAIN}}
    file = yaml.safe_dump_all([identity, zone_class, zone, named_zone, *record_sets])

    applied = run("kubectl apply -f -", file)
    assert applied.returncode == 0, applied.stderr
    cluster.programmed(zone, named_zone, *record_sets)
    zone_ids += [cluster.hosted_zone_id(zone), cluster.hosted_zone_id(named_zone)]
    assert set(cluster.records(named_zone)) == {listed_name(record_set, named_zone) for record_set in record_sets}
    return file


def assert_only_the_zones_are_left(cluster: Cluster, zone_ids: list[str]) -> None:
    for zone_id in zone_ids:
        assert sorted(type_ for _, type_ in cluster.route53.records(zone_id)) == ["NS", "SOA"]


def test_the_examples_publish_and_go_with_their_file(cluster: Cluster, zone_ids: list[str]) -> None:
    file = publish(cluster, zone_ids, without=CNAME_AND_NO_MAIL)

    deleted = run(f"kubectl delete -f - --timeout={WITHIN:.0f}s", file)

    assert deleted.returncode == 0, deleted.stderr
    assert_only_the_zones_are_left(cluster, zone_ids)


def test_the_examples_publish_and_go_with_their_namespaces(cluster: Cluster, zone_ids: list[str]) -> None:
    publish(cluster, zone_ids, without=ADDRESSES_AND_MAIL)

    cluster.delete(APP, PLATFORM)

    assert_only_the_zones_are_left(cluster, zone_ids)
