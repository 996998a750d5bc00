"""Each next step that the list of problems and `explain` give for a source object is taken, and the name then works."""

import re
from collections.abc import Callable

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.source_kinds import CHART_KINDS
from tests.kubectl_dns.name_server import serving
from tests.kubectl_dns.shared.problems.installation import (
    ADDRESS,
    CHART_SOURCES,
    TEAM,
    Installation,
    endpoint,
    explain,
    list_problems,
    service,
)
from tests.kubectl_dns.shared.problems.next_steps import (
    APP,
    CASES,
    HOST,
    Case,
    type_the_step,
)
from tests.kubectl_dns.shared.sources.beside import resource_of
from tests.kubectl_dns.whole_zone.running import stranger

pytestmark = pytest.mark.slow
OPTIONS_OF_THE_ZONE = "example.com --name zone --namespace bench"


@pytest.mark.parametrize("case", CASES.values(), ids=CASES)
def test_the_name_works_after_its_next_step(case: Case, install: Callable[..., Installation]) -> None:
    strangers = [stranger("app", "A", case.unmanaged)] if case.unmanaged else []
    cluster = install(*strangers, **case.zone)
    if case.sources:
        cluster.run_sources(case.sources)
    if case.pipeline is not None:
        cluster.add_pipeline(**case.pipeline)
    cluster.put(*case.objects)
    typed = f"{resource_of(case.objects[-1]).plural}/app"

    (problem,) = list_problems()["problems"]
    explained = explain(typed)
    assert case.step in problem["nextStep"]
    assert (explained.status, explained.out.count("Who can act")) == (1, 1)
    assert problem["nextStep"] in explained.out

    case.take(cluster, problem["nextStep"])
    cluster.run()

    assert cluster.answer(HOST) == [case.answer]
    assert (list_problems()["problems"], explain(typed).status) == ([], 0)


@pytest.mark.parametrize(
    ("stored", "sources", "has_pipeline"),
    [
        (APP, (), False),
        pytest.param(service(HOST), ("ingress",), True, marks=pytest.mark.repetition),
        pytest.param(endpoint(HOST, "A", ADDRESS), (), False, marks=pytest.mark.repetition),
    ],
    ids=["both are missing", "the chart omits Services", "a DNSEndpoint"],
)
def test_a_team_that_cannot_see_what_is_missing_gets_one_step_for_chart_and_pipeline(
    stored: Document, sources: tuple[str, ...], *, has_pipeline: bool, install: Callable[..., Installation]
) -> None:
    cluster = install()
    if sources:
        cluster.run_sources(sources)
    if has_pipeline:
        type_the_step(cluster, f"`kubectl dns init {OPTIONS_OF_THE_ZONE}`")
    cluster.put(stored)
    cluster.tenant = TEAM
    typed = f"{resource_of(stored).plural}/app"
    with serving({}) as server:
        explained = explain(typed, f"--name-server={server}")
    (step,) = re.findall(r"It needs the chart value .+, and a pipeline that selects it, .+", explained.out)
    assert explained.status == 1

    type_the_step(cluster, step)

    assert (cluster.answer(HOST), explain(typed).status) == ([ADDRESS], 0)


def test_running_sources_tell_a_team_that_only_the_pipeline_is_missing(install: Callable[..., Installation]) -> None:
    cluster = install()
    cluster.run_sources(["ingress"])
    cluster.put(APP)
    cluster.tenant = TEAM
    (step,) = re.findall(r"Give the name's Zone a pipeline: .+", explain("ingress/app").out)

    type_the_step(cluster, step.replace("...", OPTIONS_OF_THE_ZONE))

    assert (cluster.answer(HOST), explain("ingress/app").status) == ([ADDRESS], 0)


def test_the_steps_know_which_kinds_the_chart_reads_by_default() -> None:
    assert {kind.flag for kind in CHART_KINDS} == set(CHART_SOURCES)
