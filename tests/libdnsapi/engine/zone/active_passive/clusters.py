"""Clusters that replace each other: one engine for each, with one provider and one clock."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta

import pytest

from libdnsapi.api.dns.fields.active_passive import ActivePassiveStatus
from libdnsapi.api.dns.zoneunit import ZONE_UNITS, RecordSetItem
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.engine.adapter import Guard, NameChange, Priority, RecordSet, Traits
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.zone.model.active_passive_roles import StoredRole, hash_ledger
from libdnsapi.testing.clock import FakeClock
from libdnsapi.testing.interceptor import Hook, Interceptor
from libdnsapi.testing.items import DOMAIN, UNIT, a, item, unit_document
from libdnsapi.testing.memory import MemoryDialect, MemoryProvider
from libdnsapi.testing.world import SETTINGS, ZoneWorld
from route53_controller.dialect import ROUTE53
from route53_controller.service import Route53Service
from tests.fakes.route53 import ACCOUNT, FakeRoute53

RECORD = "_dnsapi-active-prod"
BLUE, GREEN, EDITED = "192.0.2.1", "198.51.100.2", "203.0.113.3"
MAIL = item("@", "MX", claim="mail", ttl=60, mx={"records": [{"preference": 10, "exchange": "mail.example.net"}]})
TRAITS = {"ids": Traits(guard=Guard.PRESENCE), "serials": Traits(guard=Guard.CONTENT, versions=True)}
PROVIDERS = ("route53", *(pytest.param(name, marks=pytest.mark.repetition) for name in TRAITS))


class Calls(Interceptor):
    """Shows a read of the active record as a call of its own."""

    outdated: tuple[RecordSet, ...] | None = None
    """What these reads return while they lag."""

    async def read_txt(self, zone_id: str, name: str, priority: Priority) -> tuple[RecordSet, ...]:
        found = await self._pass("read_txt", lambda: self.inner.read_txt(zone_id, name, priority))
        return found if self.outdated is None else self.outdated


def fail(name: str, failure: Failure) -> Hook:
    async def hook(call: str) -> None:
        if call == name:
            raise ServiceError(failure, "no")

    return hook


class Cluster(ZoneWorld):
    def __init__(self, name: str, site: Site, cluster_name: str | None = None) -> None:
        self.calls = Calls(site.service)
        settings = replace(SETTINGS, cluster_name=name if cluster_name is None else cluster_name)
        identity = {"account": ACCOUNT}
        super().__init__(
            site.dialect, self.calls, settings=settings, parameters=site.parameters, identity=identity, uid=name
        )
        self.clock = site.clock
        self.start()

    @property
    def status(self) -> ActivePassiveStatus:
        return self.unit.status.zone.active_passive

    def causes(self) -> dict[str, str]:
        """Return what each item waits for, or else the reason of its Programmed condition."""
        found = {name: said.partition(" ")[2] for name, said in self.all_programmed().items()}
        found |= {entry.key.name: entry.waits_for.cause for entry in self.item_statuses() if entry.waits_for}
        return found | {entry.key.name: "Deleted" for entry in self.item_statuses() if entry.deletion_completed}

    def marked(self) -> set[str]:
        return {entry.key.name for entry in self.item_statuses() if entry.provider and entry.provider.state}

    def put_other_zone(
        self, name: str, role: str, *, group: str = "prod", namespace: str = UNIT.namespace, active: str = "blue"
    ) -> None:
        """Store the ledger of a Zone that has its role already."""
        document = unit_document(self.provider_name, key=ObjectKey(namespace, name), domain=f"{name}.test", uid=name)
        document["spec"]["zone"]["activePassive"] = {"group": group}
        stored = StoredRole(ledger=hash_ledger(name), group=group, role=role, active=active, since=self.clock.now())
        self.put(ZONE_UNITS, document | {"status": {"provider": {"state": {"role": stored.to_json()}}}})

    async def join(self) -> None:
        await self.edit_zone(activePassive={"group": "prod"})

    async def leave(self) -> None:
        await self.edit_zone(activePassive=None)

    async def edit_zone(self, **fields: object) -> None:
        generation = self.unit.spec.zone.observed_generation + 1
        await self.edit(ZONE_UNITS, UNIT, {"spec": {"zone": {"observedGeneration": generation, **fields}}})

    async def work(self, seconds: float = 40) -> None:
        """Run this cluster alone; the others are suspended meanwhile."""
        end = self.clock.now() + timedelta(seconds=seconds)
        for _ in range(60):
            wait, left = await self.step(), end - self.clock.now()
            if wait is None or wait > left:
                self.clock.jump(max(left, timedelta()))
                return
            self.clock.jump(wait)
        raise AssertionError("the controller does not rest")

    async def publish(self, *items: JsonObject) -> None:
        await self.set_items(*items)
        await self.work()

    async def compare(self) -> None:
        await self.annotate(reconcile_request=self.clock.now().isoformat())
        await self.work(1)

    async def confirm(self) -> None:
        await self.compare()
        tokens = [entry.adoptable.token for entry in self.item_statuses() if entry.adoptable]
        await self.annotate(confirm_adoptions=",".join([self.status.token, *tokens]))

    async def activate(self) -> None:
        await self.confirm()
        await self.work()


class Site:
    """The provider, as a person with its console sees it."""

    def __init__(self, provider: str = "route53", **parameters: object) -> None:
        self.clock, self.route53, self.zone_id = FakeClock(), FakeRoute53(), ""
        traits = TRAITS.get(provider)
        self.dialect = MemoryDialect(traits) if traits else ROUTE53
        self.service = MemoryProvider(traits) if traits else Route53Service(self.route53)
        self.parameters = {"create": True} if traits else parameters

    async def add(
        self,
        name: str,
        *items: JsonObject,
        group: str = "prod",
        cluster_name: str | None = None,
        beside: Sequence[str] = (),
        **field: str,
    ) -> Cluster:
        """`beside` are the roles of the cluster's other Zones."""
        cluster = Cluster(name, self, cluster_name)
        for number, role in enumerate(beside):
            cluster.put_other_zone(f"other-{number}", role)
        await cluster.edit_zone(activePassive={"group": group, **field} if group else None)
        await cluster.publish(*items)
        self.zone_id = self.zone_id or cluster.zone_id
        return cluster

    async def add_both(self) -> tuple[Cluster, Cluster]:
        """Return the active blue and the passive green. Their MX is equal, and their www differs."""
        blue, green = await self.add("blue", MAIL, a("www", BLUE)), await self.add("green", MAIL, a("www", GREEN))
        blue.calls.log.clear()
        return blue, green

    async def read(self, name: str, type_: str) -> tuple[RecordSet, ...]:
        key, page = (f"{name}.{DOMAIN}".removeprefix("@."), type_), await self.service.page(self.zone_id)
        return tuple(found for found in page.record_sets if (found.key.name, found.key.type) == key)

    async def values(self, name: str, type_: str = "A") -> list[str]:
        return sorted(value.strip('"') for found in await self.read(name, type_) for value in found.values)

    async def active(self, name: str = RECORD) -> str:
        """Return the turn and the name in the record."""
        return "; ".join(value.split(" ", 2)[-1] for value in await self.values(name, "TXT"))

    async def put(self, document: JsonObject) -> None:
        wanted = RecordSetItem.model_validate(document)
        new = self.dialect.desired(wanted, DOMAIN)
        before = await self.read(wanted.name, wanted.type)
        await self.service.submit(self.zone_id, [NameChange(new.key.name, before, (new,), ())])

    async def put_record(self, *values: str) -> None:
        await self.put(item(RECORD, "TXT", ttl=60, txt={"values": list(values)}))

    async def remove(self, name: str, type_: str) -> None:
        await self.service.submit(self.zone_id, [NameChange(f"{name}.{DOMAIN}", await self.read(name, type_), (), ())])
