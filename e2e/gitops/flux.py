"""A real kustomize-controller. The test does the work of source-controller: it serves each commit as an artifact."""

import shutil
import threading
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from functools import partial
from hashlib import sha256
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from secrets import token_hex

import yaml

from e2e.claims import condition
from e2e.gitops.health import KUSTOMIZATION
from e2e.gitops.tool import TIMEOUT_SECONDS, SyncError, environment
from e2e.kube import MERGE, Document
from e2e.nameservers.server import HOST
from e2e.polling import eventually
from e2e.suite import manifests
from e2e.suite.cluster import Cluster
from e2e.toolchain import daemons

_SOURCE = "source.toolkit.fluxcd.io/v1"
_KINDS = (
    (KUSTOMIZATION["apiVersion"], "Kustomization", "kustomizations"),
    (_SOURCE, "GitRepository", "gitrepositories"),
    (_SOURCE, "OCIRepository", "ocirepositories"),
    (_SOURCE, "Bucket", "buckets"),
    (_SOURCE, "ExternalArtifact", "externalartifacts"),
)


@dataclass(frozen=True)
class Flux:
    """The Kustomization of examples/gitops. `url` serves `folder`."""

    cluster: Cluster
    namespace: str
    folder: Path
    url: str

    def sync(self, commit: list[Document]) -> None:
        """Publish a revision, and wait for the first result of the Kustomization."""
        revision = f"main@sha1:{token_hex(20)}"
        self._publish(commit, revision)
        wanted = KUSTOMIZATION | {"metadata": {"namespace": self.namespace, "name": "dns"}}
        self.cluster.apply(wanted)
        (found,) = self.cluster.wait([wanted], partial(_has_result, revision), "a result of Flux", TIMEOUT_SECONDS)
        if (ready := condition(found, "Ready"))["status"] != "True":
            raise SyncError(ready["message"])

    def _publish(self, commit: list[Document], revision: str) -> None:
        (self.folder / "dns").mkdir(exist_ok=True)
        (self.folder / "dns" / "all.yaml").write_text(yaml.safe_dump_all(commit))
        archive = Path(shutil.make_archive(str(self.folder / revision[-8:]), "gztar", self.folder, "dns"))
        digest = f"sha256:{sha256(archive.read_bytes()).hexdigest()}"
        artifact = {"url": f"{self.url}/{archive.name}", "path": archive.name, "revision": revision, "digest": digest}
        kube, name = self.cluster.kube, KUSTOMIZATION["spec"]["sourceRef"]["name"]
        metadata = {"namespace": self.namespace, "name": name}
        kube.apply({"apiVersion": _SOURCE, "kind": "GitRepository", "metadata": metadata})
        path = kube.path(_SOURCE, "GitRepository", self.namespace, name)
        kube.request("PATCH", f"{path}/status", {"status": {"artifact": artifact}}, content_type=MERGE)


def _has_result(revision: str, kustomization: Document) -> bool:
    field = {"True": "lastAppliedRevision", "False": "lastAttemptedRevision"}
    ready = condition(kustomization, "Ready").get("status", "")
    return ready in field and kustomization["status"].get(field[ready]) == revision


@contextmanager
def running_flux(program: Path, cluster: Cluster, namespace: str, folder: Path) -> Iterator[Flux]:
    """Run a controller for one new namespace. It listens on no port; its log is `folder`/flux.log."""
    cluster.apply(manifests.namespace(namespace), *(_definition(*row) for row in _KINDS))
    for api_version, kind, _ in _KINDS:
        eventually(partial(cluster.kube.path, api_version, kind), what=f"the kind {kind}")
    command = [str(program), "--metrics-addr=0", "--health-addr=0", "--no-remote-bases", "--watch-all-namespaces=false"]
    variables = environment(cluster.kube.kubeconfig, folder) | {"RUNTIME_NAMESPACE": namespace}
    with ExitStack() as stack:
        files = partial(SimpleHTTPRequestHandler, directory=str(folder))
        server = stack.enter_context(ThreadingHTTPServer((HOST, 0), files))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        stack.callback(server.shutdown)
        stack.callback(daemons.stop, daemons.start("flux", command, folder, log=folder / "flux.log", env=variables))
        yield Flux(cluster, namespace, folder, f"http://{HOST}:{server.server_port}")


def _definition(api_version: str, kind: str, plural: str) -> Document:
    """Return a CRD without a schema, so that the test needs nothing of Flux but the program."""
    group, version = api_version.split("/")
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    served = {"name": version, "served": True, "storage": True, "schema": schema, "subresources": {"status": {}}}
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{plural}.{group}"},
        "spec": {
            "group": group,
            "scope": "Namespaced",
            "names": {"kind": kind, "plural": plural},
            "versions": [served],
        },
    }
