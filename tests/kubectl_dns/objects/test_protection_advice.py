"""What the commands say about takeovers, deleted Zones and kept records."""

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.undo.notes import Remark
from tests.apiserver.manifests import changed
from tests.apiserver.program import condition
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.connection.rights import forbid
from tests.kubectl_dns.histories import RecordedCluster, a, live, page, ref, write
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster, claim
from tests.kubectl_dns.objects.claims import EXPLAIN, deleted
from tests.kubectl_dns.protected import DELAYING, HOLDING, PROTECTED, ledger
from tests.kubectl_dns.teams import WithoutLedgers

LOSER = claim("www", status__conditions=[condition("Accepted", "False", "RecordSetConflict")])
NEXT = changed(LOSER, status__warnings=[{"reason": "TakeoverPending", "message": "It waits."}])


@pytest.mark.parametrize(
    ("one", "status", "advice"), [(LOSER, 1, "choose another name"), (NEXT, 4, "To end the delay now")]
)
def test_waiting_helps_if_only_a_deleted_record_is_in_the_way(
    one: Document, status: int, advice: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    MemoryCluster(monkeypatch, one)
    assert called("wait", "www", "-n=team-a", "--timeout=0s").status == status
    assert advice in called(*EXPLAIN).out


@pytest.mark.parametrize(
    ("objects", "status", "said"),
    [
        ([deleted(PUBLIC), claim("www")], 0, "For the way back"),
        ([deleted(PUBLIC, "ExternalResourceNotFound"), claim("www")], 1, "is not live"),
        ([deleted(HOLDING), ledger(held=True)], 1, "`kubectl dns keep dns/public`"),
    ],
)
def test_a_deleted_zone_still_serves_its_records(
    objects: list, status: int, said: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    MemoryCluster(monkeypatch, *objects)
    ended = called(*EXPLAIN)
    assert (ended.status, said in ended.out, "nobody" in ended.out) == (status, True, False)


@pytest.mark.parametrize(
    ("zone", "cell"),
    [
        (PROTECTED, "5m"),
        (changed(PUBLIC, spec__protection={"deletionDelay": "0s"}), "0s"),
        (deleted(PUBLIC, "ProviderConflict"), "ProviderConflict"),
    ],
)
def test_zones_shows_the_delay_and_what_blocks_a_deletion(
    zone: Document, cell: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    MemoryCluster(monkeypatch, zone)
    assert cell in called("zones", "-A").out.split()


@pytest.mark.parametrize(
    ("zone", "item", "said"),
    [
        (DELAYING, {}, "delays 1 deletion:"),
        (HOLDING, {}, "holds 1 deletion:"),
        (HOLDING, {"skipsDelay": "Immediate"}, "team-a/www was deleted with Immediate"),
        (changed(HOLDING, metadata__deletionTimestamp="2026-01-01T00:00:00Z"), {}, "become unmanaged"),
    ],
)
def test_keep_says_beforehand_what_it_does(
    zone: Document, item: Document, said: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    MemoryCluster(monkeypatch, zone, changed(ledger(item), spec__zone__ref={"namespace": "dns", "name": "public"}))
    assert said in called("keep", "dns/public", "--dry-run").err


@pytest.mark.parametrize("earlier", ["team-a", "team-b"])
def test_undo_says_that_it_moves_no_name_back(earlier: str, monkeypatch: pytest.MonkeyPatch) -> None:
    RecordedCluster(monkeypatch, PROTECTED, live(a(2)), page(write(11, a(1), a(2), replaced=ref(namespace=earlier))))
    printed = called("undo", "www.example.com", "-n=a").expect(0).err
    assert (Remark.MOVED.value in printed) is (earlier != "team-a")


def test_zones_has_no_further_column_without_a_protected_zone(monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, PUBLIC)
    assert called("zones", "-A").out.splitlines()[0].split()[-2:] == ["OTHER", "NOTICE"]


@pytest.mark.parametrize(
    ("path", "said"), [("/recordsets", "You may not list RecordSets"), ("v1alpha1/recordsets", "No RecordSet asks")]
)
def test_explain_tells_a_forbidden_list_from_an_empty_one(
    path: str, said: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    RecordedCluster(monkeypatch).faults = forbid(path)
    ended = called(*EXPLAIN)
    assert (ended.status, ended.err.startswith(said)) == (2, True)


@pytest.mark.parametrize("kind", [MemoryCluster, WithoutLedgers])
def test_explain_says_that_a_refused_record_set_saves_no_record(
    kind: type[MemoryCluster], monkeypatch: pytest.MonkeyPatch
) -> None:
    refused = claim("www", status__conditions=[condition("Accepted", "False", "NotAllowedByZone")])
    kind(monkeypatch, DELAYING, ledger(), refused)
    ended = called(*EXPLAIN)
    assert ("does not stop the" in ended.out + ended.err, "manifest again" in ended.out) == (True, False)


def test_explain_advises_no_restore_for_a_name_that_is_kept_for_others(monkeypatch: pytest.MonkeyPatch) -> None:
    kept = condition("Accepted", "Unknown", "OwnerStateNotResolved", "It is kept for team-b.")
    WithoutLedgers(monkeypatch, claim("www", status__conditions=[kept]))
    said = called(*EXPLAIN).out
    assert ("kept for team-b" in said, "take-over" in said) == (True, False)


def test_undo_prints_the_confirmation_after_the_deletion(monkeypatch: pytest.MonkeyPatch) -> None:
    RecordedCluster(monkeypatch, PROTECTED, live(a(1)), page(write(11, None, a(1))))
    said = called("undo", "www.example.com", "-n=a").err
    assert said.index("kubectl delete") < said.index("kubectl dns confirm")
