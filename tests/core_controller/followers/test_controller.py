"""The copies beside core's own passes, in cases that the simulation does not have."""

from datetime import timedelta

import pytest
from prometheus_client import CollectorRegistry

from core_controller.followers.apply import CopyApplier
from core_controller.followers.reconciler import FollowerReconciler
from core_controller.followers.watches import FollowerWatches
from core_controller.metrics import CoreMetrics
from core_controller.payloads import Payloads
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import ObjectKey, ResourceType
from libdnsapi.contract.cel.interpreter import InterpretingEngine
from libdnsapi.runtime.errors import ForbiddenError
from libdnsapi.testing.kubernetes import Fault
from tests.core_controller.zoneunit.contracts import contract, platform_with
from tests.core_controller.zoneunit.objects import ZONE, allow, namespace, record_set, renamed, zone
from tests.core_controller.zoneunit.world import Queue, World

FOLLOWER, WWW = ObjectKey("platform", "follower"), ObjectKey("platform", "www")


class Pair(World):
    def __init__(self, *, enabled: bool = True) -> None:
        super().__init__()
        self.caches.comparisons.is_enabled, self.followers = enabled, Queue()
        self.copier = FollowerReconciler(
            self.caches,
            Payloads(InterpretingEngine(), self.conversions),
            CopyApplier(self.api, self.caches, lambda: None),
            FollowerWatches(self.caches, self.followers.add).memories if enabled else {},
            self.mappers.queue_names,
            CoreMetrics(CollectorRegistry()),
            self.clock,
        )
        self.provider.zones[ZONE] = {"unmanaged": {"count": 0}}
        self.put(*platform_with(contract(setIdentifiers=True)), namespace("team", dns="yes"), record_set("www"))
        self.put(zone(allowedRecordSets=[allow()]))
        self.put(zone(FOLLOWER, protection={}, follows={"name": ZONE.name}, allowedRecordSets=[allow()]))

    async def copy(self) -> None:
        await self.sync()
        if self.followers.keys.pop(FOLLOWER, False) is None and (await self.copier.reconcile(FOLLOWER)).requeue_after:
            self.followers.add(FOLLOWER)
        self.clock.jump(timedelta(seconds=20))

    async def run(self) -> None:
        for _ in range(8):
            await self.copy()
            await self.settle()

    def copies(self) -> list[str]:
        found = map(self.record_set, self.api.keys(RECORD_SETS))
        return sorted(one.original_key.name for one in found if one.original_key and not one.metadata.deleting)


@pytest.mark.parametrize("resource", [ZONES, ZONE_UNITS], ids=["Zone", "ZoneUnit"])
async def test_an_unreadable_leader_freezes_the_copies(resource: ResourceType) -> None:
    pair = Pair()
    await pair.run()
    await pair.edit(resource, ZONE, {"spec": {"provider": 1, "recordSets": []}})
    await pair.delete(RECORD_SETS, WWW)  # an unreadable object alone wakes no controller
    for _ in range(8):
        await pair.copy()
    await pair.reconciler.reconcile(FOLLOWER)
    status = pair.zone(FOLLOWER).status.following
    assert (pair.copies(), status.state, "does not fit its model" in status.message) == (["www"], "Behind", True)


async def test_a_copy_that_a_quota_refuses_is_reported_and_tried_again() -> None:
    pair = Pair()
    pair.api.fail(Fault(ForbiddenError(403, "Forbidden", "exceeded quota"), "create", RECORD_SETS, times=1000))
    await pair.run()
    assert pair.zone(FOLLOWER).status.following.examples == ("www A: the API server refuses the copy (Forbidden)",)
    assert [one.reason for one in pair.record_set(WWW).status.warnings] == ["NotCopied"]
    pair.api.faults.clear()
    await pair.run()
    assert (pair.zone(FOLLOWER).status.following.state, pair.record_set(WWW).status.warnings) == ("Equal", None)


async def test_a_follower_names_the_chart_value_if_followers_are_off() -> None:
    pair = Pair(enabled=False)
    await pair.run()
    assert (pair.copies(), "core.followers.enabled" in pair.zone(FOLLOWER).status.following.message) == ([], True)
    await pair.delete(RECORD_SETS, WWW)
    await pair.run()
    assert pair.unit(ZONE).spec.record_sets == ()


async def test_a_team_replaces_a_copied_group_only_with_all_its_members() -> None:
    pair = Pair()
    pair.put(*(renamed(record_set("app", "team", setIdentifier=each), each) for each in ("blue", "green")))
    await pair.run()
    for member, left in (("blue", ["blue", "green", "www"]), ("green", ["www"])):
        pair.put(renamed(record_set("app", "team", setIdentifier=member, zoneRef=FOLLOWER._asdict()), f"new-{member}"))
        await pair.run()
        assert pair.copies() == left
    status = pair.zone(FOLLOWER).status.following
    assert (status.state, status.equal) == ("Equal", 3)
