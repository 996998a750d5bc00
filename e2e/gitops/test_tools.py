# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""What docs/how-to/gitops.md promises, with each tool and a client that asks all the time."""

import subprocess
import sys

import pytest

from e2e.dns_client import asking
from e2e.emulators.route53.edits import RecordDocument, RecordEdits
from e2e.gitops.argocd import WAVE
from e2e.gitops.health import HEALTHY, by_argocd, by_flux
from e2e.gitops.repository import Repository
from e2e.gitops.tool import SyncError, Tool
from e2e.kube import Document
from e2e.polling import eventually
from e2e.repetitions import repeated
from e2e.suite.cluster import WITHIN, Cluster
from e2e.suite.provider import changes, last_batch

ADDRESSES, TARGET = ("192.0.2.10", "192.0.2.11"), ("lb.example.net.",)


def with_tools(*names: str) -> pytest.MarkDecorator:
    return pytest.mark.parametrize("tool", names, indirect=True)


def deploy(cluster: Cluster, tool: Tool, *commit: Document) -> None:
    """Sync, and wait until everything is healthy: Helm 3 and Argo CD return before that."""
    tool.sync(list(commit))
    cluster.wait(commit, lambda one: by_argocd(one) == by_flux(one) == HEALTHY, "healthy", WITHIN)


def await_gone(cluster: Cluster, *documents: Document) -> None:
    eventually(lambda: all(map(cluster.is_gone, documents)), what="the end of the pruned objects")


def block_cname(cluster: Cluster, git: Repository) -> None:
    stranger = RecordDocument(name=f"{git.host}.", type="TXT", ttl=60, values=('"theirs"',))
    cluster.emulator.edit(RecordEdits(hosted_zone_id=cluster.hosted_zone_id(git.zone), put=(stranger,)))


@pytest.mark.parametrize("tool", repeated(["helm3", "helm4", "flux", "argo"], first=["helm4", "argo"]), indirect=True)
def test_a_protected_name_answers_through_renames_prunes_and_reverts(
    cluster: Cluster, tool: Tool, git: Repository
) -> None:
    rest = [*git.platform, *git.others]
    deploy(cluster, tool, *rest, *git.www)
    with asking(cluster.emulator.dns_port, git.host) as client:
        deploy(cluster, tool, *rest, *git.renamed())
        deploy(cluster, tool, *rest, git.cname())
        await_gone(cluster, *git.www, *git.renamed())
        deploy(cluster, tool, *rest, *git.renamed())
        before = last_batch(cluster)

        deploy(cluster, tool, *git.platform)
        await_gone(cluster, *git.others, *git.renamed())
        deploy(cluster, tool, *rest, *git.renamed())

        waits = {"waitingDeletions", "heldDeletions"}
        cluster.wait([git.zone], lambda zone: waits.isdisjoint(zone["status"]), "no deletion left", WITHIN)
        assert client.answers() == {git.host: [ADDRESSES, TARGET, ADDRESSES]}
        assert not changes(cluster, cluster.hosted_zone_id(git.zone), before)


@pytest.mark.nightly("Each commit waits for DNS in real time.")
@with_tools("helm3", "helm4", "flux")
def test_without_protection_a_tool_that_prunes_last_renames_in_one_commit(
    cluster: Cluster, tool: Tool, git: Repository
) -> None:
    del git.zone["spec"]["protection"]
    deploy(cluster, tool, *git.platform, *git.www)
    with asking(cluster.emulator.dns_port, git.host) as client:
        deploy(cluster, tool, *git.platform, *git.renamed())
        deploy(cluster, tool, *git.platform, git.cname())

        assert client.answers() == {git.host: [ADDRESSES, TARGET]}


@pytest.mark.nightly("Each commit waits for DNS in real time.")
@with_tools("argo")
@pytest.mark.parametrize("is_blocked", [False, True])
def test_without_protection_a_tool_that_prunes_first_renames_in_two_commits(
    cluster: Cluster, tool: Tool, git: Repository, *, is_blocked: bool
) -> None:
    del git.zone["spec"]["protection"]
    deploy(cluster, tool, *git.platform, *git.www)
    if is_blocked:
        block_cname(cluster, git)
    with asking(cluster.emulator.dns_port, git.host) as client:
        tool.sync([*git.platform, *git.www, git.cname()])
        cluster.having(git.cname(), "Accepted", "False/RecordSetConflict")
        tool.sync([*git.platform, git.cname()])
        cluster.having(git.cname(), "Programmed", "False/ProviderConflict" if is_blocked else "True/Programmed")

        assert client.answers() == {git.host: [ADDRESSES] if is_blocked else [ADDRESSES, TARGET]}


@pytest.mark.nightly("Each commit waits for DNS in real time.")
@with_tools("helm3")
def test_without_protection_the_revert_of_a_blocked_change_keeps_the_record(
    cluster: Cluster, tool: Tool, git: Repository
) -> None:
    del git.zone["spec"]["protection"]
    deploy(cluster, tool, *git.platform, *git.www)
    block_cname(cluster, git)
    with asking(cluster.emulator.dns_port, git.host) as client:
        tool.sync([*git.platform, git.cname()])
        await_gone(cluster, *git.www)
        deploy(cluster, tool, *git.platform, *git.www)

        assert client.answers() == {git.host: [ADDRESSES]}


@with_tools("helm4", "flux")
def test_a_tool_that_uses_kstatus_fails_on_a_conflict(cluster: Cluster, tool: Tool, git: Repository) -> None:
    deploy(cluster, tool, *git.platform)
    block_cname(cluster, git)

    with pytest.raises(SyncError, match=r"www-cname.*(Failed|ProviderConflict)"):
        tool.sync([*git.platform, git.cname()])


@pytest.mark.sample(1)
@with_tools("flux", "argo")
def test_a_pause_outlasts_a_sync_and_stops_no_wave(cluster: Cluster, tool: Tool, git: Repository) -> None:
    later = [one | {"metadata": one["metadata"] | {"annotations": {WAVE: "1"}}} for one in git.www]
    deploy(cluster, tool, *git.platform, *later)
    zone = [git.zone["metadata"]["name"], "--namespace", git.zone["metadata"]["namespace"]]
    for command in (
        [sys.executable, "-m", "dnsapi", "pause", *zone],
        ["kubectl", "annotate", "zone", *zone, "dns.appthrust.io/allow-retain=true", "--field-manager=dnsapi"],
    ):
        subprocess.run(command, check=True)  # noqa: S603 — our own words
    cluster.wait([git.zone], lambda found: "paused" in found["status"], "the pause", WITHIN)

    deploy(cluster, tool, *git.platform, *later)

    metadata = cluster.get(git.zone)["metadata"]
    assert {"dns.appthrust.io/paused", "dns.appthrust.io/allow-retain"} <= metadata["annotations"].keys()
    assert not [one for one in metadata["managedFields"] if one["manager"].startswith("kubectl")]
