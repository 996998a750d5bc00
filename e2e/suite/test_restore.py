"""A cluster is lost, and restored from a backup that is older than its manifests."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import pytest
import yaml

from e2e.claims import DNS
from e2e.kube import Document, load_documents
from e2e.polling import eventually
from e2e.stack import CORE, ROUTE53, Stack, await_service
from e2e.stack.layout import ROOT
from e2e.suite import manifests
from e2e.suite.cluster import WITHIN, Cluster
from e2e.suite.documented import PAGE
from e2e.switch.reader import Reader
from e2e.switch.zones import Record, Route53Zone
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION

KINDS = ("RecordSet", "Zone", "ZoneUnit", "ZoneUnitSlice")
TAKE_OVER_SECONDS = 240.0
"""A crashed leader's lease runs out first."""
OLD, NEW, THEIRS = "192.0.2.1", "192.0.2.2", "203.0.113.9"
TODAY = {"same": OLD, "edited": NEW, "ended": "", "handed": OLD, "reused": THEIRS, "newer": NEW}
WITH_KUBECTL = (
    """jq 'del(.items[].metadata["uid","resourceVersion","generation","creationTimestamp","managedFields","""
    """"ownerReferences"]) | del(.items[].status | .. | objects.observedGeneration)' kubectl.json > restored.json""",
    "kubectl create --filename restored.json",
    "kubectl replace --subresource status --filename restored.json",
)
"""The runbook of the releases up to 0.3.0."""


@dataclass(frozen=True)
class Site:
    """A Zone, named after the way in which it is restored."""

    cluster: Cluster
    team: str
    way: str

    @property
    def zone(self) -> Document:
        """The Zone's manifest."""
        return manifests.zone(self.team, self.way, f"{self.way}.restored.example.net", class_name=manifests.RETAIN)

    @property
    def today(self) -> list[Document]:
        """The manifests at the time of the loss."""
        return [self.zone, *(self.record(name, TODAY[name]) for name in ("same", "edited", "newer"))]

    def record(self, name: str, address: str = OLD) -> Document:
        """Return the manifest of a RecordSet."""
        spec = {"name": name, "type": "A", "ttl": 300, "a": {"addresses": [address]}}
        return manifests.record_set(self.team, f"{self.way}-{name}", {"name": self.way}, spec)

    def live_a_day(self) -> Route53Zone:
        """Edit, create, delete and retain a record, and let a stranger use a deleted name."""
        cluster, handed = self.cluster, self.record("handed")
        handed["metadata"]["annotations"] = {DELETION_POLICY_ANNOTATION: "Retain"}
        cluster.apply(*self.today, handed)
        cluster.delete(handed, self.record("ended"), self.record("reused"))
        cluster.programmed(*self.today)
        outside = Route53Zone(self.zone["spec"]["domainName"], cluster.emulator, cluster.hosted_zone_id(self.zone))
        outside.put({("reused", "A"): Record(THEIRS, 300)})
        return outside


def answers(outside: Route53Zone) -> dict[str, str]:
    """Ask the name server."""
    return {key[0]: value for key, value in outside.answers((name, "A") for name in TODAY).items()}


@contextmanager
def without_controllers(stack: Stack) -> Iterator[None]:
    """Kill both controllers. The provider's comes back first."""
    stack.kill(ROUTE53)
    stack.kill(CORE)
    try:
        yield
    finally:
        for service in (ROUTE53, CORE):
            stack.runner.start(service)
            await_service(stack.runner, service)


def lose(cluster: Cluster, team: str) -> None:
    """Remove all claims and ledgers of a namespace, as if the cluster had gone; no controller runs."""
    for kind in KINDS:
        for one in cluster.kube.list(DNS, kind, team):
            name = one["metadata"]["name"]
            cluster.kube.merge_patch(DNS, kind, team, name, {"metadata": {"finalizers": None}})
            cluster.kube.delete(DNS, kind, team, name)


def restore_like_velero(cluster: Cluster, saved: Document) -> None:
    """Create an object with a new uid and generation 1, then write its status as it was saved."""
    metadata = {name: saved["metadata"].get(name) for name in ("namespace", "name", "labels", "finalizers")}
    created = cluster.kube.create(saved | {"metadata": metadata})
    path = cluster.kube.path(DNS, saved["kind"], metadata["namespace"], metadata["name"])
    cluster.kube.request("PUT", f"{path}/status", created | {"status": saved["status"]})


