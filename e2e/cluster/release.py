"""The charts in the cluster: installed and upgraded by helm, as an operator does, and tested by their own test."""

import json
import os
import subprocess
import sys
from pathlib import Path

from e2e.acme import played
from e2e.cluster import backends, images, isolation
from e2e.cluster.layout import SYSTEM, Layout
from e2e.cluster.node import Say
from e2e.cluster.programs import ClusterError
from e2e.kube import Document
from e2e.pages import from_checkout
from e2e.stack.layout import ROOT
from e2e.toolchain.helm import find_helm

RELEASE = "dnsapi"
WAIT = ("--wait", "--timeout", "5m")
DEPLOYED = (*images.COMPONENTS, "sources")
"""The components of the chart that run here. The sources run from core's image."""


def install(layout: Layout, say: Say, *options: str) -> None:
    """Install or upgrade both charts; `options` are for the chart dnsapi. Raises ClusterError with helm's words."""
    values, needed = layout.config("values.json"), layout.config("needed.json")
    values.write_text(json.dumps(chart_values()))
    items = [{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": one}} for one in backends.NAMESPACES]
    needed.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": [*items, *played.definitions()]}))
    kubectl(layout, "apply", "--server-side", "--filename", str(needed))
    namespace = ("--namespace", SYSTEM, "--create-namespace")
    _helm(layout, "upgrade", "--install", "dnsapi-crds", "charts/dnsapi-crds", *namespace, *WAIT)
    _helm(
        layout, "upgrade", "--install", RELEASE, "charts/dnsapi", *namespace, "--values", str(values), *options, *WAIT
    )
    say("charts installed, all pods ready")
    _helm(layout, "test", RELEASE, "--namespace", SYSTEM, "--timeout", "2m", "--logs")
    say("helm test passed")


def chart_values() -> Document:
    """Return values that enable every component, with NetworkPolicies in both directions."""
    shared = {
        "image": {"registry": "docker.io/library", "tag": images.TAG},
        "networkPolicy": {"egress": {"enabled": True, "extra": backends.EGRESS}},
    }
    enabled = {"enabled": True, "image": {"pullPolicy": "Never"}}
    own = backends.values()
    return {"global": shared, "acme": {"enabled": True}} | {one: enabled | own.get(one, {}) for one in DEPLOYED}


def kubectl(layout: Layout, *arguments: str) -> str:
    """Run kubectl as the administrator and return its output. Raises ClusterError."""
    return _run(layout, "kubectl", *arguments)


def typed(layout: Layout, line: str) -> str:
    """Run a line of the manual in a shell and return its output. Raises ClusterError, also after ten minutes."""
    return _run(layout, "timeout", "10m", "sh", "-c", from_checkout(line))


def _helm(layout: Layout, *arguments: str) -> None:
    _run(layout, str(find_helm()), *arguments)


def _run(layout: Layout, *command: str) -> str:
    environment = dict(os.environ) | {
        "KUBECONFIG": str(layout.kubeconfig("admin")),
        "KUBECACHEDIR": str(layout.directory / "kubectl"),
        "PATH": os.pathsep.join([str(find_helm().parent), str(Path(sys.executable).parent), os.environ["PATH"]]),
    }
    answer = subprocess.run(  # noqa: S603 — composed here
        isolation.inside(layout, command), capture_output=True, text=True, check=False, env=environment, cwd=ROOT
    )
    if answer.returncode != 0:
        raise ClusterError(f"{' '.join(command[:5])}: {answer.stderr.strip()}")
    return answer.stdout
