"""`keep` where the RecordSets are gone already."""

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.keep import manifests
from kubectl_dns.shared.deletions import kept_delays
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.names import KEEP_RECORDS_ANNOTATION, ROUTE53_PROVIDER
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.keep.deletions import NOW, annotations, holding
from tests.kubectl_dns.commands.move.clusters import FORGOTTEN
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster

KEEP = ("keep", "dns/public", "--yes", "--timeout=0s")
CONTENT = {"name": "www", "type": "A", "ttl": 300, "a": {"addresses": ["192.0.2.1"]}}
ITEM = {"recordSetNamespace": "team-a", "recordSetName": "www", "allowed": False, **CONTENT}
UNIT = {
    "kind": "ZoneUnit",
    "metadata": {"namespace": "dns", "name": "public"},
    "spec": {
        "provider": {"name": ROUTE53_PROVIDER, "version": "v1alpha1"},
        "zone": {"ref": {"namespace": "dns", "name": "public"}, "domainName": "example.com"},
        "recordSets": [{**ITEM, "waitingSince": NOW, "deletionDueAt": NOW}],
    },
}


def protected(monkeypatch: pytest.MonkeyPatch, zone: Document, *then: Document) -> MemoryCluster:
    """Return a cluster with a waiting record, whose ledger has the items `then` after the request."""
    cluster = MemoryCluster(monkeypatch, changed(zone, spec__protection={}), UNIT, FORGOTTEN)

    def settle() -> None:
        if annotations(cluster).get(KEEP_RECORDS_ANNOTATION) == NOW:
            cluster.objects["zoneunits", "dns", "public"]["spec"]["recordSets"] = list(then)

    cluster.settle = settle
    return cluster


@pytest.mark.parametrize("zone", [PUBLIC, holding(1)])
def test_a_record_is_kept_after_its_record_set_has_gone(zone: Document, monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = protected(monkeypatch, zone, {**ITEM, "kept": True, "reserved": True})
    done = called(*KEEP)
    (manifest,) = yaml.safe_load_all(done.out)

    assert (done.status, "Kept 1 record set, each reserved" in done.err, annotations(cluster)) == (0, True, {})
    assert RecordSet.model_validate(manifest).key == ("team-a", "www")
    assert manifest["spec"].keys() == {*CONTENT, "zoneRef", "provider", "adoption"}


def test_a_record_that_became_due_first_is_not_reported_as_kept(monkeypatch: pytest.MonkeyPatch) -> None:
    protected(monkeypatch, PUBLIC)
    done = called(*KEEP)

    assert (done.status, "Too late: the record of team-a/www" in done.err) == (1, True)


def test_the_request_needs_no_ledger_and_outlasts_a_timeout(monkeypatch: pytest.MonkeyPatch) -> None:
    zone = changed(PUBLIC, spec__protection={}, status__waitingDeletions={"count": 2, "newestSince": NOW})
    cluster = MemoryCluster(monkeypatch, zone)

    assert (called(*KEEP).status, annotations(cluster)) == (4, {KEEP_RECORDS_ANNOTATION: NOW})


@pytest.mark.parametrize("is_late", [False, True])
@pytest.mark.parametrize(("deleted_at", "units"), [(NOW, [UNIT]), (None, [])], ids=["deleted Zone", "no ledger"])
def test_a_record_that_goes_before_the_request_is_missed_without_a_visible_reservation_too(
    deleted_at: str | None, units: list[Document], is_late: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    zone = changed(PUBLIC, spec__protection={}, status__waitingDeletions={"count": 1, "newestSince": NOW})
    zone = changed(zone, metadata__deletionTimestamp=deleted_at)
    cluster = MemoryCluster(monkeypatch, zone, *units)

    def end_wait() -> None:
        cluster.objects["zones", "dns", "public"]["status"].pop("waitingDeletions", None)
        for _ in units:
            cluster.objects["zoneunits", "dns", "public"]["spec"]["recordSets"] = []

    cluster.settle = lambda: KEEP_RECORDS_ANNOTATION in annotations(cluster) and end_wait()
    monkeypatch.setattr(manifests, "write", lambda _: is_late and end_wait())
    monkeypatch.setattr(kept_delays, "PAUSE_SECONDS", 0)
    done = called(*KEEP, "--timeout=30s")

    assert (done.status, "Too late" in done.err, "Kept 1" in done.err) == (is_late, is_late, not is_late)
