"""Cloudflare's proxy takes no private address."""

from datetime import timedelta

from libdnsapi.api.meta import JsonObject
from libdnsapi.testing.conformance import ProviderSetup, TestedZone
from libdnsapi.testing.items import a, item
from tests.cloudflare_controller import builders


def build_private_item(*, proxied: bool, generation: int) -> JsonObject:
    content = {"a": {"addresses": ["10.0.0.7"]}, "options": {"proxied": proxied, "ttl": "Auto"}}
    return item("lab", "A", content=content, generation=generation)


async def test_a_proxied_private_address_is_refused_until_it_is_edited_and_holds_up_no_other_record() -> None:
    emulated = builders.without_sockets()
    emulated.world.zones.clear()
    zone = await TestedZone.open(ProviderSetup(builders.DIALECT, emulated.service))
    await zone.set_items(build_private_item(proxied=True, generation=1), a("www"))
    await zone.run()
    assert zone.all_programmed() == {"lab": "False ProviderInvalidRequest", "www": "True Programmed"}
    assert "10.0.0.7 is not allowed for a proxied record (error 9003)" in zone.message("lab")

    zone.forget_calls()
    await zone.pass_time(timedelta(hours=1))
    assert not zone.service.writes

    await zone.set_items(build_private_item(proxied=False, generation=2), a("www"))
    await zone.run()
    assert zone.all_programmed()["lab"] == "True Programmed"
