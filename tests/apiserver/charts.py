"""The rendered chart, and bindings of its roles."""

from pathlib import Path
from typing import Any

from e2e.kube import Document
from e2e.repetitions import repeated
from e2e.toolchain.helm import find_helm
from tests.charts.conftest import rendered
from tests.charts.values import VALUES

CHART = Path(__file__).parents[2] / "charts" / "dnsapi"
FOREIGN = {"PodMonitor", "PrometheusRule", "Certificate"}
"""Kinds of other projects, whose CRDs this API server does not have."""
VALUE_NAMES = repeated(VALUES, first=["defaults", "everything set", "without the sources", "certificates"])


def render(values: dict[str, Any], folder: Path) -> list[Document]:
    return [one for one in rendered(find_helm(), folder, values) if one["kind"] not in FOREIGN]


def bound(role: str) -> Document:
    """Return the binding of somebody named like the role, in team-a."""
    group = "rbac.authorization.k8s.io"
    return {
        "apiVersion": f"{group}/v1",
        "kind": "RoleBinding",
        "metadata": {"namespace": "team-a", "name": role},
        "roleRef": {"apiGroup": group, "kind": "ClusterRole", "name": role},
        "subjects": [{"apiGroup": group, "kind": "User", "name": role}],
    }
