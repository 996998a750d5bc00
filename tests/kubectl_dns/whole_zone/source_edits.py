"""Random edits of Ingresses, routes and Services in a Zone with real controllers, and the users who plan them."""

import json
from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from kubectl_dns.shared.plans import dry_run
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import CONFIRM_DELETIONS_ANNOTATION
from libdnsapi.runtime.manager import Manager
from sources_controller.settings import SourcesSettings
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.connection.rights import ADMIN, Right, make_team_rights
from tests.kubectl_dns.connection.webhook import WebhookRules
from tests.kubectl_dns.whole_zone.publishing import Publishing
from tests.kubectl_dns.whole_zone.running import TEAMS, ZONE, record_set, stranger
from tests.simulation.sources.manifests import definition
from tests.sources_controller.world import CRDS, GATEWAYS, HTTP_ROUTES, INGRESSES, PREFIX, SERVICES, gateway

USERS = ("owner", "team", "ci")
KINDS = {kind.kind: kind for kind in (INGRESSES, HTTP_ROUTES, SERVICES)}
FREE_HOSTS = ("www.example.com", "api.example.com", "shop.example.com", "*.apps.example.com")
ODD_HOSTS = ("by-hand.example.com", "taken.example.com", "text.example.com", "x.apps.example.com", "customer.test")
TARGETS = ("192.0.2.1", "192.0.2.2", "192.0.2.1,192.0.2.2", "203.0.113.9", "lb.example.net", "2001:db8::1")
MISTAKES = ({"target": "https://cdn.example/"}, {"ttl": "soon"}, {"traget": "192.0.2.2"}, {"controller": "other"})
GATEWAY_ADDRESSES = {"public": "192.0.2.21", "internal": "192.0.2.22"}
PIPELINES: Sequence[Document] = (
    {},
    {},
    {"policy": "upsert-only"},
    {"ingressClassNames": ["public"], "gateways": {"classNames": ["public"]}},
    {"targetNetFilter": {"exclude": ["203.0.113.0/24"]}},
)
ALL_WAITS = 1500
"""Seconds for the grace time, and then for the deletion delay."""


def read_rights_of_ci() -> list[Right]:
    text = (Path(__file__).parents[3] / "examples/ci/account.yaml").read_text()
    (role,) = (document for document in yaml.safe_load_all(text) if document["kind"] == "ClusterRole")
    return [Right(resources=rule["resources"], verbs=rule["verbs"]) for rule in role["rules"]]


