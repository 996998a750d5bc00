"""An API server in memory: recorded objects, a fixed clock, selectors, a tenant's rights, and the real webhook.

It has no schemas. Its controllers only answer a request for a comparison, and call each written RecordSet live.
"""

import asyncio
import difflib
import json
import re
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial
from pathlib import Path
from urllib.parse import parse_qsl, unquote

import orjson

from kubectl_dns.client.cluster import ClusterAnswer, Document
from kubectl_dns.terminal.errors import RequestError
from libdnsapi import __version__
from libdnsapi.api.meta import ResourceType
from libdnsapi.api.names import PAUSED_ANNOTATION, RECONCILE_REQUEST_ANNOTATION
from libdnsapi.contract.cel.interpreter import InterpretingEngine
from libdnsapi.contract.versions import compile_contract
from libdnsapi.runtime.manager import Manager
from libdnsapi.testing.clock import FakeClock
from libdnsapi.testing.kubernetes import FakeKubernetes
from tests.webhook.objects import creation, deletion, update
from webhook.answer import message
from webhook.lookup.caches import caches
from webhook.lookup.contracts import Contracts
from webhook.lookup.gather import ClusterLookup
from webhook.review import Review
from webhook.routes import ENTRIES
from webhook.settings import WebhookSettings

CLUSTER_FILE = Path(__file__).with_name("cluster.json")
OWNER = "owner"
HOMES = {OWNER: "dns", "tenant": "team-a"}
"""The users, with the namespace of their kubeconfig context."""
_PATH = re.compile(r"/(?:api|apis/[^/]+)/[^/]+(?:/namespaces/([^/]+))?/(\w+)(?:/([^/]+))?(?:/status)?")
_SERVED = {
    "dns.appthrust.io": (
        *("Provider", "ZoneClass", "Zone", "RecordSet", "ZoneGrant"),
        *("ZoneUnit", "ZoneUnitSlice", "ZoneHistory", "ZoneInventory"),
    ),
    "route53.dns.appthrust.io": ("Route53Identity",),
    "externaldns.k8s.io": ("ClusterDNSProvider", "DNSProvider", "DNSEndpoint"),
}
_TENANT_WRITES = {"recordsets", "dnsendpoints", "ingresses", "services"}
_TENANT_READS = {*_TENANT_WRITES, "zones", "zoneclasses", "zonegrants", "dnsproviders", "events", "pods"}

Key = tuple[str, str, str]
"""The resource, namespace and name of an object."""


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


def copy_json(document: Document) -> Document:
    return orjson.loads(orjson.dumps(document))


def name_resource(kind: str) -> str:
    return re.sub(r"ys$", "ies", re.sub(r"sss$", "sses", f"{kind.lower()}s"))


class Webhook:
    """The webhook's rules. They see the recorded objects, and no later write."""

    def __init__(self, runner: asyncio.Runner, lookup: ClusterLookup) -> None:
        self._runner = runner
        self._lookup = lookup

    def admit(self, review: Review) -> tuple[str, ...]:
        """Return the warnings. Raises RequestError for a refusal."""
        kind = (review.object or review.old)["kind"]
        warnings = []
        for entry in ENTRIES:
            rule = entry.rule(review) if entry.resource.kind == kind else None
            if rule is None or entry.leaves_alone(review):
                continue
            snapshot = self._runner.run(self._lookup.gather(entry, review))
            answer = rule(review, replace(snapshot, deadline=lambda: False))
            if not answer.allowed:
                raise RequestError(message(answer.problems), 422, "Invalid")
            warnings += answer.warnings
        return tuple(warnings)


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
        cached = caches(manager)
        contracts = Contracts(api, cached.providers, partial(compile_contract, engine=InterpretingEngine()))
        lookup = ClusterLookup(api, cached, contracts, clock, controllers=frozenset(), ledger_writers=frozenset())
        process = runner.get_loop().create_task(manager.run())
        try:
            runner.run(cached.complete())
            yield Webhook(runner, lookup)
        finally:
            manager.stop()
            runner.get_loop().run_until_complete(process)


