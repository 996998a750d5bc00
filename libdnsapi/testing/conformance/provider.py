"""The setup that a provider gives to the conformance suite, and the zone in which the tests run."""

from collections.abc import Awaitable, Callable, Collection, Mapping
from dataclasses import dataclass, field, replace
from datetime import timedelta
from typing import Any
from uuid import uuid4

from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import Dialect, NameChange, RecordKey, RecordSet, Service
from libdnsapi.engine.zone.settings import ZoneUnitSettings
from libdnsapi.testing.interceptor import Interceptor
from libdnsapi.testing.items import DOMAIN
from libdnsapi.testing.world import SETTINGS, ZoneWorld

OWN_TYPES = frozenset({"NS", "SOA"})
"""Types that belong to the zone itself at its apex."""
VERSION_INTERVAL = timedelta(minutes=2)
"""The time between two checks of a zone's version in these tests. It is longer than a zone may take to settle."""


def enabled(_: RecordSet | None) -> JsonObject:
    """Return the `spec.adoption` that adopts a record set at most providers."""
    return {"enabled": True}


@dataclass
class ProviderSetup:
    """A provider under test. If it creates zones, `domain` must have none yet; otherwise it needs an empty zone."""

    dialect: Dialect
    service: Service
    domain: str = DOMAIN
    parameters: JsonObject = field(default_factory=dict)
    """The parameters of a ZoneClass that creates zones, if the provider can, and keeps them when Zones are deleted."""
    deleting: JsonObject | None = None
    """The parameters of a ZoneClass that deletes zones with their Zones; None if the provider cannot delete zones."""
    adoption: JsonObject | None = None
    """`Zone.spec.adoption` of the domain; None where its zone is created or granted."""
    adopts: Callable[[RecordSet | None], JsonObject] = enabled
    """Returns the `spec.adoption` that adopts a record set. The argument is None if the record set does not exist."""
    settings: Mapping[str, Any] = field(default_factory=dict)
    """What differs from the defaults of `ZoneUnitSettings`."""
    put_record_set: Callable[[str, RecordSet], Awaitable[None]] | None = None
    """Creates or overwrites a record set as another user would. If None, the tests use the provider's service."""
    remove_record_set: Callable[[str, RecordKey], Awaitable[None]] | None = None
    """Removes a record set as another user would. If None, the tests use the provider's service."""
    types: Collection[str] = ("A", "CNAME", "TXT")
    """The record types to test. Pass those of your Provider object, with `declared_types`."""
    permanent: Collection[RecordKey] = ()
    """Record sets that must exist in the zone from the start. The tests ignore them."""
    keeps_ttl: bool = True
    """False if the provider alters the tests' TTLs, 300 and 600. That needs `Traits.adjusts_ttl`."""


