"""Many small Zones of one account, with the real core, engine, client and budgets in virtual time."""

import asyncio
import json
import re
from collections import Counter
from functools import partial
from typing import Any

from benchmarks.zones_account import PROPAGATION_SECONDS, Account
from core_controller.assembly import add_zoneunit
from core_controller.settings import CoreSettings
from e2e.bulk_objects import NAMESPACE, record, zone_of
from e2e.claims import verdict
from e2e.kube import Document
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zonehistory import ZONE_HISTORIES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import ObjectKey, ResourceType
from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.engine.assembly import add_zone_units, shared_caches
from libdnsapi.engine.budget.account import Budgets
from libdnsapi.engine.controller import ProviderController
from libdnsapi.engine.zone.plan.zone.acceptance import account_digest
from libdnsapi.runtime.manager import Manager
from libdnsapi.testing.world import ACCOUNTS, NAMES, PlainParameters
from route53_controller.aws.client import AccountAccess, AwsClient
from route53_controller.aws.metrics import AwsMetrics, Meter
from route53_controller.dialect import ROUTE53
from route53_controller.service import Route53Service
from route53_controller.settings import Route53Settings
from tests.fakes.route53 import ACCOUNT
from tests.simulation.world.clock import VirtualClock
from tests.simulation.world.cluster import ApiServer
from tests.simulation.world.network import Network
from tests.simulation.world.platform import seed_platform
from tests.simulation.world.process import CONTROLLER_NAME, Events, Process

RECORDS = 3
FIRST = "z00000"


class Cluster:
    """The Zone `z00007` has the hosted zone `Z00007`. The cluster is also the engine's source of services."""

    def __init__(self, options: Document) -> None:
        """Create one Zone and start both controllers. `options` are the settings of the one for Route 53."""
        self.clock, self._options = VirtualClock(), options
        self.api, self.account = ApiServer(self.clock), Account(self.clock)
        self.programmed: dict[str, float] = {}
        """The Zones and RecordSets whose generation is Programmed, and since when."""
        self.api.watchers.append(self._note)
        seed_platform(self.api)
        self._add_zone(FIRST)
        core = partial(add_zoneunit, CoreSettings(_cli_parse_args=[], leader_elect=False))
        self._core = Process("core", self.api, Network(self.clock, Counter()), Events(), core)
        self._engine = Process("engine", self.api, Network(self.clock, Counter()), Events(), self._assemble)

    async def restart_with(self, zones: int) -> None:
        """Let the first Zone settle, and copy it while the controllers are down. Creating each would take minutes."""
        await asyncio.sleep(4 * PROPAGATION_SECONDS)
        assert len(self.programmed) == 1 + RECORDS, self.programmed
        self._core.kill(down_for=2)
        self._engine.kill(down_for=2)
        await asyncio.sleep(1)
        objects: list[tuple[ResourceType, Document]] = []
        for kind in (ZONES, RECORD_SETS, ZONE_UNITS, ZONE_HISTORIES):
            changes: list[tuple[int, Any, Document]] = self.api.changes[kind]
            objects += {one["metadata"]["name"]: (kind, one) for _, _, one in changes}.values()
        uids = [one["metadata"]["uid"] for _, one in objects]
        for name in (f"z{index:05}" for index in range(1, zones)):
            words = dict(zip(_words(FIRST), _words(name), strict=True)) | {uid: f"{name}-{uid}" for uid in uids}
            self.account.copy_zone(FIRST.upper(), partial(_renamed, words))
            for kind, one in objects:
                self.api.seed(kind, _renamed(words, one))
        self.account.compared.clear()
        await asyncio.sleep(1)

    def serves(self, _identity: object) -> bool:
        """Serve every identity."""
        return True

    def service(self, _identity: object, **_: object) -> Route53Service:
        """Return the account's service."""
        return self._service

    def _add_zone(self, name: str) -> None:
        domain = self.account.domains[name.upper()] = f"{name}.example.com"
        zone: Document = zone_of(name, domain)
        zone["spec"]["adoption"] = {"hostedZoneId": name.upper()}
        self.api.seed(ZONES, zone)
        for index in range(RECORDS):
            self.api.seed(RECORD_SETS, record(index, name))

    def _assemble(self, manager: Manager) -> None:
        settings = Route53Settings(_cli_parse_args=[], controller_name=CONTROLLER_NAME, **self._options)
        self.registry = manager.metrics.registry
        metrics = AwsMetrics(self.registry)
        budgets = Budgets(settings.account_limits, self.clock, metrics.budgets, "account")
        fakes: tuple[Any, ...] = self.account, None, PlainParameters(ROUTE53), self
        connection, connect, parameters, adapter = fakes
        access = AccountAccess(ACCOUNT, budgets, Meter(metrics, "account"))
        self._service = Route53Service(AwsClient(connection, access, self.clock))
        controller: ProviderController[Any, Any] = ProviderController(NAMES, ACCOUNTS, ROUTE53, connect)
        add_zone_units(controller, settings, manager, shared_caches(controller, settings, manager), parameters, adapter)

    def _note(self, kind: str, _event: str, document: Document) -> None:
        if kind in (ZONES.kind, RECORD_SETS.kind):
            if verdict(document, "Programmed") == "True/Programmed":
                self.programmed.setdefault(document["metadata"]["name"], self.clock.monotonic())
            else:
                self.programmed.pop(document["metadata"]["name"], None)


def _words(zone: str) -> list[str]:
    """Return everything in a settled Zone's objects that depends on its name."""
    documents: list[Document] = [record(index, zone) for index in range(RECORDS)]
    records = (
        RecordSet(RecordKey(f"{spec['name']}.{zone}.example.com", "A"), spec["ttl"], tuple(spec["a"]["addresses"]))
        for spec in (one["spec"] for one in documents)
    )
    return [zone, zone.upper(), account_digest(ObjectKey(NAMESPACE, zone), ACCOUNT), *map(ROUTE53.digest, records)]


def _renamed(words: dict[str, str], value: object) -> Any:  # noqa: ANN401 — any JSON
    return json.loads(re.sub(rf"\b({'|'.join(words)})\b", lambda found: words[found[0]], json.dumps(value)))
