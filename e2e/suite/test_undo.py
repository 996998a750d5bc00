# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The commands of the page on history and undo, typed into a shell."""

import json
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

import pytest

from e2e.claims import DNS, is_true
from e2e.kube import Document
from e2e.nameservers.bind import Bind
from e2e.nameservers.server import running
from e2e.polling import eventually
from e2e.repetitions import repeated
from e2e.stack import Stack, demo
from e2e.stack.layout import ROOT
from e2e.stack.providers import cloudflare as cloudflare_demo
from e2e.stack.providers import rfc2136 as dns_servers
from e2e.suite import manifests
from e2e.suite.cluster import WITHIN, Cluster
from e2e.suite.provider import Provider
from e2e.switch.reader import Reader
from e2e.switch.zones import BindZone, CloudflareZone, ProviderZone, Record, Route53Zone
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION, RECONCILE_REQUEST_ANNOTATION

PAGE = ROOT / "docs" / "how-to" / "history.md"
OWNER, ZONE, TEAM = "dns-platform", "example.com", "team-a"
LABELS = {"team": "a"}
"""As on the page."""
RUNBOOK, RECORDS = "A namespace was deleted by mistake", 60
WWW = ("www", "A")
FIRST, EDITED, FIX = "192.0.2.1", "192.0.2.2", "192.0.2.9"


@pytest.fixture(scope="module", autouse=True)
def namespaces(cluster: Cluster, provider: Provider) -> Iterator[None]:
    """Make the page's namespaces, without the history or a hosted zone that the tests of other pages left."""
    both = manifests.namespace(TEAM, LABELS), manifests.namespace(OWNER)
    cluster.delete(*both)
    for zone_id in cluster.zone_ids("example.com"):
        cluster.emulator.delete_zone(zone_id)
    provider.restart()  # it would rightly report the history that went with the namespace as a gap
    cluster.apply(*both)
    yield
    cluster.delete(*both)


@pytest.fixture
def reader(cluster: Cluster, tmp_path: Path) -> Reader:
    """Return the reader of the page, with an empty folder."""
    (tmp_path / "desk").mkdir()
    return Reader(cluster.kube.kubeconfig, tmp_path / "desk", page=PAGE)


@contextmanager
def page_zone(cluster: Cluster, zone_class: Document) -> Iterator[Document]:
    """Yield the page's Zone, which team-a may use. It goes first, so that the guard holds none of its records."""
    zone, metadata = manifests.zone(OWNER, ZONE, "example.com", shared=True), zone_class["metadata"]
    zone["spec"] |= {"provider": zone_class["spec"]["provider"], "zoneClassRef": {**metadata}}
    selector = {"matchLabels": LABELS}
    zone["spec"]["allowedRecordSets"][0]["namespaces"] = {"selector": selector}
    cluster.apply(zone)
    try:
        cluster.programmed(zone)
        yield zone
    finally:
        cluster.delete(zone, wait=False)
        for one in cluster.kube.list(DNS, "RecordSet", TEAM):
            cluster.kube.delete(DNS, "RecordSet", TEAM, one["metadata"]["name"])
        cluster.delete(zone)


def record(zone: Document, name: str, address: str) -> Document:
    made = manifests.a_record(TEAM, name, ZONE, (address,))
    made["spec"] |= {"zoneRef": {"namespace": OWNER, "name": ZONE}, "provider": zone["spec"]["provider"]}
    return made


def recorded(cluster: Cluster, zone: Document, cause: str, count: int = 1) -> None:
    """Wait until the history has so many writes of this Zone. A person types more slowly than they are stored."""
    created = datetime.fromisoformat(cluster.get(zone)["metadata"]["creationTimestamp"])

    def causes() -> list[str]:
        entries = (one for page in cluster.kube.list(DNS, "ZoneHistory", OWNER) for one in page["spec"]["entries"])
        return [one["cause"] for one in entries if datetime.fromisoformat(one["time"]) >= created]

    eventually(causes, lambda found: found.count(cause) >= count, within=WITHIN, what=f"{count} {cause} in the history")


def live(cluster: Cluster, count: int) -> None:
    def programmed() -> int:
        return sum(is_true(one, "Programmed") for one in cluster.kube.list(DNS, "RecordSet", TEAM))

    eventually(programmed, lambda found: found == count, within=WITHIN, what=f"{count} live RecordSets")


