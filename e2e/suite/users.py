"""People who run `kubectl dns` against the suite's cluster, and what they apply."""

import shlex
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field

from e2e.claims import DNS
from e2e.kube import Document, load_documents
from e2e.polling import eventually
from e2e.stack import demo
from e2e.stack.layout import ACCOUNT_ID
from e2e.suite import manifests
from e2e.suite.cluster import WITHIN, Cluster
from e2e.suite.sources import Implementer, document

NEW, OLD, ADDRESS = "new.init.example", "old.init.example", "192.0.2.10"
ROUTE53 = f"--provider route53 --aws-account-id {ACCOUNT_ID}"


def dns(*arguments: str, given: str = "") -> subprocess.CompletedProcess[str]:
    """Run the program with the suite's kubeconfig."""
    command = [sys.executable, "-m", "dnsapi", *arguments]
    return subprocess.run(command, input=given, capture_output=True, text=True, check=False)  # noqa: S603 — ours


def claim(zone: Document, namespace: str, name: str, record: str = "", **spec: object) -> Document:
    """Return an A RecordSet of a shared Zone; None leaves a field out."""
    given = {"type": "A", "ttl": 300, "a": {"addresses": ["192.0.2.1"]}, **spec, "name": record or name}
    content = {field: value for field, value in given.items() if value is not None}
    reference = {"namespace": zone["metadata"]["namespace"], "name": zone["metadata"]["name"]}
    return manifests.record_set(namespace, name, reference, content)


def run(command: str, given: str = "") -> subprocess.CompletedProcess[str]:
    """Run a command line of kubectl or of the plugin."""
    words = shlex.split(command)
    if words[1] == "dns":
        return dns(*words[2:])
    return subprocess.run(words, input=given, capture_output=True, text=True, check=False)  # noqa: S603 — kubectl


@dataclass
class User:
    """Somebody who sets up zones with the same options, and remembers what was applied."""

    cluster: Cluster
    options: str
    applied: list[Document] = field(default_factory=list)
    advice: str = ""

    def apply(self, arguments: str) -> subprocess.CompletedProcess[str]:
        """Pipe init to kubectl apply."""
        printed = run(f"kubectl dns init {self.options} {arguments}")
        assert printed.returncode == 0, printed.stderr
        self.advice = printed.stderr
        self.applied += load_documents(printed.stdout)
        return run("kubectl apply -f -", printed.stdout)

    def init(self, arguments: str) -> Document:
        """Do the same, expect no error or warning, and return the Zone."""
        done = self.apply(arguments)
        assert (done.returncode, done.stderr) == (0, "")
        return self.newest("Zone")

    def newest(self, kind: str) -> Document:
        """Return the last manifest of this kind that was applied."""
        return [manifest for manifest in self.applied if manifest["kind"] == kind][-1]

    def follow(self, start: str, file: str = "") -> None:
        """Run the printed command that begins with these words. `file` is the content of its FILE."""
        lines = self.advice.replace("\\\n", "").splitlines()
        (command,) = (line for line in map(str.strip, lines) if line.startswith(start))
        done = run(command.replace("=FILE", "=/dev/stdin"), file)
        assert done.returncode == 0, done.stderr

    def publish(self, domain: str) -> None:
        """Publish a first record in the newest Zone, as the providers' pages do."""
        namespace = self.newest("Zone")["metadata"]["namespace"]
        done = run(f"kubectl dns create test.{domain} A {ADDRESS} -n {namespace} --wait")
        assert done.returncode == 0, done.stderr


@contextmanager
def user_of(cluster: Cluster, namespace: str, options: str) -> Iterator[User]:
    """Yield a user who gives these options in a namespace, and clean up afterwards."""
    exists = cluster.kube.find("v1", "Namespace", "", namespace) is not None
    user = User(cluster, f"{options} -n {namespace}{' --no-create-namespace' * exists}")
    try:
        yield user
    finally:
        records = [
            one | {"apiVersion": DNS, "kind": "RecordSet"} for one in cluster.kube.list(DNS, "RecordSet", namespace)
        ]
        demo.remove(cluster.kube, [*user.applied, *records], print)
        cluster.kube.delete("v1", "Secret", namespace, "init")


def ingress(namespace: str, host: str, **annotations: str) -> Document:
    """Return an Ingress with one host, named after its first label."""
    name = host.partition(".")[0]
    return document("networking.k8s.io/v1", "Ingress", namespace, name, {"rules": [{"host": host}]}, **annotations)


@contextmanager
def deployed(cluster: Cluster, address: str, *objects: Document) -> Iterator[None]:
    """Apply source objects, and give them an address. Afterwards delete them."""
    try:
        for applied in cluster.apply(*objects):
            Implementer(cluster.kube, (address,)).implement(applied)
        yield
    finally:
        cluster.delete(*objects)


def await_live(cluster: Cluster, namespace: str, count: int) -> set[str]:
    """Wait until a namespace has so many RecordSets, and all are Programmed. Return their uids."""
    record_sets = eventually(
        lambda: cluster.kube.list(DNS, "RecordSet", namespace),
        lambda listed: len(listed) == count,
        within=WITHIN,
        what=f"{count} RecordSets",
    )
    cluster.programmed(*(listed | {"apiVersion": DNS, "kind": "RecordSet"} for listed in record_sets))
    return {listed["metadata"]["uid"] for listed in record_sets}
