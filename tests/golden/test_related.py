"""All controllers take over signed Zones, followers and ZoneGrants, and go on where the release stopped.

tests/dns_servers/test_golden.py runs some of these tests with a real DNS server.
"""

import re
from datetime import timedelta

import pytest

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import DS_REMOVED_ANNOTATION
from tests.golden.installation import Installation
from tests.golden.related_checks import (
    LEAVING,
    PARENT,
    SECURE,
    SETTLING,
    TakeOver,
    take_over,
    test_a_grant_lists_a_deletion_until_its_record_and_the_copies_go,
    test_nothing_is_sent_and_only_new_fields_are_written_also_by_the_next_comparison,
    test_stored_copies_follow_an_edit_and_an_override_does_not,
)

__all__ = [
    "take_over",
    "test_a_grant_lists_a_deletion_until_its_record_and_the_copies_go",
    "test_nothing_is_sent_and_only_new_fields_are_written_also_by_the_next_comparison",
    "test_stored_copies_follow_an_edit_and_an_override_does_not",
]

CLOUDS = ("route53", "cloudflare", "google")
SOON = timedelta(minutes=5)


@pytest.fixture
def sites() -> tuple[str, ...]:
    """The sites whose provider's controller runs, if the moment has them."""
    return (PARENT, *CLOUDS, "route53-private", "azure", "bridge")


async def ds_names(world: Installation) -> set[str]:
    """Return the children whose DS the parent's provider has."""
    page = await world.sites[PARENT].provider.page(world.zone_of(PARENT).status.provider.data["hostedZoneID"])
    return {one.key.name.partition(".")[0] for one in page.record_sets if one.key.type == "DS"}


async def test_a_zone_settles_at_its_stored_deadline_and_its_ds_follows(take_over: TakeOver) -> None:
    world = await take_over(SETTLING, PARENT, "cloudflare")
    until = world.zone_of("cloudflare").status.dnssec.until

    await world.work_after(until - world.clock.now() - SOON)
    assert world.changes() == {}

    await world.work_after(SOON, rounds=8)
    assert world.changes() == {PARENT: ["submit"]}
    assert await ds_names(world) == {*CLOUDS, "rfc2136"}


@pytest.mark.slow
async def test_each_ds_is_still_ours_to_withdraw(take_over: TakeOver) -> None:
    world = await take_over(SECURE, PARENT, *CLOUDS)
    assert await ds_names(world) == {*CLOUDS, "rfc2136"}

    for site in CLOUDS:
        await world.edit(ZONES, ObjectKey("dns", site), {"spec": {"dnssec": {"state": "Unsigned"}}})
    await world.work(rounds=8)

    assert await ds_names(world) == {"rfc2136"}
    assert world.changes().keys() == {PARENT}


@pytest.mark.slow
async def test_signing_stops_at_the_stored_deadline_and_not_before(take_over: TakeOver) -> None:
    world = await take_over(LEAVING, PARENT, *CLOUDS)
    until = min(world.zone_of(site).status.dnssec.until for site in CLOUDS)

    await world.work_after(until - world.clock.now() - SOON)
    assert world.changes() == {}

    await world.work_after(2 * SOON, rounds=8)
    assert {site: set(calls) for site, calls in world.changes().items()} == {site: {"set_signing"} for site in CLOUDS}


async def test_the_token_that_the_release_showed_confirms_the_removal_of_a_ds(take_over: TakeOver) -> None:
    world = await take_over(LEAVING, PARENT)
    (token,) = re.findall(r"=(ds-\w+)", world.zone_of(PARENT).status.dnssec.message)

    await world.edit(ZONES, ObjectKey("dns", PARENT), {"metadata": {"annotations": {DS_REMOVED_ANNOTATION: token}}})
    await world.work()

    assert world.zone_of(PARENT).status.dnssec.waits_for.cause == "CachedDS"
