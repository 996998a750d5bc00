"""More namespaces cost an administrator no more requests, and each team's problems are still found."""

import json
from collections import Counter
from pathlib import Path

import pytest

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects.availability import PlaceReader
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.namespace_cluster import ManyNamespaces
from tests.kubectl_dns.namespace_views import CASES

FEW, MANY = 20, 40
OF_EACH_TEAM = {
    ("lost", "ZoneNotResolved"),
    ("misspelt", "NoPipeline"),
    ("waiting", "IngressWithoutAddress"),
    ("unaccepted", "RouteNotAccepted"),
    ("unpublished", "RecordSetNotWritten"),
}


def count_requests(case: str, teams: int) -> Counter[str]:
    cluster = ManyNamespaces(teams)
    with cluster.serving():
        CASES[case]()
    return cluster.requests


def read_problems(cluster: ManyNamespaces, *scope: str) -> dict[str, set[tuple[str, str]]]:
    """Return the name and the reason of each object with a problem, by namespace."""
    with cluster.serving():
        ended = called("records", "--problems", "--output=json", *scope)
    found: dict[str, set[tuple[str, str]]] = {}
    for problem in json.loads(ended.out)["problems"]:
        subject = problem["object"]
        found.setdefault(subject["namespace"], set()).add((subject["name"], problem["reason"]))
    return found


@pytest.mark.parametrize("case", CASES)
def test_twice_the_namespaces_and_zones_need_the_same_requests(case: str) -> None:
    assert count_requests(case, MANY) == count_requests(case, FEW)


def test_the_last_team_has_the_same_problems_as_the_first() -> None:
    found = read_problems(ManyNamespaces(FEW), "--all-namespaces")

    for number in range(FEW):
        expected = {*OF_EACH_TEAM, (f"not-team-{number}", "NotAllowedByZone")}
        if number % 5 == 0:
            expected.add(("no-pipeline", "NoPipeline"))  # its other Ingress is answered by an unmanaged record
        assert found[f"team-{number}"] == expected


def test_a_tenant_finds_the_zone_of_a_misspelt_host_in_its_grant() -> None:
    found = read_problems(ManyNamespaces(FEW, readable=["team-7"]), "--namespace=team-7")

    assert found.keys() == {"team-7"}
    assert {("misspelt", "NoPipeline"), ("not-team-7", "NotAllowedByZone")} <= found["team-7"]


@pytest.mark.parametrize(
    ("is_administrator", "requests", "domains"),
    [
        (True, {"zones": 1, "zonegrants": 4}, ("example.com", "team-0.example", "team-5.example")),
        (False, {"zones": 11, "zonegrants": 11}, ("example.com", "team-5.example")),
    ],
)
def test_the_zones_of_many_namespaces(*, is_administrator: bool, requests: dict, domains: tuple[str, ...]) -> None:
    teams = [f"team-{number}" for number in range(10)]
    cluster = ManyNamespaces(len(teams), None if is_administrator else teams)
    with cluster.serving():
        reader = PlaceReader(Cluster(Path("none")))
        known = {team: reader.read(team) for team in teams}

    assert cluster.requests == requests
    assert known["team-5"].domains == domains
    for team in teams:
        [shared] = known[team].find_closest("www.example.com")
        assert shared.grant.records[0].name.pattern == rf".+\.{team}"
