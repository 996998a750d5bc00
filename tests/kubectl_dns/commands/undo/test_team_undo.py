"""A team that may read only its namespace sees its deletions, and undoes them."""

import json

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.undo.notes import Remark, Step
from kubectl_dns.objects.unclaimed import UNSEEN
from libdnsapi.api.source_metadata.names import PIPELINE_ANNOTATION
from tests.apiserver.manifests import changed
from tests.kubectl_dns.connection.rights import forbid
from tests.kubectl_dns.exported import LIVE
from tests.kubectl_dns.histories import (
    OLD_ZONE,
    PROVIDER,
    V6,
    WINDOW,
    RecordedCluster,
    a,
    at,
    contents,
    dns,
    live,
    page,
    ref,
    steps,
    write,
)
from tests.kubectl_dns.memory_cluster import PRIVATE
from tests.kubectl_dns.protected import DELAYING, DUE, HOLDING, ledger
from tests.kubectl_dns.teams import TeamCluster, deletion, event, grant

EXPLAIN = "explain www.example.com --no-dns"
OLDER = deletion("old", deletedAt=at(5))
HELD = live(
    a(1),
    metadata__deletionTimestamp=at(11),
    status__conditions=[LIVE[0], LIVE[1] | {"status": "False", "reason": "ProviderChangeDeferred", "message": "Held."}],
    status__waitsFor={"cause": "Confirmation", "needsPerson": True},
)
OF_SOURCE = "www.example.com-a-0123456789abcdef"


@pytest.mark.parametrize(("zone", "cause"), [(DELAYING, "DeletionDelay"), (HOLDING, "Confirmation")])
@pytest.mark.parametrize("typed", ["records", "records -o=json", "undo www.example.com"])
def test_a_grant_shows_what_the_ledger_shows(
    monkeypatch: pytest.MonkeyPatch, zone: Document, cause: str, typed: str
) -> None:
    unit = ledger(a(1), held=zone is HOLDING)
    unit["spec"]["provider"] = PROVIDER
    RecordedCluster(monkeypatch, zone, unit, page(write(1, None, a(1))))
    owners = dns(typed)
    TeamCluster(monkeypatch, zone, unit, grant(deletion(cause=cause)))
    teams = dns(typed)

    assert (teams.status, teams.out, UNSEEN in teams.err) == (0, owners.out, False)
    assert "192.0.2.1" in teams.out


@pytest.mark.parametrize(
    ("cause", "state", "said"),
    [
        ("DeletionDelay", "Leaving", f"The record stays until {DUE}."),
        ("Confirmation", "Held", "until the Zone's owner confirms it"),
        ("Resume", "Held", "the Zone is paused"),
        ("Successor", "Held", "until its successor can replace it"),
        ("Deletion", "Leaving", "The deletion is due"),
        ("Of{a}LaterRelease", "Held", "Of{a}LaterRelease"),
    ],
)
def test_explain_says_what_a_deletion_waits_for_and_how_to_undo_it(
    monkeypatch: pytest.MonkeyPatch, cause: str, state: str, said: str
) -> None:
    TeamCluster(monkeypatch, grant(deletion(cause=cause)))

    ended, shown = dns(EXPLAIN), json.loads(dns(f"{EXPLAIN} -o=json").out)

    assert (ended.status, shown["state"], shown["values"], shown["deletionDueAt"]) == (1, state, ["192.0.2.1"], DUE)
    assert said in ended.out
    assert "kubectl dns undo www.example.com --namespace team-a" in ended.err


@pytest.mark.parametrize("typed", ["records", EXPLAIN, "undo www.example.com", "history"])
def test_only_a_cut_list_or_missing_grants_raise_a_doubt(monkeypatch: pytest.MonkeyPatch, typed: str) -> None:
    TeamCluster(monkeypatch, grant())
    whole = dns(typed)
    TeamCluster(monkeypatch, grant(OLDER, omitted=7))
    cut = dns(typed).expect(whole.status).err

    assert (UNSEEN in whole.err + cut, "leaves out" in whole.err) == (False, False)
    assert "in Zone dns/public leaves out the oldest 7. The Zone's owner sees all" in cut


def test_a_team_without_events_of_a_name_is_sent_to_the_zones_owner(monkeypatch: pytest.MonkeyPatch) -> None:
    TeamCluster(monkeypatch, grant())

    assert "If the name is right, ask the Zone's owner" in dns("history www.example.com").err


def test_a_grant_that_only_lists_deletions_allows_nothing(monkeypatch: pytest.MonkeyPatch) -> None:
    TeamCluster(monkeypatch, grant(deletion(), allows=False))

    assert json.loads(dns("zones -o=json").out)["grants"] == []
    assert dns("create new.example.com A 192.0.2.1 --dry-run=client").status == 2
    explained = dns("explain new.example.com --no-dns").expect(2).err
    assert "It is not in any Zone that you may read" in explained
    assert "may use this name" not in explained
    assert "www.example.com" in dns("records --zone example.com").out