class TestedZone(ZoneWorld):
    """A Zone under test, with methods that write at its provider as another user would."""

    __test__ = False

    def __init__(self, provider: ProviderSetup, account: str, *, deletes: bool, **settings: object) -> None:
        """Set up the test environment for a provider's zone. Tests call `open` instead."""
        self.provider = provider
        self.service = Interceptor(provider.service)
        super().__init__(
            provider.dialect,
            self.service,
            settings=_settings({**provider.settings, **settings}),
            parameters=provider.deleting if deletes else provider.parameters,
            identity={"account": account},
            adoption=provider.adoption,
            domain=provider.domain,
            uid=str(uuid4()),
        )

    @classmethod
    async def begin(cls, provider: ProviderSetup, *, deletes: bool = False, **settings: object) -> TestedZone:
        """Return a tested zone that the controller has not reconciled yet."""
        return cls(provider, await provider.service.account(), deletes=deletes, **settings)

    @classmethod
    async def open(cls, provider: ProviderSetup, *, deletes: bool = False, **settings: object) -> TestedZone:
        """Return a tested zone once it exists at the provider. `settings` are fields of `ZoneUnitSettings`."""
        world = await cls.begin(provider, deletes=deletes, **settings)
        await world.run()
        assert world.zone_id, world.zone_message() or world.zone_message("Accepted")
        return world

    # What stands at the provider.

    def offered(self, name: str) -> str:
        """Return the unmanaged content that the Zone's owner may take over for an item. A team is not shown it."""
        status = self.item_status(name)
        return status.adoptable.found if status and status.adoptable else ""

    async def standing(self, zone_id: str = "") -> dict[RecordKey, RecordSet]:
        """Return the provider's record sets, except the zone's own and the `permanent` ones."""
        found: list[RecordSet] = []
        page = await self.provider.service.page(zone_id or self.zone_id)
        found += page.record_sets
        while page.next is not None:
            page = await self.provider.service.page(zone_id or self.zone_id, page.next)
            found += page.record_sets
        return {
            record_set.key: record_set
            for record_set in found
            if record_set.key.name != self.domain or record_set.key.type not in OWN_TYPES
            if record_set.key not in self.provider.permanent
        }

    def written(self, item: JsonObject) -> RecordSet:
        """Return an item's record set as the provider writes it."""
        return self.dialect.desired(RecordSetItem.model_validate(item), self.domain)

    async def has(self, item: JsonObject) -> bool:
        """Return True if the provider has exactly the item's record set."""
        wanted = self.written(item)
        found = (await self.standing()).get(wanted.key)
        return found is not None and self._matches(wanted, found)

    def _matches(self, wanted: RecordSet, found: RecordSet) -> bool:
        return self.dialect.matches(self.as_stored(wanted, found), found)

    def as_stored(self, wanted: RecordSet, found: RecordSet) -> RecordSet:
        """Return a record set with the listed TTL if the provider keeps none."""
        return wanted if self.provider.keeps_ttl else replace(wanted, ttl=found.ttl)

    async def check(self, *items: JsonObject) -> None:
        """Raise AssertionError unless the zone has exactly the record sets of these items."""
        standing = await self.standing()
        wanted = {found.key: found for found in map(self.written, items)}
        wrong = [
            f"{key.name} {key.type}: {_shown(wanted.get(key))} was expected, {_shown(standing.get(key))} stands there"
            for key in {**wanted, **standing}
            if key not in wanted or key not in standing or not self._matches(wanted[key], standing[key])
        ]
        assert not wrong, "\n".join(sorted(wrong))

    def check_programmed(self, *items: JsonObject) -> None:
        """Raise AssertionError unless these items, and no others, say that they are programmed."""
        expected = {str(item["recordSetName"]): "True Programmed" for item in items}
        statuses = self.all_programmed()
        wrong = {
            name: f"{status}: {self.message(name)}" for name, status in statuses.items() if expected.get(name) != status
        }
        assert statuses == expected, f"{wrong or statuses} instead of {expected}"

    # What the stranger does.

    async def stranger_puts(self, item: JsonObject) -> None:
        """Create or overwrite an item's record set at the provider, as another user would."""
        record_set = self.written(item)
        if self.provider.put_record_set is not None:
            await self.provider.put_record_set(self.zone_id, record_set)
        else:
            await self._submit(record_set.key, (record_set,))

    async def stranger_removes(self, item: JsonObject) -> None:
        """Remove the record set with an item's name and type, as another user would."""
        key = self.written(item).key
        if self.provider.remove_record_set is not None:
            await self.provider.remove_record_set(self.zone_id, key)
        else:
            await self._submit(key, ())

    async def _submit(self, key: RecordKey, after: tuple[RecordSet, ...]) -> None:
        there = [found for found in (await self.standing()).values() if found.key.name == key.name]
        before = tuple(found for found in there if found.key == key)
        beside = tuple(found for found in there if found.key != key)
        await self.provider.service.submit(self.zone_id, [NameChange(key.name, before, after, beside)])

    def forget_calls(self) -> None:
        """Forget the calls, writes and Events so far."""
        self.service.log.clear()
        self.kubernetes.requests.clear()
        self.events.clear()


def _settings(changes: Mapping[str, Any]) -> ZoneUnitSettings:
    return replace(SETTINGS, **{"version_interval": VERSION_INTERVAL, **changes})


def _shown(record_set: RecordSet | None) -> str:
    return "nothing" if record_set is None else f"TTL {record_set.ttl} {', '.join(record_set.values)}"
