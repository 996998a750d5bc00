"""A question about one name or Zone reads no more in a larger cluster, and gets the same answer."""

from pathlib import Path
from unittest import mock

import pytest

from kubectl_dns.client.cluster import Document, list_path
from kubectl_dns.objects import inventory
from kubectl_dns.objects.record_set_reader import FIRST_PAGE, MOST_SELECTIONS, RecordSetReader
from tests.apiserver.manifests import changed
from tests.kubectl_dns.connection.stores import read_key
from tests.kubectl_dns.recorded.server import HOMES, OWNER, Recording, Server
from tests.kubectl_dns.recorded.transcribing import transcribe_commands

QUESTIONS = (
    "explain --no-dns www.example.com",
    "explain --no-dns rset/www",
    "explain --no-dns ingress/shop",
    "explain --no-dns shop.apps.example.com",
    "explain --no-dns blog.apps.example.com",
    "explain --no-dns gone.apps.example.com",
    "explain --no-dns kept.apps.example.com",
    "explain --no-dns www.child.example.com",
    "explain --no-dns free.example.org",
    "wait www",
    "wait www.example.com",
    "wait shop.apps.example.com",
    "wait ingress/shop",
    "wait absent.example.com --timeout 3s",
)
ITEMS_IN_SLICE = 25


def find(recording: Recording, kind: str, namespace: str, name: str = "") -> Document:
    of_kind = [stored for stored in recording.objects if stored["kind"] == kind]
    in_namespace = [stored for stored in of_kind if stored["metadata"]["namespace"] == namespace]
    return next(stored for stored in in_namespace if name in ("", stored["metadata"]["name"]))


def make_slice(recording: Recording, name: str, items: list[Document]) -> Document:
    changes = {"metadata__name": name, "spec__zoneUnitRef": {"name": "example.com"}, "spec__recordSets": items}
    return changed(find(recording, "ZoneUnitSlice", "dns"), **changes, status={})


def make_item(name: str) -> Document:
    item = {"recordSetNamespace": "team-a", "recordSetName": name, "name": name, "type": "A", "ttl": 60}
    return item | {"a": {"addresses": ["192.0.2.1"]}}


def grow(recording: Recording, count: int) -> Recording:
    """Add live RecordSets to the team's namespace, and their ledger slices. A list has them before the others."""
    live = find(recording, "RecordSet", "team-a", "www")
    names = [f"a-{number}" for number in range(count)]
    added = [changed(live, metadata__name=name, spec__name=name, status__fqdn=f"{name}.example.com") for name in names]
    for start in range(0, count, ITEMS_IN_SLICE):
        items = [make_item(name) for name in names[start : start + ITEMS_IN_SLICE]]
        added.append(make_slice(recording, f"more-{start}", items))
    return Recording(recording.now, [*recording.objects, *added])


@pytest.fixture(scope="module")
def large(recording: Recording) -> Recording:
    return grow(recording, 2 * FIRST_PAGE)


@pytest.fixture(scope="module")
def larger(recording: Recording) -> Recording:
    return grow(recording, 10 * FIRST_PAGE)


@pytest.mark.parametrize("user", HOMES)
@pytest.mark.parametrize("question", QUESTIONS)
def test_the_answer_and_its_cost_do_not_depend_on_the_other_records(
    *, question: str, user: str, recording: Recording, large: Recording, larger: Recording, tmp_path: Path
) -> None:
    servers = [Server(objects, user, "team-a") for objects in (recording, large, larger)]
    answers = {transcribe_commands(server, question, tmp_path) for server in servers}

    assert len(answers) == 1
    assert servers[1].objects_read == servers[2].objects_read
    assert servers[1].paths == servers[2].paths


