# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""`kubectl dns explain` with the real sources, for a team that has only the role `edit` in its namespace."""

import json

import pytest

from e2e.kube import Document
from e2e.polling import eventually
from e2e.suite.cluster import Cluster
from e2e.suite.sources import document
from e2e.suite.sources_examples import Applied
from e2e.suite.users import dns

pytest_plugins = ("e2e.suite.sources_process",)
pytestmark = pytest.mark.usefixtures("sources", "zone")

USER, RBAC = "e2e-team", "rbac.authorization.k8s.io"


def ingress(team: str, name: str, host: str, **annotations: str) -> Document:
    return document("networking.k8s.io/v1", "Ingress", team, name, {"rules": [{"host": host}]}, **annotations)


def explained(typed: str, team: str) -> tuple[int, str, str]:
    """Return the exit status, the kind that asks, and the reason of the first step that stops it."""
    done = dns("explain", typed, "--no-dns", "--output=json", "--namespace", team, f"--as={USER}")
    assert done.stdout, done.stderr
    found = json.loads(done.stdout)
    (one,) = found["records"] + found["requests"]
    reasons = (step["reason"] for step in one["steps"] if step["id"] == one["stoppedAt"])
    return done.returncode, (one.get("source") or one["sources"][0])["kind"], next(reasons, "")


def test_a_team_learns_why_its_objects_have_no_record(
    cluster: Cluster, applied: Applied, team: str, domain: str
) -> None:
    subjects = [{"kind": "User", "name": USER, "apiGroup": RBAC}]
    binding = {"apiVersion": f"{RBAC}/v1", "kind": "RoleBinding", "metadata": {"namespace": team, "name": USER}}
    cluster.apply(
        binding | {"subjects": subjects, "roleRef": {"kind": "ClusterRole", "name": "edit", "apiGroup": RBAC}}
    )
    waiting = ingress(team, "waiting", f"waiting.{domain}")
    cluster.apply(waiting)
    applied.documents.append(waiting)
    applied.apply(
        ingress(team, "live", f"live.{domain}"),
        ingress(team, "misspelt", f"misspelt.{domain}", provider="mian"),
        document("v1", "Service", team, "inside", {"ports": [{"port": 80}]}, hostname=f"inside.{domain}"),
    )

    eventually(lambda: explained("ingress/live", team) == (0, "Ingress", ""), what="a live name")
    eventually(
        lambda: explained(f"misspelt.{domain}", team) == (1, "Ingress", "PipelineNotFound"), what="the sources' Event"
    )
    assert explained(f"waiting.{domain}", team) == (1, "Ingress", "IngressWithoutAddress")
    assert explained("svc/inside", team) == (1, "Service", "NoTarget")
