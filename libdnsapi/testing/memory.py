"""An in-memory provider whose guarantees can be switched off one by one."""

from collections.abc import Callable, Collection, Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import count
from typing import NamedTuple

from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import (
    CreatedZone,
    Guard,
    InvalidPayloadError,
    NameChange,
    Page,
    Priority,
    ProviderZone,
    RecordKey,
    RecordSet,
    Service,
    Terms,
    Traits,
    ZonePolicy,
)
from libdnsapi.engine.dialect import ZoneFileDialect
from libdnsapi.engine.errors import Cause, Failure, Refusal, ServiceError

ACCOUNT = "memory"
PAGE = 50


class MemoryDialect(ZoneFileDialect):
    """A dialect with zone-file values and configurable traits."""

    words = Terms(provider="The memory", zone="zone", event="Memory")

    def __init__(self, traits: Traits) -> None:
        """Store the traits."""
        self._traits = traits

    @property
    def traits(self) -> Traits:
        """The provider's guarantees."""
        return self._traits

    def load(self, record_sets: Iterable[RecordSet]) -> tuple[int, ...]:
        """Return how many record sets change."""
        return (len(list(record_sets)),) if self.traits.batch_load else ()

    def policy(self, parameters: JsonObject) -> ZonePolicy:
        """Read the ZoneClass parameters `create` and `delete`."""
        return ZonePolicy(creates=parameters.get("create") is True, deletes=parameters.get("delete") is True)

    def adopted_zone(self, payload: JsonObject) -> str:
        """Return the zone id in `Zone.spec.adoption`."""
        found = payload.get("id")
        if not isinstance(found, str):
            raise InvalidPayloadError("id")
        return found

    def record_set_data(self, record_set: RecordSet) -> JsonObject | None:
        """Return the ids of the records, if they have ids."""
        return {"ids": list(record_set.handles)} if record_set.handles else None


class MemoryRecord(NamedTuple):
    """One value of a record set, as an object with an id."""

    id: str
    ttl: int | None
    value: str


Records = dict[RecordKey, tuple[MemoryRecord, ...]]


@dataclass(slots=True)
class MemoryZone:
    """One zone with its content."""

    zone: ProviderZone
    tags: dict[str, str] = field(default_factory=dict)
    records: Records = field(default_factory=dict)
    version: int = 1


