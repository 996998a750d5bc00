"""The health of objects as Flux and Argo CD see it, with the rules of examples/gitops."""

from collections.abc import Callable
from importlib import import_module

from e2e.claims import summary
from e2e.conditions import conditions_of
from e2e.gitops.tool import EXAMPLES, SyncError
from e2e.kube import Document, load_documents
from e2e.polling import eventually
from e2e.suite.cluster import WITHIN, Cluster
from libdnsapi.contract.cel.engine import CelFailure, CelProblem, Environment
from libdnsapi.contract.cel.interpreter import InterpretingEngine

HEALTHY, PROGRESSING, DEGRADED = "Healthy", "Progressing", "Degraded"
(KUSTOMIZATION,) = load_documents((EXAMPLES / "flux-kustomization.yaml").read_text())
(_ARGOCD_CM,) = load_documents((EXAMPLES / "argocd-cm.yaml").read_text())


def await_healthy(cluster: Cluster, documents: list[Document], health: Callable[[Document], str]) -> None:
    """Wait until all are healthy. Raises SyncError as soon as one has failed."""

    def is_healthy(found: Document) -> bool:
        if (state := health(found)) == DEGRADED:
            raise SyncError(summary(found))
        return state == HEALTHY

    def unhealthy() -> list[str]:
        return [summary(one) for one in map(cluster.get, documents) if not is_healthy(one)]

    eventually(unhealthy, [].__eq__, within=WITHIN, what="healthy")


def by_argocd(found: Document) -> str:
    """Run the Lua script of the object's kind."""
    group = found["apiVersion"].partition("/")[0]
    script = _ARGOCD_CM["data"].get(f"resource.customizations.health.{group}_{found['kind']}")
    if script is None:
        return HEALTHY
    lua = import_module("lupa").LuaRuntime()  # it has no type hints
    return str(lua.eval(f"function(obj) {script} end")(lua.table_from(found, recursive=True))["status"])


def by_flux(found: Document) -> str:
    """Evaluate the expressions of the object's kind, or else the generic rules of kstatus."""
    generation = found["metadata"].get("generation")
    if found.get("status", {}).get("observedGeneration", generation) != generation:
        return PROGRESSING
    for rule in KUSTOMIZATION["spec"]["healthCheckExprs"]:
        if rule["kind"] == found["kind"]:
            order = (("inProgress", PROGRESSING), ("failed", DEGRADED), ("current", HEALTHY))
            return next((state for name, state in order if _holds(rule[name], found)), PROGRESSING)
    said = {one["type"]: one["status"] == "True" for one in conditions_of(found)}
    if "deletionTimestamp" in found["metadata"] or said.get("Reconciling"):
        return PROGRESSING
    if said.get("Stalled"):
        return DEGRADED
    return HEALTHY if said.get("Ready", True) else PROGRESSING


def _holds(expression: str, found: Document) -> bool:
    program = InterpretingEngine().compile(expression, Environment(("metadata", "status")))
    assert not isinstance(program, CelProblem), program
    answer = program.evaluate({"metadata": found["metadata"], "status": found.get("status", {})})
    return not isinstance(answer, CelFailure) and answer.value is True
