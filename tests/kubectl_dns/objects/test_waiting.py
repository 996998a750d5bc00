"""The commands show records that wait for their deletion, and end or undo the wait."""

import json

import pytest
import yaml

from kubectl_dns.commands.check import findings
from kubectl_dns.commands.undo.notes import Remark, Step
from libdnsapi.api.names import CONFIRM_DELETIONS_ANNOTATION, END_DELAY_ANNOTATION, RESTORE_ANNOTATION
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.restore.ledgers import OLD
from tests.kubectl_dns.connection.rights import forbid
from tests.kubectl_dns.follower_zones import FOLLOWER
from tests.kubectl_dns.histories import RecordedCluster, a, at, live, page, ref, write
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster, claim
from tests.kubectl_dns.protected import DELAYING, DUE, HOLD, HOLDING, MOVED, PROTECTED, SINCE, ledger
from tests.kubectl_dns.teams import WithoutLedgers

ZONE, UNIT = ("zones", "dns", "public"), ("zoneunits", "dns", "public")
LATER = {"name": "@", "recordSetName": "apex", "waitingSince": at(12)}
OUTAGE = {"reason": "WebhookUnreachable", "message": "Why."}
EXPLAIN = "explain www.example.com -n=a --no-dns"
WINDOW = f"--zone dns/public --since {at(10)}"


