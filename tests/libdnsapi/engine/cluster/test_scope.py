"""Several processes of one provider see the same objects. Each leaves the identities of the others alone."""

from dataclasses import replace

import pytest

from libdnsapi.api.dns.identity import Identity
from libdnsapi.engine.cluster.scope import scope_of
from libdnsapi.engine.zone.apply.inuse import InUseReconciler, Used, UseKeeper, UseKey
from libdnsapi.testing.items import CLASS
from libdnsapi.testing.world import IDENTITY
from tests.libdnsapi.engine.bridged.world import bridged
from tests.libdnsapi.engine.example import ExampleAdapter, example
from tests.libdnsapi.engine.identity import world as identities
from tests.libdnsapi.engine.zoneclass import world as classes
from tests.libdnsapi.engine.zoneclass.builders import accepted_identity, provider, zone_class


class OtherProcess(ExampleAdapter):
    """Serves none of the identities of these tests."""

    def serves(self, _: Identity) -> bool:
        return False

    def served(self, _: Identity) -> str:
        return "those of the instance b"


async def test_an_identity_of_another_process_is_neither_checked_nor_written() -> None:
    world, adapter = identities.World(), OtherProcess()
    world.put(example())
    gatherer = replace(world.reconciler.gatherer, adapter=adapter)
    await replace(world.reconciler, gatherer=gatherer).reconcile(identities.KEY)
    assert (world.adapter.checks, world.kubernetes.writes().total(), world.events) == (0, 0, [])


async def test_a_class_says_that_its_controller_does_not_serve_its_identity() -> None:
    world = classes.World().put(provider(), accepted_identity(), zone_class())
    assert await world.reason() == "Accepted"
    gatherer = replace(world.reconciler.gatherer, unserved=scope_of(OtherProcess()))
    world.reconciler = replace(world.reconciler, gatherer=gatherer)
    assert await world.reason() == "InvalidIdentityRef"
    (condition,) = world.caches.zone_classes.store.get(classes.KEY).status.conditions
    assert condition.message.endswith("the ZoneClass names. It serves only those of the instance b")


@pytest.mark.parametrize("use", [UseKey(Used.ZONE_CLASS, CLASS), UseKey(Used.IDENTITY, IDENTITY)], ids=str)
@pytest.mark.parametrize(("adapter", "releases"), [(ExampleAdapter(), True), (OtherProcess(), False)])
async def test_only_the_serving_process_removes_the_finalizer(use: UseKey, adapter: object, releases: bool) -> None:
    world = await bridged()
    world.stores.units.forget(world.unit.key)
    keeper = UseKeeper(world.kubernetes, world.stores, world.names, world.identities, world.controller_name)
    await InUseReconciler(keeper, world.stores, world, "Bridge", unserved=scope_of(adapter)).reconcile(use)
    store = world.stores.classes if use.kind is Used.ZONE_CLASS else world.stores.identities
    assert (keeper.finalizer not in store.get(use.key).metadata.finalizers) == releases
