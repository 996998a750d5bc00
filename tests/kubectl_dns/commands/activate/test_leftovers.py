"""`kubectl dns activate` names what it leaves behind, and fails if names stay with the old cluster."""

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.activate import warnings
from kubectl_dns.objects import inventory
from kubectl_dns.shared.takeovers.folding import Note
from libdnsapi.api.meta import ObjectKey
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.activate.clusters import Served, activate, entry, group
from tests.kubectl_dns.commands.restore.ledgers import RIVAL, UNIT, ZONE
from tests.kubectl_dns.memory_cluster import PUBLIC, zone

BLUE, STRANGE = "192.0.2.7", "203.0.113.99"
MX = entry("mx", "PassiveEqual", wanted="")


def list_unowned(cluster: Served, addresses: dict[str, str]) -> None:
    listed = [
        {"name": f"{name}.example.com", "type": "A", "content": {"a": {"addresses": [address]}}}
        for name, address in addresses.items()
    ]
    cluster.objects[ZONE]["metadata"]["annotations"] = {inventory.LIST_UNMANAGED_ANNOTATION: "true"}
    cluster.objects[ZONE]["status"]["unmanagedRecordSets"] = len(listed)
    page = {"provider": {}, "pages": 1, "omitted": 0, "recordSets": listed}
    metadata = {"labels": {inventory.INVENTORY_LABEL: "public"}}
    cluster.objects["zoneinventories", "dns", "public"] = {"metadata": metadata, "spec": page}


SYNCS = {
    "only the Zone": ([], dict.fromkeys("abc", BLUE), 1),
    "what is equal, beside strangers": ([MX], dict.fromkeys("abc", STRANGE), 0),
    "one name of four": ([entry("www")], dict.fromkeys(["www", *"abc"], BLUE), 1),
    "all, beside strangers": ([entry("www")], {"www": BLUE} | dict.fromkeys("abc", STRANGE), 0),
}


@pytest.mark.parametrize(("entries", "addresses", "status"), SYNCS.values(), ids=SYNCS)
def test_a_half_synced_cluster_is_no_success(
    entries: list[Document], addresses: dict[str, str], status: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = Served(monkeypatch, *group(*entries))
    list_unowned(cluster, addresses)
    ended = activate()
    assert "3 records without a RecordSet here: a.example.com A, b.example.com A, ..." in ended.out
    assert (ended.status, "Then run: kubectl dns activate" in ended.err) == (status, bool(status))


@pytest.mark.parametrize(("number", "status"), [(4, 1), (0, 0)])
def test_the_count_is_enough_for_an_empty_cluster(number: int, status: int, monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = Served(monkeypatch, *group())
    cluster.objects[UNIT]["status"]["zone"]["unmanagedRecordSets"] = number
    assert activate().status == status


@pytest.mark.parametrize(("name", "status"), [("www", 1), ("other", 0)])
def test_a_refused_record_set_fails_if_its_name_has_a_record(
    name: str, status: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    list_unowned(Served(monkeypatch, *group(entry("api")), RIVAL), {name: STRANGE})
    assert activate().status == status


def test_an_object_without_an_address_fails_the_switch(monkeypatch: pytest.MonkeyPatch) -> None:
    note = Note("source", "shop.example.com", "  shop.example.com has no address")
    request = warnings.OpenRequest(ObjectKey("dns", "public"), note.name, "", "Ingress a/shop", waits=True, note=note)
    monkeypatch.setattr(warnings, "list_open_requests", lambda _: [request])
    cluster = Served(monkeypatch, *group(entry("www")))
    ended = activate()
    assert (ended.status, cluster.confirmed, note.text in ended.err) == (1, [{"turn-1", "www"}], True)


def test_zones_without_the_field_are_named(monkeypatch: pytest.MonkeyPatch) -> None:
    Served(monkeypatch, *group(entry("www")), zone("eu", "eu.example.com"), zone("org", "example.org"))
    for arguments, names_others in (([], True), (["dns/public"], False)):
        ended = called("activate", "--dry-run", *arguments)
        assert "child Zone dns/eu lacks spec.activePassive" in ended.out.splitlines()[-1]
        assert ("Skipped 1 Zone without spec.activePassive: dns/org" in ended.err) == names_others


def test_without_the_field_the_error_says_how_to_add_it(monkeypatch: pytest.MonkeyPatch) -> None:
    Served(monkeypatch, PUBLIC)
    ended = called("activate", "--dry-run")
    assert (ended.status, "Add `activePassive" in ended.err, "owner" in ended.err) == (2, True, False)