@pytest.mark.parametrize(
    ("typed", "objects", "expected", "further"),
    [
        ("www.example.com", [grant(deletion(), OLDER)], [("www", a(1))], set()),
        ("rset/old", [grant(deletion(), OLDER)], [("old", a(1))], set()),
        (WINDOW, [grant(deletion(), OLDER)], [("www", a(1))], set()),
        (f"--since {at(0)}", [grant(deletion(), OLDER)], [("old", a(1)), ("www", a(1))], set()),
        (
            "www.example.com",
            [grant(deletion(), deletion(recordSetName="v6", type="AAAA", a=None, **V6))],
            [("www", a(1)), ("v6", V6)],
            set(),
        ),
        (
            "www.example.com",
            [grant(deletion(setIdentifier="blue", options={"weight": 9}))],
            [("www", a(1, weight=9) | {"setIdentifier": "blue"})],
            set(),
        ),
        (WINDOW, [grant(deletion()), grant(deletion(), zone="inside")], [("www", a(1)), ("www-a", a(1))], set()),
        ("www.example.com", [grant(), HELD], [("www-a", a(1))], set()),
        (WINDOW, [HELD], [("www-a", a(1))], set()),
        (f"{WINDOW} --zone example.com", [grant(deletion())], [("www", a(1))], {Step.NO_HISTORY}),
        (f"{WINDOW} --zone example.com --deleted-from team-a", [grant(deletion())], [("www", a(1))], set()),
        (WINDOW, [grant(deletion(), omitted=3)], [("www", a(1))], {Step.CUT}),
        ("www.example.com", [grant(deletion(), omitted=3)], [("www", a(1))], {Step.CUT}),
        (WINDOW, [grant(deletion(), OLDER, omitted=3)], [("www", a(1))], set()),
        ("www.example.com", [grant(deletion(recordSetName=OF_SOURCE))], [], {Step.SOURCE}),
        ("www.example.com", [changed(HELD, metadata__annotations={PIPELINE_ANNOTATION: "p"})], [], {Step.SOURCE}),
    ],
)
def test_undo_prints_the_deletions_that_still_wait(
    monkeypatch: pytest.MonkeyPatch, typed: str, objects: list[Document], expected: list, further: set[Step]
) -> None:
    TeamCluster(monkeypatch, *objects)

    ended = dns(f"undo {typed}")

    assert (contents(ended), steps(ended), ended.status) == (expected, further, bool(further))
    assert (Remark.ONLY_WAITING.value in ended.err) == (Step.NO_HISTORY not in further)
    assert "can block a new name" not in ended.err


@pytest.mark.parametrize("typed", ["www.example.com", "rset/www", WINDOW])
@pytest.mark.parametrize("objects", [[grant()], [grant(), live(a(2))], [grant(deletion()), live(a(1))]])
def test_without_a_waiting_deletion_undo_names_the_next_steps(
    monkeypatch: pytest.MonkeyPatch, typed: str, objects: list[Document]
) -> None:
    TeamCluster(monkeypatch, *objects)

    ended = dns(f"undo {typed}")

    assert (ended.status, ended.out) == (2, "")
    assert all(text in ended.err for text in ("repeat this command", "kubectl dns history", "cut long", "Zone's owner"))


def test_an_owner_undoes_the_deletions_of_a_namespace_in_all_zones(monkeypatch: pytest.MonkeyPatch) -> None:
    others = write(11, a(3), None, name="b.example.com", recordSet=ref("b", namespace="team-b"))
    pages = page(write(11, a(1), None), others), page(write(11, a(2), None), zone="inside")
    RecordedCluster(monkeypatch, OLD_ZONE, PRIVATE, *pages)

    assert contents(dns(f"undo {WINDOW}")) == [("www", a(2)), ("www-a", a(1))]


@pytest.mark.parametrize("objects", [[grant(deletion())], [HELD]])
@pytest.mark.parametrize("forbidden", [(), ("/events",)])
def test_history_has_the_deletions_that_still_wait(
    monkeypatch: pytest.MonkeyPatch, objects: list[Document], forbidden: tuple[str, ...]
) -> None:
    TeamCluster(monkeypatch, event("www", 1, "Created."), *objects).faults = forbid(*forbidden)

    ended, shown = dns("history www.example.com"), json.loads(dns("history -o=json").out)

    assert (ended.status, "Created." in ended.out) == (0, not forbidden)
    assert f"RecordSet www was deleted at {at(11)}. Its record www.example.com A (192.0.2.1) is waiting" in ended.out
    assert [(one["deletedAt"], one["values"]) for one in shown["deletions"]] == [(at(11), ["192.0.2.1"])]


def test_history_without_the_right_to_events_says_whom_to_ask(monkeypatch: pytest.MonkeyPatch) -> None:
    TeamCluster(monkeypatch, live(a(1))).faults = forbid("/events")

    ended = dns("history www.example.com")

    assert (ended.status, "Ask for the role dnsapi-tenant-view" in ended.err, "0 Events" in ended.err) == (
        2,
        True,
        False,
    )


@pytest.mark.parametrize(
    "objects",
    [[grant(deletion(recordSetName=OF_SOURCE))], [changed(HELD, metadata__annotations={PIPELINE_ANNOTATION: "p"})]],
)
def test_a_record_of_a_source_comes_back_with_its_object(
    monkeypatch: pytest.MonkeyPatch, objects: list[Document]
) -> None:
    TeamCluster(monkeypatch, *objects)

    ended = dns(EXPLAIN)

    assert "have an Ingress, route, Service or DNSEndpoint ask for it again" in ended.err
    assert ("manifest" in ended.out + ended.err, ended.status) == (False, 1)
    assert "apply the earlier version of the Ingress, route, Service or DNSEndpoint" in dns("undo www.example.com").err
