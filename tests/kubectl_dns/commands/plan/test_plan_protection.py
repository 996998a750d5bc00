"""A plan knows the delay, the guard and the rules between teams of a protected Zone."""

from pathlib import Path

import pytest
import yaml

from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION, DELETION_POLICY_ANNOTATION
from libdnsapi.testing.items import a
from tests.apiserver.manifests import ABSENT, Document, changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.plan.manifests import AS_CNAME, planned
from tests.kubectl_dns.commands.plan.protected_zones import IPV6, MANY, RENAMED, RULES, THEIRS, WWW, ZONE, online
from tests.kubectl_dns.connection.rights import forbid
from tests.kubectl_dns.memory_cluster import SHARED_CLASS, MemoryCluster, member
from tests.kubectl_dns.protected import DELAYING, DUE, MOVED, RESERVED, ledger
from tests.kubectl_dns.teams import WithoutLedgers


def with_policy(policy: str) -> Document:
    return changed(WWW, metadata__annotations={DELETION_POLICY_ANNOTATION: policy})


@pytest.mark.parametrize(
    ("new", "old", "status", "said", "unsaid"),
    [
        ([], [WWW], 0, "The record stays at least 5m", "hold"),
        ([], [with_policy("Immediate")], 0, "no delay", "stays"),
        ([], [with_policy("Retain")], 0, "is Retain", "5m"),
        ([RENAMED], [WWW], 0, "takes over the A record of team-a/www without a write", "5m"),
        ([changed(RENAMED, spec__ttl=60)], [WWW], 0, "It replaces the A record", "without a write"),
        ([changed(RENAMED, **AS_CNAME)], [WWW], 0, "It replaces the A record", "5m"),
        ([THEIRS], [WWW], 0, "It waits for the A record of team-a/www. The record stays at least 5m", "no answer"),
        ([IPV6], [WWW], 0, "It waits for the A record", "!"),
        ([WWW, IPV6], [WWW], 1, "belong to one namespace", "waits"),
        ([RENAMED, IPV6], [WWW, IPV6], 0, "without a write", "!"),
        ([changed(WWW, spec__adoption={"enabled": True})], [], 0, "kubectl dns take-over", "!"),
        ([THEIRS, RENAMED], [WWW], 1, "belongs to RecordSet team-a/next", "waits"),
        ([member("spare", weight=0)], [WWW], 0, "It waits for the A record", "takes its place"),
        ([member("spare", weight=0), member("main", weight=1)], [WWW], 0, "takes its place", "waits"),
        ([], MANY, 0, "may hold 6 deletions", "!"),
        (MANY[:2], MANY, 0, "5m", "hold"),
        ([changed(one, metadata__name=f"x{n}") for n, one in enumerate(MANY)], MANY, 0, "without a write", "hold"),
        ([RENAMED], [changed(WWW, spec__type=["A"], spec__adoption="x")], 0, "+ www", "takes over"),
    ],
    ids=lambda part: part if isinstance(part, str) else "",
)
def test_a_plan_says_what_happens(new: list, old: list, status: int, said: str, unsaid: str, tmp_path: Path) -> None:
    done = planned(tmp_path, [ZONE, *new], [ZONE, *old])
    assert (done.status, said in done.out, unsaid in done.out) == (status, True, False), done.out


@pytest.mark.parametrize(
    ("protection", "status", "said"),
    [
        (ABSENT, 0, "protection {} -> unset"),
        ({"deletionDelay": "0s"}, 0, 'deletionDelay unset -> "0s"'),
        *(({"deletionDelay": wrong}, 1, "spec.protection.deletionDelay") for wrong in ("1d", "169h", "", 5)),
        (None, 0, "protection {} -> unset"),
        (True, 1, "write protection: {}"),
    ],
)
def test_a_plan_shows_and_checks_the_field(protection: object, status: int, said: str, tmp_path: Path) -> None:
    done = planned(tmp_path, [changed(ZONE, spec__protection=protection)], [ZONE, WWW])
    assert (done.status, said in done.out) == (status, True), done.out


