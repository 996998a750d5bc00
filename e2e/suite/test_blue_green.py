# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The example of blue and green, by the commands of its README: two control planes, and one emulator."""

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest

from e2e.polling import eventually
from e2e.stack import Stack, up
from e2e.stack.layout import ROOT
from e2e.suite import manifests
from e2e.suite.cluster import Cluster
from e2e.suite.provider import hosted_zones_removed
from e2e.switch.queries import constant_queries
from e2e.switch.reader import Reader
from e2e.switch.zones import TAGS, Route53Zone
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION, SHARED_TAG

NAMESPACE = ZONE = "shop"
DOMAIN = "shop.example.com"
WWW = ("www", "A")
BLUE, GREEN = "192.0.2.1", "192.0.2.2"


@pytest.fixture
def blue(cluster: Cluster) -> Iterator[Cluster]:
    """Yield the suite's own cluster, and remove the example afterwards."""
    with hosted_zones_removed(cluster, f"{DOMAIN}."):
        yield cluster
        cluster.clean(NAMESPACE)


@pytest.fixture
def green(blue: Cluster, stack: Stack, tmp_path: Path) -> Iterator[Cluster]:
    """Yield a second cluster that uses the same emulator."""
    kube = up(tmp_path / "green", print, beside=stack.layout.directory).kube()
    yield replace(blue, kube=kube)
    kube.close()
    Stack.down(tmp_path / "green")


@pytest.fixture
def reader(blue: Cluster, green: Cluster, tmp_path: Path) -> Reader:
    """Return the reader of the example."""
    (tmp_path / "examples").symlink_to(ROOT / "examples")
    files = {"$BLUE": str(blue.kube.kubeconfig), "$GREEN": str(green.kube.kubeconfig)}
    return Reader(blue.kube.kubeconfig, tmp_path, files, ROOT / "examples" / "blue-green" / "README.md")


def weights(zone: Route53Zone) -> dict[str, int | None]:
    """Return the weights of `www` by set identifier."""
    return {one.set_identifier: one.weight for one in zone.emulator.records(zone.id) if one.name == f"www.{DOMAIN}."}


def ask_for_one_name(blue: Cluster, green: Cluster, zone: Route53Zone) -> None:
    """Let both clusters ask for the same record. The first owns it, even if the second wants to adopt it."""
    record = manifests.a_record(NAMESPACE, "api", ZONE, [BLUE])
    blue.programmed(*blue.apply(record))
    since = zone.writes()
    for more in ({}, {"adoption": {"enabled": True}}):
        green.apply(record | {"spec": record["spec"] | more})
        green.having(record, "Programmed", "False/ProviderConflict")
        green.delete(record)
    assert zone.writes() == since
    record["metadata"]["annotations"] = {DELETION_POLICY_ANNOTATION: "Immediate"}
    blue.delete(*blue.apply(record))
    eventually(zone.records, lambda found: ("api", "A") not in found, what="the deletion of the record")


@pytest.mark.nightly("It starts a second cluster's services.")
def test_a_name_moves_from_blue_to_green_without_a_gap(blue: Cluster, green: Cluster, reader: Reader) -> None:
    reader.follow("1. Blue serves the name")
    (zone_id,) = blue.zone_ids(DOMAIN)
    zone = Route53Zone(DOMAIN, blue.emulator, zone_id)

    with constant_queries(zone, [WWW]) as before:
        reader.follow("2. Blue converts its record into a member")
        assert weights(zone) == {"blue": 100}
        reader.follow("3. Mark the hosted zone as shared")
        tags, tag_writes = blue.route53.tags(zone_id), zone.writes()[TAGS]
        assert tags[SHARED_TAG] == "true"
        reader.follow("4. Green joins without traffic")
        assert weights(zone) == {"blue": 100, "green": 0}
        ask_for_one_name(blue, green, zone)
    assert before == {(WWW, BLUE)}

    with constant_queries(zone, [WWW]) as meanwhile:
        reader.follow("5. Shift the weights")
        assert weights(zone) == {"blue": 0, "green": 100}
    assert meanwhile == {(WWW, BLUE), (WWW, GREEN)}

    with constant_queries(zone, [WWW]) as after:
        reader.follow("6. Blue leaves")
    assert after == {(WWW, GREEN)}
    assert (blue.zone_ids(DOMAIN), weights(zone)) == ([zone_id], {"green": 100})
    assert (blue.route53.tags(zone_id), zone.writes()[TAGS]) == (tags, tag_writes)
