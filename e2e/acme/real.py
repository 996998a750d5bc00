"""cert-manager's real controller as part of a stack. Its webhook and its CA injector do not run."""

import os
from pathlib import Path

from e2e.acme.objects import ACCOUNT, API, address
from e2e.conditions import conditions_of
from e2e.kube import Document, Kube, load_documents
from e2e.stack import Layout, StackError
from e2e.stack.bringup import await_daemon
from e2e.stack.services import http_ok
from e2e.toolchain import daemons
from e2e.toolchain.ports import free_ports


def program() -> str:
    """Return the controller's path, or "" if cert-manager is to be played."""
    return os.environ.get("CERT_MANAGER", "")


def definitions() -> list[Document]:
    """Return the CRDs of the file or folder `$CERT_MANAGER_CRDS`. Raises StackError."""
    path = Path(os.environ.get("CERT_MANAGER_CRDS", ""))
    files = [path] if path.is_file() else sorted(path.glob("*.yaml"))
    found = [one for file in files for one in load_documents(file.read_text())]
    if not (crds := [one for one in found if one.get("kind") == "CustomResourceDefinition"]):
        raise StackError("set CERT_MANAGER_CRDS to a file or folder with cert-manager's CRDs")
    return crds


class Real:
    """The running controller. It listens and asks on the loopback address only, and has no cloud credentials."""

    def __init__(self, layout: Layout, kube: Kube, dns_port: int) -> None:
        self._kube = kube
        metrics, health = free_ports(2)
        command = [
            program(),
            f"--kubeconfig={layout.kubeconfig(ACCOUNT)}",
            f"--cluster-resource-namespace={ACCOUNT}",
            "--leader-elect=false",
            f"--dns01-recursive-nameservers=127.0.0.1:{dns_port}",
            "--dns01-recursive-nameservers-only",
            f"--acme-http01-solver-nameservers=127.0.0.1:{dns_port}",
            f"--metrics-listen-address=127.0.0.1:{metrics}",
            f"--internal-healthz-listen-address=127.0.0.1:{health}",
            "--cluster-issuer-ambient-credentials=false",
            "--issuer-ambient-credentials=false",
        ]
        daemons.stop_recorded(ACCOUNT, layout.pids)
        daemons.start(ACCOUNT, command, layout.pids, log=layout.log(ACCOUNT), env={})
        await_daemon(layout, ACCOUNT, lambda: http_ok(f"http://127.0.0.1:{health}/livez"))

    def request(self, certificate: Document) -> None:
        """Create a Certificate."""
        self._kube.apply(certificate)

    def problem(self, certificate: Document) -> str:
        """Return why the Certificate's first CertificateRequest is not ready, or ""."""
        _, _, namespace, name = address(certificate)
        found = conditions_of(self._kube.find(API, "CertificateRequest", namespace, f"{name}-1") or {})
        return "".join(one["message"] for one in found if (one["type"], one["status"]) == ("Ready", "False"))

    def withdraw(self, certificate: Document) -> None:
        """Delete a Certificate."""
        self._kube.delete(*address(certificate))

    def close(self) -> None:
        """Do nothing: the controller ends with the stack."""
