"""Core takes over what an earlier version stored: it wants nothing, and what it does not write stays as it was."""

from datetime import timedelta

import pytest

from core_controller.zoneunit.snapshot import LedgerLimits
from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.testing.faults import WRITES
from tests.core_controller.zoneunit.world import World
from tests.golden.scenes import (
    LEDGER_KINDS,
    PROTECTED_MOMENTS,
    RECORDED,
    SCENES,
    SINCE_SIXTH,
    TOKEN,
    UNANSWERED,
    WAITING,
    WITH_PIPELINES,
    Scene,
    pipeline_scene,
    provider_scene,
    remove_new_target_fields,
    repeated_scenes,
)

UNIT = ObjectKey("dns", "example-com")
PROTECTED = [folder for folder in RECORDED if set(PROTECTED_MOMENTS) <= set(RECORDED[folder])]


class WithDeadlines(World):
    """The deadline of a waiting record comes only with `wait`."""

    def restart(self) -> None:
        super().restart()
        self.queue.add_after = self.later.__setitem__


async def taken_over(recorded: Scene) -> World:
    """Return the world after core has looked at everything; the provider sends nothing."""
    world = WithDeadlines(LedgerLimits(inline=5, per_slice=5))
    world.clock.jump(recorded.recorded_at - world.clock.now())
    world.provided = False
    world.put(*recorded.objects)
    await world.settle()
    _check_ledgers_only_got_new_fields(world, recorded)
    await world.settle()
    return world


def _check_ledgers_only_got_new_fields(world: World, recorded: Scene) -> None:
    """A ZoneUnit is written once at most. The tests then look at all other writes."""
    stored = {ObjectKey.parse(_title(body)): body["spec"] for kind, body in recorded.objects if kind is ZONE_UNITS}
    writes = [one for one in world.api.requests if one.verb == "replace" and one.resource is ZONE_UNITS]
    for write in writes:
        spec = world.api.read(ZONE_UNITS, write.key)["spec"]
        assert remove_new_target_fields(spec)
        assert spec == stored.pop(write.key)
        world.api.requests.remove(write)

        # The provider's controller sees the new generation.
        unit = world.api.read(ZONE_UNITS, write.key)
        if unit["status"].get("observedGeneration") == unit["metadata"]["generation"] - 1:
            unit["status"]["observedGeneration"] += 1
            world.api.seed(ZONE_UNITS, unit)


def _title(document: JsonObject) -> str:
    return f"{document['metadata']['namespace']}/{document['metadata']['name']}"


def said(claims: list[RecordSet]) -> dict[ObjectKey, list[tuple[str, str, str]]]:
    return {claim.key: [(one.type, one.status, one.reason) for one in claim.status.conditions] for claim in claims}


def verdicts(recorded: Scene) -> dict[ObjectKey, list[tuple[str, str, str]]]:
    """Return what each recorded RecordSet says, without its messages."""
    return said([RecordSet.model_validate(body) for kind, body in recorded.objects if kind is RECORD_SETS])


def ledger(world: World, half: str) -> dict[ObjectKey, list[JsonObject]]:
    """Return the items, or their status entries, by ledger object."""
    found = ((key, world.api.read(kind, key)) for kind in LEDGER_KINDS for key in world.api.keys(kind))
    return {key: (document or {}).get(half, {}).get("recordSets", []) for key, document in found}


def words(world: World) -> dict[ObjectKey, list[tuple[str, str, str]]]:
    """Return what each RecordSet says, without its messages."""
    claims = {key: world.record_set(key) for key in world.api.keys(RECORD_SETS)}
    return {
        key: [(one.type, one.status, one.reason) for one in claim.status.conditions] for key, claim in claims.items()
    }


