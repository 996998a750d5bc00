"""One scenario's namespace, its protected Zone in another namespace, and the tools of its people."""

import json
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from e2e.claims import DNS
from e2e.dns_client import asking
from e2e.kube import Document
from e2e.polling import WITHIN_SECONDS, eventually
from e2e.suite import manifests
from e2e.suite.cluster import Cluster
from e2e.switch.zones import BindZone, Route53Zone

ADDRESS, TARGET = "192.0.2.1", "lb.example.net"
_BODIES = {"A": {"a": {"addresses": [ADDRESS]}}, "CNAME": {"cname": {"target": TARGET}}}


@dataclass(frozen=True)
class Team:
    name: str
    cluster: Cluster
    zone: Document
    provider: Route53Zone | BindZone
    dns_port: int
    folder: Path
    helm: Path

    @property
    def namespace(self) -> Document:
        return manifests.namespace(self.name, manifests.TEAM_LABEL)

    def record(self, name: str = "www", type_: str = "A", *, called: str = "", namespace: str = "") -> Document:
        spec = {"provider": self.zone["spec"]["provider"], "name": name, "type": type_, "ttl": 60, **_BODIES[type_]}
        object_name = called or f"{name}-{type_.lower()}"
        return manifests.record_set(namespace or self.name, object_name, self.zone["metadata"], spec)

    def begin(self, *documents: Document, delay: str = "1h") -> None:
        """Apply the Zone, the namespace and the documents. No machine is slow enough for the default delay to end."""
        zone = self.zone | {"spec": self.zone["spec"] | {"protection": {"deletionDelay": delay}}}
        self.cluster.apply(zone, self.namespace, *documents)

    def chart(self, *documents: Document) -> str:
        """Write a chart with these manifests, and return its path."""
        chart = self.folder / "chart"
        (chart / "templates").mkdir(parents=True, exist_ok=True)
        (chart / "Chart.yaml").write_text("{apiVersion: v2, name: app, version: 1.0.0}")
        (chart / "templates" / "all.yaml").write_text("\n---\n".join(map(json.dumps, documents)))
        return str(chart)

    def run(self, *command: str | Path, stdin: str = "") -> None:
        """Run helm or kubectl in the namespace. All teams share the cache of discovery."""
        done = subprocess.run(  # noqa: S603 — the tests' own commands
            [*command, "--namespace", self.name],
            env={"KUBECONFIG": str(self.cluster.kube.kubeconfig), "HOME": str(self.folder.parent)},
            input=stdin,
            capture_output=True,
            text=True,
            check=False,
            timeout=WITHIN_SECONDS,
        )
        assert done.returncode == 0, done.stdout + done.stderr

    def record_sets(self) -> list[Document]:
        return self.cluster.kube.list(DNS, "RecordSet", self.name)

    def items(self) -> list[Document]:
        return self.cluster.get(self.zone | {"kind": "ZoneUnit"})["spec"].get("recordSets", [])

    def await_deletions(self, *, waiting: int, held: int = 0) -> None:
        def counts() -> list[int]:
            status = self.cluster.get(self.zone)["status"]
            return [status.get(field, {}).get("count", 0) for field in ("waitingDeletions", "heldDeletions")]

        eventually(counts, [waiting, held].__eq__, what=f"{waiting} waiting and {held} held deletions")

    def settled(self, *records: Document) -> None:
        """Wait until these RecordSets are Programmed, and the ledger has nothing that could be deleted later."""
        self.cluster.programmed(self.zone, *records)
        wanted = [None] * len(records)
        eventually(self.items, lambda items: [one.get("deletionDueAt") for one in items] == wanted, what="live items")
        self.await_deletions(waiting=0)

    @contextmanager
    def always_answers(self, *records: Document, pause: float = 0.03) -> Iterator[None]:
        """Wait until the records are published. Fail if one of their names has no answer during the block."""
        self.cluster.programmed(self.zone, *records)
        names = [f"{one['spec']['name']}.{self.provider.domain}" for one in records]
        with asking(self.dns_port, *names, pause=pause) as client:
            yield
            assert not client.missed(), client.answers()

    @contextmanager
    def untouched(self, *records: Document) -> Iterator[None]:
        """Also fail if anything is written at the provider. That shows every gap, so the client can ask less often."""
        with self.always_answers(*records, pause=0.1):
            before = self._writes()
            assert before, "the provider's log must show how the records were created"
            yield
            assert self._writes() == before, f"writes before: {before}, now: {self._writes()}"

    def _writes(self) -> dict[tuple[str, str], int]:
        # BIND has one log for all zones. It shows the names of other zones in full.
        return {key: count for key, count in self.provider.writes().items() if "." not in key[0]}
