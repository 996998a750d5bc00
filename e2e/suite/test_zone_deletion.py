# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""A Zone that is deleted by mistake, with its namespace, or on purpose."""

import pytest

from e2e.claims import DNS
from e2e.kube import Document, KubeError
from e2e.pages import commands
from e2e.polling import eventually
from e2e.repetitions import repeated
from e2e.stack import WEBHOOK, Stack, await_service
from e2e.stack.layout import ROOT
from e2e.suite import manifests
from e2e.suite.cluster import WITHIN, Cluster
from e2e.suite.users import dns
from libdnsapi.api.names import CONFIRM_DELETIONS_ANNOTATION, DELETION_POLICY_ANNOTATION, END_DELAY_ANNOTATION

ZONES_PAGE = ROOT / "docs" / "how-to" / "zones.md"


def _published(cluster: Cluster, team: str, domain: str, **spec: Document) -> tuple[Document, Document]:
    """Return a Zone whose class deletes zones, and its one RecordSet."""
    zone, www = manifests.zone(team, "zone", domain), manifests.a_record(team, "www", "zone")
    zone["spec"] |= spec
    cluster.apply(zone, www)
    cluster.programmed(zone, www)
    return zone, www


def _assert_deletion_is_refused(cluster: Cluster, zone: Document, message: str) -> None:
    """Begin with dry runs, because the webhook's cache of RecordSets can be late."""
    path = cluster.kube.path(DNS, "Zone", zone["metadata"]["namespace"], zone["metadata"]["name"])

    def refusal() -> str:
        try:
            cluster.kube.request("DELETE", f"{path}?dryRun=All")
        except KubeError as error:
            return error.message
        return ""

    eventually(refusal, lambda found: message in found, what=f"the refusal {message!r}")
    with pytest.raises(KubeError, match=message):
        cluster.delete(zone)


def test_a_protected_zone_survives_its_rename_and_goes_without_protection(
    cluster: Cluster, team: str, domain: str
) -> None:
    zone, www = _published(cluster, team, domain, protection={})
    renamed, new = zone | {"metadata": {"namespace": team, "name": "renamed"}}, manifests.a_record(team, "new", "zone")

    cluster.apply(renamed)
    _assert_deletion_is_refused(cluster, zone, "in use by 1 RecordSet")
    cluster.having(renamed, "Programmed", "False/ProviderConflict")
    cluster.apply(zone, www, new)
    cluster.delete(renamed)
    cluster.programmed(zone, www, new)
    assert set(cluster.records(zone)) == {(f"www.{domain}.", "A"), (f"new.{domain}.", "A")}

    cluster.programmed(cluster.kube.merge_patch(DNS, "Zone", team, "zone", {"spec": {"protection": None}}))
    cluster.delete(www, new)
    cluster.delete(zone)
    assert not cluster.zone_ids(domain)


def test_a_rename_that_also_replaces_the_record_sets_can_be_reverted(cluster: Cluster, team: str, domain: str) -> None:
    zone, www = _published(cluster, team, domain, protection={})
    renamed = zone | {"metadata": {"namespace": team, "name": "renamed"}}
    cluster.delete(www)
    _, moved = cluster.apply(renamed, manifests.a_record(team, "www", "renamed"))
    cluster.having(moved, "Programmed", "False/ProviderConflict")
    cluster.wait([zone], lambda one: "waitingDeletions" in one["status"], "a waiting record", WITHIN)
    _assert_deletion_is_refused(cluster, zone, "records still wait")

    cluster.delete(moved)
    assert set(cluster.records(zone)) == {(f"www.{domain}.", "A")}
    cluster.programmed(*cluster.apply(zone, www))
    cluster.wait([zone, renamed], lambda one: "waitingDeletions" not in one["status"], "no waiting record", WITHIN)
    cluster.delete_when_unused(renamed)
    assert set(cluster.records(zone)) == {(f"www.{domain}.", "A")}
    cluster.programmed(cluster.kube.merge_patch(DNS, "Zone", team, "zone", {"spec": {"protection": None}}))