class Server:
    """Serves one user. `writes` describes each write that is no dry run."""

    def __init__(self, recording: Recording, user: str, home: str, webhook: Webhook | None = None) -> None:
        self.user = user
        self.home = home
        self.writes: list[str] = []
        self._webhook = webhook
        self._lock = threading.Lock()
        self.load(recording)

    def load(self, recording: Recording) -> None:
        """Serve these objects. A write replaces an object and never changes it, because tests share a recording."""
        self.now = recording.now
        self.objects: dict[Key, Document] = {}
        for stored in recording.objects:
            metadata = stored["metadata"]
            self.objects[name_resource(stored["kind"]), metadata.get("namespace", ""), metadata["name"]] = stored

    def request(self, method: str, path: str, body: Document | None = None, content_type: str = "") -> ClusterAnswer:
        with self._lock:
            answer = self._answer(method, path, copy_json(body), content_type)
        return replace(answer, document=copy_json(answer.document))

    def read_text(self, path: str) -> str:
        """Of the schemas, commands only ask whether they have this field."""
        return '"takeOver"' if path.startswith("/openapi/") else ""

    def _answer(self, method: str, path: str, body: Document, content_type: str) -> ClusterAnswer:
        address, _, query = path.partition("?")
        options = dict(parse_qsl(query))
        if (about_server := self._describe(address, body)) is not None:
            return ClusterAnswer(about_server)

        parts = _PATH.fullmatch(address)
        if parts is None:
            raise RequestError("the server could not find the requested resource", 404, "NotFound")
        namespace, resource, name = map(unquote, parts.groups(""))
        if not self._allows(method, resource, namespace, name):
            scope = f'in the namespace "{namespace}"' if namespace else "at the cluster scope"
            raise RequestError(f'{resource} is forbidden: User "{self.user}" cannot use it {scope}', 403, "Forbidden")
        if method == "GET" and not name:
            return ClusterAnswer(self._list(resource, namespace, options))

        if method == "POST":
            name = body["metadata"].get("name") or f"{body['metadata']['generateName']}x7k2p"
        key = (resource, namespace, name)
        if method == "POST" and key in self.objects:
            raise RequestError(f'{resource} "{name}" already exists', 409, "AlreadyExists")
        if method != "POST" and key not in self.objects:
            raise RequestError(f'{resource} "{name}" not found', 404, "NotFound")
        if method == "GET":
            return ClusterAnswer(self.objects[key])

        if "dryRun" not in options:
            self.writes.append(f"{method} {address} {_show_body(method, self.objects.get(key), body)}")
        written = self._make_written(method, key, body, content_type)
        warnings = self._admit(self.objects.get(key), written)
        if "dryRun" not in options:
            self._store(key, written)
        return ClusterAnswer(written or {}, warnings)

    def _describe(self, address: str, body: Document) -> Document | None:
        """Answer the requests that are about the server or the user."""
        if address == "/version":
            return {"major": "1", "minor": "34", "gitVersion": "v1.34.3"}
        groups = {group: {"name": group, "versions": [{"groupVersion": f"{group}/v1alpha1"}]} for group in _SERVED}
        if address == "/apis":
            return {"groups": list(groups.values())}
        for group, kinds in _SERVED.items():
            if address == f"/apis/{group}":
                return groups[group]
            if address == f"/apis/{group}/v1alpha1":
                return {"resources": [{"name": name_resource(kind), "kind": kind} for kind in kinds]}
        if address.endswith("/selfsubjectreviews"):
            return {"status": {"userInfo": {"username": self.user}}}
        if address.endswith("/selfsubjectaccessreviews"):
            asked = body["spec"]["resourceAttributes"]
            method = "GET" if asked["verb"] in {"get", "list"} else "PATCH"
            return {"status": {"allowed": self._allows(method, asked["resource"], asked.get("namespace", ""), "")}}
        return None

    def _allows(self, method: str, resource: str, namespace: str, name: str) -> bool:
        """The owner may do everything. The tenant has the role `edit` in its namespace."""
        if self.user == OWNER or (method, resource, name) == ("GET", "namespaces", self.home):
            return True
        return namespace == self.home and resource in (_TENANT_READS if method == "GET" else _TENANT_WRITES)

    def _list(self, resource: str, namespace: str, options: dict[str, str]) -> Document:
        items = []
        for key in sorted(key for key in self.objects if key[0] == resource and namespace in {"", key[1]}):
            stored = self.objects[key]
            labels = stored["metadata"].get("labels", {})
            has_labels = _matches(options.get("labelSelector", ""), labels.get)
            if has_labels and _matches(options.get("fieldSelector", ""), partial(_read_field, stored)):
                items.append(stored)

        start = int(options.get("continue", 0))
        end = start + int(options.get("limit", len(items)))
        metadata = {"continue": str(end), "remainingItemCount": len(items) - end} if end < len(items) else {}
        return {"items": items[start:end], "metadata": metadata}

    def _make_written(self, method: str, key: Key, body: Document, content_type: str) -> Document | None:
        """Return the object as a write leaves it, or None after a deletion."""
        if method == "DELETE":
            return None
        if method == "POST":
            given = {"name": key[2], "uid": f"uid-of-{key[2]}", "generation": 1, "resourceVersion": "1"}
            given["creationTimestamp"] = f"{self.now:%Y-%m-%dT%H:%M:%SZ}"
            given["namespace"] = key[1] or None
            return _merge({"kind": "Namespace", "apiVersion": "v1"} | _merge({}, body), {"metadata": given})

        old = self.objects[key]
        if "json-patch" in content_type:  # only dry runs of source objects use it, and nobody reads their result
            return old
        new = body if method == "PUT" else _merge(old, body)
        if new.get("spec") != old.get("spec"):
            new = _merge(new, {"metadata": {"generation": old["metadata"].get("generation", 0) + 1}})
        return new

    def _admit(self, old: Document | None, new: Document | None) -> tuple[str, ...]:
        # The webhook would refuse ledgers: it knows no user who may write them.
        if self._webhook is None or (old or new)["kind"].startswith("ZoneUnit"):
            return ()
        if old and new:
            return self._webhook.admit(update(old, new))
        return self._webhook.admit(creation(new) if new else deletion(old))

    def _store(self, key: Key, new: Document | None) -> None:
        if new is None:
            del self.objects[key]
            return
        metadata = new["metadata"]
        request = metadata.get("annotations", {}).get(RECONCILE_REQUEST_ANNOTATION)
        if key[0] == "zones" and request and not _is_paused(new):
            new = _merge(new, {"status": {"handledReconcileRequest": request}})
        if key[0] == "recordsets" and new["spec"] != self.objects.get(key, {}).get("spec"):
            seen = {"observedGeneration": metadata["generation"]}
            true = seen | {"status": "True", "message": "", "lastTransitionTime": f"{self.now:%Y-%m-%dT%H:%M:%SZ}"}
            conditions = [true | {"type": name, "reason": name} for name in ("Accepted", "Programmed")]
            new = _merge(new, {"status": seen | {"conditions": conditions}})
        self.objects[key] = new


