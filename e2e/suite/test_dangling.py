# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""A record whose target in another Zone is deleted has a warning."""

from e2e.claims import DNS
from e2e.polling import eventually
from e2e.suite import manifests
from e2e.suite.cluster import Cluster


def test_the_warning_comes_and_goes_with_the_target(cluster: Cluster, team: str, domain: str) -> None:
    zones = [manifests.zone(team, name, f"{name}.{domain}") for name in ("near", "far")]
    host = manifests.a_record(team, "host", "far")
    spec = {"name": "www", "type": "CNAME", "ttl": 60, "cname": {"target": f"host.far.{domain}"}}
    cluster.programmed(*cluster.apply(*zones, host, manifests.record_set(team, "www", {"name": "near"}, spec)))

    def warnings() -> list[str]:
        statuses = (one.get("status", {}) for one in cluster.kube.list(DNS, "RecordSet", team))
        return [warning["reason"] for status in statuses for warning in status.get("warnings", ())]

    cluster.delete(host)
    eventually(warnings, lambda found: found == ["DanglingTarget"], what="the warning")
    cluster.apply(host)
    eventually(warnings, lambda found: not found, what="no warning")
