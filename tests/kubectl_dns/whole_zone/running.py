"""The real core and engine in virtual time, with a hosted zone that other people write to."""

import asyncio
import json
from collections import Counter
from collections.abc import Awaitable, Callable
from functools import partial

import pytest

from core_controller.assembly import add_zoneunit
from core_controller.grants.reconciler import CLUSTER_ROLES
from core_controller.settings import CoreSettings
from e2e.bulk_objects import NAMESPACE, PROVIDER, zone_of
from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.ledgers import read_ledgers
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.dns.zonegrant import ZONE_GRANTS
from libdnsapi.api.dns.zoneinventory import ZONE_INVENTORIES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.meta import NAMESPACES, ObjectKey
from libdnsapi.api.names import (
    API_VERSION,
    CONFIRM_ADOPTIONS_ANNOTATION,
    LIST_UNMANAGED_ANNOTATION,
    RECONCILE_REQUEST_ANNOTATION,
)
from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.runtime.manager import Manager
from route53_controller.dialect import ROUTE53
from route53_controller.service import Route53Service
from tests.fakes.route53 import FakeRoute53
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.looking import Looking
from tests.simulation.world.clock import VirtualClock
from tests.simulation.world.cluster import ApiServer
from tests.simulation.world.network import Network
from tests.simulation.world.platform import seed_platform
from tests.simulation.world.process import MOST_DELETIONS, Events, Process, assemble_engine

ZONE, TEAMS = ObjectKey(NAMESPACE, "zone"), ("team-a", "team-b")
SERVED = (ZONES, ZONE_CLASSES, ZONE_UNITS, ZONE_UNIT_SLICES, ZONE_GRANTS, ZONE_INVENTORIES, RECORD_SETS)
OLD, NEW = "192.0.2.1", "192.0.2.9"
ADOPTS = {"enabled": True}
OVERWRITES = ADOPTS | {"whenDifferent": "Overwrite"}


class Running(Looking):
    """A Zone that adopts a hosted zone with these record sets, and admits both teams."""

    most_deletions = MOST_DELETIONS

    def __init__(
        self, monkeypatch: pytest.MonkeyPatch, *record_sets: RecordSet, domain: str = "example.com", **spec: object
    ) -> None:
        self.clock, self.route53, self.events = VirtualClock(), FakeRoute53(), Events()
        api = ApiServer(self.clock)
        super().__init__(monkeypatch, api, self.clock.loop.run_until_complete)
        self.zone_id = self.route53.add_zone(domain).id
        self.route53.put(self.zone_id, *record_sets)
        seed_platform(api)
        api.seed(CLUSTER_ROLES, {"metadata": {"name": "core"}})
        for team in TEAMS:
            api.seed(NAMESPACES, {"metadata": {"name": team, "labels": {"team": "yes"}}})
        rule = {"name": {"pattern": ".*"}, "types": ["A", "TXT", "CNAME", "NS"]}
        rules = [{"namespaces": {"selector": {"matchLabels": {"team": "yes"}}}, "records": [rule]}]
        zone = zone_of(ZONE.name, domain)
        zone["spec"] |= {"adoption": {"hostedZoneId": self.zone_id}, "allowedRecordSets": rules, **spec}
        zone["metadata"]["annotations"] = {LIST_UNMANAGED_ANNOTATION: "true"}
        engine = self.prepare_provider(zone)
        api.seed(ZONES, zone)
        core = partial(add_zoneunit, CoreSettings(_cli_parse_args=[], leader_elect=False, zone_grants_owner="core"))
        self.core = Process("core", api, Network(self.clock, Counter()), self.events, core)
        self.engine = Process("engine", api, Network(self.clock, Counter()), self.events, engine)
        self.run()

    def prepare_provider(self, zone: Document) -> Callable[[Manager], None]:
        """Return what assembles the engine. A subclass changes the Zone and its class here, before anything runs."""
        connect = partial(Route53Service, self.route53)
        return partial(
            assemble_engine, zone["spec"]["provider"]["name"], ROUTE53, connect, most_deletions=self.most_deletions
        )

    def run(self, *steps: Awaitable[object], seconds: float = 30) -> None:
        """Take the steps, and let the controllers work."""
        for step in (*steps, asyncio.sleep(seconds)):
            self.clock.loop.run_until_complete(step)

    def annotate(self, name: str, value: str | None) -> None:
        self.run(self.api.merge_patch(ZONES, ZONE, {"metadata": {"annotations": {name: value}}}))

    def compare(self) -> None:
        self.annotate(RECONCILE_REQUEST_ANNOTATION, str(self.clock.monotonic()))

    def apply(self, *documents: Document) -> None:
        self.run(*(self.api.create(RECORD_SETS, one["metadata"]["namespace"], one) for one in documents))

    def page_writes(self) -> int:
        return sum(number for (_, plural), number in self.api.writes().items() if plural == ZONE_INVENTORIES.plural)


def confirm_all(running: Running) -> None:
    """Confirm all that the ledger offers: the activation, the takeovers and the removals of other types."""
    (ledger,) = read_ledgers(running, ZONE.namespace)
    role = running.api.read(ZONES, ZONE)["status"].get("activePassive")
    tokens = [role["token"]] if role else []
    for row in ledger.rows():
        if offer := row.entry.adoptable:
            tokens += [offer.token, *(other.token for other in offer.other_types or ())]
    running.annotate(CONFIRM_ADOPTIONS_ANNOTATION, ",".join(tokens))


def stranger(name: str, type_: str, *values: str) -> RecordSet:
    return RecordSet(RecordKey(f"{name}.example.com", type_), 300, values)


def record_set(namespace: str, name: str, type_: str, value: str, **more: object) -> Document:
    bodies = {"A": {"addresses": [value]}, "TXT": {"values": [value]}, "CNAME": {"target": value}}
    bodies["AAAA"] = bodies["A"]
    spec = {"zoneRef": ZONE._asdict(), "provider": PROVIDER, "name": name, "type": type_, "ttl": 300}
    spec |= {type_.lower(): bodies.get(type_, {"nameServers": [value]}), **more}
    metadata = {"namespace": namespace, "name": f"{name}-{type_}".lower().replace("*", "any").replace("_", "x")}
    return {"apiVersion": API_VERSION, "kind": "RecordSet", "metadata": metadata, "spec": spec}


def read_json(*arguments: object) -> Document:
    return json.loads(called(*arguments, "-ojson").out)


def states() -> dict[str, str]:
    return {record["name"].partition(".")[0]: record["state"] for record in read_json("records", "-A")["items"]}
