"""The warning about an ended wildcard follows each change at once, not only at the next comparison."""

import pytest

from libdnsapi.api.meta import JsonObject
from libdnsapi.testing.conformance.provider import TestedZone
from libdnsapi.testing.items import a, cname, leaving, txt
from tests.libdnsapi.engine.zone.plan.sending.holds import protect
from tests.libdnsapi.engine.zone.plan.warnings.neighbours import theirs, warned, zone_with

WILDCARD = a("*", claim="wildcard")
NOTE = txt("note.shop", claim="note")


async def publish(world: TestedZone, *items: JsonObject) -> set[str]:
    """Return the RecordSets that have the warning afterwards."""
    await world.set_items(*items)
    await world.run()
    return {name for name, warning in warned(world).items() if warning.startswith("EndsWildcard")}


@pytest.mark.parametrize("between", [a("shop", claim="between"), txt("*.shop", claim="between")], ids=["host", "*"])
async def test_a_record_between_the_wildcard_and_the_host_ends_the_warning_while_it_exists(between: JsonObject) -> None:
    world, _ = await zone_with()

    assert await publish(world, WILDCARD, NOTE) == {"wildcard", "note"}
    assert await publish(world, WILDCARD, NOTE, between) == set()
    assert await publish(world, WILDCARD, NOTE, leaving(between)) == {"wildcard", "note"}


async def test_in_a_protected_zone_a_teams_wildcard_says_where_the_host_is_named() -> None:
    world, _ = await zone_with()
    await protect(world)

    await publish(world, WILDCARD, NOTE)

    warnings = warned(world)
    assert "note.shop" not in warnings["wildcard"]
    assert "A RecordSet that causes this has the same warning, with the host's name." in warnings["wildcard"]
    assert warnings["note"].startswith("EndsWildcard: note.shop.")


async def test_deleting_is_advised_only_to_the_one_record_that_ends_the_wildcard() -> None:
    world, _ = await zone_with()

    await publish(world, WILDCARD, NOTE)
    assert "or delete this RecordSet" in warned(world)["note"]

    await publish(world, WILDCARD, NOTE, txt("_verify.note.shop", claim="verify"))
    assert "delete" not in warned(world)["note"]


async def test_a_cname_that_another_record_keeps_out_is_not_blamed_for_the_wildcard() -> None:
    world, _ = await zone_with(theirs("*", "A", "192.0.2.1"), theirs("news", "MX", "10 mail.example.net."))

    assert await publish(world, cname("news", claim="news")) == set()
