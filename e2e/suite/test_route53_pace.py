# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""Route 53 at its real pace: changes take 45 s to be in sync, and the account has all of its limits."""

from collections.abc import Iterator

import pytest

from e2e.claims import DNS
from e2e.emulators.route53.profiles import AWS
from e2e.polling import eventually
from e2e.suite import manifests
from e2e.suite.cluster import Cluster
from e2e.suite.provider import changes, hosted_zones_removed, namespace

NAMESPACE = "e2e-route53-pace"
RECORDS = 80
"""Fewer than the guard against mass deletion holds back when the test cleans up."""
WITHIN = 300.0
"""Twice 45 s, the looks at a change that come less and less often, and a busy machine."""


@pytest.fixture
def account(cluster: Cluster) -> Iterator[Cluster]:
    """Give the emulator the pace of a real account once the zone is there."""
    with hosted_zones_removed(cluster, ".pace.example.com."), namespace(cluster, NAMESPACE):
        zone = manifests.zone(NAMESPACE, "team", "team.pace.example.com", class_name=manifests.RETAIN)
        cluster.apply(zone)
        cluster.programmed(zone)
        before = cluster.emulator.settings()
        cluster.emulator.profile(AWS)
        cluster.emulator.reset_counters()
        try:
            yield cluster
        finally:
            cluster.emulator.settings(**before.model_dump(mode="json", by_alias=True))


@pytest.mark.nightly("It waits for the rate limit in real time.")
@pytest.mark.spec("R53-BU-001")
def test_a_bulk_and_an_edit_in_its_wake_come_through_and_ask_too_much_at_no_time(account: Cluster) -> None:
    records = [manifests.a_record(NAMESPACE, f"r{number}", "team") for number in range(RECORDS)]
    account.apply(*records)
    zone_id = account.zone_ids("team.pace.example.com")[0]
    eventually(lambda: changes(account, zone_id), lambda made: made.total() == RECORDS, what="all record sets sent")
    account.kube.merge_patch(DNS, "RecordSet", NAMESPACE, "r0", {"spec": {"ttl": 77}})
    eventually(lambda: changes(account, zone_id), lambda made: made["DELETE", "r0"] == 1, what="the edit sent")
    account.programmed(*records, within=WITHIN)
    assert account.emulator.throttled() == {}
