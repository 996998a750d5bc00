"""The webhook as a process of its own in front of the session's API server, with a self-made certificate."""

import contextlib
import socket
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

from e2e.controlplane import ControlPlane
from e2e.kube import Kube, KubeError
from e2e.polling import eventually
from e2e.toolchain.ports import free_ports
from tests.apiserver.manifests import Document, changed
from tests.webhook import objects
from webhook.configuration import configuration, url_client

NAMESPACE = "dns-webhook"
NAME = "dnsapi-webhook-under-test"
CORE = f"system:serviceaccount:{NAMESPACE}:core"
CONFIGURATION = ("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration", "", NAME)
UNKNOWN: Document = objects.zone_class(metadata__namespace="default", spec__provider__name="nobody")
"""A ZoneClass whose Provider does not exist: only the webhook refuses it."""
LONGEST_TIMEOUT_SECONDS = 30
"""With the real timeouts, a busy machine loses warnings: the API server goes on without them after 1 or 3 seconds."""
OPTIONS = [
    "--self-signed",
    "--self-signed-secret",
    f"{NAMESPACE}/webhook-tls",
    "--self-signed-names",
    "127.0.0.1",
    "--webhook-configuration",
    NAME,
    "--tls-interval",
    "PT0.2S",
    "--address",
    "127.0.0.1:0",
    "--health-host",
    "127.0.0.1",
    "--health-port",
    "0",
    "--controllers",
    CORE,
]


class WebhookProcess:
    """Starts and ends the process; remembers its port, so that it can come back at the same address."""

    def __init__(self, kubeconfig: Path, folder: Path) -> None:
        """Nothing runs yet."""
        self._kubeconfig = kubeconfig
        self._folder = folder
        self._process: subprocess.Popen[bytes] | None = None
        (self.port,) = free_ports(1)  # fixed from the first start on: the kernel would give a port of its choice away

    def start(self) -> None:
        """Start it and wait until it accepts connections."""
        ports = self._folder / "ports.json"
        ports.unlink(missing_ok=True)
        options = [word if word != "127.0.0.1:0" else f"127.0.0.1:{self.port}" for word in OPTIONS]
        command = [sys.executable, "-m", "webhook", "--kubeconfig", str(self._kubeconfig), "--ports-file", str(ports)]
        with (self._folder / "webhook.log").open("ab") as log:
            self._process = subprocess.Popen([*command, *options], stderr=log)  # noqa: S603 — our own module
        process = self._process
        eventually(
            lambda: ports.exists() or process.poll() is not None,
            bool,
            what=f"the webhook is up, see {self._folder / 'webhook.log'}",
        )
        assert process.poll() is None, "the webhook ended at once"
        # It writes the file a moment before it listens.
        eventually(lambda: socket.create_connection(("127.0.0.1", self.port)), what="the webhook listens").close()

    def stop(self) -> int:
        """End it in order and return its exit status."""
        if self._process is None:
            return 0
        self._process.terminate()
        status = self._process.wait(timeout=90)
        self._process = None
        return status


@contextlib.contextmanager
def admission(control_plane: ControlPlane, kube: Kube, folder: Path) -> Iterator[WebhookProcess]:
    """Put the webhook before the API server, and take it away again without a trace for the tests that follow."""
    kube.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
    process = WebhookProcess(control_plane.kubeconfig, folder)
    try:
        process.start()
        client = url_client(f"https://127.0.0.1:{process.port}")
        with in_force(kube, configuration(client, b"", [CORE], name=NAME)):
            yield process
    finally:
        process.stop()


@contextlib.contextmanager
def in_force(kube: Kube, admission_rules: Document) -> Iterator[None]:
    """Apply a webhook configuration and delete it afterwards; wait until the API server follows both."""
    patient = [hook | {"timeoutSeconds": LONGEST_TIMEOUT_SECONDS} for hook in admission_rules["webhooks"]]
    try:
        kube.apply(admission_rules | {"webhooks": patient})
        eventually(lambda: refuses(kube), what="admission in force")
        yield
    finally:
        metadata = admission_rules["metadata"]
        kube.delete(admission_rules["apiVersion"], admission_rules["kind"], "", metadata["name"])
        eventually(lambda: refusal(kube, UNKNOWN), lambda found: not found, what="the end of admission")


def refuses(kube: Kube) -> bool:
    """Whether the webhook answers and refuses; the API server words this, whatever the webhook says."""
    return "denied the request" in refusal(kube, UNKNOWN)


def refusal(kube: Kube, document: Document) -> str:
    """Return why an object is refused, nothing where it is not."""
    try:
        kube.apply(document, dry_run=True)
    except KubeError as error:
        return error.message
    return ""


def placed(document: Document) -> Document:
    """Return the object as this namespace's own."""
    if "namespace" not in document["metadata"]:
        return document
    return changed(document, metadata__namespace=NAMESPACE)
