"""Followers with the chart's rights: a pipeline moves to another provider, and core reads a history."""

from functools import partial
from pathlib import Path

import pytest

from e2e.claims import DNS, is_true
from e2e.dns_client import asking
from e2e.kube import Document
from e2e.nameservers.bind import Bind
from e2e.nameservers.queries import ask
from e2e.nameservers.server import running
from e2e.polling import eventually
from e2e.stack import Stack
from e2e.stack.providers import rfc2136
from e2e.suite import manifests
from e2e.suite.cluster import Cluster
from e2e.suite.provider import namespace
from e2e.suite.sources import EXTERNAL_DNS, document
from e2e.suite.sources_examples import Applied
from libdnsapi.api.status.followers import ORIGINAL_ANNOTATION, copy_name

pytest_plugins = ("e2e.suite.sources_process",)

FOLLOWS: Document = {"protection": {}, "follows": {"name": "old"}}
ADDRESSES = ("192.0.2.1", "192.0.2.2", "192.0.2.3")


@pytest.mark.usefixtures("sources")
def test_a_pipeline_moves_to_another_provider_without_a_gap(
    cluster: Cluster, stack: Stack, team: str, domain: str, tmp_path: Path
) -> None:
    """The address changes twice on the way. No deletion is confirmed."""
    home, host, applied = "e2e-moving", f"www.{domain}", Applied(cluster)
    old, new = (manifests.zone(home, name, domain, shared=True) for name in ("old", "new"))
    zone_class = {"namespace": rfc2136.NAMESPACE, "name": "moving"}
    new["spec"] |= {"provider": rfc2136.PROVIDER, "zoneClassRef": zone_class, **FOLLOWS}
    old["metadata"]["labels"] = new["metadata"]["labels"] = {"moves": "true"}
    selector, named = {"selector": {"matchLabels": {"moves": "true"}}}, {"refs": [{"namespace": home, "name": "new"}]}

    def publish(zones: Document, address: str, *record_sets: tuple[str, str]) -> None:
        pipeline = document(EXTERNAL_DNS, "DNSProvider", team, "main", {"type": "dns-api", "zones": zones})
        applied.apply(pipeline)
        eventually(partial(_live, cluster, home, team), lambda found: found == {*record_sets}, what=str(record_sets))
        applied.apply(_ingress(team, host, address))
        eventually(lambda: ask(bind, host, "A") == (address,), what=f"{address} at the follower")

    with running(Bind(tmp_path, zones=[domain])) as bind, rfc2136.controller(stack), namespace(cluster, home):
        platform = cluster.apply(*rfc2136.platform(bind, "moving"))
        cluster.programmed(*cluster.apply(old, new))
        applied.apply(_ingress(team, host, ADDRESSES[0]))
        publish(selector, ADDRESSES[0], (team, "old"), (home, "new"))
        with asking(bind.port, host) as client:
            publish(selector | named, ADDRESSES[1], (team, "old"), (team, "new"))
            eventually(lambda: _following(cluster, new), lambda found: found.get("state") == "Equal", what="Equal")
            publish(named, ADDRESSES[2], (team, "old"), (team, "new"))
            _stop_following(cluster, new)
            cluster.delete(*(one for one in cluster.kube.list(DNS, "RecordSet", team) if _zone(one) == "old"))
            cluster.delete_when_unused(old)
            assert client.answers() == {host: [(one,) for one in ADDRESSES]}
        assert (_live(cluster, home, team), cluster.zone_ids(domain)) == ({(team, "new")}, [])
        applied.withdraw()
        cluster.clean(team)
        cluster.clean(home)
        for one in reversed(platform):
            cluster.delete_when_unused(one)


def test_only_the_copy_whose_deletion_the_history_shows_is_deleted(cluster: Cluster, team: str, domain: str) -> None:
    """The RecordSets become copies after the deletion, so core cannot have seen it happen."""
    old, new = manifests.zone(team, "old", domain), manifests.zone(team, "new", f"second-{domain}")
    original = manifests.a_record(team, "deleted", "old")
    copies = {name: manifests.a_record(team, name, "new") for name in ("absent", "deleted")}
    for name, copy in copies.items():
        copy["metadata"]["name"] = copy_name("new", name, "A")
    cluster.programmed(*cluster.apply(old, new, *copies.values(), original))
    cluster.delete(original)
    eventually(lambda: "Deleted" in str(cluster.kube.list(DNS, "ZoneHistory", team)), what="the deletion's entry")

    new["spec"] |= FOLLOWS
    cluster.programmed(*cluster.apply(new))
    for name, copy in copies.items():
        copy["metadata"]["annotations"] = {ORIGINAL_ANNOTATION: f"{team}/{name}"}
    cluster.apply(*copies.values())

    eventually(lambda: cluster.is_gone(copies["deleted"]), what="the end of the copy")
    assert "deletionTimestamp" not in cluster.get(copies["absent"])["metadata"]
    _stop_following(cluster, new)


def _ingress(team: str, host: str, address: str) -> Document:
    return document("networking.k8s.io/v1", "Ingress", team, "web", {"rules": [{"host": host}]}, target=address)


def _zone(record_set: Document) -> str:
    return str(record_set["spec"]["zoneRef"]["name"])


def _live(cluster: Cluster, *namespaces: str) -> set[tuple[str, str]]:
    """Return namespace and Zone of the Programmed RecordSets."""
    found = ((name, one) for name in namespaces for one in cluster.kube.list(DNS, "RecordSet", name))
    return {(name, _zone(one)) for name, one in found if is_true(one, "Programmed")}


def _following(cluster: Cluster, zone: Document) -> Document:
    return dict(cluster.get(zone)["status"].get("following", {}))


def _stop_following(cluster: Cluster, zone: Document) -> None:
    cluster.kube.merge_patch(DNS, "Zone", zone["metadata"]["namespace"], "new", {"spec": {"follows": None}})
