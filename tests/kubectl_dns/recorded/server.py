"""A recorded cluster with a fixed clock, a tenant's rights, and the real webhook.

Its controllers only answer a request for a comparison, and call each written RecordSet live.
"""

import asyncio
import difflib
import json
import re
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from kubectl_dns.client.cluster import Document
from libdnsapi import __version__
from libdnsapi.api.meta import ResourceType
from libdnsapi.api.names import PAUSED_ANNOTATION, RECONCILE_REQUEST_ANNOTATION
from libdnsapi.runtime.manager import Manager
from libdnsapi.testing.clock import FakeClock
from libdnsapi.testing.kubernetes import FakeKubernetes
from tests.kubectl_dns.connection.connection import Connection
from tests.kubectl_dns.connection.kinds import name_resource
from tests.kubectl_dns.connection.requests import Key
from tests.kubectl_dns.connection.rights import ADMIN, LEDGERS, READ, Right
from tests.kubectl_dns.connection.stores import DictionaryStore, read_key
from tests.kubectl_dns.connection.webhook import WebhookRules
from tests.kubectl_dns.connection.writes import Write
from webhook.settings import WebhookSettings

CLUSTER_FILE = Path(__file__).with_name("cluster.json")
OWNER = "owner"
HOMES = {OWNER: "dns", "tenant": "team-a"}
"""The users, with the namespace of their kubeconfig context."""
_TENANT_WRITES = {"recordsets", "dnsendpoints", "ingresses", "services"}
_TENANT_READS = {*_TENANT_WRITES, "zones", "zoneclasses", "zonegrants", "dnsproviders", "events", "pods", "namespaces"}


@dataclass(frozen=True)
class Recording:
    """The objects of a cluster at one moment."""

    now: datetime
    objects: list[Document]


def read_recording(file: Path = CLUSTER_FILE) -> Recording:
    """Read a recorded cluster. Its controllers have today's version, so that a release changes no transcript."""
    text = file.read_text()
    recorded = json.loads(re.sub(r'(?<=/leader-version":")\S+', __version__, text))
    return Recording(datetime.fromisoformat(recorded["recordedAt"]), recorded["objects"])


class Webhook:
    """The webhook's rules. They see the recorded objects, and no later write."""

    def __init__(self, runner: asyncio.Runner, rules: WebhookRules) -> None:
        self._runner = runner
        self._rules = rules

    def admit(self, write: Write) -> tuple[str, ...]:
        # The webhook would refuse ledgers: it knows no user who may write them.
        if write.kind.plural in LEDGERS:
            return ()
        return self._runner.run(self._rules.review(write.old, write.submitted))


@contextmanager
def run_webhook(recording: Recording) -> Iterator[Webhook]:
    clock = FakeClock(recording.now)
    api = FakeKubernetes(clock)
    for stored in recording.objects:
        group, _, version = stored["apiVersion"].rpartition("/")
        is_namespaced = "namespace" in stored["metadata"]
        api.seed(ResourceType(group, version, stored["kind"], name_resource(stored["kind"]), is_namespaced), stored)

    settings = WebhookSettings.model_validate({"self_signed": True, "health_port": 0, "health_host": "127.0.0.1"})
    with asyncio.Runner(loop_factory=asyncio.new_event_loop) as runner:
        manager = Manager("webhook", api, settings)
        rules = WebhookRules(api, manager)
        process = runner.get_loop().create_task(manager.run())
        try:
            runner.run(rules.caches.complete())
            yield Webhook(runner, rules)
        finally:
            manager.stop()
            runner.get_loop().run_until_complete(process)


class _RecordedVersions(DictionaryStore):
    """The transcripts show each object with its recorded resourceVersion, also after a write."""

    def choose_version(self, last: str) -> str:
        return last


class Server(Connection):
    """Serves one user. `shown_writes` describes each write that is no dry run, even if the webhook refuses it."""

    def __init__(self, recording: Recording, user: str, home: str, webhook: Webhook | None = None) -> None:
        # The tenant has the role `edit` in its namespace.
        tenant_rights = [Right(home, _TENANT_READS, READ), Right(home, _TENANT_WRITES)]
        super().__init__(_RecordedVersions(), rights=ADMIN if user == OWNER else tenant_rights, admit=self._admit)
        self.user = user
        self.home = home
        self.shown_writes: list[str] = []
        self.settle = self._play_controllers
        self._webhook = webhook
        self.load(recording)

    @property
    def objects(self) -> dict[Key, Document]:
        return self.store.objects

    def load(self, recording: Recording) -> None:
        """Serve these objects. They are not copied, because tests share a recording."""
        self.now = lambda: recording.now
        self.store.objects = {read_key(stored): stored for stored in recording.objects}

    def _admit(self, write: Write) -> tuple[str, ...]:
        request = write.request
        if not request.is_dry_run:
            self._last_write = write
            body = _show_body(request.method, write.old, request.body)
            self.shown_writes.append(f"{request.method} {request.address} {body}")
        return self._webhook.admit(write) if self._webhook else ()

    def _play_controllers(self) -> None:
        write = self._last_write
        stored = self.objects.get(write.key)
        if stored is None:
            return
        metadata = stored["metadata"]
        if "deletionTimestamp" in metadata:
            del self.objects[write.key]
            return

        request = metadata.get("annotations", {}).get(RECONCILE_REQUEST_ANNOTATION)
        if write.kind.plural == "zones" and request and not _is_paused(stored):
            stored.setdefault("status", {})["handledReconcileRequest"] = request
        if write.kind.plural == "recordsets" and stored["spec"] != (write.old or {}).get("spec"):
            seen = {"observedGeneration": metadata["generation"]}
            true = seen | {"status": "True", "message": "", "lastTransitionTime": f"{self.now():%Y-%m-%dT%H:%M:%SZ}"}
            conditions = [true | {"type": name, "reason": name} for name in ("Accepted", "Programmed")]
            stored.setdefault("status", {}).update(seen, conditions=conditions)


def _is_paused(zone: Document) -> bool:
    return PAUSED_ANNOTATION in zone["metadata"].get("annotations", {})


def _show_body(method: str, old: Document | None, body: Document) -> str:
    """Return the body of a write. Of a whole object that replaces another, return the difference."""
    if method != "PUT":
        return json.dumps(body, sort_keys=True)
    before, after = (json.dumps(document, indent=1, sort_keys=True).splitlines() for document in (old, body))
    difference = list(difflib.unified_diff(before, after, n=1, lineterm=""))
    return "\n".join(["changes:", *difference[2:]])
