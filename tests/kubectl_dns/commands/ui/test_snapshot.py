"""What the console reads, how often, and how much it shows at once."""

import json
from itertools import count

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.ui import clusters, tree
from kubectl_dns.objects import claims
from kubectl_dns.objects.models import RecordSet
from libdnsapi.api.meta import ObjectKey
from tests.kubectl_dns.commands.ui.clients import Start
from tests.kubectl_dns.commands.ui.records import record
from tests.kubectl_dns.connection.rights import Fault
from tests.kubectl_dns.histories import RecordedCluster
from tests.kubectl_dns.memory_cluster import PRIVATE, PUBLIC, claim

THEIRS = [record(name, metadata__namespace="team-b") for name in "xyz"]


def test_pages_share_one_list_until_it_is_old_or_refreshed(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    client, ticks = start(RecordedCluster(monkeypatch, PUBLIC, record("a"))), count()
    client.console.snapshots.clock = lambda: next(ticks)

    def lists_after(*pages: str) -> int:
        assert all(client.get(one).status < 400 for one in pages)
        return sum("/recordsets?" in path for path in client.api.cluster.paths)

    assert lists_after("", "names", "name?name=a.example.com", "zone?zone=dns/public", "status") == 1
    ticks = count(30)
    assert (lists_after(""), lists_after("status")) == (1, 2)
    ticks = count(1000)
    assert (lists_after(""), lists_after("?refresh=1", "")) == (3, 4)


def test_only_a_changed_record_set_is_read_into_a_model_again(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    def read(document: Document) -> RecordSet:
        names.append(document["metadata"]["name"])
        return read_model(document)

    names, read_model = list[str](), RecordSet.read
    client = start(cluster := RecordedCluster(monkeypatch, PUBLIC, record("a"), record("b"), record("c")))
    snapshots = client.console.snapshots
    snapshots.clock = count(step=1000).__next__
    monkeypatch.setattr(RecordSet, "read", read)

    first = snapshots.get().snapshot.view.context.listed
    assert sorted(names) == ["a", "b", "c"]

    names.clear()
    cluster.objects["recordsets", "team-a", "b"]["spec"]["ttl"] = 1
    second = snapshots.get().snapshot.view.context.listed
    assert [new is old for new, old in zip(second, first, strict=True)] == [True, False, True]
    assert all(client.get(page).status == 200 for page in ("", "names", "name?name=a.example.com"))
    assert names == ["b"]


def test_an_open_page_learns_of_a_change_and_of_a_failed_list(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    client = start(cluster := RecordedCluster(monkeypatch, PUBLIC, record("a")))
    client.console.snapshots.clock = count(step=1000).__next__
    shown = client.get().root.find(".//*[@id='age']").get("data-version")

    assert json.loads(client.get("status").body)["version"] == shown
    cluster.objects["recordsets", "team-a", "a"]["spec"]["ttl"] = 1
    assert json.loads(client.get("status").body)["version"] != shown
    client.api.cluster.faults = [Fault("zoneunits", 500, "connection refused")]
    assert "cannot be read" in json.loads(client.get("status").body)["problem"]
    assert client.get("deletions").status == 503


@pytest.mark.parametrize(
    ("options", "names", "text"),
    [
        ({}, [], "at most 3 records, and the cluster has more Choose a part with --zone or --namespace"),
        ({"only_home": True}, ["www.example.com"], "Other namespaces count as unreadable"),
        (
            {"zone": ObjectKey("dns", "public")},
            ["x.example.com", "y.example.com", "z.example.com"],
            "Only Zone dns/public",
        ),
    ],
)
def test_too_many_records_need_a_zone_or_a_namespace(
    start: Start, monkeypatch: pytest.MonkeyPatch, options: Document, names: list[str], text: str
) -> None:
    monkeypatch.setattr(clusters, "MOST_RECORDS", 3)

    seen = start(RecordedCluster(monkeypatch, PUBLIC, PRIVATE, claim("a", "inside"), *THEIRS), **options).get("names")

    assert [row[0].split()[0] for row in seen.table("Records")] == names
    assert text in seen.text


def test_a_long_list_has_pages_that_keep_the_search(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    client = start(RecordedCluster(monkeypatch, PUBLIC, *THEIRS, *(record(f"r{number:03}") for number in range(101))))

    first = client.get("names", q="r")
    second = client.get(first.link("Next"))

    assert len(first.table("Records")) == 100
    assert [row[0] for row in second.table("Records")] == ["r100.example.com"]
    assert client.get("names", q="r", page="99").table("Records") == second.table("Records")


@pytest.mark.parametrize(
    ("names", "room", "drawn"),
    [
        ("b a x.y.a *.a", 100, "example.com(a(* y(x)) b)"),
        ("a b c x.d y.d *", 2, "example.com(* d(+2) +3)"),
        ("1.a 2.a 3.a 1.b 2.b 3.b", 4, "example.com(a(1 +2) b(1 +2))"),
    ],
)
def test_the_tree_shows_or_counts_every_name(names: str, room: int, drawn: str) -> None:
    def draw(node: tree.Node) -> str:
        below = [*map(draw, node.children), *[f"+{node.omitted}"] * bool(node.omitted)]
        return node.label + (f"({' '.join(below)})" if below else "")

    records = claims.describe_records((RecordSet.read(record(name)) for name in names.split()), {})

    assert draw(tree.build_tree("example.com", records, room)) == drawn


def test_the_rows_of_the_tree_have_its_lines_and_count_what_is_left_out(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(tree, "RECORDS_OF_A_NAME", 2)
    monkeypatch.setattr(tree, "SIBLINGS", 2)
    names = ["1.a", "2.a", "3.a", "b", "b", "b", "c.b"]
    records = claims.describe_records((RecordSet.read(record(name)) for name in names), {})
    lines = {"through": "│ ", "blank": "  ", "branch": "├─", "last": "└─"}

    drawn = []
    for row in tree.list_rows(tree.build_tree("example.com", records)):
        label = f"{row.omitted} more at {row.search}" if row.omitted else row.node.label
        drawn.append("".join(lines[guide] for guide in row.guides) + label)

    assert drawn == [
        "example.com",
        "├─a",
        "│ ├─1",
        "│ ├─2",
        "│ └─1 more at *.a.example.com",
        "├─b",
        "├─b",
        "└─1 more at b.example.com",
        "  └─c",
    ]


def test_a_console_for_one_zone_says_nothing_about_the_others(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    client = start(RecordedCluster(monkeypatch, PUBLIC, record("a")), zone=ObjectKey("dns", "public"))

    assert "No record needs attention in all namespaces, in Zone dns/public." in client.get().text
    assert "www.example.org is not in Zone dns/public" in client.get("name", name="www.example.org").text
    assert "you can see no Zone dns/typo" in start(client.api.cluster, zone=ObjectKey("dns", "typo")).get().text