@pytest.mark.parametrize("name", repeated_scenes(SCENES))
async def test_nothing_is_wanted_and_only_what_waits_gets_new_words_once(name: str) -> None:
    world = await taken_over(SCENES[name]())
    waiting = {key for key, found in words(world).items() if ("Programmed", "True", "Programmed") not in found}
    written = [request.key for request in world.api.requests if request.verb in WRITES]

    assert set(world.api.writes()) <= {("json_patch", "recordsets/status")}
    assert waiting.issuperset(written)
    assert len(written) == len(set(written))
    before, now = verdicts(SCENES[name]()), words(world)
    # That call is a bulk change, during which the release had not yet told its RecordSets that they wait.
    untold = UNANSWERED.names if name.endswith("/unanswered") else ()
    if name == "dc81bcef/cloudflare/restored":  # the ledger has an answer that the release had not yet passed on
        untold = ["rejected"]
    assert now.keys() == before.keys()
    assert {key.name for key in now if now[key] != before[key]} <= set(untold)
    assert {event.regarding.name for event in world.recorder.events} <= set(untold)
    if name.startswith(("dc81bcef", *SINCE_SIXTH)):
        await world.renew()
        assert {request.key.name for request in world.api.requests if request.verb in WRITES} <= set(untold)

    world.api.requests.clear()
    world.restart()
    await world.settle()
    assert not world.api.writes()


@pytest.mark.slow
@pytest.mark.parametrize("name", repeated_scenes(name for name in SCENES if name.startswith("1ac4775a/")))
async def test_the_backfill_writes_each_status_of_0_4_0_once_and_adds_only_the_values(name: str) -> None:
    world = await taken_over(SCENES[name]())
    before = {key: world.record_set(key).status for key in world.api.keys(RECORD_SETS)}
    events = len(world.recorder.events)
    world.api.requests.clear()

    await world.renew()

    written = [request.key for request in world.api.requests if request.verb in WRITES]
    assert sorted(written) == sorted(key for key, old in before.items() if old.conditions and old.short_values is None)
    for key in written:
        now = world.record_set(key).status
        assert now.short_values
        assert now.model_copy(update={"short_values": None}) == before[key]
    assert len(world.recorder.events) == events

    world.api.requests.clear()
    world.restart()
    await world.settle()
    await world.renew()
    assert not world.api.writes()


@pytest.mark.slow
@pytest.mark.parametrize("name", repeated_scenes(SCENES))
async def test_an_edit_changes_one_item_and_no_mark(name: str) -> None:
    world = await taken_over(SCENES[name]())
    items, entries = ledger(world, "spec"), ledger(world, "status")

    await world.edit(RECORD_SETS, ObjectKey("app", "host-5"), {"spec": {"ttl": 60}})
    await world.settle()

    after = ledger(world, "spec")
    changed = [new for key in items for old, new in zip(items[key], after[key], strict=True) if old != new]
    assert [(item["recordSetName"], item["ttl"]) for item in changed] == [("host-5", 60)]
    assert ledger(world, "status") == entries


def requested(world: World) -> set[str]:
    """Return the RecordSets whose records core wants deleted."""
    items = (item for found in ledger(world, "spec").values() for item in found)
    return {item["recordSetName"] for item in items if item.get("deletionRequested")}


@pytest.mark.slow
@pytest.mark.parametrize("folder", PROTECTED)
async def test_a_token_goes_at_once_and_a_held_record_waits_past_its_deadline(folder: str) -> None:
    world = await taken_over(provider_scene(folder, "waiting"))

    await world.api.delete(RECORD_SETS, ObjectKey("app", TOKEN))
    await world.settle()
    assert requested(world) == {TOKEN}

    await world.wait(timedelta(hours=2))
    assert requested(world) == {TOKEN}
    items = (item for found in ledger(world, "spec").values() for item in found)
    assert [item["recordSetName"] for item in items if "deletionDueAt" in item] == [WAITING]


@pytest.mark.parametrize("release", WITH_PIPELINES)
async def test_delegations_and_what_pipelines_made_stay_in_their_ledgers(release: str) -> None:
    recorded = pipeline_scene(release)

    world = await taken_over(recorded)

    assert {plural for _, plural in world.api.writes()} <= {"zones/status", "recordsets/status"}
    assert words(world) == verdicts(recorded)
