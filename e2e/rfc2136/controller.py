"""The controller for DNS servers beside a local stack, and what it needs to publish on a server of the tests."""

import sys
from collections.abc import Iterator, Mapping
from contextlib import contextmanager

from e2e.claims import DNS
from e2e.kube import Document
from e2e.nameservers.server import HOST, NameServer
from e2e.polling import eventually
from e2e.stack import charts, installation
from e2e.stack.layout import ROOT, SYSTEM_NAMESPACE
from e2e.stack.services import http_ok, log_tail, replaced
from e2e.stack.stack import Stack, StackError
from e2e.toolchain import daemons
from e2e.toolchain.ports import free_ports

NAMESPACE = "dns-servers"
"""That of identities and classes: the one whose Secrets the controller reads."""
NAME = "rfc2136_controller"
RFC2136 = "rfc2136.dns.appthrust.io/v1alpha1"
PROVIDER = {"name": "rfc2136.dns.appthrust.io", "version": "v1alpha1"}
CLASS = "inside"


def start(stack: Stack, *options: str, secret_namespace: str = NAMESPACE) -> str:
    """Start the controller with the rights of its account, and return the address of its health port.

    `Stack.down` ends it. Raises StackError where it ends by itself.
    """
    layout = stack.layout
    rendered = charts.render(charts.only("rfc2136", [secret_namespace]), layout.directory / "rfc2136.json")
    kube = stack.kube()
    try:
        kube.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": secret_namespace}})
        installation.rights(kube, rendered.rights())
        kube.apply_all(rendered.providers())
    finally:
        kube.close()
    kubeconfig = layout.kubeconfig(NAME)
    stack.control_plane.kubeconfig_for(SYSTEM_NAMESPACE, rendered.account("rfc2136"), kubeconfig)
    (port,) = free_ports(1)
    local = {"--health-host": HOST, "--health-port": str(port), "--kubeconfig": str(kubeconfig)}
    command = [sys.executable, "-m", NAME, *replaced(rendered.arguments("rfc2136"), local), *options]
    environment = {"PATH": "/usr/bin:/bin"}
    daemon = daemons.start(NAME, command, layout.pids, log=layout.log(NAME), env=environment, cwd=ROOT)
    health = f"http://{HOST}:{port}"
    eventually(lambda: not daemon.alive or http_ok(f"{health}/readyz"), what="a controller that is ready")
    if not daemon.alive:
        raise StackError(f"the controller for DNS servers ended by itself:\n{log_tail(layout, NAME)}")
    return health


@contextmanager
def controller(stack: Stack, *options: str, secret_namespace: str = NAMESPACE) -> Iterator[str]:
    """Run the controller for a while; it is stopped as a pod is, so that the next one does not wait for its lease."""
    try:
        yield start(stack, *options, secret_namespace=secret_namespace)
    finally:
        daemons.stop_recorded(NAME, stack.layout.pids)


def platform(server: NameServer, name: str = CLASS, host: str = HOST) -> list[Document]:
    """Return the key, the identity and the class of a server, for Zones of all namespaces; all have one name."""
    reference = {"name": name, "key": "secret"}
    tsig = {"keyName": server.key.name, "algorithm": server.key.algorithm, "secretRef": reference}
    parts = {
        "provider": PROVIDER,
        "controllerName": "rfc2136.dns.appthrust.io/controller",
        "identityRef": {"name": name},
        "parameters": {},
        "allowedZones": {"namespaces": {"from": "All"}},
    }
    return [
        {"apiVersion": "v1", "kind": "Secret", **_named(name), "stringData": {"secret": server.key.secret}},
        _document(RFC2136, "Rfc2136Identity", name, {"server": f"{host}:{server.port}", "tsig": tsig}),
        _document(DNS, "ZoneClass", name, parts),
    ]


def _named(name: str) -> Document:
    return {"metadata": {"namespace": NAMESPACE, "name": name}}


def _document(api_version: str, kind: str, name: str, spec: Mapping[str, object]) -> Document:
    return {"apiVersion": api_version, "kind": kind, **_named(name), "spec": dict(spec)}
