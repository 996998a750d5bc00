"""Tests of stored followers and ZoneGrants that run twice: at the emulators, and at a real name server."""

from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AsyncExitStack
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zonegrant import ZONE_GRANTS
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import ObjectKey
from tests.golden.installation import Installation, installation
from tests.golden.scenes import RELATED, WAITING, remove_new_target_fields

TakeOver = Callable[..., Awaitable[Installation]]
PARENT, LEADER = "route53-parent", "route53"
SETTLING, SECURE, LEAVING, FOLLOWING = RELATED


@pytest.fixture
async def take_over(sites: tuple[str, ...], tmp_path: Path) -> AsyncIterator[TakeOver]:
    async with AsyncExitStack() as stack:
        yield lambda name, *fewer: stack.enter_async_context(installation(name, tmp_path, fewer or sites))


def _remove_new_fields_of_ledger(unit: dict[str, Any], stored_generation: int) -> None:
    """A ledger gets new fields in its spec, and with them a new generation."""
    status = unit["status"]
    remove_new_target_fields(unit["spec"])
    has_controller = status["zone"].pop("answers", None) is not None
    if unit["spec"]["zone"].pop("follows", None) and has_controller:
        del status["zone"]["unmanaged"]
    for observed in (status, *status["conditions"]):
        if observed["observedGeneration"] == unit["metadata"]["generation"]:
            observed["observedGeneration"] = stored_generation


def without_new_fields(world: Installation, generations: dict[str, int]) -> list[object]:
    """Return the objects that get a field which the release did not have, without that field."""
    found = []
    for resource in (ZONES, ZONE_UNITS, ZONE_GRANTS):
        for document in (world.api.read(resource, key) for key in world.api.keys(resource)):
            spec, status = document["spec"], document.get("status", {})
            status.get("zone", status).pop("unmanagedRecordSets", None)
            if resource is ZONE_UNITS:
                metadata = document["metadata"]
                _remove_new_fields_of_ledger(document, generations.setdefault(metadata["uid"], metadata["generation"]))
            for child in status.get("zone", status).get("childZones", ()):
                child.update(basis=None, ttl=None)
            found.append((spec | {"nameServers": None} if resource is ZONE_GRANTS else spec, status))
    return found


@pytest.mark.parametrize("name", RELATED)
async def test_nothing_is_sent_and_only_new_fields_are_written_also_by_the_next_comparison(
    take_over: TakeOver, name: str
) -> None:
    world = await take_over(name)
    generations: dict[str, int] = {}
    stored = without_new_fields(world, generations)

    await world.work(rounds=8)
    assert without_new_fields(world, generations) == stored
    written = {"zones/status", "zoneunits/status", "zonegrants", "zoneunits"}
    assert {plural for _, plural in world.api.writes()} == written
    world.api.requests.clear()
    await world.work_after(timedelta(minutes=20), rounds=3)

    assert world.changes() == {}
    assert not world.api.writes()
    for site in world.sites.values():
        assert site.calls.calls["page"] >= 2
        assert site.calls.calls["signing"] or name == FOLLOWING


@pytest.mark.slow
async def test_stored_copies_follow_an_edit_and_an_override_does_not(take_over: TakeOver) -> None:
    world = await take_over(FOLLOWING)
    record_sets = world.api.keys(RECORD_SETS)

    for name in ("api", "www"):
        await world.edit(RECORD_SETS, ObjectKey("app", f"{LEADER}-{name}"), {"spec": {"ttl": 120}})
    await world.work()

    assert world.api.keys(RECORD_SETS) == record_sets
    sent = {name: sorted(site.sent) for name, site in world.sites.items()}
    assert sent == {name: ["api"] if name == "route53-private" else ["api", "www"] for name in world.sites}


@pytest.mark.slow
async def test_a_grant_lists_a_deletion_until_its_record_and_the_copies_go(take_over: TakeOver) -> None:
    world = await take_over(FOLLOWING)
    grant = ObjectKey("app", f"dns.{LEADER}")
    (listed,) = world.api.read(ZONE_GRANTS, grant)["spec"]["deletions"]["records"]
    assert listed["name"] == WAITING

    await world.work()
    await world.work_after(timedelta(hours=24), rounds=10)

    assert "deletions" not in world.api.read(ZONE_GRANTS, grant)["spec"]
    assert {name: site.sent for name, site in world.sites.items()} == {name: [WAITING] for name in world.sites}