@pytest.mark.parametrize(
    "command",
    [
        "resume dns/paused.example --yes",
        "keep dns/held.example --dry-run",
        "confirm dns/held.example --dry-run",
        "reconcile dns/held.example",
        "export dns/held.example -o bind",
    ],
)
def test_a_command_for_one_zone_reads_no_record_set_of_another(
    command: str, recording: Recording, large: Recording, tmp_path: Path
) -> None:
    servers = [Server(objects, OWNER, "dns") for objects in (recording, large)]
    small_answer, large_answer = (transcribe_commands(server, command, tmp_path) for server in servers)

    assert small_answer.endswith("exit 0\n")
    assert large_answer == small_answer
    assert servers[1].objects_read == servers[0].objects_read


@pytest.mark.parametrize("user", HOMES)
@pytest.mark.parametrize("command", ["explain --no-dns", "wait --timeout 1s"])
def test_a_record_set_without_a_status_is_found(command: str, user: str, large: Recording, tmp_path: Path) -> None:
    new = changed(find(large, "RecordSet", "team-a", "www"), metadata__name="zebra", spec__name="new", status={})
    server = Server(Recording(large.now, [*large.objects, new]), user, "team-a")

    assert "team-a/zebra" in transcribe_commands(server, f"{command} new.example.com", tmp_path)


@pytest.mark.parametrize("has_old_crds", [False, True])
def test_a_kept_record_is_found_in_its_slice(large: Recording, tmp_path: Path, *, has_old_crds: bool) -> None:
    piece = make_slice(large, "with-kept", [make_item("live"), make_item("old") | {"kept": True}])
    server = Server(Recording(large.now, [*large.objects, piece]), OWNER, "team-a")
    server.has_old_crds = has_old_crds

    assert "1 has no RecordSet" in transcribe_commands(server, "records old.example.com", tmp_path)
    assert any("with-kept" in path for path in server.paths) != has_old_crds


def test_after_many_selections_all_record_sets_are_listed_once(large: Recording) -> None:
    server = Server(large, OWNER, "team-a")
    reader = RecordSetReader(server, "")
    for number in range(2 * MOST_SELECTIONS):
        reader.fetch_at([f"a-{number}.example.com"])

    assert len(server.paths) == MOST_SELECTIONS + 1
    assert reader.documents == server.list("recordsets")


def test_a_name_is_selected_only_after_the_record_sets_without_a_status(large: Recording) -> None:
    server = Server(large, OWNER, "team-a")
    RecordSetReader(server, "team-a").fetch_at(["a-1.example.com"])

    assert [path.rpartition("status.fqdn%3D")[2] for path in server.paths] == ["", "a-1.example.com"]
    assert server.rounds == 2


def test_a_record_set_keeps_the_version_that_was_read_first(large: Recording) -> None:
    server = Server(large, OWNER, "team-a")
    reader = RecordSetReader(server, "team-a")
    reader.fetch_at(["a-1.example.com"])
    key = ("recordsets", "team-a", "a-1")
    first = server.objects[key]
    server.objects[key] = changed(first, spec__ttl=1)
    reader.fetch_all()

    assert first in reader.documents
    assert server.objects[key] not in reader.documents


def test_only_the_unmanaged_records_that_matter_to_a_name_are_described(large: Recording, tmp_path: Path) -> None:
    page = find(large, "ZoneInventory", "dns")
    more = [{"name": f"u-{number}.example.com", "type": "TXT", "content": {"text": "x"}} for number in range(100)]
    server = Server(large, OWNER, "team-a")
    server.objects[read_key(page)] = changed(page, spec__recordSets=[*page["spec"]["recordSets"], *more])

    with mock.patch.object(inventory, "Unmanaged", wraps=inventory.Unmanaged) as described:
        answer = transcribe_commands(server, "explain --no-dns u-7.example.com", tmp_path)

    assert "u-7.example.com TXT is unmanaged" in answer
    assert {call.args[0].name for call in described.call_args_list} == {"u-7.example.com"}
    assert list_path("recordsets") not in server.paths
