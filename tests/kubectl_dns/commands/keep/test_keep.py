"""`kubectl dns keep`: which RecordSets it keeps, what it prints, and what it leaves on the Zone."""

import sys
from collections.abc import Iterator
from itertools import count

import click
import pytest
import yaml

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.deletions import keeping, release
from kubectl_dns.terminal.errors import RequestError
from libdnsapi.api.names import (
    ALLOW_RETAIN_ANNOTATION,
    DELETION_POLICY_ANNOTATION,
    KEEP_RECORDS_ANNOTATION,
    PAUSED_ANNOTATION,
    RECORDSET_FINALIZER,
)
from libdnsapi.api.provider_table import BUILT_IN
from libdnsapi.api.source_metadata.names import MANAGED_BY, MANAGED_BY_LABEL, ORPHANED_LABEL
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.keep.deletions import NOW, annotations, deleted, holding
from tests.kubectl_dns.memory_cluster import PUBLIC, SHARED_CLASS, MemoryCluster, claim

KEEP = ("keep", "dns/public", "--timeout=10s")


@pytest.fixture(autouse=True)
def _no_waiting(monkeypatch: pytest.MonkeyPatch) -> None:
    class Time:
        monotonic = count().__next__
        sleep = staticmethod(lambda _: None)

    monkeypatch.setattr(keeping, "time", Time)
    monkeypatch.setattr(release, "time", Time)


def make_namespace(metadata: Document) -> Document:
    return {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "team-a", **metadata}}


def with_core(cluster: MemoryCluster) -> list[str]:
    """Let the listed RecordSets go after each write. Return the list that gets each value of the annotation."""
    values = []

    def settle() -> None:
        values.append(annotations(cluster).get(KEEP_RECORDS_ANNOTATION, ""))
        for uid in values[-1].split(","):
            cluster.objects.pop(("recordsets", "team-a", uid), None)

    cluster.settle = settle
    return values


def names(out: str) -> list[str]:
    return [one["metadata"]["name"] for one in yaml.safe_load_all(out)]


@pytest.mark.parametrize(
    ("statuses", "number", "found"),
    [
        ("held held", 2, "held held"),
        ("held late pending", 3, "held late pending"),
        ("paused paused", 2, "paused paused"),
        ("held replaced retaining", 1, "held"),
        ("held", 5, "held"),
        ("", 5, ""),
        ("held late", 5, None),
        ("held pending", 1, None),
        ("held held", 1, None),
        ("paused paused", 1, None),
    ],
)
def test_the_held_record_sets_are_known_by_their_number_or_their_statuses(
    statuses: str, number: int, found: str | None
) -> None:
    released = changed(deleted("released"), metadata__finalizers=["example.org/other"])
    documents = [claim("live"), released, *(deleted(one, one) for one in statuses.split())]
    held = keeping.held_among([*map(RecordSet.read, documents)], number)

    assert (held if held is None else " ".join(one.metadata.name for one in held)) == found


def test_the_cause_decides_and_not_the_message(monkeypatch: pytest.MonkeyPatch) -> None:
    causes = {"a": ("nonsense", "Confirmation"), "b": ("nonsense", "RestoredDeletion"), "c": ("held", "Successor")}
    waiting = (
        deleted(name, words, status__waitsFor={"cause": cause, "needsPerson": True})
        for name, (words, cause) in causes.items()
    )
    with_core(MemoryCluster(monkeypatch, holding(3), *waiting))

    assert names(called(*KEEP, "--yes").out) == ["a", "b"]


def test_exactly_the_held_records_are_kept_and_nothing_stays_on_the_zone(monkeypatch: pytest.MonkeyPatch) -> None:
    others = claim("live"), deleted("old", "replaced"), deleted("elsewhere", in_zone="inside")
    cluster = MemoryCluster(monkeypatch, holding(2), deleted("b"), deleted("a"), *others)
    values = with_core(cluster)
    ended = called(*KEEP, "--yes")

    assert (ended.status, names(ended.out), values) == (0, ["a", "b"], ["a,b", ""])
    assert (cluster.writes, annotations(cluster)) == (["PATCH dns/public"] * 2, {})