def published(count: int) -> Document:
    keys = [{"recordSetNamespace": "team-a", "recordSetName": f"n{number}"} for number in range(count)]
    entries = [key | {"provider": {"state": {"owned": True}}} for key in keys]
    return changed(
        ledger(), spec__recordSets=[a(key["recordSetName"]) | key for key in keys], status__recordSets=entries
    )


@pytest.mark.parametrize(
    ("kind", "stored", "new", "said"),
    [
        (MemoryCluster, ledger(MOVED), [WWW], "takes over the A record of team-a/www without a write."),
        (MemoryCluster, ledger(MOVED), [THEIRS], f"waits for the A record of team-a/www. The record stays until {DUE}"),
        (MemoryCluster, ledger(), MANY[:1], f"has 1 waiting record set, due from {DUE}"),
        (WithoutLedgers, ledger(), [THEIRS], "1 waiting record set that you may not read"),
        (MemoryCluster, RESERVED, [THEIRS], "kept for namespace team-a"),
        (MemoryCluster, RESERVED, [IPV6], "kept for namespace team-a"),
        (MemoryCluster, published(11), [], "will hold 6 deletions"),
        (MemoryCluster, published(12), [], "stays at least 5m"),
        (WithoutLedgers, published(12), [], "may hold 6 deletions"),
    ],
)
def test_a_plan_uses_the_ledger_if_it_may(
    kind: type[MemoryCluster], stored: Document, new: list, said: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    old = [] if new else MANY
    kind(monkeypatch, changed(DELAYING, spec__allowedRecordSets=RULES), stored, *old)
    for name, documents in {"new.yaml": new, "old.yaml": old}.items():
        (tmp_path / name).write_text(yaml.safe_dump_all(documents))
    done = called("plan", "-f", tmp_path / "new.yaml", "--old", tmp_path / "old.yaml", "-n=dns")

    assert (done.status, said in done.out, "hold" in done.out) == (0, True, "hold" in said), done.out


def test_a_manifest_does_not_stop_a_deletion_that_has_begun(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    done = online(tmp_path, monkeypatch, [WWW], ZONE, changed(WWW, metadata__deletionTimestamp=DUE))
    comment = called("plan", "-f", tmp_path / "new.yaml", "-n=dns", "-o=markdown")
    assert all("Apply it again when it is gone" in one.out for one in (done, comment))


def test_the_permission_to_overwrite_can_come_with_the_same_plan(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    adopting = changed(WWW, spec__adoption={"enabled": True, "whenDifferent": "Overwrite"})
    allowing = changed(ZONE, metadata__annotations={ALLOW_ADOPTION_ANNOTATION: "true"})
    plans = (online(tmp_path, monkeypatch, new, ZONE, SHARED_CLASS) for new in ([adopting], [allowing, adopting]))
    assert [(done.status, "allow-adoption" in done.out) for done in plans] == [(1, True), (0, False)]


def test_a_team_needs_no_confirmation_for_a_record_that_is_kept_for_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    adopting = [changed(WWW, spec__adoption={"enabled": True})]
    (entry,) = RESERVED["status"]["recordSets"]
    kept = changed(RESERVED, status__recordSets=[entry | {"provider": {"state": {"owned": True}}}])
    plans = [online(tmp_path, monkeypatch, adopting, ZONE, stored) for stored in (kept, published(0))]

    assert ["It adopts nothing" in done.out for done in plans] == [False, True]


class WithoutZones(WithoutLedgers):
    def __init__(self, monkeypatch: pytest.MonkeyPatch, *objects: Document) -> None:
        super().__init__(monkeypatch, *objects)
        self.faults = forbid("/zones/")


@pytest.mark.parametrize(
    ("kind", "stored", "is_said"), [(WithoutZones, [], True), (WithoutZones, [WWW], False), (MemoryCluster, [], False)]
)
def test_a_plan_says_if_it_cannot_see_what_blocks_a_new_name(
    kind: type[MemoryCluster], stored: list, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, *, is_said: bool
) -> None:
    kind(monkeypatch, ZONE, RESERVED, *stored)
    (tmp_path / "new.yaml").write_text(yaml.safe_dump(changed(WWW, spec__ttl=60)))

    printed = called("plan", "-f", tmp_path / "new.yaml", "-n=dns").out

    assert "www.example.com A" in printed
    assert ("kept" in printed) is is_said
