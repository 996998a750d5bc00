"""A team helps itself: a service account with the documented roles in one namespace types the commands."""

from pathlib import Path

import pytest

from e2e.claims import DNS
from e2e.kube import Document
from e2e.polling import eventually
from e2e.suite import manifests
from e2e.suite.cluster import WITHIN, Cluster
from e2e.suite.teams import DNS_ONLY, EDIT, member, zone
from e2e.switch.reader import Reader

__all__ = ["zone"]

OLD, ADDRESS = "192.0.2.9", "192.0.2.10"
HELD = 101
"""One more than the guard lets go."""


def shows(reader: Reader, command: str, text: str) -> str:
    """Type a command until it prints a text. Grants and Events follow a moment later."""
    return eventually(lambda: reader.type(command).stdout, lambda said: text in said, within=WITHIN, what=text)


@pytest.mark.parametrize(
    "roles",
    [pytest.param(EDIT, marks=pytest.mark.smoke), pytest.param(DNS_ONLY, marks=pytest.mark.repetition)],
    ids=["edit", "dns-only"],
)
def test_a_team_creates_changes_deletes_and_undoes_with_its_own_rights(
    cluster: Cluster, zone: Document, team: str, roles: tuple[str, ...], tmp_path: Path
) -> None:
    cluster.kube.merge_patch(DNS, "Zone", manifests.PLATFORM, team, {"spec": {"protection": {}}})
    cluster.programmed(zone)
    domain = zone["spec"]["domainName"]
    name = f"www.{domain}"
    reader = member(cluster, team, roles, tmp_path).saying({"docs.team-a.example.com": name, "team-a": team})

    shows(reader, "kubectl dns zones", domain)
    reader.run(f"kubectl dns create {name} A {OLD} --wait")
    assert OLD in reader.run(f"kubectl dns set {name} A {ADDRESS} --wait")
    assert ADDRESS in reader.run("kubectl dns records")
    (created,) = cluster.kube.list(DNS, "RecordSet", team)
    published = cluster.records(zone)

    at_once = reader.type(f"kubectl delete rset {created['metadata']['name']} && kubectl dns undo {name}")
    assert (ADDRESS if at_once.returncode == 0 else "repeat this command") in at_once.stdout
    listed = shows(reader, "kubectl dns records", "waiting until")
    explained = reader.type(f"kubectl dns explain {name} --no-dns").stdout
    assert all(text in explained for text in (ADDRESS, "The record stays until", f"kubectl dns undo {name}"))
    assert (ADDRESS in listed, "may not read all ledgers" in listed + explained) == (True, False)
    assert "was deleted at" in reader.run(f"kubectl dns history {name}")

    assert "created" in reader.follow("Undo a deletion")

    assert cluster.programmed(created)[0]["spec"] == created["spec"]
    assert cluster.records(zone) == published
    assert "is live" in reader.run(f"kubectl dns explain {name} --no-dns")
    shows(reader, f"kubectl dns history {name}", OLD)
    eventually(lambda: "waiting" not in reader.run("kubectl dns records"), what="a grant without the deletion")


@pytest.mark.nightly("It waits for a hold in real time.")
def test_a_team_takes_back_deletions_that_the_guard_holds(
    cluster: Cluster, zone: Document, team: str, tmp_path: Path
) -> None:
    reader, owner = member(cluster, team, DNS_ONLY, tmp_path), Reader(cluster.kube.kubeconfig, tmp_path)
    made = [manifests.a_record(team, f"host{number}", team) for number in range(HELD)]
    for one in made:
        one["spec"]["zoneRef"]["namespace"] = manifests.PLATFORM
    cluster.apply(*made)
    cluster.programmed(*made)
    published = cluster.records(zone)
    owner.run(f"kubectl dns pause {manifests.PLATFORM}/{team}")  # so that the guard sees all deletions at once
    cluster.delete(*made, wait=False)
    owner.run(f"kubectl dns resume {manifests.PLATFORM}/{team} --yes")
    eventually(lambda: cluster.get(zone)["status"].get("heldDeletions"), within=WITHIN, what="a hold")
    shows(reader, "kubectl dns records", "Held")

    reader.run("kubectl dns undo --since 20m > undo.yaml", "kubectl apply --server-side --filename undo.yaml")

    reader.run("kubectl dns wait --filename undo.yaml")
    eventually(lambda: all(map(cluster.is_gone, made)), within=WITHIN, what="the end of the deleted RecordSets")
    eventually(lambda: "heldDeletions" not in cluster.get(zone)["status"], within=WITHIN, what="the end of the hold")
    assert cluster.records(zone) == published
