"""`kubectl dns restore`: which files it reads, what it lists, and what it writes."""

import json
from pathlib import Path

import pytest

from kubectl_dns.client.cluster import Document
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.restore.ledgers import DELETED, IN_CONFLICT, NOW, OLD, WWW, unit
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster, claim

BACKUP = json.dumps({"items": [unit()]})


@pytest.mark.parametrize(
    ("objects", "actions"),
    [
        ([unit("Programmed", **OLD), WWW], []),
        ([unit(), WWW], ["write"]),
        ([unit(**OLD), WWW], ["write"]),
        ([unit(allowed=False), WWW], ["leave"]),
        ([unit("ProviderConflict", **OLD), WWW], ["leave"]),
        ([unit(orphaned=True)], ["release"]),
        ([unit(kept=True, **OLD)], []),
        ([unit(orphaned=True), claim("heir", status__observedGeneration=1)], ["write", "release"]),
        ([unit(deletionRequested=True), DELETED], ["delete"]),
        ([unit(deletionRequested=True, **OLD), DELETED], ["release"]),
        ([unit("Programmed", **OLD), DELETED], ["release"]),
    ],
)
def test_a_dry_run_lists_what_would_happen(objects: list, actions: list[str], monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = MemoryCluster(monkeypatch, PUBLIC, *objects)
    ended = called("restore", "--dry-run", "--timeout=0")
    assert [line.split()[0] for line in ended.out.splitlines() if "www.example.com" in line] == actions
    assert (ended.status, cluster.writes) == (0, [])


@pytest.mark.parametrize(
    ("objects", "status"),
    [
        ([unit(), WWW], 1),
        ([PUBLIC, unit("ProviderAccessDenied"), WWW], 4),
        ([PUBLIC, changed(unit(), metadata__generation=2), WWW], 4),
        ([PUBLIC, unit(), changed(WWW, metadata__generation=2)], 4),
    ],
)
def test_a_zone_that_is_missing_or_not_compared_is_not_finished(
    objects: list, status: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = MemoryCluster(monkeypatch, *objects)
    assert (called("restore", "--yes", "--timeout=0").status, cluster.writes) == (status, [])


@pytest.mark.parametrize(
    ("content", "status", "words"),
    [
        (BACKUP.encode(), 1, "has a ledger already"),
        (BACKUP.encode("utf-16"), 1, "has a ledger already"),
        (BACKUP[:-9].encode(), 2, "cut off"),
        (b'{"items": [7, {"kind": "Zone"}]}', 2, "no ZoneUnit"),
        (BACKUP.replace("domainName", "domain").encode(), 2, "items[0].spec.zone.domainName"),
    ],
    ids=["plain", "from PowerShell", "cut", "other kinds", "damaged"],
)
def test_a_file_replaces_no_ledger_and_a_bad_one_says_why(
    content: bytes, status: int, words: str, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    cluster = MemoryCluster(monkeypatch, unit())
    (tmp_path / "ledger.json").write_bytes(content)
    ended = called("restore", tmp_path / "ledger.json")
    assert (ended.status, words in ended.err, cluster.writes) == (status, True, [])


@pytest.mark.parametrize(("field", "word"), [("type", "ZONEMD"), ("skipsDelay", "Expiry")])
def test_a_backup_of_a_later_release_needs_the_plugin_of_that_release(
    field: str, word: str, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    cluster = MemoryCluster(monkeypatch)
    (tmp_path / "ledger.json").write_text(json.dumps({"items": [unit(**{field: word})]}))

    ended = called("restore", tmp_path / "ledger.json")

    assert f"items[0].spec.recordSets.0.{field}: this version of kubectl dns does not know '{word}'" in ended.err
    assert "Restore it with the kubectl dns of that release." in ended.err
    assert (ended.status, "missing or invalid" in ended.err, cluster.writes) == (2, False, [])


LATER = {"type": "ZONEMD", "rdata": {"values": ["1 1 1 00"]}, "newField": 7}


def test_an_item_of_a_later_release_is_listed_and_written_back_whole(monkeypatch: pytest.MonkeyPatch) -> None:
    ledger = unit(**OLD, **LATER)
    cluster = MemoryCluster(monkeypatch, PUBLIC, ledger, WWW)

    ended = called("restore", "--yes", "--timeout=0")

    (item,) = cluster.objects["zoneunits", "dns", "public"]["spec"]["recordSets"]
    assert "write    www.example.com  ZONEMD" in ended.out
    assert item == ledger["spec"]["recordSets"][0] | {"restored": OLD["restored"] | {"confirmed": True}}


def test_confirm_lists_a_deletion_of_a_later_release(monkeypatch: pytest.MonkeyPatch) -> None:
    held = {"count": 2, "since": NOW, "token": "abc"}
    zone = changed(PUBLIC, status__heldDeletions=held, spec__protection={})
    deleted = changed(DELETED, metadata__name="other", spec__type="HIP")
    MemoryCluster(monkeypatch, zone, deleted, unit(waitingSince=NOW, deletionDueAt=NOW, **LATER))

    lines = called("confirm", "dns/public", "--dry-run").out.splitlines()

    assert [line.split()[1:3] for line in lines[1:]] == [["HIP", "team-a/other"], ["ZONEMD", "team-a/www"]]


def test_of_two_entries_with_one_key_the_last_decides_about_the_hint(monkeypatch: pytest.MonkeyPatch) -> None:
    first = unit("ProviderConflict")
    spec = {"zoneUnitRef": {"name": "public"}, "recordSets": first["spec"]["recordSets"]}
    last = changed(unit("ProviderConflict"), kind="ZoneUnitSlice", metadata__name="public-1", spec=spec)
    first["status"]["recordSets"][0]["adoptable"] = {"token": "t", "found": "A (192.0.2.1)"}
    MemoryCluster(monkeypatch, PUBLIC, first, last, WWW)

    assert "finish with --adopt-matching" in called("restore", "--dry-run", "--timeout=0").err


def test_confirm_lists_a_restored_deletion_that_has_no_record_set(monkeypatch: pytest.MonkeyPatch) -> None:
    held = {"count": 1, "since": NOW, "token": "abc"}
    zone = changed(PUBLIC, status__heldDeletions=held, status__warnings=[{"reason": "RestoreUnfinished"}])
    MemoryCluster(monkeypatch, zone, unit(deletionRequested=True, **OLD))
    assert "www.example.com  A  192.0.2.1  team-a/www" in called("confirm", "dns/public", "--dry-run").out


@pytest.mark.parametrize(
    ("ledger", "argument", "step"),
    [
        (IN_CONFLICT, "ledger.json", "take-over"),
        (unit(), "ledger.json", "restore"),
        (IN_CONFLICT, "--in-cluster", "restore"),
    ],
)
def test_the_next_step_is_the_one_of_the_manual(
    ledger: dict, argument: str, step: str, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    MemoryCluster(monkeypatch, PUBLIC, ledger, WWW)
    (tmp_path / "ledger.json").write_text(BACKUP)
    monkeypatch.chdir(tmp_path)
    assert f"then run: kubectl dns {step}\n" in called("restore", argument).err


@pytest.mark.parametrize(
    ("fields", "flags", "action"),
    [({}, ["--adopt-matching"], "compare"), ({}, [], "leave"), ({"allowed": False}, ["--adopt-matching"], "leave")],
)
def test_a_record_that_may_be_adopted_is_not_listed_as_left(
    fields: dict, flags: list, action: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    ledger = unit("ProviderConflict", **fields)
    ledger["status"]["recordSets"][0]["conditions"][0]["message"] = "It has X."
    MemoryCluster(monkeypatch, PUBLIC, ledger, WWW)
    counts, row, note = called("restore", "--dry-run", "--timeout=0", *flags).out.splitlines()

    assert (f"1 to {action}" in counts, row.split()[0]) == (True, action)
    assert ("It has X." in note, "It adopts" in note) == (True, action == "compare")


@pytest.mark.parametrize(("fields", "warns"), [({}, False), (OLD, True)], ids=["newer", "in the backup"])
def test_adoption_is_offered_and_warns_of_a_record_set_that_did_not_own_its_record(
    fields: dict, monkeypatch: pytest.MonkeyPatch, *, warns: bool
) -> None:
    MemoryCluster(monkeypatch, PUBLIC, unit("ProviderConflict", **fields), WWW)
    assert "finish with --adopt-matching" in called("restore", "--dry-run").err
    ended = called("restore", "--dry-run", "--adopt-matching")
    assert ("did not own" in ended.out, "even if somebody else wrote it" in ended.err) == (warns, True)


def test_a_finished_restore_does_not_offer_the_flag(monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, PUBLIC, unit("ProviderConflict"), WWW)
    ended = called("restore", "--yes")
    assert (ended.status, "--adopt-matching" in ended.err) == (0, False)


EDITED = unit(a={"addresses": ["192.0.2.2"]})


@pytest.mark.parametrize(
    ("shown", "meanwhile", "status"),
    [
        (unit(), [PUBLIC, changed(unit(), metadata__resourceVersion="9"), WWW], 0),
        (unit("Programmed"), [PUBLIC, EDITED, WWW], 1),
        (unit(), [PUBLIC, EDITED, WWW], 1),
        (unit(), [PUBLIC, unit(), changed(WWW, metadata__generation=2)], 1),
        (unit(), [PUBLIC, unit(deletionRequested=True), DELETED], 1),
        (unit(), [unit(), WWW], 1),
    ],
    ids=["same list", "new edit", "other value", "edit that core has not seen", "deletion", "no Zone"],
)
def test_the_answer_counts_only_for_the_list_that_was_shown(
    shown: Document, meanwhile: list, status: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    later = MemoryCluster(monkeypatch, *meanwhile).objects
    cluster = MemoryCluster(monkeypatch, PUBLIC, shown, WWW)

    def agree(*_: object, **__: object) -> bool:
        cluster.objects = later
        return True

    monkeypatch.setattr("sys.stdin.isatty", lambda: True)
    monkeypatch.setattr("click.confirm", agree)
    assert (called("restore", "--timeout=0").status, cluster.writes) == (status, [] if status else ["PUT dns/public"])