@pytest.mark.nightly("It waits for a hold in real time.")
def test_the_runbook_brings_back_the_records_of_a_deleted_namespace(cluster: Cluster, reader: Reader) -> None:
    """They are too few to be held. `test_keep.py` has held ones."""
    with page_zone(cluster, manifests.zone_class(manifests.DELETE, "Delete")) as zone:
        cluster.apply(*(record(zone, f"host{number}", f"192.0.2.{number}") for number in range(RECORDS)))
        live(cluster, RECORDS)
        before = cluster.records(zone)
        assert len(before) == RECORDS

        cluster.kube.delete("v1", "Namespace", "", TEAM)
        recorded(cluster, zone, "Deleted", RECORDS)
        assert cluster.records(zone) == {}

        reader.follow(RUNBOOK)

        live(cluster, RECORDS)
        assert cluster.records(zone) == before


@pytest.mark.nightly("It waits for a hold in real time.")
def test_the_runbook_frees_a_namespace_that_a_retaining_record_set_blocks(cluster: Cluster, reader: Reader) -> None:
    """Both files then have its manifest, and the one with labels must win."""
    with page_zone(cluster, manifests.zone_class(manifests.DELETE, "Delete")) as zone:
        retaining = record(zone, "retaining", FIRST)
        retaining["metadata"] |= {"labels": {"app": "shop"}, "annotations": {DELETION_POLICY_ANNOTATION: "Retain"}}
        cluster.apply(retaining, record(zone, "plain", EDITED))
        live(cluster, 2)
        before = cluster.records(zone)
        cluster.kube.delete("v1", "Namespace", "", TEAM)
        recorded(cluster, zone, "Deleted")

        reader.saying({"--since 1h": f"--since {cluster.get(zone)['metadata']['creationTimestamp']}"}).follow(RUNBOOK)

        live(cluster, 2)
        labels = cluster.get(retaining)["metadata"].get("labels")
        deletable = {"metadata": {"annotations": {DELETION_POLICY_ANNOTATION: None}}}
        cluster.kube.merge_patch(DNS, "RecordSet", TEAM, "retaining", deletable)
        assert (cluster.records(zone), labels) == (before, {"app": "shop"})
        assert all("name: retaining" in (reader.folder / one).read_text() for one in ("kept.yaml", "deleted.yaml"))


def test_manifests_from_git_apply_after_an_undo_in_the_namespace_of_the_zone(cluster: Cluster, reader: Reader) -> None:
    with page_zone(cluster, manifests.zone_class(manifests.DELETE, "Delete")) as zone:
        www, other = (manifests.a_record(OWNER, name, ZONE, (FIRST,)) for name in ("www", "other"))
        for one in (www, other):
            one["spec"]["zoneRef"] = {"name": ZONE}
        from_git = [f"echo '{json.dumps(one)}' | kubectl apply --filename -" for one in (www, other)]
        reader.run(*from_git)
        try:
            cluster.programmed(www, other)
            cluster.delete(www)
            recorded(cluster, zone, "Deleted")

            reader.follow("Undo a change")

            cluster.programmed(www)
            reader.run(*from_git)
        finally:
            cluster.delete(www, other)


@dataclass(frozen=True)
class Provided:
    """The page's Zone at a provider. `fix` sets the address of www there, behind dnsapi's back."""

    zone: Document
    outside: ProviderZone
    fix: Callable[[str], None]


def at_route53(cluster: Cluster, _stack: Stack, started: ExitStack, _folder: Path) -> Provided:
    zone = started.enter_context(page_zone(cluster, manifests.zone_class(manifests.DELETE, "Delete")))
    outside = Route53Zone("example.com", cluster.emulator, cluster.hosted_zone_id(zone))
    return Provided(zone, outside, lambda address: outside.put({WWW: Record(address, 300)}))