def test_a_deleted_zone_comes_back_with_its_records_once_its_finalizer_is_removed(
    cluster: Cluster, team: str, domain: str
) -> None:
    zone, www = _published(cluster, team, domain)
    zone_id, new = cluster.hosted_zone_id(zone), manifests.a_record(team, "new", "zone")
    cluster.delete(zone, wait=False)
    cluster.having(zone, "Programmed", "False/ProviderChangePending")
    cluster.apply(zone, new)
    cluster.having(new, "Accepted", "False/ZoneNotAccepted")

    cluster.kube.merge_patch(DNS, "Zone", team, "zone", {"metadata": {"finalizers": None}})
    cluster.having(www, "Accepted", "Unknown/ZoneNotResolved")
    assert (f"www.{domain}.", "A") in cluster.route53.records(zone_id)
    cluster.apply(zone)

    cluster.programmed(zone, www, new)
    assert cluster.zone_ids(domain) == [zone_id]


def test_the_namespace_of_a_protected_zone_goes_only_in_an_outage_and_after_a_confirmation(
    cluster: Cluster, stack: Stack, team: str, domain: str
) -> None:
    zone, _ = _published(cluster, team, domain, protection={})
    with pytest.raises(KubeError, match="stays, because it has the protected Zone"):
        cluster.kube.delete("v1", "Namespace", "", team)
    stack.kill(WEBHOOK)
    try:
        cluster.kube.delete("v1", "Namespace", "", team)
    finally:
        stack.runner.start(WEBHOOK)
        await_service(stack.runner, WEBHOOK)
    [held] = cluster.wait([zone], lambda one: "heldDeletions" in one["status"], "the hold", WITHIN)
    assert set(cluster.records(zone)) == {(f"www.{domain}.", "A")}

    confirmation = {
        CONFIRM_DELETIONS_ANNOTATION: held["status"]["heldDeletions"]["token"],
        END_DELAY_ANNOTATION: held["status"]["waitingDeletions"]["newestSince"],
    }
    cluster.kube.merge_patch(DNS, "Zone", team, "zone", {"metadata": {"annotations": confirmation}})

    eventually(lambda: cluster.is_gone(manifests.namespace(team)), within=WITHIN, what="the end of the namespace")
    assert not cluster.zone_ids(domain)


@pytest.mark.parametrize("way_out", repeated(["keep", "confirm"], first=["keep"]))
def test_an_adopted_record_outlasts_the_namespace_of_its_zone_class_and_identity(
    cluster: Cluster, team: str, domain: str, way_out: str
) -> None:
    identity = manifests.identity(cluster.account_id)
    zone_class = manifests.zone_class(manifests.RETAIN, "Retain")
    zone = manifests.zone(team, "zone", domain, class_name=manifests.RETAIN)
    for located in (identity["metadata"], zone_class["metadata"], zone["spec"]["zoneClassRef"]):
        located["namespace"] = team
    retained, adopting = manifests.a_record(team, "www", "zone"), manifests.a_record(team, "www", "zone")
    retained["metadata"]["annotations"] = {DELETION_POLICY_ANNOTATION: "Retain"}
    adopting["spec"]["adoption"] = {"enabled": True}
    cluster.apply(identity, zone_class, zone, retained)
    cluster.programmed(zone, retained)
    cluster.delete(retained)
    cluster.programmed(*cluster.apply(adopting))
    zone_id = cluster.hosted_zone_id(zone)

    cluster.kube.delete("v1", "Namespace", "", team)
    cluster.wait([identity, zone_class, zone], lambda one: "deletionTimestamp" in one["metadata"], "deleted", WITHIN)
    [held] = cluster.wait([zone], lambda one: "heldDeletions" in one["status"], "the hold", WITHIN)
    assert held["status"]["heldDeletions"]["withNamespace"]
    token = ["--held", held["status"]["heldDeletions"]["token"]] if way_out == "confirm" else []
    [command] = [line for line in commands(ZONES_PAGE, "If the Zone's namespace is deleted") if way_out in line]
    typed = command.replace("dns-platform/example.com", f"{team}/zone").partition(" > ")[0]
    ended = dns(*typed.removeprefix("kubectl dns ").split(), "--yes", *token)

    assert ended.returncode == 0, ended.stderr
    eventually(lambda: cluster.is_gone(manifests.namespace(team)), within=WITHIN, what="the end of the namespace")
    assert ((f"www.{domain}.", "A") in cluster.route53.records(zone_id)) == (way_out == "keep")
    cluster.emulator.delete_zone(zone_id)