def back_up(reader: Reader, team: str) -> dict[str, Document]:
    """Run the script of the scheduled backup. Return the team's ZoneUnits, and write a file for each."""
    job = load_documents((ROOT / "examples" / "backup" / "cronjob.yaml").read_text())[-1]
    script = job["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"][0]["command"][-1]
    assert reader.commands("Back up the ledger")[0].partition(">")[0] in script
    reader.run(f"set -e\n{script}")
    saved = json.loads(next(reader.folder.glob("ledger-*.json")).read_text())
    units = {one["metadata"]["name"]: one for one in saved["items"] if one["metadata"]["namespace"] == team}
    for name, unit in units.items():
        (reader.folder / f"{name}.json").write_text(json.dumps(saved | {"items": [unit]}))
    return units


@pytest.mark.nightly("It restores a backup in each way.")
@pytest.mark.spec("R53-GU-010")
def test_an_old_backup_changes_no_record_whichever_way_it_is_restored(
    cluster: Cluster, stack: Stack, team: str, tmp_path: Path
) -> None:
    """Velero also brings back the old RecordSets, as a snapshot of etcd does."""
    sites = page, kubectl, velero = [Site(cluster, team, way) for way in ("page", "kubectl", "velero")]
    own_words = {"ledger.json": "page.json", "dns restore": f"dns restore --yes --namespace {team}"}
    reader = Reader(cluster.kube.kubeconfig, tmp_path, own_words, PAGE)
    first = [one for site in sites for one in (site.zone, *map(site.record, TODAY.keys() - {"newer"}))]
    saved = cluster.programmed(*cluster.apply(*first))
    units = back_up(reader, team)
    outsides = [site.live_a_day() for site in sites]
    before = [one.writes() for one in outsides]

    with without_controllers(stack):
        lose(cluster, team)
        cluster.apply(*kubectl.today)
        reader.run(*WITH_KUBECTL)
        for one in (units["velero"], *(one for one in saved if one["metadata"]["name"].startswith("velero"))):
            restore_like_velero(cluster, one)
    cluster.programmed(kubectl.record("same"), kubectl.record("edited"), within=TAKE_OVER_SECONDS)
    assert [answers(one) for one in outsides] == [TODAY] * 3
    for name, reason in {"edited": "Conflict", "reused": "Conflict", "ended": "ChangeDeferred"}.items():
        cluster.having(velero.record(name), "Programmed", f"False/Provider{reason}")
    cluster.wait([kubectl.zone], lambda one: "kubectl-ended" in str(one["status"].get("warnings")), "a list", WITHIN)

    pruned, unsent = [*map(velero.record, ("ended", "handed", "reused"))], page.record("same", NEW)
    today = [one for site in sites for one in site.today if one != page.record("same")]
    (tmp_path / "manifests").mkdir()
    (tmp_path / "manifests" / "dns.yaml").write_text(yaml.safe_dump_all([*today, unsent]))
    load, apply, finish = reader.commands("Restore into a new cluster")
    reader.run(reader.commands("Restore etcd from a snapshot")[0], load, apply)
    cluster.delete(*pruned, wait=False)
    rows = [line.split() for line in reader.run(f"{finish} --dry-run").splitlines()]
    assert [row[-1] for row in rows if row[0] in {"write", "delete"}] == [f"{team}/page-same"]
    assert {f"{team}/{site.way}-handed" for site in sites} <= {row[-1] for row in rows if row[0] == "release"}
    assert [one.writes() for one in outsides] == before

    reader.run(f"{finish} --adopt-matching")
    cluster.programmed(*today, unsent)
    cluster.wait([site.zone for site in sites], lambda one: "warnings" not in one["status"], "no warning", WITHIN)
    eventually(lambda: all(map(cluster.is_gone, pruned)), what="the end of the pruned RecordSets")
    assert [answers(one) for one in outsides] == [TODAY | {"same": NEW}, TODAY, TODAY]
    assert [set(one.writes() - old) for one, old in zip(outsides, before, strict=True)] == [
        {("same", "A")},
        set(),
        set(),
    ]
    cluster.delete(*today, unsent)
    for outside in outsides:
        assert {name for name, answer in answers(outside).items() if answer} == {"handed", "reused"}
        cluster.emulator.delete_zone(outside.id)
