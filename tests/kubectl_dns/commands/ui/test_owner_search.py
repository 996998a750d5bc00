"""The search finds records by their namespace and by the objects that they come from. Lists tell Zones apart."""

import pytest

from tests.kubectl_dns import follower_zones as followed
from tests.kubectl_dns.commands.ui.clients import Client, Start
from tests.kubectl_dns.commands.ui.records import made_for, record
from tests.kubectl_dns.histories import RecordedCluster
from tests.kubectl_dns.memory_cluster import PRIVATE, PUBLIC, claim, member, zone
from tests.kubectl_dns.teams import TeamCluster

OBJECTS = (
    PUBLIC,
    made_for("shop", "Ingress/team-a/web"),
    made_for("blog", "Ingress/team-b/web"),
    made_for("beta", "Ingress/team-a/web-2"),
    made_for("db", "Service/team-a/web"),
    made_for("api", "HTTPRoute/team-b/web"),
    record("nginx", metadata__namespace="ingress"),
)


@pytest.fixture
def owner(start: Start, monkeypatch: pytest.MonkeyPatch) -> Client:
    return start(RecordedCluster(monkeypatch, *OBJECTS))


def search(client: Client, text: str, table: str = "Records", **filters: str) -> set[str]:
    return {row[0].partition(".")[0] for row in client.get("names", q=text, **filters).table(table)}


SEARCHES = {
    "team-b": {"api", "blog"},
    "namespace/team-b": {"api", "blog"},
    "-n team-b": {"api", "blog"},
    "ingress/web": {"shop", "blog"},
    "ing/web": {"shop", "blog"},
    "ingresses.networking.k8s.io/web": {"shop", "blog"},
    "ingress web": {"shop", "blog"},
    "ingress/team-b/web": {"blog"},
    "Ingress team-b/web": {"blog"},
    "ingress/web -n team-a": {"shop"},
    "ingress web --namespace=team-a": {"shop"},
    "db -n team-a": {"db"},
    "db -n team-b": set(),
    "blog.example.com --namespace team-b": {"blog"},
    "svc/web": {"db"},
    "httproute/web": {"api"},
    "recordset.dns.appthrust.io/db": {"db"},
    "rset/team-b/db": set(),
    "team-a/db": {"db"},
    "ingress/nginx": {"nginx"},
    "zone/public": {"shop", "blog", "beta", "db", "api", "nginx"},
    "ingress/": set(),
    "deployment/web": set(),
}


@pytest.mark.slow
def test_a_search_finds_a_namespace_or_an_object_as_kubectl_writes_it(owner: Client) -> None:
    assert {text: search(owner, text) for text in SEARCHES} == SEARCHES


def test_the_filters_apply_to_an_objects_records(owner: Client) -> None:
    assert search(owner, "ingress/web", namespace="team-b") == {"blog"}
    assert search(owner, "ingress/web", type="TXT") == set()


def test_a_part_of_a_namespace_is_found_apart_from_what_the_commands_list(owner: Client) -> None:
    assert search(owner, "am-b") == set()
    assert search(owner, "am-b", "Matching values") == {"api", "blog"}


def test_a_team_finds_only_its_own_object(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    assert search(start(TeamCluster(monkeypatch, *OBJECTS)), "ingress/web") == {"shop"}


@pytest.mark.parametrize(
    ("text", "objects"),
    [("ing/web", ["ingress/team-a/web", "ingress/team-b/web"]), ("svc/other", ["service/team-a/other"])],
)
def test_an_object_leads_to_its_explanation_even_without_a_record(owner: Client, text: str, objects: list[str]) -> None:
    seen = owner.get("names", q=text)

    assert [seen.link(f"Explain {name}") for name in objects] == [f"./name?name={name}" for name in objects]
    assert seen.commands == [f"kubectl dns explain {name} --no-dns" for name in objects]


def test_a_row_names_its_zone_only_if_another_has_the_domain(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    zones = (PUBLIC, PRIVATE, zone("other", "example.net"))
    records = (claim("a"), claim("b", "inside"), claim("c", "other", status__fqdn="www.example.net"))

    rows = start(RecordedCluster(monkeypatch, *zones, *records)).get("names").table("Records")

    names = {"www.example.com Zone dns/public", "www.example.com Zone dns/inside", "www.example.net"}
    assert {row[0] for row in rows} == names


def test_only_the_rows_of_a_follower_name_their_zone(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    client = start(RecordedCluster(monkeypatch, followed.LEADER, followed.FOLLOWER, followed.ORIGINAL, followed.COPY))

    assert ["Zone" in row[0] for row in client.get("names").table("Records")] == [False]
    assert ["Zone dns/second" in row[0] for row in client.get("names", zone="dns/second").table("Records")] == [True]


def test_a_members_identifier_stands_below_its_values(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    (row,) = start(RecordedCluster(monkeypatch, PUBLIC, member("blue", weight=9))).get("names").table("Records")

    assert row == ["www.example.com", "A", "300", "192.0.2.1 [blue] weight 9", "team-a", "Live"]