class EditedSources(Publishing):
    """Two teams, two Gateways, two unmanaged records, a RecordSet by hand, and the webhook's rules."""

    settings = SourcesSettings(_cli_parse_args=[], source=("ingress", "service", "gateway-httproute"))
    most_deletions = 100  # the default

    def __init__(self, monkeypatch: pytest.MonkeyPatch, folder: Path, chance: Random) -> None:
        unmanaged = stranger("taken", "A", "192.0.2.1"), stranger("text", "TXT", '"verify=1"')
        super().__init__(
            monkeypatch, folder, *unmanaged, **chance.choice(({}, {"protection": {"deletionDelay": "10m"}}))
        )
        self._chance = chance
        self._old_file = folder / "old.yaml"
        self.manifests: dict[tuple[str, str, str], Document] = {}
        self.pipeline = chance.choice(PIPELINES)
        self.served += [HTTP_ROUTES, GATEWAYS]
        for kind in (HTTP_ROUTES, GATEWAYS):
            crd = definition(kind)
            self.api.seed(CRDS, crd | {"metadata": {"name": f"{kind.plural}.{kind.group}"}})
        for name, address in GATEWAY_ADDRESSES.items():
            stored = gateway(name, addresses=(address,))
            stored["spec"]["gatewayClassName"] = name
            self.api.seed(GATEWAYS, stored)
        self.start_process("webhook", self._add_webhook)
        self.admit = lambda write: self.clock.loop.run_until_complete(self._rules.review(write.old, write.submitted))
        monkeypatch.setattr(dry_run, "AT_ONCE", 1)  # there is one event loop
        self.apply(record_set(TEAMS[0], "by-hand", "A", "192.0.2.1"))
        self.start_sources(**self.pipeline)

    def _add_webhook(self, manager: Manager) -> None:
        self._rules = WebhookRules(self.api, manager)

    def choose_edit(self) -> tuple[Document | None, Document | None]:
        """Return an object's old and new manifest. Most edits change one thing."""
        chance = self._chance
        key = chance.choice(list(KINDS)), chance.choice((*TEAMS, TEAMS[0])), "web"
        old = self.manifests.get(key)
        if old is None:
            return None, make_manifest(*key, self._choose_hosts(), "public", self._choose_annotations())
        if chance.random() < 0.15:
            return old, None

        fields = {"hosts": list_hosts(old), "server": read_server(old), "annotations": read_annotations(old)}
        others = {
            "hosts": self._choose_hosts(),
            "server": chance.choice(list(GATEWAY_ADDRESSES)),
            "annotations": self._choose_annotations(),
        }
        for name in chance.sample(list(fields), chance.choice((1, 1, 2))):
            fields[name] = others[name]
        return old, make_manifest(*key, **fields)

    def _choose_hosts(self) -> list[str]:
        hosts = self._chance.choices((*FREE_HOSTS, *FREE_HOSTS, *ODD_HOSTS), k=self._chance.choice((1, 1, 2, 3)))
        return list(dict.fromkeys(hosts))

    def _choose_annotations(self) -> dict[str, str]:
        chance = self._chance
        annotations = {"target": chance.choice(TARGETS)} if chance.random() < 0.5 else {}
        if chance.random() < 0.2:
            annotations["ttl"] = "60"
        return annotations | (chance.choice(MISTAKES) if chance.random() < 0.15 else {})

    def plan_edit(self, user: str, old: Document | None, new: Document | None) -> Document:
        namespace = (old or new)["metadata"]["namespace"]
        self.rights = {"owner": ADMIN, "team": make_team_rights(namespace), "ci": read_rights_of_ci()}[user]
        self._file.write_text(yaml.safe_dump(new) if new else "")
        self._old_file.write_text(yaml.safe_dump(old) if old else "")
        ended = called("plan", "-f", self._file, "--old", self._old_file, "--namespace", namespace, "--output=json")
        assert ended.out, ended
        return json.loads(ended.out)

    def confirm_hold(self) -> bool:
        """Confirm the held deletions as the Zone's owner. Return False if there are none."""
        held = self.api.read(ZONES, ZONE)["status"].get("heldDeletions")
        if held:
            self.annotate(CONFIRM_DELETIONS_ANNOTATION, held["token"])
            self.run(seconds=ALL_WAITS)
        return bool(held)

    def make_edit(self, old: Document | None, new: Document | None) -> None:
        """Apply or delete the object, write its status as its controller would, and let all waits pass."""
        manifest = old or new
        kind = KINDS[manifest["kind"]]
        key = ObjectKey(manifest["metadata"]["namespace"], manifest["metadata"]["name"])
        if new is None:
            del self.manifests[kind.kind, *key]
            self.run(self.api.delete(kind, key), seconds=ALL_WAITS)
            return

        self.manifests[kind.kind, *key] = new
        stored = self.api.read(kind, key)
        if stored is None:
            self.run(self.api.create(kind, key.namespace, new), seconds=1)
        else:
            metadata = stored["metadata"] | new["metadata"]
            self.run(self.api.replace(kind, key, stored | {"metadata": metadata, "spec": new["spec"]}), seconds=1)
        status = _make_status(self.api.read(kind, key))
        self.run(self.api.merge_patch(kind, key, {"status": status}, subresource="status"), seconds=ALL_WAITS)


def make_manifest(
    kind: str, namespace: str, name: str, hosts: list[str], server: str, annotations: dict[str, str]
) -> Document:
    if kind == "Ingress":
        spec = {"ingressClassName": server, "rules": [{"host": host} for host in hosts]}
    elif kind == "HTTPRoute":
        spec = {"parentRefs": [{"namespace": "infra", "name": server}], "hostnames": hosts}
    else:
        spec = {"type": "LoadBalancer", "clusterIP": "10.0.0.1"}
        annotations = annotations | {"hostname": ",".join(hosts)}
    metadata = {"namespace": namespace, "name": name}
    metadata["annotations"] = {PREFIX + key: value for key, value in annotations.items()}
    return {"apiVersion": KINDS[kind].api_version, "kind": kind, "metadata": metadata, "spec": spec}


def list_hosts(manifest: Document) -> list[str]:
    spec = manifest["spec"]
    if manifest["kind"] == "Service":
        return manifest["metadata"]["annotations"][f"{PREFIX}hostname"].split(",")
    return spec.get("hostnames") or [rule["host"] for rule in spec["rules"]]


def read_server(manifest: Document) -> str:
    """Return the class of an Ingress, or the Gateway of a route."""
    spec = manifest["spec"]
    return spec["parentRefs"][0]["name"] if "parentRefs" in spec else spec.get("ingressClassName", "public")


def read_annotations(manifest: Document) -> dict[str, str]:
    annotations = {key.removeprefix(PREFIX): value for key, value in manifest["metadata"]["annotations"].items()}
    annotations.pop("hostname", None)
    return annotations


def _make_status(stored: Document) -> Document:
    if stored["kind"] != "HTTPRoute":
        address = "192.0.2.11" if stored["kind"] == "Ingress" else "192.0.2.12"
        return {"loadBalancer": {"ingress": [{"ip": address}]}}
    accepted = {"type": "Accepted", "status": "True", "observedGeneration": stored["metadata"]["generation"]}
    parent = {"parentRef": stored["spec"]["parentRefs"][0], "controllerName": "example.net/controller"}
    return {"parents": [parent | {"conditions": [accepted]}]}
