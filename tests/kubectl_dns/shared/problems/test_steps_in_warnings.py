"""A team has only kubectl. The Warning of its object gives one step, after which the name answers."""

from collections.abc import Callable

import pytest

from libdnsapi.api.meta import ObjectKey
from tests.kubectl_dns.shared.problems.faults import APP, HOST, INTERNAL, SERVICE
from tests.kubectl_dns.shared.problems.installation import (
    ADDRESS,
    NEIGHBOUR,
    TEAM,
    Installation,
    ingress,
    list_problems,
)
from tests.sources_controller.world import INGRESSES

pytestmark = pytest.mark.slow
Install = Callable[..., Installation]


def start(install: Install, **spec: object) -> Installation:
    cluster = install(**spec)
    cluster.run_sources(["ingress", "service"])
    cluster.add_pipeline()
    return cluster


def list_warnings(cluster: Installation) -> list[tuple[str, str]]:
    warnings = []
    for event in cluster.events:
        is_on_source = event.regarding.kind in ("Ingress", "Service") and event.regarding.namespace == TEAM
        if is_on_source and event.type == "Warning":
            warnings.append((event.reason, event.note))
    return warnings


def test_a_mistyped_domain_keeps_a_warning_and_a_foreign_one_gets_none(install: Install) -> None:
    cluster = start(install)
    cluster.put(ingress("app.exmaple.com"), ingress("shop.example.org"))
    ((reason, note),) = list_warnings(cluster)
    assert reason == "NoPipeline"
    assert note.endswith(f"covers app.exmaple.com. Do you mean {HOST}?")
    for cluster.tenant in (TEAM, ""):
        (problem,) = list_problems()["problems"]
        assert problem["message"].count(f"Do you mean {HOST}?") == 1

    cluster.events.clear()
    cluster.run(seconds=3000)
    assert list_warnings(cluster) == [(reason, note)]

    cluster.put(APP)
    assert cluster.answer(HOST) == [ADDRESS]


def test_services_without_an_address_get_their_own_reason_and_only_their_own_step(install: Install) -> None:
    cluster = start(install)
    cluster.put(INTERNAL)
    ((reason, note),) = list_warnings(cluster)
    assert reason == "NoTarget"
    assert note.endswith("publish its cluster address with internal-hostname")

    cluster.events.clear()
    cluster.put(SERVICE | {"status": {}})
    cluster.run(seconds=600)
    ((reason, note),) = list_warnings(cluster)
    assert reason == "LoadBalancerWithoutAddress"
    assert note.count("Wait if the Service is new") == 1

    cluster.put(SERVICE)
    assert cluster.answer(HOST) == [ADDRESS]


def test_nobody_is_asked_for_a_name_that_is_given_up_already(install: Install) -> None:
    cluster = start(install, protection={})
    cluster.put(ingress(HOST, "203.0.113.9", NEIGHBOUR), APP)
    assert "ask it to give the name up" in list_warnings(cluster)[-1][1]

    cluster.run(cluster.api.delete(INGRESSES, ObjectKey(NEIGHBOUR, "app")), seconds=180)
    assert list_warnings(cluster)[-1][1].endswith("This RecordSet can take over then.")

    cluster.run(seconds=400)
    assert cluster.answer(HOST) == [ADDRESS]