def at_cloudflare(cluster: Cluster, stack: Stack, started: ExitStack, _folder: Path) -> Provided:
    emulator = started.enter_context(cloudflare_demo.running(stack, cluster.kube, [manifests.PLATFORM]))
    kinds = {"Secret", "CloudflareIdentity", "ZoneClass"}
    secret, identity, zone_class = (one for one in demo.documents(cloudflare_demo.EXAMPLE) if one["kind"] in kinds)
    secret["stringData"] = {"token": cloudflare_demo.TOKEN}
    platform = [secret, identity, demo.open_to_all(zone_class)]
    for one in platform:
        one["metadata"]["namespace"] = manifests.PLATFORM
    zone = _with_platform(cluster, started, platform)
    outside = CloudflareZone("example.com", emulator, emulator.zones()[0]["id"])

    def fix(address: str) -> None:
        (old,) = emulator.zones()[0]["records"]
        emulator.delete(outside.id, old["id"])
        outside.put({WWW: Record(address, 300)})

    return Provided(zone, outside, fix)


def on_bind(cluster: Cluster, stack: Stack, started: ExitStack, folder: Path) -> Provided:
    server = started.enter_context(running(Bind(folder / "bind", zones=["example.com"])))
    started.enter_context(dns_servers.controller(stack))
    zone, outside = _with_platform(cluster, started, dns_servers.platform(server)), BindZone("example.com", server)

    def fix(address: str) -> None:
        outside.delete(WWW)
        outside.put({WWW: Record(address, 300)})

    return Provided(zone, outside, fix)


def _with_platform(cluster: Cluster, started: ExitStack, platform: list[Document]) -> Document:
    cluster.apply(*platform)
    started.callback(cluster.delete, *reversed(platform))
    return started.enter_context(page_zone(cluster, platform[-1]))


@pytest.mark.parametrize("provide", repeated([at_route53, at_cloudflare, on_bind]))
def test_an_edit_is_undone_and_an_overwritten_fix_comes_back(
    cluster: Cluster, stack: Stack, reader: Reader, provide: Callable[[Cluster, Stack, ExitStack, Path], Provided]
) -> None:
    with ExitStack() as started:
        provided = provide(cluster, stack, started, reader.folder.parent)
        www = record(provided.zone, "www", FIRST)
        reader.run(f"echo '{json.dumps(www)}' | kubectl apply --filename -")
        cluster.programmed(www)
        change: Document = {"ttl": 60, "a": {"addresses": [EDITED]}}
        if provide is at_cloudflare:
            change |= {"ttl": None, "options": {"ttl": "Auto", "proxied": True}}
        cluster.kube.merge_patch(DNS, "RecordSet", TEAM, "www", {"spec": change})
        recorded(cluster, provided.zone, "Edited")

        reader.follow("Undo a change")

        assert cluster.programmed(www)[0]["spec"] == www["spec"]
        assert provided.outside.records() == {WWW: Record(FIRST, 300)}

        provided.fix(FIX)
        again = {"metadata": {"annotations": {RECONCILE_REQUEST_ANNOTATION: "now"}}}
        cluster.kube.merge_patch(DNS, "Zone", OWNER, ZONE, again)
        recorded(cluster, provided.zone, "Restored")
        assert provided.outside.records() == {WWW: Record(FIRST, 300)}

        reader.follow("Undo a change")

        cluster.programmed(www)
        assert provided.outside.records() == {WWW: Record(FIX, 300)}
        if provide is at_route53:
            _the_page_tells_what_changed_and_who_did_it(reader, cluster.get(www), stack)


def _the_page_tells_what_changed_and_who_did_it(reader: Reader, www: Document, stack: Stack) -> None:
    assert f"{FIRST} (ttl 300)   {EDITED} (ttl 60)" in reader.follow("See what changed")
    reader.run(f"kubectl create rolebinding tenant --clusterrole=view --user=tenant --namespace={TEAM}")
    told = reader.run(f"{reader.commands('See what changed')[0]} --as=tenant --namespace={TEAM}")
    assert "You may not read the history" in told
    assert EDITED in told

    # The local stack has no pods.
    of_a_team, command = reader.commands("Find out who did it")
    assert "manager: kubectl" in reader.run(f"{of_a_team} --as=tenant")
    shown = reader.run(f"cat {stack.layout.log('webhook')} | {command.partition('|')[2]} --compact-output")
    lines = [line for line in map(json.loads, shown.splitlines()) if line["uid"] == www["metadata"]["uid"]]
    assert [line["generation"] for line in lines if line["user"]] == [1, 2, 3, 4]
