"""A team reads only what concerns it, in its own words, and learns who can act."""

import json
from collections.abc import Callable

import pytest

from kubectl_dns.commands.init.teams import build_open_rule
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.connection.rights import forbid
from tests.kubectl_dns.name_server import serving
from tests.kubectl_dns.shared.problems.faults import pipeline
from tests.kubectl_dns.shared.problems.installation import (
    ADDRESS,
    TEAM,
    Installation,
    explain,
    gateway,
    ingress,
    list_problems,
    route,
)
from tests.kubectl_dns.teams import TeamCluster, grant

pytestmark = pytest.mark.slow
Install = Callable[..., Installation]
HOST = "app.example.com"
PROBLEMS = ("records", "--problems", f"--namespace={TEAM}")


@pytest.fixture
def cluster(install: Install) -> Installation:
    made = install()
    made.run_sources(["ingress", "gateway-httproute"])
    made.add_pipeline()
    return made


def test_the_list_of_problems_asks_the_given_name_server(install: Install) -> None:
    cluster = install()
    cluster.put(ingress(HOST))
    cluster.tenant = TEAM

    for answers, names in (({}, [HOST]), ({(HOST, "A"): ["192.0.2.1"]}, [])):
        with serving(answers) as server:
            listed = json.loads(called(*PROBLEMS, "--dns", f"--name-server={server}", "-ojson").out)
        assert ([problem["name"] for problem in listed["problems"]], listed["untold"]) == (names, [])
    assert "needs --problems and --dns" in called(*PROBLEMS, "--name-server=127.0.0.1").err


def test_the_operator_gives_a_pipeline_a_zone(cluster: Installation) -> None:
    zones = {"refs": [{"namespace": "bench", "name": "missing"}]}
    cluster.put(pipeline("empty", zones=zones, domainFilter={"include": [HOST]}))
    cluster.put(ingress(HOST, **{"cluster-provider": "empty"}))

    assert [problem["who"] for problem in list_problems()["problems"]] == ["operator"]
    assert "Who can act: operator." in explain("ingress/app").out


def test_the_owner_of_a_gateway_gives_it_an_address(cluster: Installation) -> None:
    cluster.put(gateway(ADDRESS) | {"status": {}}, route(HOST))

    assert [problem["who"] for problem in list_problems()["problems"]] == ["owner of the Gateway"]
    assert "Who can act: owner of the Gateway." in explain("httproute/app").out


def test_a_kind_that_a_team_may_not_list_is_named_only_if_the_team_may_use_it(cluster: Installation) -> None:
    cluster.put(ingress("web.example.com"))
    cluster.faults = forbid("/httproutes")
    assert called(*PROBLEMS).err.endswith(f"No problems in {TEAM}.\n")

    cluster.faults = forbid("/httproutes", "/events")
    assert "HTTPRoute" in called(*PROBLEMS).err

    cluster.faults = forbid("/httproutes")
    cluster.put(gateway(ADDRESS) | {"status": {}}, route(HOST))
    cluster.run(seconds=600)
    assert "HTTPRoute" in called(*PROBLEMS).err  # only an Event names the route

    cluster.put(gateway(ADDRESS))
    cluster.events.clear()
    assert "HTTPRoute" in called(*PROBLEMS).err


def test_zones_puts_the_pattern_of_all_host_names_into_words(monkeypatch: pytest.MonkeyPatch) -> None:
    TeamCluster(monkeypatch, changed(grant(), spec__records=build_open_rule()["records"]))

    assert "any host name, but no apex, wildcard or underscore" in called("zones", "--namespace=team-a").out
