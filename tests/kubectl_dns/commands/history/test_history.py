"""`kubectl dns history`."""

import json
from datetime import timedelta

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.history.writes import History, ZoneHistory, shown_content, start_of
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.meta import ObjectKey
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import PIECES, Ended, called
from tests.kubectl_dns.connection.rights import forbid
from tests.kubectl_dns.histories import NOW, OLD_ZONE, RecordedCluster, a, at, live, page, ref, write
from tests.kubectl_dns.memory_cluster import PRIVATE, PUBLIC
from tests.kubectl_dns.teams import event

PAGES = (
    page(write(1, None, a(1)), write(3, None, a(7), name="api.example.com", recordSet=ref("api", 1, "team-b"))),
    page(write(5, a(1), a(2), recordSet=ref(generation=2)), sequence=2, since=at(4)),
    page(write(2, None, a(9), recordSet=ref("www-inside")), zone="inside"),
)


def history(typed: str, namespace: str = "team-a") -> Ended:
    return called("history", *typed.split(), "--namespace", namespace)


@pytest.fixture
def cluster(monkeypatch: pytest.MonkeyPatch) -> RecordedCluster:
    return RecordedCluster(monkeypatch, PUBLIC, PRIVATE, live(a(2)), *PAGES)


@pytest.mark.parametrize(
    ("typed", "namespace", "minutes"),
    [
        ("www.example.com", "team-a", [1, 2, 5]),
        ("WWW.example.com.", "elsewhere", [1, 2, 5]),
        ("www.example.com --zone dns/inside", "team-a", [2]),
        (f"www.example.com --since {at(2)}", "team-a", [2, 5]),
        ("--zone dns/public", "team-a", [1, 3, 5]),
        ("rset/www", "team-a", [1, 5]),
        ("team-b/api", "team-a", [3]),
        ("", "team-a", [1, 5]),
        ("", "dns", [1, 2, 3, 5]),
        ("--all-namespaces", "team-a", [1, 2, 3, 5]),
        (f"www.example.com --since {at(9)}", "team-a", []),
    ],
)
@pytest.mark.usefixtures("cluster")
def test_a_question_selects_its_writes_oldest_first(typed: str, namespace: str, minutes: list[int]) -> None:
    ended = history(f"{typed} -o json", namespace)

    assert ended.status == 0
    assert [one["time"] for one in json.loads(ended.out)["entries"]] == [at(one) for one in minutes]


@pytest.mark.parametrize(
    ("typed", "forbidden", "status", "said"),
    [
        ("www", (), 1, "Nothing was found for www. Write a full name"),
        ("other.example.com", (), 1, "Nothing was found for other.example.com."),
        ("other.example.com", ("/zones", "/zonehistories"), 1, "Nothing was found for other.example.com."),
        ("--zone dns/pubic", (), 2, "Did you mean dns/public?"),
        ("--zone x/y", (), 2, "kubectl dns zones --all-namespaces"),
        ("", (), 0, "Found no Zone or RecordSet in namespace empty. Try --all-namespaces"),
        ("-A", ("/zones",), 2, "Name yours with --namespace."),
    ],
)
def test_a_question_without_an_answer_gets_a_hint(
    cluster: RecordedCluster, typed: str, forbidden: tuple[str, ...], status: int, said: str
) -> None:
    cluster.faults = forbid(*forbidden)

    ended = history(typed, "empty")

    assert (ended.status, ended.out) == (status, "")
    assert said in ended.err


@pytest.mark.usefixtures("cluster")
def test_the_table_has_old_and_new_content() -> None:
    ended = history(f"www.example.com --zone dns/public --since {at(5)}")

    assert [" ".join(line.split()) for line in ended.out.splitlines()] == [
        "TIME NAME TYPE CAUSE OLD NEW RECORDSET GENERATION",
        f"{at(5)} www.example.com A Edited 192.0.2.1 (ttl 300) 192.0.2.2 (ttl 300) team-a/www 2",
    ]
    assert ended.err == "1 write, 0 gaps.\n"


def test_the_history_of_a_deleted_zone_is_found_by_its_name(monkeypatch: pytest.MonkeyPatch) -> None:
    RecordedCluster(monkeypatch, *PAGES)

    assert history("--zone dns/public").err == "3 writes, 0 gaps.\n"
    assert history("--zone dns/typo").status == 2


