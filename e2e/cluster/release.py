"""The charts in the cluster: installed and upgraded by helm, as an operator does, and tested by their own test."""

import json
import os
import subprocess

from e2e.claims import title
from e2e.cluster import backends, images, network
from e2e.cluster.layout import SYSTEM, Layout
from e2e.cluster.node import Say
from e2e.cluster.programs import ClusterError
from e2e.kube import Document
from e2e.stack.layout import ROOT
from e2e.toolchain.helm import find_helm
from libdnsapi.api._providers import BUILT_IN

RELEASE = "dnsapi"
WAIT = ("--wait", "--timeout", "5m")
DEPLOYED = (*images.STARTED, "sources")
"""The components of the chart that run here. The sources run from core's image."""


def install(layout: Layout, say: Say) -> None:
    """Install or upgrade both charts. Raises ClusterError with helm's words."""
    values, namespaces = layout.config("values.json"), layout.config("namespaces.json")
    values.write_text(json.dumps(chart_values()))
    items = [{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": one}} for one in backends.SECRET_NAMESPACES]
    namespaces.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
    kubectl(layout, "apply", "--server-side", "--filename", str(namespaces))
    _helm(layout, "upgrade", "--install", "dnsapi-crds", "charts/dnsapi-crds", *WAIT)
    namespace = ("--namespace", SYSTEM, "--create-namespace")
    _helm(layout, "upgrade", "--install", RELEASE, "charts/dnsapi", *namespace, "--values", str(values), *WAIT)
    say("charts installed, all pods ready")
    _helm(layout, "test", RELEASE, "--namespace", SYSTEM, "--timeout", "2m")
    say("helm test passed")


def uninstall(layout: Layout, say: Say) -> None:
    """Uninstall, with the job that removes finalizers. Raises ClusterError, also if a finalizer is left."""
    options = ("--namespace", SYSTEM, "--reset-then-reuse-values", "--set", "uninstall.release=true")
    _helm(layout, "upgrade", RELEASE, "charts/dnsapi", *options, *WAIT)
    _helm(layout, "uninstall", RELEASE, "--namespace", SYSTEM, *WAIT)
    kinds = ["zoneclasses", "zones", "recordsets", "zoneunits", *(one.identity_plural for one in BUILT_IN)]
    left = json.loads(kubectl(layout, "get", ",".join(kinds), "--all-namespaces", "--output=json"))["items"]
    if blocked := [title(one) for one in left if one["metadata"].get("finalizers")]:
        raise ClusterError(f"the uninstall left finalizers on {', '.join(blocked)}")
    say(f"uninstalled; {len(left)} objects are left, none with a finalizer")


def chart_values() -> Document:
    """Return values that enable every component, with NetworkPolicies in both directions."""
    shared = {
        "image": {"registry": "docker.io/library", "tag": images.TAG},
        "networkPolicy": {"egress": {"enabled": True, "extra": backends.EGRESS}},
    }
    enabled = {"enabled": True, "image": {"pullPolicy": "Never"}}
    own = backends.values() | {"core": {"zoneGrants": {"enabled": True}}}
    return {"global": shared} | {component: enabled | own.get(component, {}) for component in DEPLOYED}


def kubectl(layout: Layout, *arguments: str) -> str:
    """Run kubectl as the administrator and return its output. Raises ClusterError."""
    return _run(layout, "kubectl", f"--cache-dir={layout.directory / 'kubectl'}", *arguments)


def _helm(layout: Layout, *arguments: str) -> None:
    _run(layout, str(find_helm()), *arguments)


def _run(layout: Layout, *command: str) -> str:
    environment = dict(os.environ) | {"KUBECONFIG": str(layout.kubeconfig("admin"))}
    answer = subprocess.run(  # noqa: S603 — composed here
        network.inside(command), capture_output=True, text=True, check=False, env=environment, cwd=ROOT
    )
    if answer.returncode != 0:
        raise ClusterError(f"{' '.join(command[:4])}: {answer.stderr.strip()}")
    return answer.stdout
