"""A cluster is lost, and only Git is left. Its successor has other addresses."""

import os
from pathlib import Path

import pytest
import yaml

from e2e.claims import DNS
from e2e.kube import Document
from e2e.polling import eventually
from e2e.suite import manifests
from e2e.suite.cluster import Cluster
from e2e.suite.documented import PAGE
from e2e.suite.sources import EXTERNAL_DNS, hosted_zone
from e2e.suite.sources_examples import Applied
from e2e.switch.installation import marker_text
from e2e.switch.reader import Reader
from e2e.switch.workloads import publish
from e2e.switch.zones import Record, Route53Zone

pytest_plugins = ("e2e.suite.sources_process",)
pytestmark = pytest.mark.usefixtures("sources")

ZONES = 10
OLD, NEW, MAIL, THEIRS = "192.0.2.1", "198.51.100.7", "192.0.2.9", "203.0.113.9"


def left_behind(cluster: Cluster, domain: str, web: str) -> Route53Zone:
    """Return a zone as the lost cluster has left it."""
    zone = Route53Zone(domain, cluster.emulator, hosted_zone(os.environ["ROUTE53_EMULATOR_URL"], domain))
    zone.put({(web, "A"): Record(OLD, 300), ("mail", "A"): Record(MAIL, 300)})
    return zone


def in_git(team: str, name: str, domain: str) -> list[Document]:
    """Return a Zone without the id of its hosted zone, and a RecordSet."""
    mail = {"name": "mail", "type": "A", "ttl": 300, "a": {"addresses": [MAIL]}}
    zone = manifests.zone(team, name, domain, class_name=manifests.RETAIN, shared=True)
    return [zone, manifests.record_set(team, f"mail-{name}", {"name": name}, mail)]


@pytest.mark.nightly("It rebuilds ten Zones.")
def test_ten_zones_follow_their_new_load_balancers_after_two_commands_and_a_strangers_record_stays(
    cluster: Cluster, applied: Applied, team: str, tmp_path: Path
) -> None:
    """The stranger is another ExternalDNS, whose markers have a prefix."""
    zones = {f"web{n}": left_behind(cluster, f"z{n}.rebuilt.example.net", f"web{n}") for n in range(ZONES)}
    first = zones["web0"]
    first.put({("shop", "A"): Record(THEIRS, 300), ("k8s.a-shop", "TXT"): Record(f'"{marker_text("green")}"', 300)})
    git = [one for name, zone in zones.items() for one in in_git(team, name, zone.domain)]
    (tmp_path / "manifests").mkdir()
    (tmp_path / "manifests" / "dns.yaml").write_text(yaml.safe_dump_all(git))
    reader = Reader(cluster.kube.kubeconfig, tmp_path, {"dns take-over": f"dns take-over --namespace {team}"}, PAGE)
    apply, take_over = reader.commands("Restore without a ledger")
    before = [zone.writes() for zone in zones.values()]

    reader.run(apply)
    spec = {"type": "aws", "zones": {"refs": [{"namespace": team, "name": name} for name in zones]}}
    applied.apply({"apiVersion": EXTERNAL_DNS, "kind": "ClusterDNSProvider", "metadata": {"name": "git"}, "spec": spec})
    for host in (f"shop.{first.domain}", *(f"{name}.{zone.domain}" for name, zone in zones.items())):
        publish(applied, team, host, NEW)
    eventually(lambda: len(cluster.kube.list(DNS, "RecordSet", team)) == 2 * ZONES + 1, what="all RecordSets")
    assert [zone.writes() for zone in zones.values()] == before

    done = reader.answering(take_over, "y", "y", "y", "n")  # zones, equal rows, the fold, the stranger

    assert f"Took over {2 * ZONES} of {2 * ZONES}." in done.stdout, done.stdout
    assert (done.returncode, OLD in done.stdout, NEW in done.stdout, "'green'" in done.stdout) == (1, True, True, True)
    for (name, zone), old in zip(zones.items(), before, strict=True):
        assert list(zone.answers([(name, "A"), ("mail", "A")]).values()) == [NEW, MAIL]
        assert set(zone.writes() - old) == {(name, "A"), ("@", "tags")}
    assert first.answers([("shop", "A")]) == {("shop", "A"): THEIRS}
    assert not any("confirm-adoptions" in str(one["metadata"]) for one in cluster.kube.list(DNS, "Zone", team))
    applied.withdraw()
    cluster.delete(*git[1::2])
    cluster.delete(*git[::2])
    for zone in zones.values():
        cluster.emulator.delete_zone(zone.id)
