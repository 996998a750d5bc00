"""`kubectl dns undo`: which manifests it prints, and which steps remain."""

from datetime import timedelta

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.undo import acts, explanations
from kubectl_dns.commands.undo.notes import Remark, Step
from kubectl_dns.commands.undo.records import Record, Reversal
from kubectl_dns.shared.history.writes import History, RecordKey, ZoneHistory
from kubectl_dns.shared.plans import dry_run
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION
from tests.apiserver.manifests import changed
from tests.core_controller.zoneunit.objects import allow
from tests.kubectl_dns.calls import PIECES, Ended, called
from tests.kubectl_dns.commands.undo.cases import (
    CASES,
    CNAME,
    CREATION,
    DELETION,
    DELETIONS,
    EDIT,
    LEAVING,
    WINDOW,
    Case,
    paused,
)
from tests.kubectl_dns.connection.admission import admit_all
from tests.kubectl_dns.connection.rights import forbid
from tests.kubectl_dns.histories import (
    NOW,
    OLD_ZONE,
    PROVIDER,
    RecordedCluster,
    a,
    at,
    live,
    make_namespace,
    page,
    ref,
    write,
)
from tests.kubectl_dns.memory_cluster import PRIVATE


def undo(typed: str) -> Ended:
    return called("undo", *typed.split(), "--namespace=team-a")


def notes(ended: Ended) -> set[Remark | Step]:
    return {kind for kind in (*Remark, *Step) if kind.value in ended.err.splitlines()} - {
        Remark.UNDOES,
        Remark.RESTORED,
        Remark.PLANNED,
    }


@pytest.mark.slow
@pytest.mark.parametrize("case", CASES.values(), ids=CASES)
def test_undo_prints_the_earlier_content_and_says_what_remains(monkeypatch: pytest.MonkeyPatch, case: Case) -> None:
    RecordedCluster(monkeypatch, *filter(None, [case.zone]), page(*case.writes), *case.objects)

    ended = undo(case.typed)

    identity = {"zoneRef", "provider", "type", "name", "setIdentifier"}
    assert {
        "{namespace}/{name}".format(**one["metadata"]): {k: v for k, v in one["spec"].items() if k not in identity}
        for one in yaml.safe_load_all(ended.out)
    } == {f"team-a/{name}": content for name, content in case.contents.items()}
    assert notes(ended) == case.notes
    assert ended.status == any(isinstance(one, Step) for one in case.notes)


@pytest.mark.parametrize(
    ("seconds", "age"),
    [(-5, "0 seconds"), (59, "59 seconds"), (60, "1 minute"), (7300, "2 hours"), (260_000, "3 days")],
)
def test_an_undone_change_has_its_cause_time_and_age(seconds: int, age: str) -> None:
    (created,) = History(ObjectKey("dns", "public"), None, [ZoneHistory.read(page(write(0, None, a(1))))]).writes()
    reversal = Reversal(Record(created.key, [created]), 0)

    (note,) = explanations.list_undone_changes(reversal, NOW + timedelta(seconds=seconds))

    assert note.line == f"{at(0)} ({age} ago): Created www.example.com A"


def test_all_undone_deletions_are_listed_oldest_first(monkeypatch: pytest.MonkeyPatch) -> None:
    writes = (write(40 - n, a(1), None, name=f"h{n}.example.com", recordSet=ref(f"h{n}")) for n in range(29, -1, -1))
    RecordedCluster(monkeypatch, OLD_ZONE, page(write(1, None, a(1)), *writes))

    head, *lines = undo(DELETIONS).err.splitlines()[:32]

    assert (head, [line.split()[0] for line in lines]) == (Remark.UNDOES.value, [*map(at, range(11, 41)), "Time"])


def test_resuming_is_the_last_step_also_without_manifests(monkeypatch: pytest.MonkeyPatch) -> None:
    RecordedCluster(monkeypatch, paused(9), page(CREATION), live(a(1)))

    said = undo("www.example.com").err

    assert said.index("If there are manifests") < said.index("kubectl delete") < said.index("kubectl dns resume")


def test_a_slow_check_shows_its_progress(monkeypatch: pytest.MonkeyPatch) -> None:
    writes = (write(11, a(1), None, name=f"h{n}.example.com", recordSet=ref(f"h{n}")) for n in range(101))
    RecordedCluster(monkeypatch, OLD_ZONE, page(*writes))
    monkeypatch.setattr(dry_run, "PROGRESS_SECONDS", 0)

    assert undo(WINDOW).err.splitlines()[:2] == ["Checked 100 of 101 objects.", Remark.UNDOES.value]


