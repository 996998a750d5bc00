# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The examples of the tenants' page and a classless reverse zone, through admission, core and Route 53."""

from e2e.suite import manifests
from e2e.suite.cluster import Cluster, listed_name
from e2e.suite.documented import examples
from e2e.suite.values import answered, asked


def test_each_example_is_published_and_a_ds_waits_for_its_delegation(cluster: Cluster, team: str, domain: str) -> None:
    zone, claims = manifests.zone(team, "zone", domain), examples(team)
    cluster.apply(zone, claims["DS"])
    cluster.programmed(zone)
    cluster.having(claims["DS"], "Programmed", "False/ProviderChangeDeferred")

    cluster.apply(*claims.values())
    live = cluster.programmed(*claims.values())

    assert [one["status"]["warnings"] for one in live if one["status"].get("warnings")] == []
    found = {key: answered(answer) for key, answer in cluster.records(zone).items()}
    assert found == {listed_name(claim, zone): asked(claim["spec"]) for claim in claims.values()}


def test_a_classless_reverse_zone_is_an_ordinary_zone(cluster: Cluster, team: str) -> None:
    zone = manifests.zone(team, "zone", "0/26.2.0.192.in-addr.arpa")
    claim = examples(team)["PTR"]

    cluster.apply(zone, claim)
    _, live = cluster.programmed(zone, claim)

    assert live["status"]["fqdn"] == "10.0/26.2.0.192.in-addr.arpa"
    listed = cluster.emulator.records(cluster.hosted_zone_id(zone))
    assert [one.name for one in listed if one.type == "PTR"] == ["10.0\\05726.2.0.192.in-addr.arpa."]
