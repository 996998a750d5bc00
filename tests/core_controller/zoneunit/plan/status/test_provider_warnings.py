"""Warnings in an item's entry are copied to its RecordSet."""

from pydantic import JsonValue

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject, ObjectKey
from tests.core_controller.zoneunit.objects import ZONE, record_set
from tests.core_controller.zoneunit.reading import told, warnings
from tests.core_controller.zoneunit.world import World

WWW = ObjectKey("platform", "www")
HIDDEN: JsonObject = {"reason": "HiddenByDelegation", "message": "Resolvers do not see it."}


async def provider_warns(world: World, *said: JsonValue) -> None:
    unit = world.api.read(ZONE_UNITS, ZONE)
    assert unit is not None
    for entry in unit["status"]["recordSets"]:  # type: ignore[call-overload,index,union-attr]
        entry["warnings"] = list(said)  # type: ignore[call-overload,index]
    await world.api.replace(ZONE_UNITS, ZONE, unit, subresource="status")
    await world.sync()
    await world.reconcile()


async def test_a_warning_of_the_provider_comes_and_goes(served: World) -> None:
    served.put(record_set("www"))
    await served.settle()

    await provider_warns(served, HIDDEN, {"reason": "OfALaterRelease", "message": "Unknown here."})
    assert warnings(served, WWW) == {"HiddenByDelegation": "Resolvers do not see it."}
    assert len(told(served, WWW, "HiddenByDelegation")) == 1

    await provider_warns(served)
    assert warnings(served, WWW) == {}