def test_finding_an_act_does_not_compare_all_pairs_of_members(monkeypatch: pytest.MonkeyPatch) -> None:
    looks = []

    def key(change: acts.Change) -> RecordKey:
        looks.append(change)
        return change.reversal.record.key

    monkeypatch.setattr(acts.Change, "key", property(key))
    members = [Reversal(Record(RecordKey("www", "A", str(n))), 0) for n in range(100)]
    changes = [
        acts.Change(members[n], a(1), a(2), ObjectKey("team-a", str(n)), time, time)
        for time in (NOW + timedelta(seconds=batch) for batch in range(20))
        for n in range(time.second % 2, 100, 2)
    ]

    assert acts.find_act(changes, changes[-1].sent) == changes[-100:]
    assert len(looks) < 20 * len(changes)


def test_a_manifest_is_rebuilt_from_the_history_alone(monkeypatch: pytest.MonkeyPatch) -> None:
    content = {"ttl": 5, "txt": {"values": ["".join(PIECES)]}, "options": {"weight": 1}}
    fields = {"name": "example.com", "type": "TXT", "setIdentifier": "no", "recordSet": ref(deletionPolicy="Retain")}
    RecordedCluster(monkeypatch, OLD_ZONE, page(write(11, content, None, **fields)))

    ended = undo("example.com")

    assert yaml.safe_load(ended.out) == {
        "apiVersion": "dns.appthrust.io/v1alpha1",
        "kind": "RecordSet",
        "metadata": {"namespace": "team-a", "name": "www", "annotations": {DELETION_POLICY_ANNOTATION: "Retain"}},
        "spec": {"zoneRef": {"namespace": "dns", "name": "public"}, "provider": PROVIDER, "type": "TXT", "name": "@"}
        | {"setIdentifier": "no", **content},
    }
    assert (ended.out + ended.err).replace("\n", "").isprintable()


SHORT, LONG = {"name": "public"}, {"namespace": "dns", "name": "public"}


@pytest.mark.parametrize(
    ("others", "expected", "is_guess"),
    [
        ([SHORT], SHORT, False),
        ([LONG], LONG, False),
        ([SHORT, SHORT, LONG], SHORT, True),
        ([{"name": "another"}], LONG, True),
        ([], LONG, True),
    ],
)
def test_in_the_namespace_of_the_zone_a_rebuilt_reference_is_written_like_the_others(
    monkeypatch: pytest.MonkeyPatch, others: list[Document], expected: Document, *, is_guess: bool
) -> None:
    stored = (
        live(a(1), f"h{n}", metadata__namespace="dns", spec__name=f"h{n}", spec__zoneRef=one, status={})
        for n, one in enumerate(others)
    )
    RecordedCluster(monkeypatch, OLD_ZONE, page(write(11, a(1), None, recordSet=ref(namespace="dns"))), *stored)

    ended = undo("dns/www")

    assert (yaml.safe_load(ended.out)["spec"]["zoneRef"], "zoneRef" in ended.err) == (expected, is_guess)


def test_a_record_set_of_a_misspelt_zone_has_no_change(monkeypatch: pytest.MonkeyPatch) -> None:
    RecordedCluster(monkeypatch, OLD_ZONE, live(a(1), spec__zoneRef__name="pubilc", status={}))

    ended = undo("team-a/www")

    assert (ended.status, "the history has no change" in ended.err) == (1, True)


def test_an_existing_record_set_keeps_its_metadata_and_immutable_fields(monkeypatch: pytest.MonkeyPatch) -> None:
    stored = live(a(2), metadata__labels={"app": "shop"}, spec__adoption={"enabled": True})
    RecordedCluster(monkeypatch, OLD_ZONE, page(EDIT), stored)

    manifest = yaml.safe_load(undo("www.example.com").out)

    assert manifest["metadata"] == {"namespace": "team-a", "name": "www", "labels": {"app": "shop"}}
    assert manifest["spec"] == stored["spec"] | a(1)


@pytest.mark.parametrize(
    ("namespace", "objects", "step"),
    [(None, [], Step.NO_NAMESPACE), ({"deletionTimestamp": at(11)}, [LEAVING], Step.LEAVING)],
)
def test_a_namespace_must_exist_first(
    monkeypatch: pytest.MonkeyPatch, namespace: Document | None, objects: list[Document], step: Step
) -> None:
    cluster = RecordedCluster(monkeypatch, OLD_ZONE, page(*[] if objects else [DELETION]), *objects)
    del cluster.objects["namespaces", "", "team-a"]
    if namespace:
        cluster.add(make_namespace("team-a", **namespace))

    ended = undo(DELETIONS)

    assert (ended.status, notes(ended)) == (1, {step})