@pytest.mark.parametrize("command", ["records -A", "records -A -o=json", EXPLAIN, "confirm dns/public --dry-run"])
def test_a_waiting_record_is_shown_with_its_time_and_without_its_key(
    command: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    MemoryCluster(monkeypatch, DELAYING, ledger(MOVED))
    ended = called(*command.split())
    assert (DUE in ended.out + ended.err, "~" in ended.out + ended.err) == (True, False)


@pytest.mark.parametrize(
    ("objects", "state", "advice"),
    [
        ([DELAYING, ledger({}, MOVED)], "Leaving", "kubectl dns confirm dns/public www.example.com"),
        ([HOLDING, ledger(held=True)], "Held", "`kubectl dns confirm dns/public`"),
        ([changed(DELAYING, status__paused={"since": DUE}), ledger()], "Held", "kubectl dns resume"),
        ([DELAYING, ledger({"replacedBy": "next"})], "Held", "until RecordSet next can replace it"),
        ([changed(DELAYING, status__warnings=[OUTAGE]), ledger()], "Leaving", "cannot call the webhook"),
        ([DELAYING, ledger(OLD)], "Held", "kubectl dns restore"),
        ([DELAYING, ledger(MOVED | {"deletionRequested": True})], "Leaving", "kubectl dns undo www.example.com"),
    ],
)
def test_only_a_wait_for_a_person_is_a_problem(
    objects: list, state: str, advice: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = MemoryCluster(monkeypatch, *objects)
    (row,) = json.loads(called("records", "-A", "-o=json").out)["items"]

    assert (row["unclaimed"], row["state"], bool(row["problem"])) == ("waiting", state, state == "Held")
    assert (next(findings.records(cluster, "a")).result == "ok") == (state == "Leaving")
    explained = called(*EXPLAIN.split())
    assert advice in explained.out + explained.err


@pytest.mark.parametrize("others", [[], [claim("other")]])
def test_a_tenant_hears_that_waiting_records_can_be_missing(others: list, monkeypatch: pytest.MonkeyPatch) -> None:
    WithoutLedgers(monkeypatch, DELAYING, ledger(), *others)
    assert "may not read all ledgers" in called("records", "-n=team-a").err


@pytest.mark.parametrize(
    ("kind", "zone", "name", "listed", "ended"),
    [
        (MemoryCluster, DELAYING, [], 2, at(12)),
        (MemoryCluster, HOLDING, [], 2, at(12)),
        (MemoryCluster, PROTECTED, ["WWW.example.com."], 1, f"www={SINCE}"),
        (MemoryCluster, DELAYING, ["example.com"], 1, f"@={at(12)}"),
        (WithoutLedgers, HOLDING, [], 0, SINCE),
        (WithoutLedgers, DELAYING, ["www.example.com"], 0, f"old={at(1)},www={SINCE}"),
    ],
)
def test_confirm_ends_the_waits_that_it_has_shown(
    kind: type[MemoryCluster], zone: dict, name: list[str], listed: int, ended: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    earlier = {END_DELAY_ANNOTATION: f"old={at(1)}"}
    cluster = kind(monkeypatch, changed(zone, metadata__annotations=earlier), ledger({}, LATER))
    shown = json.loads(called("confirm", "dns/public", *name, "--dry-run", "-o=json").out)
    assert (len(shown["recordSets"]), cluster.writes) == (listed, [])

    assert called("confirm", "dns/public", "--yes", *(name or ["--held", shown["token"]])).status == 0
    hold = {CONFIRM_DELETIONS_ANNOTATION: "held"} if zone is HOLDING else {}
    assert cluster.objects[ZONE]["metadata"]["annotations"] == {END_DELAY_ANNOTATION: ended, **hold}


def test_a_token_does_not_confirm_a_later_deletion(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = MemoryCluster(monkeypatch, DELAYING, ledger())
    token = json.loads(called("confirm", "dns/public", "--dry-run", "-o=json").out)["token"]
    cluster.objects[UNIT] = ledger({}, LATER)
    assert (called("confirm", "dns/public", "--yes", "--held", token).status, cluster.writes) == (2, [])


@pytest.mark.parametrize(
    ("zone", "name", "status"),
    [
        (HOLDING, ["www.example.com"], 1),
        (DELAYING, ["other.example.com"], 0),
        (DELAYING, ["www"], 2),
        (DELAYING, [".example.com"], 2),
        (DELAYING, [""], 2),
        (DELAYING, [], 2),
    ],
)
def test_confirm_ends_no_wait_that_was_not_named(
    zone: dict, name: list[str], status: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = MemoryCluster(monkeypatch, zone, ledger())
    assert (called("confirm", "dns/public", *name, "--yes").status, cluster.writes) == (status, [])


def test_export_names_a_waiting_record(monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, DELAYING, ledger(MOVED))
    assert "(team-a/www)  only the ledger has it (waiting" in called("export", "dns/public").err


def test_a_waiting_record_needs_no_restore(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = MemoryCluster(monkeypatch, DELAYING, ledger())
    ended = called("restore", "--yes", "--timeout=0")
    assert (ended.status, "no restore is unfinished" in ended.err, cluster.writes) == (2, True, [])


@pytest.mark.parametrize(("fields", "action", "left"), [({}, "delete", 1), (OLD, "release", 0)])
def test_a_restore_drops_only_the_deletions_of_the_backup(
    fields: dict, action: str, left: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    reviewed = changed(ledger(MOVED | fields), metadata__annotations={RESTORE_ANNOTATION: "review"})
    cluster = MemoryCluster(monkeypatch, DELAYING, reviewed)
    row = called("restore", "--yes", "--timeout=0").out.splitlines()[1].split()
    assert (row[0], row[-1], len(cluster.objects[UNIT]["spec"]["recordSets"])) == (action, "team-a/www", left)


@pytest.mark.parametrize("typed", ["www.example.com", WINDOW, f"{WINDOW} --deleted-from team-a"])
@pytest.mark.parametrize("writes", [[], [write(1, None, a(1))]])
def test_undo_brings_back_a_record_that_the_history_has_not_seen_go(
    typed: str, writes: list, monkeypatch: pytest.MonkeyPatch
) -> None:
    held = changed(ledger(MOVED | a(1), held=True), spec__provider=PROTECTED["spec"]["provider"])
    RecordedCluster(monkeypatch, HOLDING, held, page(*writes))
    ended = called("undo", *typed.split(), "-n=a")
    (made,) = yaml.safe_load_all(ended.out)

    assert (made["metadata"], made["spec"]) == ({"namespace": "team-a", "name": "www"}, live(a(1))["spec"])
    assert (ended.status, Remark.DUE.value in ended.err, Remark.RESTORED.value in ended.err) == (0, True, False)


@pytest.mark.parametrize(
    ("objects", "forbidden", "said"),
    [
        ([ledger(), page(write(1, None, a(1), recordSet=ref(source="Ingress/team-a/web")))], (), Step.SOURCE.value),
        ([ledger({"recordSetNamespace": "gone"}), page()], (), Step.NO_NAMESPACE.value),
        ([ledger(), page()], ("/zoneunit",), Step.NO_LEDGER.value),
        ([live(a(1)), page(write(11, None, a(1)))], (), "kubectl dns confirm dns/public www.example.com"),
    ],
)
def test_undo_says_what_its_manifests_cannot_do(
    objects: list, forbidden: tuple, said: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    RecordedCluster(monkeypatch, DELAYING, *objects).faults = forbid(*forbidden)
    ended = called("undo", *WINDOW.split(), "-n=a")
    assert (ended.status, said in ended.err) == (1, True)


@pytest.mark.parametrize(("writer", "names"), [(ref(), ["www"]), (ref(source="Ingress/team-a/web"), [])])
def test_a_delayed_deletion_has_the_name_and_source_of_its_record_set(
    writer: dict, names: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    deletion = write(16, a(1), None, recordSet=ref(MOVED["recordSetName"]))
    RecordedCluster(monkeypatch, PROTECTED, page(write(1, None, a(1), recordSet=writer), deletion))

    made = yaml.safe_load_all(called("undo", "www.example.com", "-n=a").out)
    assert [one["metadata"]["name"] for one in made] == names
    assert "~" not in called("history", "www.example.com", "-n=a", "-o=json").expect(0).out


def test_confirm_says_that_it_cannot_list_the_deletions_of_a_backup(monkeypatch: pytest.MonkeyPatch) -> None:
    warnings = [{"reason": "RestoreUnfinished", "message": "Finish it."}]
    WithoutLedgers(monkeypatch, changed(PUBLIC, status__heldDeletions=HOLD, status__warnings=warnings))
    assert "cannot be listed" in called("confirm", "dns/public", "--dry-run").err


def test_a_blocked_replacement_is_not_told_to_remove_the_record_that_waits(monkeypatch: pytest.MonkeyPatch) -> None:
    said = {
        "type": "Accepted",
        "status": "False",
        "reason": "RecordSetConflict",
        "message": "",
        "observedGeneration": 1,
    }
    new = changed(claim("www"), metadata__name="next", spec__type="CNAME", status__conditions=[said])
    MemoryCluster(monkeypatch, DELAYING, ledger({"replacedBy": "next"}), new)
    assert "first apply RecordSet team-a/www again" in " ".join(called(*EXPLAIN.split()).out.split())


@pytest.mark.parametrize("leader", ["public", "other"])
def test_confirm_names_the_next_step_for_each_follower(leader: str, monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, HOLDING, ledger(held=True), changed(FOLLOWER, spec__follows={"name": leader}))
    printed = called("confirm", "dns/public", "--dry-run").expect(0).err
    assert ("kubectl dns confirm dns/second" in printed) is (leader == "public")


@pytest.mark.parametrize("fields", [{}, {"replacedBy": "next"}])
@pytest.mark.parametrize(
    ("command", "said"),
    [
        ("confirm", "no longer stays for a blocked RecordSet"),
        ("keep", "apply its RecordSet again and delete the successor"),
    ],
)
def test_confirm_and_keep_say_what_becomes_of_a_record_with_a_successor(
    command: str, said: str, fields: dict, monkeypatch: pytest.MonkeyPatch
) -> None:
    MemoryCluster(monkeypatch, DELAYING, ledger(fields))
    printed = called(command, "dns/public", "--dry-run").expect(0).err
    assert (said in printed) is bool(fields)
