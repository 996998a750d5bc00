"""Objects with very many host names: what the commands say of them, and how much work that takes."""

import cProfile
import json
import pstats
from collections.abc import Callable
from pathlib import Path

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.api.advice.sources import SOURCES
from libdnsapi.sources.forecast import hosts
from libdnsapi.sources.objects import namespace_limits
from libdnsapi.sources.records.plan import HostPlan, HostSnapshot
from libdnsapi.sources.records.previews import plan_host
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.shared.problems.event_stories import MAIN, RULES, delete, play
from tests.kubectl_dns.shared.problems.installation import TEAM, Installation, explain, ingress, list_problems

pytestmark = pytest.mark.slow

FIRST_NAMES = 3
STEP = SOURCES["TooManyNames"].action
WAIT = ("wait", "ingress/flood", f"--namespace={TEAM}", "--timeout=0s")


def flood(size: int, domain: str = "other.test") -> Document:
    made = ingress(f"flood.{domain}")
    made["spec"]["rules"] = [{"host": f"h{number:04}.{domain}"} for number in range(size)]
    return made


@pytest.fixture
def cluster(install: Callable[..., Installation]) -> Installation:
    installation = install(allowedRecordSets=RULES)
    installation.run_sources(["ingress"])
    play(installation, [MAIN])
    return installation


@pytest.fixture
def low_limits(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(namespace_limits, "MOST_UNPUBLISHED_NAMES", 10)
    monkeypatch.setattr(namespace_limits, "MOST_UNSERVED_NAMES", FIRST_NAMES)


@pytest.fixture
def planned(monkeypatch: pytest.MonkeyPatch) -> set[str]:
    """Return the names that the plugin plans."""
    names: set[str] = set()

    def note_name(snapshot: HostSnapshot) -> HostPlan:
        names.add(snapshot.host.hostname)
        return plan_host(snapshot)

    monkeypatch.setattr(hosts, "plan_host", note_name)
    return names


@pytest.mark.usefixtures("low_limits")
@pytest.mark.parametrize(("tenant", "lack"), [("", "no pipeline serves"), (TEAM, "you can see no Zone for")])
def test_a_namespace_past_its_limit_is_a_problem_until_the_step_is_taken(
    cluster: Installation, planned: set[str], tenant: str, lack: str
) -> None:
    play(cluster, [flood(2_000)])
    cluster.tenant = tenant

    [problem] = list_problems()["problems"]
    explained = explain("ingress/flood")
    waited = called(*WAIT)

    assert (problem["reason"], problem["nextStep"]) == ("TooManyNames", STEP)
    assert problem["message"].startswith(f"{lack} h0003.other.test and 1,996 more of its names. Such names count")
    assert problem["message"] in explained.out
    assert problem["message"] in waited.out
    assert STEP in explained.out
    assert STEP in waited.err
    assert len(planned) == FIRST_NAMES

    play(cluster, [delete(flood(0))])

    assert list_problems()["problems"] == []


@pytest.mark.usefixtures("low_limits")
def test_a_namespace_at_its_limit_is_no_problem(cluster: Installation) -> None:
    play(cluster, [flood(10)])

    assert list_problems()["problems"] == []


@pytest.mark.usefixtures("low_limits")
def test_the_event_names_one_host_and_says_that_no_pipeline_serves_it(cluster: Installation) -> None:
    play(cluster, [flood(20)])

    assert {event.note for event in cluster.events if event.reason == "TooManyNames"} == {
        "h0003.other.test and more hosts: served by no pipeline. Such names count too, and the objects of this "
        f"namespace ask for more than 10 names without a RecordSet. {STEP}"
    }


@pytest.mark.usefixtures("low_limits")
def test_the_event_tells_served_names_from_others(cluster: Installation) -> None:
    mixed = flood(20)
    mixed["spec"]["rules"] += flood(20, "example.com")["spec"]["rules"]
    play(cluster, [mixed])

    note = next(event.note for event in cluster.events if event.reason == "TooManyNames")
    assert ".example.com and more hosts: not published for this object, because" in note
    assert note.endswith(f"h0003.other.test and more hosts: served by no pipeline. Such names count too. {STEP}")
    assert note.count("more hosts") == 2


@pytest.mark.usefixtures("low_limits")
def test_one_name_of_a_flood_is_explained_without_planning_the_others(cluster: Installation, planned: set[str]) -> None:
    play(cluster, [flood(50)])

    explained = explain("h0040.other.test")

    assert f"no Zone that namespace {TEAM} may use contains h0040.other.test" in explained.out
    assert planned == {"h0040.other.test"}


@pytest.mark.usefixtures("low_limits", "cluster")
def test_a_plan_warns_of_a_flood(tmp_path: Path) -> None:
    file = tmp_path / "flood.json"
    file.write_text(json.dumps(flood(20)))

    plan = called("plan", f"--namespace={TEAM}", f"--filename={file}")

    assert "no pipeline serves h0003.other.test and 16 more of its names" in plan.out
    assert plan.status == ExitCode.UNKNOWN


@pytest.mark.parametrize("tenant", ["", TEAM])
def test_a_short_wait_for_a_name_in_no_zone_raises_no_hope(cluster: Installation, tenant: str) -> None:
    play(cluster, [flood(1)])
    cluster.tenant = tenant

    waited = called(*WAIT)

    assert waited.status == ExitCode.TIMEOUT
    assert "Timed out. Waiting does not help, unless" in waited.err
    assert ".." not in waited.err


def count_calls(cluster: Installation, size: int, domain: str) -> int:
    """Return how many functions `explain` calls for an Ingress of this size."""
    play(cluster, [flood(size, domain)])
    explain("ingress/flood")  # for the imports
    with cProfile.Profile() as profile:
        explain("ingress/flood")
    return sum(calls for _, calls, *_ in pstats.Stats(profile).stats.values())


@pytest.mark.parametrize("domain", ["other.test", "example.com"])
def test_each_further_name_costs_explain_as_much_as_the_one_before(cluster: Installation, domain: str) -> None:
    cluster.tenant = TEAM

    small, middle, large = [count_calls(cluster, size, domain) for size in (30, 60, 90)]

    assert 0 < large - middle <= (middle - small) * 1.02
