"""A `Service` that keeps exactly the promises of its dialect's traits."""

from collections.abc import Callable, Collection, Hashable, Mapping, Sequence
from functools import partial

from libdnsapi.engine.adapter import (
    Dialect,
    Guard,
    NameChange,
    Page,
    Priority,
    ProviderZone,
    RecordKey,
    RecordSet,
    Service,
)
from libdnsapi.engine.errors import Cause, Failure, Refusal, ServiceError
from libdnsapi.engine.records import RecordOperation, record_changes
from tests.simulation.world.calls import Calls
from tests.simulation.world.records import DOMAIN, Key, Record, Records, at, plain, remove, spelled

ACCOUNT = "simulation"


def record_sets(records: Records, *, ids: bool = False) -> list[RecordSet]:
    """Return the record sets, sorted by name."""
    found = []
    for key in sorted({record.key for record in records.values()}):
        members = at(records, key)
        ttls = tuple(record.ttl for record in members)
        ttl, extra = (ttls[0], None) if len(set(ttls)) == 1 else (None, ttls)
        handles = tuple(record.id for record in members) if ids else ()
        found.append(RecordSet(RecordKey(*key), ttl, tuple(map(spelled, members)), extra, handles=handles))
    return found


def key_of(record_set: RecordSet) -> Key:
    return Key(record_set.key.name, *record_set.key.set_key)


class PlainService(Service):
    """With versions it works as incremental transfers do: only a whole list shows changes without a new version."""

    def __init__(self, calls: Calls, dialect: Dialect) -> None:
        self._calls, self._zone = calls, calls.zone
        self._dialect = dialect
        self._traits = dialect.traits
        self._copy: tuple[int, Records] = (0, {})

    async def account(self) -> str:
        return ACCOUNT

    async def zone(self, zone_id: str, **_: object) -> ProviderZone:
        return await self._calls.ask(lambda: ProviderZone(zone_id, DOMAIN))

    async def zones_of(self, domain: str) -> tuple[ProviderZone, ...]:
        return await self._calls.ask(lambda: (ProviderZone(self._zone.id, domain),))

    async def version(self, _zone_id: str, **_: object) -> str:
        return await self._calls.ask(lambda: str(self._zone.visible_version))

    async def page(self, _zone_id: str, _start: Hashable = None, **_: object) -> Page:
        return Page(tuple(await self._calls.ask(partial(self._read, None, whole=True))))

    async def catch_up(self, _zone_id: str) -> Page:
        return Page(tuple(await self._calls.ask(partial(self._read, None))))

    async def look_up(
        self, _zone_id: str, names: Collection[str], _known: int, goes_on: Callable[[], bool], _priority: Priority
    ) -> Mapping[str, tuple[RecordSet, ...]]:
        asked = sorted(names) if goes_on() else []
        found = await self._calls.ask(partial(self._read, asked))
        return {name: tuple(each for each in found if each.key.name == name) for name in asked}

    def _transfer(self, *, whole: bool) -> Records:
        if whole or not self._traits.versions or self._copy[0] != self._zone.visible_version:
            self._copy = self._zone.visible_version, self._zone.visible
        return self._copy[1]

    def _read(self, names: Collection[str] | None, *, whole: bool = False) -> list[RecordSet]:
        fails = self._traits.guard is Guard.NONE and self._zone.now < self._zone.empty_until
        shown = {} if fails else self._transfer(whole=whole)
        self._calls.log.read(shown, names)
        return record_sets(shown, ids=self._traits.guard is Guard.PRESENCE)

    async def submit(self, _zone_id: str, batch: Sequence[NameChange]) -> str:
        def edit(records: Records) -> None:
            for change in batch:
                (self._by_id if self._traits.guard is Guard.PRESENCE else self._by_name)(change, records)

        deletes = [key_of(old) for change in batch for old in change.before]
        creates = [key_of(new) for change in batch for new in change.after if not new.handles]
        await self._calls.change(edit, deletes, creates, atomic=self._traits.atomic)
        return ""

    def _by_name(self, change: NameChange, records: Records) -> None:
        for old in change.before:
            remove(records, at(records, key_of(old)))
        for new in change.after:
            self._check(key_of(new), records)
            remove(records, at(records, key_of(new)))
            self._zone.add(records, key_of(new), new.ttl, map(plain, new.values))

    def _by_id(self, change: NameChange, records: Records) -> None:
        for each in record_changes(change, self._dialect):
            key, value = key_of(each.record), plain(each.record.values[0])
            if each.handle and each.handle not in records:
                raise self._refused(key, Cause.STALE)
            if each.operation is RecordOperation.DELETE:
                del records[each.handle]
                continue
            self._check(key, records)
            if any(
                other.id != each.handle and (other.value == value or key.type == "CNAME") for other in at(records, key)
            ):
                raise self._refused(key, Cause.STALE)
            id_ = each.handle or self._zone.new_id()
            records[id_] = Record(id_, key, each.record.ttl, value)

    def _check(self, key: Key, records: Records) -> None:
        if self._zone.is_refused(key.name):
            raise self._refused(key, Cause.MALFORMED)
        if self._zone.obstacle(records, key):
            raise self._refused(key, Cause.STALE)

    def _refused(self, key: Key, cause: Cause) -> ServiceError:
        refusal = Refusal(key.name, key.type, cause, cause.value, conflict=cause is Cause.STALE)
        return ServiceError(Failure.BATCH_REFUSED, cause.value, refusals=(refusal,))