@pytest.mark.parametrize(
    ("provider", "adoption"),
    [
        *((row.group, {"enabled": True, "whenMissing": "Create"}) for row in BUILT_IN),
        ("dns.example.org", {"enabled": True}),
    ],
)
def test_a_manifest_is_the_spec_with_adoption(
    monkeypatch: pytest.MonkeyPatch, provider: str, adoption: Document
) -> None:
    member = {"spec__setIdentifier": "n", "spec__options": {"weight": 1}, "spec__provider__name": provider}
    held = deleted("a", metadata__labels={"team": "a"}, spec__adoption={"whenDifferent": "Overwrite"}, **member)
    cluster = MemoryCluster(monkeypatch, holding(1), held)
    manifest = yaml.safe_load(called(*KEEP, "--dry-run").out)

    assert manifest["metadata"] == {"namespace": "team-a", "name": "a", "labels": {"team": "a"}}
    assert (manifest["spec"], "status" in manifest, cluster.writes) == (
        held["spec"] | {"adoption": adoption},
        False,
        [],
    )


def test_the_manifests_are_out_before_the_first_write(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster, seen = MemoryCluster(monkeypatch, holding(1), deleted("a")), []
    cluster.settle = lambda: seen.append(sys.stdout.buffer.getvalue().decode())
    ended = called(*KEEP, "--yes")

    assert (ended.status, seen, names(ended.out)) == (4, [ended.out], ["a"])
    assert annotations(cluster) == {KEEP_RECORDS_ANNOTATION: "a"}


def test_many_records_are_kept_in_rounds_beside_those_of_an_interrupted_run(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(release, "AT_ONCE", 2)
    zone = holding(3, metadata__annotations={KEEP_RECORDS_ANNOTATION: "gone,z"})
    cluster = MemoryCluster(monkeypatch, zone, *map(deleted, "abc"), deleted("z", "retaining"))
    values = with_core(cluster)

    assert (called(*KEEP, "--yes").status, values) == (0, ["a,z", "b,c", ""])


def test_a_zone_that_changed_meanwhile_is_read_again(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster, patch = MemoryCluster(monkeypatch, holding(1), deleted("a")), release.patch
    values, conflicts = with_core(cluster), iter([True, False, True, False])

    def patch_or_conflict(*arguments: object) -> None:
        if next(conflicts):
            raise RequestError("changed", 409)
        patch(*arguments)

    monkeypatch.setattr(release, "patch", patch_or_conflict)

    assert (called(*KEEP, "--yes").status, values) == (0, ["a", ""])


@pytest.mark.parametrize(
    ("terminal", "agrees", "status", "kept"), [(True, True, 0, ["a"]), (True, False, 1, []), (False, True, 2, [])]
)
def test_it_asks_first(
    monkeypatch: pytest.MonkeyPatch, *, terminal: bool, agrees: bool, status: int, kept: list[str]
) -> None:
    cluster = MemoryCluster(monkeypatch, holding(1), deleted("a"))
    values = with_core(cluster)

    def answer(*_: object, **__: object) -> bool:
        cluster.objects["recordsets", "team-a", "later"] = deleted("later")
        return agrees

    monkeypatch.setattr(sys.stdin, "isatty", lambda: terminal)
    monkeypatch.setattr(click, "confirm", answer)
    ended = called(*KEEP)

    assert (ended.status, names(ended.out), values[:1]) == (status, kept, kept)


def unclear() -> Iterator[tuple[list[Document], int, str]]:
    yield [PUBLIC, deleted("a")], 0, "No deletions are held"
    yield [holding(1, metadata__annotations={"dns.appthrust.io/confirm-deletions": "abc"}), deleted("a")], 0, "No del"
    yield [holding(1), deleted("a"), deleted("b")], 4, "not complete yet"
    yield [holding(1, status__paused={"since": NOW}), deleted("a", "paused"), deleted("b", "paused")], 2, "dns resume"
    yield [changed(PUBLIC, status__paused={"since": NOW}), deleted("a", "paused")], 0, "deletion-policy=Retain"
    yield [holding(3)], 1, "Not kept: 3 other held deletions"


@pytest.mark.parametrize(("objects", "status", "said"), list(unclear()))
def test_nothing_is_changed_unless_it_is_clear_what_is_held(
    monkeypatch: pytest.MonkeyPatch, objects: list[Document], status: int, said: str
) -> None:
    cluster = MemoryCluster(monkeypatch, *objects)
    ended = called(*KEEP, "--yes")

    assert (ended.status, ended.out, cluster.writes) == (status, "", [])
    assert said in ended.err


@pytest.mark.parametrize(("metadata", "status"), [({"deletionTimestamp": NOW}, 4), ({}, 0)])
def test_it_waits_until_a_terminating_namespace_has_deleted_all_its_record_sets(
    monkeypatch: pytest.MonkeyPatch, metadata: Document, status: int
) -> None:
    staying = claim("b", metadata__finalizers=[RECORDSET_FINALIZER])
    MemoryCluster(monkeypatch, holding(1), deleted("a"), staying, make_namespace(metadata))

    assert called(*KEEP, "--dry-run").status == status


ASKING = {"metadata__annotations": {DELETION_POLICY_ANNOTATION: "Retain"}}
RETAINING = deleted("r", "retaining", **ASKING)
ENDING = {"deletionTimestamp": NOW}


@pytest.mark.parametrize(
    ("objects", "namespace", "kept", "is_named"),
    [
        ([PUBLIC, RETAINING], ENDING, ["r"], False),
        ([PUBLIC, RETAINING, deleted("going", "pending")], ENDING, ["r"], False),
        ([holding(1), deleted("a"), RETAINING], ENDING, ["a", "r"], False),
        ([holding(1), deleted("a", "late"), changed(RETAINING, status__conditions=[])], ENDING, ["a", "r"], False),
        ([holding(1), deleted("a"), RETAINING], {}, ["a"], True),
        ([holding(2), deleted("a"), deleted("r", "held", **ASKING)], {}, ["a", "r"], False),
        ([PUBLIC, deleted("r", "paused", **ASKING)], {}, [], False),
        ([holding(2), deleted("a"), RETAINING], {}, ["a", "r"], False),
        ([holding(1), changed(RETAINING, metadata__annotations={DELETION_POLICY_ANNOTATION: "x"})], {}, ["r"], False),
        ([PUBLIC, RETAINING], {}, [], True),
        ([changed(PUBLIC, metadata__annotations={ALLOW_RETAIN_ANNOTATION: "true"}), RETAINING], ENDING, [], False),
    ],
)
def test_a_record_set_that_may_not_retain_is_kept_if_it_blocks_a_namespace_and_named_otherwise(
    monkeypatch: pytest.MonkeyPatch, *, objects: list[Document], namespace: Document, kept: list[str], is_named: bool
) -> None:
    values = with_core(MemoryCluster(monkeypatch, *objects, make_namespace(namespace)))
    ended = called(*KEEP, "--yes")

    assert (ended.status, names(ended.out), "".join(values)) == (0, kept, ",".join(kept))
    assert ("from the RecordSets:\n  team-a/r\n" in ended.err) == is_named


SOURCE = {MANAGED_BY_LABEL: MANAGED_BY}
ENDING = holding(1, metadata__deletionTimestamp=NOW)
REFUSED = [{"type": "Accepted", "status": "False", "reason": "NotAllowedByZone", "observedGeneration": 1}]
DS = {"spec__type": "DS", "spec__a": None, "spec__rdata": {"fromZone": {"name": "lab"}}}
DELEGATION = {"spec__type": "NS", "spec__a": None, "spec__ns": {"fromZone": {"name": "lab"}}}


@pytest.mark.parametrize(
    ("objects", "printed", "said"),
    [
        ([holding(1), deleted("a", metadata__labels=SOURCE)], [], "holds 1 deletion:"),
        ([ENDING, deleted("a", metadata__labels=SOURCE)], ["public"], "kubectl dns take-over --namespace dns"),
        ([ENDING, deleted("a")], ["public", "a"], "kubectl dns take-over --namespace dns"),
        ([holding(1), deleted("a", metadata__labels=SOURCE | {ORPHANED_LABEL: "true"})], ["a"], "holds 1 deletion:"),
        ([ENDING, deleted("a"), SHARED_CLASS], ["public", "a"], "allow-adoption=true"),
        ([ENDING, deleted("a")], ["public", "a"], "The Zone is being deleted"),
        ([holding(1), changed(deleted("a"), status__conditions=REFUSED)], ["a"], "may differ from the record"),
        ([holding(1), deleted("a", **DELEGATION)], ["a"], "delegates to Zone team-a/lab"),
        ([holding(1), deleted("a", **DS)], ["a"], "A kept DS record does not follow"),
        ([holding(2), deleted("a")], ["a"], "Not kept: 1 other held deletion."),
    ],
)
def test_it_says_what_the_manifests_alone_do_not_restore(
    monkeypatch: pytest.MonkeyPatch, objects: list[Document], printed: list[str], said: str
) -> None:
    MemoryCluster(monkeypatch, *objects)
    ended = called(*KEEP, "--dry-run")

    assert (names(ended.out), "name: a\n" in ended.out, MANAGED_BY_LABEL in ended.out) == (printed, True, False)
    assert said in ended.err


@pytest.mark.parametrize(
    ("status", "policy", "permitted", "warns"),
    [
        ("held", "Retain", "false", True),
        ("late", "Retain", "false", True),
        ("held", "retain", "true", True),
        ("held", "Retain", "true", False),
        ("held", "Delete", "false", False),
        ("retaining", "Retain", "false", False),
    ],
)
def test_confirm_warns_of_a_deletion_policy_that_does_not_save_a_held_record(
    monkeypatch: pytest.MonkeyPatch, status: str, policy: str, permitted: str, warns: bool
) -> None:
    zone = holding(2, metadata__annotations={ALLOW_RETAIN_ANNOTATION: permitted})
    asking = deleted("a", status, metadata__annotations={DELETION_POLICY_ANNOTATION: policy})
    MemoryCluster(monkeypatch, zone, asking, deleted("b"))
    ended = called("confirm", "dns/public", "--dry-run")

    assert ended.status == 0
    assert ended.err.splitlines()[2:] == (["  team-a/a"] if warns else [])
    assert ("in spite of" in ended.err) == warns


@pytest.mark.parametrize(
    "mistake",
    [
        {"metadata__annotations": {"dns.appthrust.io/deletion-polcy": "Retain"}},
        {"metadata__annotations": {"deletion-policy": "retain"}},
        {"metadata__labels": {DELETION_POLICY_ANNOTATION: "Retain"}},
    ],
)
def test_confirm_warns_of_retain_in_the_wrong_place(monkeypatch: pytest.MonkeyPatch, mistake: Document) -> None:
    MemoryCluster(monkeypatch, holding(2), deleted("a", **mistake), deleted("b"))

    assert called("confirm", "dns/public", "--dry-run").err.splitlines()[2:] == ["  team-a/a"]


@pytest.mark.parametrize(
    ("asking", "flags", "terminal", "agrees", "resumes"),
    [
        (ASKING, (), True, False, False),
        (ASKING, (), True, True, True),
        (ASKING, ("--yes",), True, False, True),
        (ASKING, (), False, False, True),
        ({}, (), True, False, False),
        ({}, (), True, True, True),
    ],
)
def test_resume_warns_of_a_policy_that_does_not_save_a_record_and_asks_on_a_terminal(
    monkeypatch: pytest.MonkeyPatch, *, asking: Document, flags: tuple[str], terminal: bool, agrees: bool, resumes: bool
) -> None:
    zone = changed(PUBLIC, metadata__annotations={PAUSED_ANNOTATION: "true"}, status__paused={"since": NOW})
    cluster = MemoryCluster(monkeypatch, zone, deleted("a", "paused", **asking))
    monkeypatch.setattr(sys.stdin, "isatty", lambda: terminal)
    monkeypatch.setattr(click, "confirm", lambda *_, **__: agrees)
    ended = called("resume", "dns/public", *flags)

    assert (ended.status, PAUSED_ANNOTATION in annotations(cluster)) == ((0, False) if resumes else (1, True))
    assert ("\n  team-a/a\n" in ended.err) == bool(asking)
    assert ("resuming may delete" in ended.err) == bool(asking)


@pytest.mark.parametrize(("held", "warns"), [(1, True), (2, False)])
def test_confirm_says_if_its_list_is_ahead_of_the_token(
    monkeypatch: pytest.MonkeyPatch, held: int, warns: bool
) -> None:
    MemoryCluster(monkeypatch, holding(held), deleted("a"), deleted("b"))

    printed = called("confirm", "dns/public", "--dry-run").expect(0).err
    assert ("the token covers only" in printed) == warns
