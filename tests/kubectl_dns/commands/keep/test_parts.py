"""`confirm` names every namespace, and refuses a choice that it cannot honour."""

import json
from datetime import datetime

import pytest

from kubectl_dns.shared.deletions import kept_delays, parts, release
from libdnsapi.api.deletions.chosen import identify_deletion, read_choices
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import CHOSEN_DELETIONS_ANNOTATION, KEEP_RECORDS_ANNOTATION
from libdnsapi.ledger.zone_size import short_hash
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.memory_cluster import MemoryCluster
from tests.kubectl_dns.protected import HOLD, HOLDING, MOVED, PROTECTED, RESERVED, SINCE, ledger
from tests.kubectl_dns.teams import WithoutLedgers

CONFIRM = ("confirm", "dns/public")


def make_items(namespace: str, count: int) -> list[dict]:
    return [
        {"recordSetNamespace": namespace, "recordSetName": f"r{n}", "name": f"r{n}.{namespace}"} for n in range(count)
    ]


def test_a_namespace_behind_the_end_of_the_list_is_named(monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, HOLDING, ledger(*make_items("ci", 30), *make_items("shop", 1), held=True))
    said = called(*CONFIRM, "--dry-run").err
    assert "Confirming ends the deletion delay of: ci (30), shop (1)." in said
    assert "kubectl dns confirm dns/public --only NAMESPACE" in said


def test_without_the_ledger_the_status_names_the_namespaces(monkeypatch: pytest.MonkeyPatch) -> None:
    hold = HOLD | {"namespaces": [{"name": "ci", "count": 30}], "namespaceCount": 3}
    WithoutLedgers(monkeypatch, changed(HOLDING, status__heldDeletions=hold))
    assert "ci (30) and 2 more" in called(*CONFIRM, "--dry-run").err
    assert called(*CONFIRM, "--only=ci", "--dry-run").status == 2


@pytest.mark.parametrize(
    ("zone", "arguments", "status"),
    [
        (HOLDING, "--only=team-a --yes", 2),
        (HOLDING, "--only=team-a --yes --held=held", 2),
        (HOLDING, "--only= --dry-run", 2),
        (HOLDING, "--only=www.example.org --dry-run", 2),
        (HOLDING, "www.example.com --release-rest --yes", 2),
        (HOLDING, "--only=taem-a --release-rest --dry-run", 1),
        (HOLDING, "--only=*.example.com --dry-run", 1),
        (changed(HOLDING, metadata__deletionTimestamp=SINCE), "--release-rest --dry-run", 1),
    ],
)
def test_a_wrong_choice_changes_nothing(
    zone: dict, arguments: str, status: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = MemoryCluster(monkeypatch, zone, ledger(held=True))
    assert (called(*CONFIRM, *arguments.split()).status, cluster.writes) == (status, [])


@pytest.mark.parametrize("fields", [{}, {"restored": {"confirmed": False}}, {"skipsDelay": "Withdrawal"}])
def test_only_an_ordinary_deletion_is_released(fields: dict, monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, HOLDING, ledger(fields, held=True))
    assert bool(json.loads(called(*CONFIRM, "--release-rest", "--dry-run", "-o=json").out)["released"]) != bool(fields)


@pytest.mark.parametrize("value", ["x", "2027-13-01T00:00:00Z=a/b", "2027-01-01T00:00:00=a/b", "2027-01-01Z=a/b", "=/"])
def test_an_invalid_entry_chooses_nothing(value: str) -> None:
    assert read_choices({CHOSEN_DELETIONS_ANNOTATION: value}) == {}


@pytest.mark.slow
def test_the_request_for_a_thousand_namespaces_fits_and_an_old_core_is_reported(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    items = [one for n in range(1000) for one in (make_items(f"pr-{n}", 40) if n < 50 else make_items(f"t{n}", 1))]
    cluster = MemoryCluster(monkeypatch, HOLDING, ledger(*items, held=True))
    monkeypatch.setattr(parts, "PATIENCE_SECONDS", 0)
    choice = (*CONFIRM, "--only=pr-*", "--release-rest")
    token = called(*choice, "--dry-run").out.splitlines()[0].split()[-1]
    assert called(*choice, "--yes", "--held", token).status == 4
    annotations = cluster.objects["zones", "dns", "public"]["metadata"]["annotations"]
    assert list(annotations) == [CHOSEN_DELETIONS_ANNOTATION]  # older releases act on the other ones
    assert [tuple(map(len, one)) for one in read_choices(annotations).values()] == [(2000, 950)]
    assert len(annotations[CHOSEN_DELETIONS_ANNOTATION]) / len(items) * 2 * parts.AT_ONCE < 128 * 1024


def test_many_records_are_kept_in_bounded_requests(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster, sizes = MemoryCluster(monkeypatch, HOLDING, ledger(*make_items("ci", 5), held=True)), []
    monkeypatch.setattr(release, "AT_ONCE", 2)
    monkeypatch.setattr(kept_delays, "PAUSE_SECONDS", 0)

    def keep_listed() -> None:
        asked = cluster.objects["zones", "dns", "public"]["metadata"]["annotations"].get(KEEP_RECORDS_ANNOTATION, "")
        sizes.append(len(asked.replace(",", " ").split()))
        for item in cluster.objects["zoneunits", "dns", "public"]["spec"]["recordSets"]:
            if identify_deletion(("ci", item["recordSetName"]), datetime.fromisoformat(SINCE)) in asked:
                del item["waitingSince"], item["deletionDueAt"]
                item.update(kept=True, reserved=True)

    cluster.settle = keep_listed
    assert (called("keep", "dns/public", "--only=ci", "--yes").status, sizes) == (0, [2, 2, 1, 0])


@pytest.mark.parametrize("is_deleted", [False, True])
def test_explain_advises_a_part_unless_the_zone_is_deleted(is_deleted: bool, monkeypatch: pytest.MonkeyPatch) -> None:
    zone = changed(HOLDING, metadata__deletionTimestamp=SINCE) if is_deleted else HOLDING
    MemoryCluster(monkeypatch, zone, ledger(held=True))
    said = called("explain", "www.example.com", "-n=team-a", "--no-dns", "-o=json").out
    assert ("kubectl dns confirm dns/public --only team-a" in said) is not is_deleted


@pytest.mark.parametrize(("only", "still_held"), [("*", None), ("shop", "1 deletion")])
def test_a_deletion_whose_name_was_used_again_is_counted_once(
    only: str, still_held: str | None, monkeypatch: pytest.MonkeyPatch
) -> None:
    held = ledger(MOVED, *make_items("shop", 2), held=True)
    keys = (ObjectKey(item["recordSetNamespace"], item["recordSetName"]) for item in held["spec"]["recordSets"])
    held["status"]["provider"] = {"state": {"deletionGuard": {"held": [*map(short_hash, keys)]}}}
    MemoryCluster(monkeypatch, HOLDING, held)

    said = called(*CONFIRM, f"--only={only}", "--dry-run").err

    assert said.partition("Still held afterwards: ")[2].partition(".")[0] == (still_held or "")


def test_a_record_that_the_owner_has_reserved_cannot_be_chosen(monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, PROTECTED, RESERVED)

    assert called(*CONFIRM, "--only=*", "--dry-run").status == 1
