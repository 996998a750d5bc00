"""A source object has a fault. The commands name a step, the test takes it, and the name then answers."""

from collections.abc import Callable
from pathlib import Path

import pytest
import yaml

from tests.kubectl_dns.calls import called
from tests.kubectl_dns.shared.problems.faults import (
    APP,
    COMMON,
    HOST,
    RARE,
    Fault,
    changed,
    named,
    pipeline,
)
from tests.kubectl_dns.shared.problems.installation import (
    ADDRESS,
    TEAM,
    Installation,
    explain,
    ingress,
    list_problems,
)
from tests.kubectl_dns.whole_zone.running import read_json, stranger

pytestmark = pytest.mark.slow
SOURCE_FLAGS = {"Ingress": "ingress", "HTTPRoute": "gateway-httproute", "Service": "service", "DNSEndpoint": "crd"}


WILDCARD = "*.example.com"
WITH_WILDCARD = ingress(HOST, tls=WILDCARD)


FAULTS = [
    *(pytest.param(fault, id=title) for title, fault in COMMON.items()),
    *(pytest.param(fault, id=title, marks=pytest.mark.repetition) for title, fault in RARE.items()),
]


@pytest.mark.parametrize("fault", FAULTS)
def test_the_name_answers_after_the_step_for_its_fault(fault: Fault, install: Callable[..., Installation]) -> None:
    cluster = install(at=fault.at)
    cluster.run_sources(
        sorted({SOURCE_FLAGS[stored["kind"]] for stored in fault.objects if stored["kind"] in SOURCE_FLAGS})
    )
    cluster.put(pipeline(), *fault.objects)
    typed = f"{fault.objects[-1]['kind'].lower()}/app"

    # The Zone's owner lists the problems. The team may read neither the pipeline nor the Gateway.
    (problem,) = list_problems()["problems"]
    assert problem["reason"] == fault.reason
    assert fault.step in f"{problem['message']} {problem['nextStep']}"
    if fault.reason == "RecordTypesConflict":  # it has several steps, and only one of them fits
        assert fault.step in problem["nextStep"]
    cluster.tenant = TEAM
    for ended in (explain(typed), called("wait", typed, f"--namespace={TEAM}", "--timeout=0s")):
        assert ended.status != 0
        assert fault.step in " ".join(f"{ended.out} {ended.err}".split())

    cluster.put(*fault.mended)

    assert cluster.answer(fault.name) == [*fault.answer]
    assert explain(typed).status == 0
    cluster.tenant = ""
    assert list_problems()["problems"] == []


@pytest.mark.parametrize(("target", "status"), [(ADDRESS, 0), ("192.0.2.99", 1)])
def test_a_plan_refuses_an_ingress_only_if_the_annotation_of_another_has_another_address(
    target: str, status: int, install: Callable[..., Installation], tmp_path: Path
) -> None:
    cluster = install()
    cluster.run_sources(["ingress"])
    cluster.put(pipeline(), named(ingress(HOST, target=target), "other"), APP)
    file = tmp_path / "app.yaml"
    file.write_text(yaml.safe_dump(APP))

    assert called("plan", f"--filename={file}", f"--namespace={TEAM}").status == status


def test_the_earlier_address_answers_after_the_step_of_undo(install: Callable[..., Installation]) -> None:
    cluster = install()
    cluster.run_sources(["ingress"])
    cluster.put(pipeline(), APP)
    cluster.run(seconds=600)
    cluster.put(ingress(HOST, target="192.0.2.99"))
    cluster.run(seconds=180)
    assert cluster.answer(HOST) == ["192.0.2.99"]

    step = f"apply the earlier version of Ingress {TEAM}/app"
    for cluster.tenant, ending in (("", f"{step}. The record had {ADDRESS} (ttl 300)"), (TEAM, step)):
        undone = called("undo", HOST, f"--namespace={TEAM}")
        assert (undone.status, undone.out) == (1, "")
        assert " ".join(undone.err.split()).endswith(ending)

    cluster.put(APP)

    assert (cluster.answer(HOST), explain("ingress/app").status) == ([ADDRESS], 0)


def test_a_wildcard_of_a_certificate_answers_once_a_rule_has_it(install: Callable[..., Installation]) -> None:
    cluster = install()
    cluster.run_sources(["ingress"])
    cluster.put(pipeline(), WITH_WILDCARD)
    assert cluster.answer(WILDCARD) == []
    assert "If you want its record, add it to spec.rules." in explain(WILDCARD).out

    cluster.put(changed(WITH_WILDCARD, "spec.rules", [{"host": HOST}, {"host": WILDCARD}]))

    assert (cluster.answer(WILDCARD), explain(WILDCARD).status) == ([ADDRESS], 0)


def test_no_refused_wildcard_is_left_once_the_certificate_has_the_hosts(install: Callable[..., Installation]) -> None:
    cluster = install(stranger("*", "A", "192.0.2.77"))
    cluster.run_sources(["ingress"])
    cluster.put(pipeline(), changed(WITH_WILDCARD, "spec.rules", [{"host": WILDCARD}]))
    cluster.put(WITH_WILDCARD)
    assert f"In spec.tls of Ingress {TEAM}/app, write its own hosts in place of the wildcard." in explain(WILDCARD).out

    cluster.put(ingress(HOST, tls=HOST))

    assert (cluster.answer(HOST), explain("ingress/app").status) == ([ADDRESS], 0)
    assert [record["name"] for record in read_json("records", f"--namespace={TEAM}")["items"]] == [HOST]