def test_a_gap_is_shown_and_values_stay_text(monkeypatch: pytest.MonkeyPatch) -> None:
    entry = write(1, {"text": "".join(PIECES)}, {"ttl": 5, "txt": {"values": ["".join(PIECES)]}}, type="TXT")
    gap = {"since": at(2), "until": at(3), "reason": "Interrupted"}
    RecordedCluster(monkeypatch, PUBLIC, page(entry, gaps=[gap]))

    _, row, last, _ = history("www.example.com").out.split("\n")

    assert row.isprintable()
    assert last.startswith(f"! Gap in Zone dns/public. Writes from {at(2)} to {at(3)} may be missing")


@pytest.mark.parametrize(
    ("zone", "sequence", "minute", "reasons"),
    [
        (OLD_ZONE, 1, None, []),
        (OLD_ZONE, 1, -30, []),
        (OLD_ZONE, 1, -90, ["NotRecorded"]),
        (changed(OLD_ZONE, metadata__creationTimestamp=at(-61)), 1, -90, []),
        (OLD_ZONE, 7, None, ["Removed"]),
        (OLD_ZONE, 7, -90, ["Removed"]),
        (OLD_ZONE, 7, -30, []),
    ],
)
def test_the_time_before_the_first_page_is_a_gap_if_the_zone_had_it(
    zone: Document, sequence: int, minute: int | None, reasons: list[str]
) -> None:
    since = None if minute is None else NOW + timedelta(minutes=minute)
    history = History(ObjectKey("dns", "public"), Zone.read(zone), [ZoneHistory.read(page(sequence=sequence))])

    assert [gap.reason for gap in history.gaps(since)] == reasons


@pytest.mark.parametrize(
    ("typed", "messages"),
    [
        ("", ["first", "Deleted A old.example.com.", "last"]),
        ("www.example.com", ["first", "last"]),
        ("old.example.com", ["Deleted A old.example.com."]),
        ("rset/old", ["Deleted A old.example.com."]),
        (f"--zone example.com --since {at(3)}", ["last"]),
        ("www.example.com --zone dns/inside", []),
    ],
)
def test_who_may_not_read_the_history_sees_their_events(
    monkeypatch: pytest.MonkeyPatch, typed: str, messages: list[str]
) -> None:
    events = event("www", 3, "last"), event("www", 1, "first"), event("old", 2, "Deleted A old.example.com.")
    RecordedCluster(monkeypatch, PUBLIC, live(a(2)), *PAGES, *events).faults = forbid("/zones", "/zonehistories")

    ended = history(f"{typed} -o json")

    assert (ended.status, json.loads(ended.out)["entries"]) == (0, [])
    assert [one["message"] for one in json.loads(ended.out)["events"]] == messages
    assert "of your RecordSets" in ended.err


@pytest.mark.parametrize(
    ("content", "shown"),
    [
        (None, "-"),
        (a(1, weight=0, healthCheckID="h"), '192.0.2.1 (ttl 300, weight 0, healthCheckID "h")'),
        ({"a": a(1)["a"], "options": {"proxied": True}}, "192.0.2.1 (proxied)"),
        ({"options": {"alias": {"dnsName": "lb.example.net.", "evaluateTargetHealth": False}}}, "ALIAS lb.example.net"),
    ],
)
def test_content_is_one_line_with_its_options(content: Document | None, shown: str) -> None:
    assert shown_content("A", content) == shown


@pytest.mark.parametrize(("text", "minutes"), [("20m", 20), ("1d2h", 1560), ("2026-03-01T12:30:00+01:00", 30)])
def test_since_is_a_duration_or_a_time(text: str, minutes: int) -> None:
    assert start_of(text, NOW) == NOW - timedelta(minutes=minutes)


@pytest.mark.parametrize("text", ["20", "-5m", "2026-03-01T12:00:00", "yesterday", "9" * 30 + "d"])
def test_an_unclear_since_is_refused(text: str) -> None:
    with pytest.raises(CommandError, match="write a duration"):
        start_of(text, NOW)
