"""A protected Zone with many teams, and the controllers' default settings.

The judge and the simulated zones compare everything with everything, which is too slow for thousands of records. So the
provider is a plain fake, and the tests read its log.
"""

import asyncio
from collections.abc import Iterable, Iterator, Sequence
from contextlib import closing, contextmanager
from math import inf
from unittest.mock import patch

from core_controller.settings import CoreSettings
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import NAMESPACES, JsonObject, ObjectKey
from libdnsapi.engine.settings import EngineSettings
from route53_controller.aws.api import ChangeAction, ChangeInfo, RecordSetChange
from route53_controller.service import Route53Service
from tests.core_controller.zoneunit.objects import allow
from tests.fakes.route53 import FakeRoute53
from tests.simulation.actors import contents
from tests.simulation.actors.owner import Owner
from tests.simulation.actors.tenants import NAMESPACE_GRACE, Tenants
from tests.simulation.world import process
from tests.simulation.world.clock import VirtualClock
from tests.simulation.world.plain import ACCOUNT
from tests.simulation.world.providers import PROVIDERS
from tests.simulation.world.quota import FULL_ZONE
from tests.simulation.world.records import DOMAIN
from tests.simulation.world.world import Stage, World

PACE, LATENCY = 0.001, 0.5
"""Seconds between two requests of a job, and of a change at the provider. They keep the number of passes small."""


class LimitedRoute53(FakeRoute53):
    """Has room for a number of record sets. Its log has the keys of their RecordSets."""

    def __init__(self, clock: VirtualClock) -> None:
        super().__init__(account_id=ACCOUNT)
        self._now, self.room = clock.monotonic, inf
        self.answers: dict[ObjectKey, str] = {}
        self.deleted_at: dict[ObjectKey, float] = {}
        self.refused_at: list[float] = []

    async def change_record_sets(self, zone_id: str, changes: Sequence[RecordSetChange]) -> ChangeInfo:
        await asyncio.sleep(LATENCY)
        new = {_find_claim(one): one.record_set.values[0] for one in changes if one.action is not ChangeAction.DELETE}
        gone = {*map(_find_claim, changes)} - new.keys()
        if len(self.answers | new) - len(gone) > self.room:
            self.refused_at.append(self._now())
            error = FULL_ZONE["route53"]()
            raise error
        answer = await super().change_record_sets(zone_id, changes)
        self.answers = {key: value for key, value in (self.answers | new).items() if key not in gone}
        self.deleted_at |= dict.fromkeys(gone, self._now())
        return answer


def _find_claim(change: RecordSetChange) -> ObjectKey:
    name, namespace = change.record_set.key.name.removesuffix(f".apps.{DOMAIN}").split(".")
    return ObjectKey(namespace, name)


class Crowd(World):
    """One rule gives each namespace its subdomain. The RecordSet team/www has the name www.team.apps."""

    def __init__(self, stage: Stage) -> None:
        self.route53 = LimitedRoute53(stage.clock)
        super().__init__(stage, {"zoneCreationPolicy": "Create", "zoneDeletionPolicy": "Retain"})
        self.api.watchers.clear()
        self.asked_at: dict[ObjectKey, float] = {}
        """When each RecordSet was last deleted."""

    def service(self) -> Route53Service:
        return Route53Service(self.route53)

    @property
    def status(self) -> JsonObject:
        return self.api.read(ZONES, self.key)["status"]

    def add_namespaces(self, names: Iterable[str], **labels: str) -> None:
        for name in names:
            metadata = {"name": name, "labels": {"dns": "yes", **labels}, "finalizers": ["kubernetes"]}
            self.api.seed(NAMESPACES, {"metadata": metadata})

    async def create(self, *keys: ObjectKey) -> None:
        for key in keys:
            spec = Tenants(self).spec(f"{key.name}.{key.namespace}.apps", "A", contents.body("A", 300, ["192.0.2.1"]))
            await self.api.create(RECORD_SETS, key.namespace, {"metadata": {"name": key.name}, "spec": spec})
            await asyncio.sleep(PACE)

    async def remove(self, *keys: ObjectKey) -> None:
        for key in keys:
            self.asked_at[key] = self.clock.monotonic()
            await self.api.delete(RECORD_SETS, key)
            await asyncio.sleep(PACE)

    async def remove_namespaces(self, names: Sequence[str]) -> None:
        for name in names:
            await self.api.delete(NAMESPACES, ObjectKey("", name))
        await asyncio.sleep(NAMESPACE_GRACE)
        left = set(names)
        await self.remove(*(key for key in self.keys(RECORD_SETS) if key.namespace in left))
        while left:
            await asyncio.sleep(NAMESPACE_GRACE)
            for name in sorted(left - {key.namespace for key in self.keys(RECORD_SETS)}):
                await self.api.merge_patch(NAMESPACES, ObjectKey("", name), {"metadata": {"finalizers": None}})
                left.remove(name)


@contextmanager
def start_crowd(*quotas: JsonObject) -> Iterator[Crowd]:
    def build_engine_settings(controller: str, provider: str, _: int) -> EngineSettings:
        return EngineSettings(_cli_parse_args=[], controller_name=controller, provider_name=provider)

    with (
        patch.object(process, "_core_settings", return_value=CoreSettings(_cli_parse_args=[], leader_elect=False)),
        patch.object(process, "_engine_settings", build_engine_settings),
        closing(Stage(PROVIDERS["route53"])) as stage,
    ):
        crowd = Crowd(stage)
        more = {"quotas": [*quotas]} if quotas else {}
        Owner(crowd).create_zone(protection={}, allowedRecordSets=[allow(r"(.+\.)?{namespace}\.apps", "A")], **more)
        crowd.wait(60)
        yield crowd