def _is_paused(zone: Document) -> bool:
    return PAUSED_ANNOTATION in zone["metadata"].get("annotations", {})


def _show_body(method: str, old: Document | None, body: Document) -> str:
    """Return the body of a write. Of a whole object that replaces another, return the difference."""
    if method != "PUT":
        return json.dumps(body, sort_keys=True)
    before, after = (json.dumps(document, indent=1, sort_keys=True).splitlines() for document in (old, body))
    difference = list(difflib.unified_diff(before, after, n=1, lineterm=""))
    return "\n".join(["changes:", *difference[2:]])


def _merge(old: object, patch: object) -> object:
    if not isinstance(patch, dict):
        return patch
    merged = dict(old) if isinstance(old, dict) else {}
    for name, value in patch.items():
        if value is None:
            merged.pop(name, None)
        else:
            merged[name] = _merge(merged.get(name), value)
    return merged


def _read_field(stored: Document, path: str) -> str | None:
    *parents, last = path.split(".")
    for name in parents:
        stored = stored.get(name, {})
    return stored.get(last)


def _matches(selector: str, read: Callable[[str], str | None]) -> bool:
    """Return whether each term holds: `a`, `!a`, `a=b`, `a!=b`, `a in (b,c)` or `a notin (b,c)`."""
    for term in re.findall(r"(?:\([^)]*\)|[^,])+", selector):
        parts = re.fullmatch(r"\s*(!?)([\w./-]+)\s*(?:(==?|!=|in\b|notin\b)\s*\(?([^()]*)\)?)?", term)
        if parts is None:
            raise RequestError(f"unable to parse requirement: {term}", 400, "BadRequest")
        negation, name, operator, values = parts.groups()
        is_found = read(name) in re.split(r"\s*,\s*", values) if operator else read(name) is not None
        if is_found == (negation == "!" or operator in {"!=", "notin"}):
            return False
    return True
