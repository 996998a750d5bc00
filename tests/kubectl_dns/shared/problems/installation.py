"""The real sources beside core and the engine, installed as the chart's values say."""

import json
from collections import Counter
from collections.abc import Callable, Sequence
from pathlib import Path

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from kubectl_dns.shared.takeovers import confirming
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import ResourceType
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.runtime.events import PATIENCE, Event
from libdnsapi.runtime.manager import Manager
from route53_controller.aws.api import alias_of
from sources_controller.assembly import add_sources
from sources_controller.settings import SourcesSettings
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.connection.stores import ComputedStore
from tests.kubectl_dns.shared.sources import beside
from tests.kubectl_dns.whole_zone.running import TEAMS, ZONE, Running
from tests.simulation.world.network import Network
from tests.simulation.world.process import Process
from tests.sources_controller import world as kinds

TEAM, NEIGHBOUR = TEAMS
ADDRESS = "192.0.2.10"
_VALUES = Path(__file__).parents[4] / "charts/dnsapi/charts/sources/values.yaml"
CHART_SOURCES: Sequence[str] = yaml.safe_load(_VALUES.read_text())["settings"]["source"]


class Installation(Running):
    """Has neither sources nor a pipeline at first, like an installation with the chart's defaults."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, *record_sets: RecordSet, **spec: object) -> None:
        super().__init__(monkeypatch, *record_sets, **spec)
        self.served += beside.SERVED
        self.store = ComputedStore(self.store, events=self._list_events)
        self.writable = ["zones"]
        self.settle = self.run
        self.sources: list[str] = []
        self._process: Process | None = None
        self._objects = kinds.World()
        self._objects.api = self.api
        self._objects.install(*beside.CUSTOM, kinds.GATEWAYS)
        monkeypatch.setattr(confirming.time, "sleep", lambda _: self.run())
        monkeypatch.setattr(self.events, "emit_if_it_stays", self._emit_later)

    def _emit_later(self, event: Event, stands: Callable[[], bool]) -> None:
        """Keep the delayed Events, which the simulation drops. Only they tell a team what its Gateway lacks."""

        def emit() -> None:
            if stands():
                self.events.append(event)

        self.clock.loop.call_later(PATIENCE.total_seconds(), emit)

    def run_sources(self, sources: Sequence[str] = CHART_SOURCES, **settings: object) -> None:
        """Start the sources with these kinds and settings, or start them again."""
        self.sources = [*sources]
        self._settings = SourcesSettings(source=self.sources, **settings)
        if self._process is None:
            self._process = Process("sources", self.api, Network(self.clock, Counter()), self.events, self._assemble)
            self.run()
        else:
            self.run(self._process.restart())

    def _assemble(self, manager: Manager) -> None:
        add_sources(manager, self._settings)

    def serve(self, *resources: ResourceType) -> None:
        """Add kinds to the cluster."""
        self.served += resources
        self._objects.install(*(resource for resource in resources if resource.group == kinds.GATEWAY_GROUP))

    def add_pipeline(self, **spec: object) -> None:
        spec = {"type": "dns-api", "zones": {"refs": [ZONE._asdict()]}, **spec}
        self.put(document(CLUSTER_DNS_PROVIDERS, "main", spec, namespace=""))

    def put(self, *documents: Document) -> None:
        """Create or replace objects, one after the other."""
        for stored in documents:
            self._objects.put(beside.resource_of(stored), stored)
            self.run()

    def answer(self, name: str) -> list[str]:
        """Return the addresses at which a name of the hosted zone ends, or the target outside of it."""
        for key, record_set in self.route53.records(self.zone_id).items():
            if key.name == name and key.type == "A":
                alias = alias_of(record_set)
                return [alias.dns_name] if alias else [*record_set.values]
            if key.name == name and key.type == "CNAME":
                target = record_set.values[0].removesuffix(".")
                return self.answer(target) if target.endswith(".example.com") else [target]
        return []

    def _list_events(self) -> list[Document]:
        return [_as_read(event, number) for number, event in enumerate(self.events)]


def _as_read(event: Event, number: int) -> Document:
    return {
        "metadata": {"namespace": event.regarding.namespace or "default", "name": f"event-{number:06}"},
        "involvedObject": event.regarding.to_json(),
        "reportingComponent": "dnsapi-sources",
        "eventTime": f"2026-01-01T00:00:00.{number:06}Z",
        "type": event.type,
        "reason": event.reason,
        "message": event.note,
    }


def document(resource: ResourceType, name: str, spec: Document, namespace: str = TEAM, **annotations: str) -> Document:
    made = beside.manifest(resource, name, spec, annotations)
    made["metadata"]["namespace"] = namespace
    return made


def ingress(host: str, address: str = ADDRESS, namespace: str = TEAM, tls: str = "", **annotations: str) -> Document:
    """Return an Ingress that is named like the first label of its host."""
    spec: Document = {"rules": [{"host": host}]}
    if tls:
        spec["tls"] = [{"hosts": [tls]}]
    made = document(kinds.INGRESSES, host.partition(".")[0], spec, namespace, **annotations)
    return made | {"status": _load_balancer(address)}


def service(host: str) -> Document:
    made = document(kinds.SERVICES, host.partition(".")[0], {"type": "LoadBalancer"}, hostname=host)
    return made | {"status": _load_balancer(ADDRESS)}


def _load_balancer(address: str) -> Document:
    field = "ip" if address[-1:].isdigit() else "hostname"
    return {"loadBalancer": {"ingress": [{field: address}] if address else []}}


def endpoint(host: str, type_: str, target: str) -> Document:
    entry = {"dnsName": host, "recordType": type_, "targets": [target]}
    return document(kinds.DNS_ENDPOINTS, host.partition(".")[0], {"endpoints": [entry]})


def gateway(target: str, **annotations: str) -> Document:
    """Return a Gateway in a namespace that the team may not read."""
    made = kinds.gateway(addresses=(target,), annotations={kinds.PREFIX + key: annotations[key] for key in annotations})
    if not target[-1].isdigit():
        made["status"]["addresses"][0]["type"] = "Hostname"
    return made | {"apiVersion": kinds.GATEWAYS.api_version, "kind": "Gateway"}


def route(host: str) -> Document:
    made = kinds.http_route(host.partition(".")[0], TEAM, (host,))
    del made["metadata"]["creationTimestamp"]
    return made | {"apiVersion": kinds.HTTP_ROUTES.api_version, "kind": "HTTPRoute"}


def list_problems() -> Document:
    return dict(json.loads(called("records", "--problems", f"--namespace={TEAM}", "-ojson").out))


def explain(typed: str, *more: str) -> Ended:
    return called("explain", typed, f"--namespace={TEAM}", *(more or ["--no-dns"]))
