"""Gaps, bounds, and a history that cannot be stored."""

from datetime import timedelta

import orjson
import pytest
from structlog.testing import capture_logs

from libdnsapi.api.dns.history_pages import entries_of
from libdnsapi.api.dns.zonehistory import ZONE_HISTORIES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.engine.zone.history import recorder
from libdnsapi.engine.zone.history.journal import Note, Write
from libdnsapi.engine.zone.history.limits import MAX_AGE, MAX_BYTES
from libdnsapi.engine.zone.history.writer import LAST_RETRY
from libdnsapi.runtime.errors import NamespaceTerminatingError
from libdnsapi.testing.faults import Fault, refused
from libdnsapi.testing.items import UNIT, a, unit_document
from tests.libdnsapi.engine.zone.history.world import HistoryWorld

EDITED = a("www", "192.0.2.2", generation=2)


async def published(**history: object) -> HistoryWorld:
    world = HistoryWorld(**history)
    await world.publish(a("www"))
    return world


async def restart(world: HistoryWorld) -> None:
    world.start()
    await world.run()
    await world.store()


def causes(world: HistoryWorld) -> list[str]:
    return [entry["cause"] for entry in world.entries]


async def test_an_orderly_stop_stores_the_rest_and_the_next_start_writes_nothing() -> None:
    world = await published()
    await world.publish(EDITED, store=False)
    await world.writer.flush()
    world.kubernetes.requests.clear()
    await restart(world)

    assert (causes(world), world.gaps, world.kubernetes.writes()) == (["Created", "Edited"], [], {})


async def test_a_crash_leaves_one_gap_that_begins_with_the_lost_batch() -> None:
    world = await published()
    world.clock.jump(timedelta(hours=3))
    await world.publish(EDITED, store=False)
    await restart(world)
    await restart(world)

    (gap,) = world.pages[0]["spec"]["gaps"]
    assert (gap["reason"], gap["since"][11:16]) == ("Interrupted", f"{world.clock.now():%H:%M}")


async def test_a_release_without_a_history_leaves_one_gap() -> None:
    world = await published()
    unit = world.kubernetes.read(ZONE_UNITS, UNIT)
    del unit["status"]["provider"]["state"]["history"]
    world.put(ZONE_UNITS, unit)
    await restart(world)
    await restart(world)

    assert world.gaps == ["Interrupted"]


@pytest.mark.parametrize("status", [403, 404])
async def test_without_the_right_or_the_crd_dns_goes_on_with_one_warning(status: int) -> None:
    world = HistoryWorld()
    world.kubernetes.fail(Fault(refused(status, "Refused"), resource=ZONE_HISTORIES, times=20))
    await world.publish(a("www"), store=False)
    with capture_logs() as lines:
        waits = [await world.store() for _ in range(20)]
    assert (world.programmed("www"), len(lines), waits[-1]) == ("True Programmed", 1, LAST_RETRY)

    await world.store()
    assert (causes(world), world.gaps) == (["Created"], [])


async def test_a_full_buffer_leaves_a_gap_and_does_not_grow(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(recorder, "BUFFER_BYTES", 2000)
    world = await published()
    for generation in range(2, 12):
        await world.publish(a("www", ttl=generation, generation=generation), store=False)
    assert len(world.writer.zone(UNIT).journal.notes) == 3

    await world.store()
    await restart(world)
    assert (causes(world), world.gaps) == (["Created", "Edited", "Edited"], ["Overflow"])


@pytest.mark.parametrize("applied", [False, True])
async def test_a_page_without_an_answer_is_created_once(*, applied: bool) -> None:
    world = HistoryWorld()
    world.kubernetes.fail(Fault(refused(503, "Unavailable"), "create", ZONE_HISTORIES, applied=applied))
    await world.publish(a("www"))
    await world.publish(EDITED)
    await world.store()

    assert (causes(world), len(world.pages)) == (["Created", "Edited"], 1)


async def test_a_page_that_somebody_deleted_is_a_gap() -> None:
    world = await published()
    await world.kubernetes.delete(ZONE_HISTORIES, *world.kubernetes.keys(ZONE_HISTORIES))
    await world.publish(EDITED)
    await world.store()

    assert (causes(world), world.gaps) == (["Edited"], ["Removed"])


async def test_nothing_is_tried_again_in_a_namespace_that_is_being_deleted() -> None:
    world = HistoryWorld()
    world.kubernetes.fail(Fault(NamespaceTerminatingError(403, "Forbidden", ""), "create", ZONE_HISTORIES))
    await world.publish(a("www"))

    assert (await world.store(), world.history_writes, world.writer.buffered) == (None, 1, 0)


async def test_the_history_of_a_deleted_zone_stays_until_it_expires() -> None:
    world = await published()
    await world.delete_zone()
    await world.run()
    assert world.is_released
    world.start()
    wait = await world.store()
    assert causes(world) == ["Created", "Deleted"]
    assert MAX_AGE - timedelta(minutes=1) < wait <= MAX_AGE

    world.clock.jump(wait)
    assert (await world.store(), world.pages) == (None, [])


async def test_a_zone_that_is_created_again_continues_on_a_new_page() -> None:
    world = await published()
    await world.delete_zone()
    await world.run()
    world.put(ZONE_UNITS, unit_document(world.provider_name, None, uid="again"))
    await world.publish(a("www"))

    assert (causes(world), len(world.pages), world.gaps) == (["Created", "Deleted", "Created"], 2, [])


async def test_expired_writes_are_a_gap_also_after_a_restart() -> None:
    world = await published()
    world.clock.jump(MAX_AGE + timedelta(minutes=1))
    await world.store()
    await restart(world)
    assert not world.pages

    await world.publish(EDITED)
    assert (causes(world), world.gaps) == (["Edited"], ["Removed"])


@pytest.mark.slow
async def test_after_100_000_changes_the_newest_stay_within_the_bound() -> None:
    world = await published()
    journal, (model,) = world.writer.zone(UNIT).journal, world.entries
    text = orjson.dumps({**model, "old": model["new"]}).decode()  # as one value, the fake API server copies it fast
    for batch in range(100):
        world.clock.jump(timedelta(seconds=1))
        for number in range(batch * 1000, (batch + 1) * 1000):
            journal.add(Note(world.clock.now(), journal.ledger, Write({"n": number, "text": text}, None, None)))
        await world.store()

    pages = world.pages
    kept = [entry["n"] for entry, _ in entries_of(pages)]
    assert MAX_BYTES * 0.75 < sum(len(orjson.dumps(page)) for page in pages) <= MAX_BYTES
    assert kept == list(range(100_000 - len(kept), 100_000))
    assert (world.gaps, world.kubernetes.writes()["create", "zonehistories"], journal.size) == (["Removed"], 101, 0)


async def test_a_batch_that_no_page_takes_is_split() -> None:
    world = HistoryWorld(max_bytes=64 << 10)
    await world.publish(*(a(f"host-{number}") for number in range(100)))
    await restart(world)

    assert (len(world.entries), len(world.pages), world.gaps) == (100, 2, [])


async def test_single_edits_extend_only_a_small_page() -> None:
    world = await published()
    journal, (model,) = world.writer.zone(UNIT).journal, world.entries
    for _ in range(150):
        world.clock.jump(timedelta(seconds=5))
        journal.add(Note(world.clock.now(), journal.ledger, Write(model, None, None)))
        await world.store()

    assert len(world.entries) == 151
    assert max(len(orjson.dumps(page)) for page in world.pages) <= 16 << 10
    assert len(world.pages) < 6
