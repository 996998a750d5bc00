"""Tests that a provider has the traits that it claims, because the engine relies on them and omits its own checks."""

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import count
from uuid import uuid4

import pytest

from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import Guard, NameChange, Priority, RecordSet
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.zone.model.record_sets import fits
from libdnsapi.testing.conformance._markers import texts
from libdnsapi.testing.conformance.provider import ProviderSetup, TestedZone
from libdnsapi.testing.conformance.strangers import THEIRS
from libdnsapi.testing.items import a, cname

OTHER = "192.0.2.2"
PROPAGATION_SECONDS = 300


class TestTraits:
    """Tests the traits that a provider claims, by calling its service directly, without the engine."""

    @pytest.mark.parametrize("change", ["edit", "deletion"])
    @pytest.mark.parametrize("meanwhile", ["edited", "deleted"])
    async def test_the_guard_refuses_a_change_of_old_data(
        self, provider: ProviderSetup, change: str, meanwhile: str
    ) -> None:
        """Guard.CONTENT notices that the record was edited or deleted, Guard.PRESENCE that it was deleted."""
        world = await TestedZone.open(provider)
        read = await _put(world, a("www"))
        theirs = [a("www", THEIRS)] if meanwhile == "edited" else []
        await (world.stranger_puts(*theirs) if theirs else world.stranger_removes(a("www")))
        await world.check(*theirs)

        after = (world.written(a("www", OTHER)),) if change == "edit" else ()
        refused = await _is_refused(world, [NameChange(read.key.name, (read,), after)])
        if world.dialect.traits.guard >= (Guard.CONTENT if theirs else Guard.PRESENCE):
            assert refused, f"{world.dialect.traits.guard!r}: the {change} of a record that was {meanwhile} is accepted"
            await world.check(*theirs)

    async def test_read_txt_shows_the_current_txt_of_one_name_only(self, provider: ProviderSetup) -> None:
        """The role of a cluster rests on it. Its result must equal that of a list, because it guards a change."""
        world = await TestedZone.open(provider)
        name = f"www.{world.domain}"
        await world.stranger_puts(a("www"))
        await world.stranger_puts(texts("x.www", "below"))
        assert await provider.service.read_txt(world.zone_id, name, Priority.USER) == ()
        for value in ("turn=1", "turn=2"):
            await world.stranger_puts(item := texts("www", value))
            found = await provider.service.read_txt(world.zone_id, name, Priority.USER)
            assert found == ((await world.standing())[world.written(item).key],)

    async def test_the_guard_refuses_a_creation_where_a_record_set_exists(self, provider: ProviderSetup) -> None:
        """A creation never replaces a record. `Guard.CONTENT` refuses it; a provider with ids may add a record."""
        world = await TestedZone.open(provider)
        theirs = await _put(world, a("www", THEIRS))
        refused = await _is_refused(world, [_creation(world, a("www"))])
        if world.dialect.traits.guard is Guard.CONTENT:
            assert refused, "Guard.CONTENT: a creation over an existing record set is accepted"
            await world.check(a("www", THEIRS))
        assert set(theirs.handles) <= set((await world.standing())[theirs.key].handles)

    async def test_the_ids_of_records_are_in_the_status(self, provider: ProviderSetup) -> None:
        """The status has the ids of records, because the engine recognises its own records by id."""
        world = await TestedZone.open(provider)
        read = await _put(world, a("www", "192.0.2.1", OTHER))
        data = str(world.dialect.record_set_data(read))
        assert len(read.handles) != len(read.values) or all(handle in data for handle in read.handles), data

    @pytest.mark.parametrize("place", [0, 1, 2], ids=["first", "in the middle", "last"])
    async def test_an_atomic_batch_with_one_refused_change_changes_nothing(
        self, provider: ProviderSetup, place: int
    ) -> None:
        """An atomic provider must refuse one of: a repeated deletion, a CNAME beside an address, an invalid address."""
        world = await TestedZone.open(provider)
        gone = await _put(world, a("gone"))
        await world.stranger_removes(a("gone"))
        edited, _ = await _put(world, a("edited")), await _put(world, a("taken"))
        invalid = replace(world.written(a("invalid")), values=("192.0.2.256",))
        bad_changes = (
            NameChange(gone.key.name, (gone,), ()),
            _creation(world, cname("taken")),
            NameChange(invalid.key.name, (), (invalid,)),
        )
        for number, bad in enumerate(bad_changes if world.dialect.traits.atomic else ()):
            before = await world.standing()
            edit = NameChange(edited.key.name, (before[edited.key],), (world.written(a("edited", ttl=600 + number)),))
            good = [edit, _creation(world, a(f"new{number}"))]
            if await _is_refused(world, [*good[:place], bad, *good[place:]]):
                assert await world.standing() == before, "atomic: a part of a refused batch is applied"
                return
        assert not world.dialect.traits.atomic, "atomic: the provider refuses nothing, so it cannot be proved"

    async def test_a_batch_at_the_limit_is_accepted(self, provider: ProviderSetup) -> None:
        """The provider accepts a batch of the maximum size, unless it exceeds a quota of the zone."""
        world = await TestedZone.open(provider)
        traits, batch = world.dialect.traits, list[NameChange]()
        total = (0,) * len(traits.batch_load)
        for number in count() if traits.batch_load else range(1):
            change = _creation(world, a(f"n{number}"))
            total = tuple(map(sum, zip(total, world.dialect.load(change.after), strict=True)))
            if not fits(total, world.dialect) or (batch and not traits.atomic):
                break
            batch.append(change)
        try:
            await provider.service.submit(world.zone_id, batch)
        except ServiceError as error:
            if error.failure is not Failure.LIMIT_EXCEEDED:
                raise
        else:
            assert len(await world.standing()) == len(batch)

    async def test_a_change_ends_and_all_reads_show_it(self, provider: ProviderSetup) -> None:
        """A change has an id exactly if the provider propagates changes. Only a change alters the zone's version."""
        world, service = await TestedZone.open(provider), provider.service
        read = await _put(world, a("www"))
        for after in ((world.written(a("www", OTHER)),), ()):
            version = await service.version(world.zone_id)
            assert await service.version(world.zone_id) == version, "versions: it changes by itself"
            change_id = await service.submit(world.zone_id, [NameChange(read.key.name, (read,), after)])
            assert bool(change_id) == world.dialect.traits.propagates, f"propagates: the change's id is {change_id!r}"
            await _await_end(world, change_id)
            if world.dialect.traits.versions:
                assert await service.version(world.zone_id) not in {"", version}, (
                    "versions: a change leaves it as it is"
                )
            found = await service.look_up(world.zone_id, [read.key.name], 1, lambda: True, Priority.USER)
            page = await service.catch_up(world.zone_id)
            listed = tuple(record_set for record_set in page.record_sets if record_set.key == read.key)
            assert found[read.key.name] == listed
            stored = map(world.as_stored, after, found[read.key.name] or after, strict=False)
            assert [*map(world.dialect.digest, found[read.key.name])] == [*map(world.dialect.digest, stored)]
            read = next(iter(found[read.key.name]), read)

    async def test_a_pending_change_is_listed_and_can_be_replaced(self, provider: ProviderSetup) -> None:
        """The engine replaces the record set as it wrote it, without a read."""
        world, service = await TestedZone.open(provider), provider.service
        first, second = world.written(a("www")), world.written(a("www", OTHER))
        if world.dialect.traits.reads_pending:
            assert world.dialect.traits.guard is Guard.CONTENT, "reads_pending: it needs Guard.CONTENT"
            await service.submit(world.zone_id, [NameChange(first.key.name, (), (first,))])
            await world.check(a("www"))
            assert not await _is_refused(world, [NameChange(first.key.name, (first,), (second,))]), "reads_pending"
            await world.check(a("www", OTHER))

    async def test_a_zone_is_created_once_for_a_token_or_granted(self, provider: ProviderSetup) -> None:
        """One token creates one zone. The zone shows that token if the provider claims to store tokens."""
        service, traits, token = provider.service, provider.dialect.traits, f"{uuid4()}-1"
        if traits.creates_zones:
            await service.create_zone(provider.domain, token)
            with suppress(ServiceError):
                await service.create_zone(provider.domain, token)
        zones = await service.zones_of(provider.domain)
        assert len(zones) == 1 or not (traits.creates_zones or traits.grants_zones), f"zones of the domain: {zones}"
        assert not traits.stores_tokens or [zone.token for zone in zones] == [token], "stores_tokens: it is not shown"
        assert not await service.zones_of(f"other.{provider.domain}")

    async def test_tags_are_set_and_removed(self, provider: ProviderSetup) -> None:
        """Setting or removing a zone's tag leaves the other tags unchanged."""
        world, service = await TestedZone.open(provider), provider.service
        before = await service.tags(world.zone_id)
        if world.dialect.traits.tags_zones:
            await service.change_tags(world.zone_id, {"one": "1", "two": "2"}, ())
            await service.change_tags(world.zone_id, {}, ("one",))
            assert await service.tags(world.zone_id) == {**before, "two": "2"}, "tags_zones: the tags do not follow"


def _creation(world: TestedZone, item: JsonObject) -> NameChange:
    record_set = world.written(item)
    return NameChange(record_set.key.name, (), (record_set,))


async def _put(world: TestedZone, item: JsonObject) -> RecordSet:
    """Create a record set and return it as the provider lists it."""
    await world.stranger_puts(item)
    return (await world.standing())[world.written(item).key]


async def _is_refused(world: TestedZone, batch: Sequence[NameChange]) -> bool:
    try:
        await world.provider.service.submit(world.zone_id, batch)
    except ServiceError as error:
        return error.failure in {Failure.BATCH_REFUSED, Failure.INVALID_REQUEST}
    return False


async def _await_end(world: TestedZone, change_id: str) -> None:
    """Ask until a change is complete. A fake says so after a few questions, so only later ones wait."""
    for asked in range(PROPAGATION_SECONDS):
        if not change_id or await world.provider.service.is_over(world.zone_id, change_id):
            return
        await asyncio.sleep(0 if asked < 3 else 1)
    raise AssertionError("propagates: a change never ends")
