"""Many small Zones of one account, with the real core, engine, client and budgets in virtual time."""

import asyncio
from collections import Counter
from functools import partial
from typing import Any

from benchmarks.in_memory import PATIENCE_SECONDS, seed_platform
from benchmarks.objects import record, zone_of
from benchmarks.zones_account import PROPAGATION_SECONDS, Account
from core_controller.assembly import add_zoneunit
from core_controller.settings import CoreSettings
from e2e.claims import verdict
from e2e.kube import Document
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.engine.assembly import add_zone_units, shared_caches
from libdnsapi.engine.budget.account import Budgets
from libdnsapi.engine.controller import ProviderController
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
from tests.simulation.world.process import CONTROLLER_NAME, Events, Process

RECORDS = 3
UNLIMITED: Document = {"requests_per_second": 1000, "changes_per_second": 10000}


class Cluster:
    """The Zone `z7` has the hosted zone `Z7`. The cluster is also the engine's source of services."""

    def __init__(self, zones: int) -> None:
        """Create the objects and start both controllers, without the account's limits."""
        self.clock = VirtualClock()
        self.api, self.account = ApiServer(self.clock), Account(self.clock)
        self.programmed: dict[str, float] = {}
        """The Zones and RecordSets whose generation is Programmed, and since when."""
        self.api.watchers.append(self._note)
        seed_platform(self.api)
        for index in range(zones):
            self._add_zone(f"z{index}")
        self._options = UNLIMITED
        core = partial(add_zoneunit, CoreSettings(_cli_parse_args=[], leader_elect=False))
        self._core = Process("core", self.api, Network(self.clock, Counter()), Events(), core)
        self._engine = Process("engine", self.api, Network(self.clock, Counter()), Events(), self._assemble)

    async def settle(self) -> None:
        """Wait until everything is Programmed and stored."""
        while len(self.programmed) < len(self.account.domains) * (1 + RECORDS) or self.api.writes():
            assert self.clock.monotonic() < PATIENCE_SECONDS, len(self.programmed)
            self.api.requests.clear()
            await asyncio.sleep(10)

    async def restart(self, options: Document) -> None:
        """Replace the Route 53 controller by one with these settings. The account now has a real one's pace."""
        self._options, self.account.propagation = options, PROPAGATION_SECONDS
        await self._engine.restart()
        self.account.compared.clear()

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
