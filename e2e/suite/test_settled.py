"""A settled stack is silent: no write but leases, no call at the provider."""

from e2e.suite import manifests
from e2e.suite.cluster import Cluster
from e2e.suite.silence import await_silence

WATCHED_SECONDS = 10.0
WITHIN_SECONDS = 120.0
"""What earlier tests left behind (zones that go, a back-off of a minute) may be heard for a while."""


def test_a_settled_zone_causes_neither_writes_nor_calls(cluster: Cluster, team: str, domain: str) -> None:
    """Leases are the only writes."""
    zone = manifests.zone(team, "zone", domain)
    records = [manifests.a_record(team, f"host{index}", "zone") for index in range(20)]
    cluster.apply(zone, *records)
    cluster.programmed(zone, *records)
    await_silence(cluster, lasting=WATCHED_SECONDS, within=WITHIN_SECONDS)