@pytest.mark.parametrize(
    ("typed", "until", "incomplete"),
    [(WINDOW, 9, False), (WINDOW, 11, True), ("www.example.com", 10, False), ("www.example.com", 12, True)],
)
def test_a_gap_that_can_hide_a_change_makes_the_undo_incomplete(
    monkeypatch: pytest.MonkeyPatch, typed: str, until: int, incomplete: bool
) -> None:
    gap = {"since": at(5), "until": at(until), "reason": "Interrupted"}
    RecordedCluster(monkeypatch, OLD_ZONE, page(EDIT, gaps=[gap]), live(a(2)))

    ended = undo(typed)

    assert yaml.safe_load(ended.out)["spec"]["a"] == a(1)["a"]
    assert (ended.status, Step.GAP in notes(ended)) == (incomplete, incomplete)


def test_a_name_that_changed_in_two_zones_needs_a_choice(monkeypatch: pytest.MonkeyPatch) -> None:
    RecordedCluster(monkeypatch, OLD_ZONE, PRIVATE, page(DELETION), page(DELETION, zone="inside"))

    asked, chosen = undo("www.example.com"), undo("www.example.com --zone dns/inside")

    assert (asked.status, asked.out, "dns/inside  Private" in asked.err) == (2, "", True)
    assert yaml.safe_load(chosen.out)["spec"]["zoneRef"]["name"] == "inside"


@pytest.mark.parametrize(
    ("typed", "forbidden", "status", "said"),
    [
        ("", (), 2, "give NAME or --since"),
        ("--zone dns/public", (), 2, "give NAME or --since"),
        ("www.example.com --deleted-from team-a", (), 2, "--deleted-from needs --since"),
        ("typo.example.com", (), 1, "the history has no change of typo.example.com"),
        ("www.example.com", ("/zones", "/zonehistories"), 2, "you may not read the history of Zone dns/public"),
        (WINDOW, ("v1alpha1/recordsets", "team-a/recordsets"), 1, Step.UNSEEN.value),
        (f"{WINDOW} --deleted-from teama", (), 1, "no history and no RecordSet of namespace teama"),
        ("--zone dns/public --since 2999-01-01T00:00:00Z", (), 2, "is in the future"),
        (f"--zone dns/public --since {at(30)}", (), 0, "Nothing to undo."),
    ],
)
def test_without_manifests_it_says_why(
    monkeypatch: pytest.MonkeyPatch, typed: str, forbidden: tuple[str, ...], status: int, said: str
) -> None:
    RecordedCluster(monkeypatch, OLD_ZONE, page(EDIT), live(a(2))).faults = forbid(*forbidden)

    ended = undo(typed)

    assert (ended.status, ended.out) == (status, "")
    assert said in ended.err


OPEN = changed(OLD_ZONE, spec__allowedRecordSets=[allow(".*", "A", "CNAME")])
OTHERS = live(CNAME, "alias", "CNAME", metadata__namespace="team-b")


@pytest.mark.parametrize(
    ("objects", "forbidden", "expected"),
    [
        ([OPEN], (), set()),
        ([OLD_ZONE], (), {Step.REFUSED}),
        ([OPEN, OTHERS], (), {Step.REFUSED}),
        ([OPEN], ("dryRun",), {Remark.UNTRIED}),
        ([OLD_ZONE], ("dryRun",), {Remark.UNTRIED, Step.REFUSED}),
        ([OPEN], ("dryRun", "/zones"), {Remark.UNTRIED, Step.UNCHECKED}),
        ([OPEN], ("recordsets/www",), {Step.UNCHECKED}),
    ],
)
def test_the_result_is_judged_as_far_as_the_rights_allow(
    monkeypatch: pytest.MonkeyPatch, objects: list[Document], forbidden: tuple[str, ...], expected: set[Remark | Step]
) -> None:
    cluster = RecordedCluster(monkeypatch, page(DELETION), *objects)
    cluster.admit = admit_all
    cluster.faults = forbid(*forbidden)
    cluster.add(make_namespace("team-a", labels={"dns": "yes"}))

    ended = undo(DELETIONS)

    assert (notes(ended), yaml.safe_load(ended.out)["spec"]["a"]) == (expected, a(1)["a"])
    assert ended.status == any(isinstance(one, Step) for one in expected)