class MemoryProvider(Service):
    """A provider account in memory. It refuses changes that its guard finds stale, and a CNAME beside other types."""

    def __init__(self, traits: Traits) -> None:
        """Start without zones."""
        self.traits = traits
        self.keeps_tokens = True
        """True if zones report the token that they were created with."""
        self.refuses: Callable[[RecordSet], bool] = lambda _: False
        """A function that returns True for a record set that the provider refuses."""
        self.alters: Callable[[RecordSet], RecordSet] = lambda record_set: record_set
        """A function that returns the record set that is stored in place of the requested one."""
        self.zones: dict[str, MemoryZone] = {}
        self._numbers = count(1)
        self._tokens: set[str] = set()
        self._asked: set[str] = set()

    # What strangers do.

    def add_zone(self, domain: str, token: str = "") -> ProviderZone:
        """Add a zone."""
        zone = ProviderZone(f"zone-{next(self._numbers)}", domain, token, name_servers=("ns1.memory.example",))
        self.zones[zone.id] = MemoryZone(zone)
        return zone

    def put(self, zone_id: str, record_set: RecordSet) -> None:
        """Store a record set. Its existing records are edited in place and keep their ids."""
        zone = self.zones[zone_id]
        known = zone.records.get(record_set.key, ())
        edited = [new._replace(id=old.id) for old, new in zip(known, self._made(record_set), strict=False)]
        zone.records[record_set.key] = (*edited, *self._made(record_set)[len(known) :])
        zone.version += 1

    def add(self, zone_id: str, record_set: RecordSet) -> None:
        """Add records to the existing ones of a name and type."""
        zone = self.zones[zone_id]
        zone.records[record_set.key] = (*zone.records.get(record_set.key, ()), *self._made(record_set))
        zone.version += 1

    def remove(self, zone_id: str, key: RecordKey) -> None:
        """Remove a record set, if it is there."""
        self.zones[zone_id].records.pop(key, None)
        self.zones[zone_id].version += 1

    def _made(self, record_set: RecordSet) -> tuple[MemoryRecord, ...]:
        return tuple(
            MemoryRecord(f"record-{next(self._numbers)}", record_set.ttl, value) for value in record_set.values
        )

    def _shown(self, zone: MemoryZone, key: RecordKey) -> RecordSet:
        records = zone.records[key]
        ttls = tuple(record.ttl for record in records)
        uniform = len(set(ttls)) == 1
        return RecordSet(
            key,
            ttl=ttls[0] if uniform else None,
            values=tuple(record.value for record in records),
            extra=None if uniform else ttls,
            handles=tuple(record.id for record in records) if self.traits.guard is Guard.PRESENCE else (),
        )

    # The service.

    async def account(self) -> str:
        """Return the name of the in-memory provider's only account."""
        return ACCOUNT

    async def zone(self, zone_id: str, *, priority: Priority = Priority.USER) -> ProviderZone:
        """Return a zone."""
        del priority
        return self._zone(zone_id).zone

    async def zones_of(self, domain: str) -> tuple[ProviderZone, ...]:
        """Return all zones of a domain."""
        return tuple(found.zone for found in self.zones.values() if found.zone.domain == domain)

    async def page(self, zone_id: str, start: Hashable = None, *, priority: Priority = Priority.USER) -> Page:
        """Return a page in the order of names."""
        del priority
        zone = self._zone(zone_id)
        keys = sorted(zone.records, key=lambda key: (key.name, key.type))
        first = start if isinstance(start, int) else 0
        found = tuple(self._shown(zone, key) for key in keys[first : first + PAGE])
        return Page(found, first + PAGE if first + PAGE < len(keys) else None)

    async def look_up(
        self, zone_id: str, names: Collection[str], known: int, goes_on: Callable[[], bool], priority: Priority
    ) -> Mapping[str, tuple[RecordSet, ...]]:
        """Return the record sets of these names."""
        del known, priority
        zone = self._zone(zone_id)
        found: dict[str, tuple[RecordSet, ...]] = dict.fromkeys(names, ()) if goes_on() else {}
        for key in zone.records:
            if key.name in found:
                found[key.name] = (*found[key.name], self._shown(zone, key))
        return found

    async def submit(self, zone_id: str, batch: Sequence[NameChange]) -> str:
        """Apply a batch: all or nothing, or up to the first failure if the provider is not atomic."""
        zone = self._zone(zone_id)
        before = dict(zone.records)
        zone.version += 1
        try:
            for change in batch:
                self._apply(change, zone)
        except ServiceError:
            if self.traits.atomic:
                zone.records = before
            raise
        return self._change()

    def _apply(self, change: NameChange, zone: MemoryZone) -> None:
        staying = {handle for found in change.after for handle in found.handles}
        for gone in change.before:
            self._delete(gone, staying, zone)
        for new in change.after:
            if new.handles:
                continue
            other = next((key for key in zone.records if key.name == change.name and _excludes(key, new.key)), None)
            if other is not None:
                raise _refused(new.key, f"a {other.type} record exists at this name", Cause.OTHER)
            self._create(new, zone)

    def _delete(self, gone: RecordSet, staying: Collection[str], zone: MemoryZone) -> None:
        found, guard = zone.records.get(gone.key, ()), self.traits.guard
        if guard is Guard.CONTENT and not (found and _same(self._shown(zone, gone.key), gone)):
            raise _refused(gone.key, "it has changed since it was read")
        if guard is Guard.PRESENCE and not set(gone.handles) <= {record.id for record in found}:
            raise _refused(gone.key, "a record is gone")
        going = {handle for handle in gone.handles if handle not in staying}
        left = tuple(record for record in found if guard is Guard.PRESENCE and record.id not in going)
        if left:
            zone.records[gone.key] = left
        else:
            zone.records.pop(gone.key, None)

    def _create(self, new: RecordSet, zone: MemoryZone) -> None:
        """Create a record set.

        If one exists, the guard decides whether the new one is refused, merged or replaces it.
        """
        if self.refuses(new):
            raise _refused(new.key, "this content is not allowed", Cause.MALFORMED)
        found, guard = zone.records.get(new.key, ()), self.traits.guard
        if found and (guard is Guard.CONTENT or (guard is Guard.PRESENCE and _share_values(found, new))):
            raise _refused(new.key, "it exists already")
        zone.records[new.key] = (*(found if guard is Guard.PRESENCE else ()), *self._made(self.alters(new)))

    def _change(self) -> str:
        return f"change-{next(self._numbers)}" if self.traits.propagates else ""

    async def is_over(self, zone_id: str, change_id: str, *, priority: Priority = Priority.USER) -> bool:
        """Return False at the first call for a change, and True afterwards."""
        del zone_id, priority
        known = change_id in self._asked
        self._asked.add(change_id)
        return known

    async def version(self, zone_id: str, *, priority: Priority = Priority.DRIFT) -> str:
        """Return a number that rises with each change, or "" if the traits have no versions."""
        del priority
        return str(self._zone(zone_id).version) if self.traits.versions else ""

    async def create_zone(self, domain: str, token: str) -> CreatedZone:
        """Create a zone."""
        if token in self._tokens:
            raise ServiceError(Failure.ZONE_TOKEN_USED, "a zone was created with this token")
        self._tokens.add(token)
        return CreatedZone(self.add_zone(domain, token if self.keeps_tokens else ""), self._change())

    async def delete_zone(self, zone_id: str) -> str:
        """Delete an empty zone."""
        if self._zone(zone_id).records:
            raise ServiceError(Failure.ZONE_NOT_EMPTY, "the zone holds record sets")
        del self.zones[zone_id]
        return self._change()

    async def tags(self, zone_id: str, *, priority: Priority = Priority.USER) -> dict[str, str]:
        """Return a zone's tags."""
        del priority
        return dict(self._zone(zone_id).tags)

    async def change_tags(self, zone_id: str, add: Mapping[str, str], remove: Sequence[str]) -> None:
        """Set and remove tags."""
        tags = self._zone(zone_id).tags
        tags.update(add)
        for key in remove:
            tags.pop(key, None)

    def _zone(self, zone_id: str) -> MemoryZone:
        if zone_id not in self.zones:
            raise ServiceError(Failure.NO_SUCH_ZONE, "there is no such zone")
        return self.zones[zone_id]


def _same(record_set: RecordSet, other: RecordSet) -> bool:
    return (record_set.ttl, set(record_set.values), record_set.extra) == (other.ttl, set(other.values), other.extra)


def _excludes(key: RecordKey, other: RecordKey) -> bool:
    return key.type != other.type and "CNAME" in {key.type, other.type}


def _share_values(found: Iterable[MemoryRecord], new: RecordSet) -> bool:
    return any(record.value in new.values for record in found)


def _refused(key: RecordKey, why: str, cause: Cause = Cause.STALE) -> ServiceError:
    refusal = Refusal(key.name, key.type, cause, why, conflict=cause is not Cause.MALFORMED)
    return ServiceError(Failure.BATCH_REFUSED, why, refusals=(refusal,))
