"""Only the controller sees a tag that somebody else has set, so it must say why an activation waits."""

from libdnsapi.api.names import SHARED_TAG
from tests.libdnsapi.engine.zone.active_passive.clusters import Site


async def test_an_activation_without_the_permission_for_a_shared_zone_is_reported() -> None:
    _, green = await Site(tags={SHARED_TAG: "true"}).add_both()
    assert green.zone_condition() == "True Programmed"
    await green.activate()
    assert (green.status.role, green.zone_condition()) == ("Passive", "False ProviderConflict")
