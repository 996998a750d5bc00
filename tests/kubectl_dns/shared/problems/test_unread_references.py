"""The sources may not read the object that `target-from` names. Only their Event can tell that."""

from collections.abc import Callable

import pytest

from kubectl_dns.commands.check import findings
from libdnsapi.api.meta import ResourceType
from libdnsapi.testing.faults import Fault, refused
from tests.kubectl_dns.shared.problems.installation import ADDRESS, TEAM, Installation, ingress, list_problems

CONFIG_MAPS = ResourceType("", "v1", "ConfigMap", "configmaps")
HOST = "app.example.com"


@pytest.mark.slow
def test_the_commands_name_the_missing_reference_and_not_the_running_sources(
    install: Callable[..., Installation],
) -> None:
    cluster = install()
    cluster.serve(CONFIG_MAPS)
    cluster.api.seed(CONFIG_MAPS, {"metadata": {"namespace": TEAM, "name": "edge"}, "data": {"address": ADDRESS}})
    for verb in ("get", "list"):
        cluster.api.fail(Fault(refused(403, "Forbidden", "forbidden"), verb, CONFIG_MAPS, times=10**6))
    cluster.run_sources(["ingress"])
    cluster.add_pipeline()
    cluster.put(ingress(HOST, "", **{"target-from": "configmaps/edge#{{ .data.address }}"}))
    cluster.run(seconds=120)

    said = " ".join(finding.message for finding in findings.records(cluster, TEAM))
    assert "1 needs attention" in said
    assert "sources.enabled" not in said
    [problem] = list_problems()["problems"]
    assert "a kind that the sources may not read" in problem["message"]
    assert "sources.references" not in str(problem)

    cluster.api.faults.clear()
    cluster.run(seconds=600)

    assert (cluster.answer(HOST), list_problems()["problems"]) == ([ADDRESS], [])
