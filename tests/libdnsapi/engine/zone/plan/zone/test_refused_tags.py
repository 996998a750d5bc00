"""A tag that the provider refuses stops no other."""

from collections.abc import Sequence
from datetime import timedelta

import pytest

from libdnsapi.api.names import RESERVED_TAG_KEYS, SHARED_TAG, TAG_MANAGED_BY
from libdnsapi.engine.errors import Failure, ServiceError
from tests.libdnsapi.engine.zone.private import ONE, PrivateWorld


async def refusing(monkeypatch: pytest.MonkeyPatch, tags: dict[str, str]) -> PrivateWorld:
    world = PrivateWorld(ONE, tags={"bad": "x", **tags})
    write = world.route53.change_tags

    async def change_tags(zone_id: str, add: dict[str, str], remove: Sequence[str]) -> None:
        if "bad" in add:
            raise ServiceError(Failure.INVALID_REQUEST, "a tag is not valid")
        await write(zone_id, add, remove)

    monkeypatch.setattr(world.route53, "change_tags", change_tags)
    await world.run()
    assert world.route53.zones[world.zone_id].tags.keys() >= {TAG_MANAGED_BY, *tags}
    return world


async def test_the_status_names_the_refused_tag_until_it_is_removed(monkeypatch: pytest.MonkeyPatch) -> None:
    world = await refusing(monkeypatch, {"team": "a"})
    await world.pass_time(timedelta(minutes=30))
    assert 'refused tags: "bad")' in world.condition().message
    world.list_vpcs(ONE)
    await world.run()
    assert (world.condition().is_true, "team" in world.route53.zones[world.zone_id].tags) == (True, False)


async def test_the_zone_becomes_shared_and_an_event_names_the_refused_tag(monkeypatch: pytest.MonkeyPatch) -> None:
    world = await refusing(monkeypatch, {SHARED_TAG: "true"})
    assert sum('refused tags: "bad")' in event.note for event in world.events) == 1


async def test_another_try_changes_no_status(monkeypatch: pytest.MonkeyPatch) -> None:
    world = await refusing(monkeypatch, {})
    await world.pass_time(timedelta(minutes=1))
    world.quiet()
    await world.pass_time(timedelta(minutes=30))
    assert (world.kubernetes.writes().total(), world.condition().is_false) == (0, True)


@pytest.mark.parametrize(("room", "owner"), [(3, set()), (5, RESERVED_TAG_KEYS)])
async def test_the_owner_is_written_first_and_never_in_part(
    monkeypatch: pytest.MonkeyPatch, room: int, owner: set[str]
) -> None:
    world = PrivateWorld(ONE, tags={"team": "a"})
    write = world.route53.change_tags

    async def change_tags(zone_id: str, add: dict[str, str], remove: Sequence[str]) -> None:
        if len(world.route53.zones[zone_id].tags | add) > room:
            raise ServiceError(Failure.INVALID_REQUEST, "too many tags")
        await write(zone_id, add, remove)

    monkeypatch.setattr(world.route53, "change_tags", change_tags)
    await world.run()
    await world.pass_time(timedelta(minutes=30))
    assert not [event.note for event in world.events if "had the tags of Zone" in event.note]
    assert world.hosted.tags.keys() & RESERVED_TAG_KEYS == owner
