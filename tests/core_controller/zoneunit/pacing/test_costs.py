"""Work that core saves for each RecordSet, and where it must not."""

from unittest.mock import patch

import pytest

from core_controller.zoneunit import reconciler
from core_controller.zoneunit.plan.passes import plan
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.source_metadata.names import MANAGED_BY, MANAGED_BY_LABEL
from tests.core_controller.zoneunit.objects import ZONE, platform, record_set, renamed, zone
from tests.core_controller.zoneunit.world import World

WWW = ObjectKey(ZONE.namespace, "www")


@pytest.mark.parametrize(("rivals", "again"), [([], []), (["rival"], ["www"])])
async def test_a_written_edit_is_decided_again_only_if_others_want_its_name(
    rivals: list[str], again: list[str]
) -> None:
    world = World()
    world.put(*platform(), zone(), record_set("www"))
    await world.settle()
    world.put(*(renamed(record_set("www"), name) for name in rivals))
    await world.settle()
    await world.edit(RECORD_SETS, WWW, {"spec": {"ttl": 61}})
    await world.sync()

    await world.reconcile()

    assert [item.ttl for item in world.unit(ZONE).spec.record_sets] == [61]
    assert list(world.dirty.take(ZONE).names) == again


@pytest.mark.parametrize(("manager", "sent"), [(MANAGED_BY, [{}]), ("Helm", None)])
async def test_only_record_sets_of_the_sources_lose_their_managed_fields(manager: str, sent: object) -> None:
    world = World()
    world.put(*platform(), zone(), record_set("www"))
    await world.edit(RECORD_SETS, WWW, {"metadata": {"labels": {MANAGED_BY_LABEL: manager}}})

    with patch.object(world.api, "merge_patch", wraps=world.api.merge_patch) as patches:  # the fake tracks no fields
        await world.settle()

    (body,) = (call.args[2] for call in patches.call_args_list if call.args[0] is RECORD_SETS)
    assert body["metadata"].get("managedFields") == sent


async def test_an_edit_plans_no_name_that_is_in_conflict() -> None:
    world = World()
    contested = [record_set(f"x{number}") for number in range(3)]
    world.put(*platform(), zone(), record_set("www"), *contested)
    await world.settle()
    world.put(*(renamed(body, f"rival-{number}") for number, body in enumerate(contested)))
    await world.settle()
    await world.edit(RECORD_SETS, WWW, {"spec": {"ttl": 61}})

    with patch.object(reconciler, "plan", wraps=plan) as plans:
        await world.settle()

    assert {group.name for call in plans.call_args_list for group in call.args[0].groups} == {"www"}
