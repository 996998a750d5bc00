"""A change that no controller has answered for minutes is the operator's problem. A bulk or a pause is none."""

import json
from datetime import UTC, datetime, timedelta

import pytest

from kubectl_dns.client.cluster import Document
from libdnsapi.api.names import RECORDSET_FINALIZER
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.ui.clients import Start
from tests.kubectl_dns.commands.ui.conftest import start  # noqa: F401 — a fixture
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster, claim

NOW = datetime(2020, 3, 1, 12, tzinfo=UTC)
"""The cluster's time. This machine's clock is years ahead."""
DAY = 24 * 60
FINALIZERS = [RECORDSET_FINALIZER]


def ago(minutes: float) -> str:
    return f"{NOW - timedelta(minutes=minutes):%Y-%m-%dT%H:%M:%SZ}"


def written(part: str, minutes: float) -> Document:
    return {"manager": part, "operation": "Update", "time": ago(minutes), "fieldsV1": {f"f:{part}": {"f:x": {}}}}


def status(generation: int, minutes: float, reason: str = "Programmed", cause: str = "") -> Document:
    seen = {"observedGeneration": generation, "message": "Why."}
    accepted = {"type": "Accepted", "status": "True", "reason": "Accepted", "lastTransitionTime": ago(DAY)}
    programmed = {"type": "Programmed", "status": str(reason == "Programmed"), "reason": reason}
    conditions = [seen | accepted, seen | programmed | {"lastTransitionTime": ago(minutes)}]
    waits = {"waitsFor": {"cause": cause, "needsPerson": cause == "Resume"}} if cause else {}
    return {"fqdn": "www.example.com", "observedGeneration": generation, "conditions": conditions, **waits}


def www(stored: Document, *writes: Document, generation: int = 2, **changes: object) -> Document:
    metadata = {"generation": generation, "creationTimestamp": ago(DAY), "managedFields": list(writes)}
    made = claim("www", status=stored, metadata__finalizers=FINALIZERS)
    return changed(made | {"metadata": made["metadata"] | metadata}, **changes)


def edited(minutes: float) -> Document:
    return www(status(1, DAY), written("spec", minutes), written("status", DAY))


def neighbour(stored: Document, minutes: float) -> Document:
    named = stored | {"fqdn": "api.example.com"}
    return www(named, written("status", minutes), metadata__name="api", spec__name="api")


def lease(minutes: float) -> Document:
    metadata = {"namespace": "dns-system", "name": "dnsapi-core"}
    spec = {"holderIdentity": "core-0", "renewTime": ago(minutes)}
    return {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": metadata, "spec": spec}


UNDATED = www(status(1, DAY))
SENT_ON = www(status(2, 6, "ProviderChangePending"))
PAUSED = www(status(2, 60, "ProviderChangeDeferred", "Resume"))
SILENT = {
    "an edit": ("core", edited(6)),
    "an edit beside old statuses": ("core", edited(6), neighbour(status(2, DAY), 7)),
    "a new RecordSet": ("core", www({}, generation=1, metadata__creationTimestamp=ago(6))),
    "a deletion": ("core", www(status(1, DAY), metadata__deletionTimestamp=ago(6))),
    "an edit by the sources": ("core", UNDATED, lease(6)),
    "an edit that only core has seen": ("provider's", SENT_ON),
    "while core sends more on": ("provider's", SENT_ON, neighbour(status(2, 1, "ProviderChangePending"), 1)),
}
PATIENT = {
    "a fresh edit": (edited(4),),
    "a bulk whose statuses arrive": (edited(20), neighbour(status(2, DAY), 1)),
    "a bulk whose results arrive": (SENT_ON, neighbour(status(2, DAY), 1)),
    "a queue at the provider": (www(status(2, 60, "ProviderChangeDeferred", "Queue")),),
    "a pause": (PAUSED,),
    "an edit that has left no time": (www(status(1, DAY), written("spec", DAY), written("status", DAY)), lease(0)),
    "an edit by the sources, without a Lease": (UNDATED,),
    "a deletion that core has finished": (
        www(status(1, DAY), metadata__deletionTimestamp=ago(6), metadata__finalizers=["example.com/other"]),
    ),
}


def list_problems() -> list[Document]:
    return json.loads(called("records", "--problems", "-n", "team-a", "-o", "json").out)["problems"]


@pytest.mark.parametrize("case", SILENT)
def test_a_change_without_an_answer_is_the_operators_problem(monkeypatch: pytest.MonkeyPatch, case: str) -> None:
    controller, *objects = SILENT[case]
    MemoryCluster(monkeypatch, PUBLIC, *objects, now=lambda: NOW)

    (problem,) = list_problems()
    (explained,) = json.loads(called("explain", "rset/www", "-n", "team-a", "--no-dns", "-o", "json").out)["records"]

    assert (problem["reason"], problem["who"]) == ("ControllerSilent", "operator")
    assert problem["message"].startswith(f"the {controller} controller")
    assert problem["message"] in [step["message"] for step in explained["steps"]]
    assert explained["actions"] == [{"who": "operator", "text": problem["nextStep"]}]


@pytest.mark.parametrize("case", PATIENT)
def test_an_ordinary_wait_blames_no_controller(monkeypatch: pytest.MonkeyPatch, case: str) -> None:
    MemoryCluster(monkeypatch, PUBLIC, *PATIENT[case], now=lambda: NOW)

    assert [problem for problem in list_problems() if problem["who"] == "operator"] == []


def test_the_next_step_finds_the_stopped_controller(monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, PUBLIC, edited(6), lease(6), now=lambda: NOW)
    (problem,) = list_problems()

    checked = called(*problem["nextStep"].partition("kubectl dns ")[2].split(), "--no-dns", "-o", "json")

    findings = {finding["id"]: finding["message"] for finding in json.loads(checked.out)["findings"]}
    assert findings["dnsapi-core"] == "it has no leader"


@pytest.mark.parametrize(("minutes_since_status", "is_problem"), [(7, True), (1, False)])
def test_the_console_agrees(
    start: Start,  # noqa: F811 — the imported fixture
    monkeypatch: pytest.MonkeyPatch,
    minutes_since_status: int,
    is_problem: bool,
) -> None:
    objects = (edited(6), neighbour(status(2, DAY), minutes_since_status))
    client = start(MemoryCluster(monkeypatch, PUBLIC, *objects, now=lambda: NOW))

    assert [row[:2] for row in client.get().table("Problems")] == [["operator", "www.example.com"]] * is_problem
    assert ("Who can act: operator." in client.get("name", name="www.example.com").text) is is_problem


@pytest.mark.parametrize(
    ("stored", "headline"),
    [
        (PAUSED, "keeps its old answer in DNS, because the edit is not live (Held)"),
        (edited(1), "may keep its old answer in DNS, because the edit is not live (Pending)"),
        (www(status(1, 1, "ProviderChangeDeferred", "Resume"), generation=1), "A is not live (Held)"),
    ],
)
def test_an_edit_that_waits_leaves_the_old_answer(
    monkeypatch: pytest.MonkeyPatch, stored: Document, headline: str
) -> None:
    MemoryCluster(monkeypatch, PUBLIC, stored, now=lambda: NOW)

    assert headline in " ".join(called("explain", "www.example.com", "-n", "team-a", "--no-dns").out.split())
