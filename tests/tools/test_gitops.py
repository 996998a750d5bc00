"""The health checks for Argo CD and Flux, run: the Lua by an interpreter of Lua, the CEL by our own."""

from collections.abc import Callable
from typing import Any

import pytest

from libdnsapi.contract.cel.engine import CelFailure, CelProblem, Environment
from libdnsapi.contract.cel.interpreter import InterpretingEngine
from tools.gitops import KINDS, Checked, expressions, lua

ZONE = next(kind for kind in KINDS if kind.kind == "Zone")
IDENTITY = next(kind for kind in KINDS if kind.kind == "Route53Identity")

Conditions = dict[str, tuple[str, str]]
ACCEPTED, PROGRAMMED = ("True", "Accepted"), ("True", "Programmed")
HEALTH: list[tuple[str, Conditions, int, str]] = [
    ("nobody has looked at it", {}, 1, "Progressing"),
    ("it is accepted alone", {"Accepted": ACCEPTED}, 1, "Progressing"),
    ("all is done", {"Accepted": ACCEPTED, "Programmed": PROGRAMMED}, 1, "Healthy"),
    ("it was done before an edit", {"Accepted": ACCEPTED, "Programmed": PROGRAMMED}, 2, "Progressing"),
    (
        "it is denied",
        {"Accepted": ("False", "DeniedByPolicy"), "Programmed": ("Unknown", "Reconciling")},
        1,
        "Degraded",
    ),
    ("its denial is old", {"Accepted": ("False", "DeniedByPolicy")}, 2, "Progressing"),
    ("AWS is at it", {"Accepted": ACCEPTED, "Programmed": ("False", "ProviderChangePending")}, 1, "Progressing"),
    ("a stranger is in the way", {"Accepted": ACCEPTED, "Programmed": ("False", "ProviderConflict")}, 1, "Degraded"),
    ("the cluster is passive", {"Accepted": ACCEPTED, "Programmed": ("False", "Passive")}, 1, "Healthy"),
    ("it was passive before an edit", {"Accepted": ACCEPTED, "Programmed": ("False", "Passive")}, 2, "Progressing"),
    ("its class is to come", {"Accepted": ("Unknown", "ZoneClassNotResolved")}, 1, "Progressing"),
]
"""What is the case, the conditions at generation 1, the generation, the health."""
NAMES = [row[0] for row in HEALTH]
ROWS = [row[1:] for row in HEALTH]


def subject(conditions: Conditions, generation: int) -> dict[str, Any]:
    listed = [
        {"type": kind, "status": status, "reason": reason, "message": "as it is", "observedGeneration": 1}
        for kind, (status, reason) in conditions.items()
    ]
    return {"metadata": {"generation": generation}, "spec": {}, "status": {"conditions": listed} if listed else {}}


def by_flux(checked: Checked, found: dict[str, Any]) -> str:
    """Return what Flux makes of it: the first of its three expressions that holds."""
    for name, health in (("inProgress", "Progressing"), ("failed", "Degraded"), ("current", "Healthy")):
        program = InterpretingEngine().compile(expressions(checked)[name], Environment(("metadata", "status")))
        assert not isinstance(program, CelProblem), program
        answer = program.evaluate({"metadata": found["metadata"], "status": found["status"]})
        assert not isinstance(answer, CelFailure), answer
        if answer.value is True:
            return health
    return "none"


def by_argocd(checked: Checked, found: dict[str, Any]) -> str:
    """Return the health that Argo CD shows."""
    return argocd_health(checked, found)["status"]


def argocd_health(checked: Checked, found: dict[str, Any]) -> dict[str, str]:
    """Return what Argo CD makes of it: status and message."""
    lupa = pytest.importorskip("lupa", reason="an interpreter of Lua is not installed")
    runtime = lupa.LuaRuntime()
    check = runtime.eval(f"function(obj) {lua(checked)} end")
    health = check(runtime.table_from(found, recursive=True))
    return {"status": str(health["status"]), "message": str(health["message"])}


@pytest.mark.parametrize(("conditions", "generation", "health"), ROWS, ids=NAMES)
def test_flux_sees_the_health_of_a_zone(conditions: Conditions, generation: int, health: str) -> None:
    assert by_flux(ZONE, subject(conditions, generation)) == health


@pytest.mark.parametrize(("conditions", "generation", "health"), ROWS, ids=NAMES)
def test_argocd_sees_the_health_of_a_zone(conditions: Conditions, generation: int, health: str) -> None:
    assert by_argocd(ZONE, subject(conditions, generation)) == health


@pytest.mark.parametrize(
    ("warning", "annotations", "health"),
    [
        ("LikelyMistake", {}, "Degraded"),
        ("SameValues", {}, "Healthy"),
        ("SameValuesPending", {}, "Progressing"),
        ("TakeoverPending", {}, "Progressing"),
        ("LikelyMistake", {"sources.dns.appthrust.io/private-name": "AdoptOnly"}, "Healthy"),
    ],
)
def test_argocd_sees_that_a_record_set_in_conflict_may_need_nobody(
    warning: str, annotations: dict[str, str], health: str
) -> None:
    found = subject({"Accepted": ACCEPTED, "Programmed": ("False", "ProviderConflict")}, 1)
    found["metadata"]["annotations"] = annotations
    found["status"]["warnings"] = [{"reason": warning, "message": "Why."}]
    assert by_argocd(next(kind for kind in KINDS if kind.kind == "RecordSet"), found) == health


def test_argocd_shows_what_is_paused_and_what_goes() -> None:
    paused, leaving = subject({}, 1), subject({}, 1)
    paused["status"] = {"paused": {"since": "2026-01-01T00:00:00Z"}}
    leaving["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z"

    assert by_argocd(ZONE, paused) == "Suspended"
    assert by_argocd(ZONE, leaving) == "Progressing"


def test_a_paused_zone_with_nothing_to_do_does_not_stop_sync_waves() -> None:
    found = subject({"Accepted": ACCEPTED, "Programmed": PROGRAMMED}, 1)
    found["status"]["paused"] = {"since": "noon"}
    assert argocd_health(ZONE, found) == {"status": "Healthy", "message": "Paused since noon; Accepted, Programmed"}


def test_argocd_shows_the_warnings_of_a_healthy_zone() -> None:
    found = subject({"Accepted": ACCEPTED, "Programmed": PROGRAMMED}, 1)
    found["status"]["warnings"] = [{"reason": "DeletionsHeld", "message": "42 deletions wait."}]
    health = argocd_health(ZONE, found)
    assert health == {"status": "Healthy", "message": "Accepted, Programmed; DeletionsHeld: 42 deletions wait."}


@pytest.mark.parametrize("ask", [by_flux, by_argocd])
def test_identities_are_healthy_when_their_credentials_work(ask: Callable[[Checked, dict[str, Any]], str]) -> None:
    works: Conditions = {"Accepted": ("True", "Accepted"), "Ready": ("True", "Ready")}
    denied: Conditions = {"Accepted": ("True", "Accepted"), "Ready": ("False", "AssumeRoleFailed")}

    assert ask(IDENTITY, subject(works, 1)) == "Healthy"
    assert ask(IDENTITY, subject(denied, 1)) == "Degraded"
