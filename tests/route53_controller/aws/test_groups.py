"""Groups at the fake and, through the adapter, at the emulator: both agree with the dialect."""

from dataclasses import replace
from itertools import combinations_with_replacement

import pytest

from libdnsapi.engine.errors import Cause, Failure, ServiceError
from route53_controller.aws.api import Route53
from route53_controller.dialect import ROUTE53
from tests.fakes.route53 import FakeRoute53
from tests.route53_controller.aws.adapter import failure
from tests.route53_controller.aws.conftest import route53
from tests.route53_controller.aws.zones import GroupZone
from tests.route53_controller.members import ALIAS, CHECK, POLICIES, member

__all__ = ["route53"]


@pytest.fixture
async def zone(route53: Route53) -> GroupZone:
    if isinstance(route53, FakeRoute53):
        route53.missing_health_checks.add(CHECK)
    return GroupZone(route53, (await route53.create_hosted_zone("example.com", "groups")).zone.id)


async def test_route_53_refuses_exactly_the_pairs_that_clash(zone: GroupZone) -> None:
    primary = {"failover": "Primary", **ALIAS}
    kinds = [POLICIES[1], primary, *POLICIES[3:7], POLICIES[-1], {"weight": 1, "ttl": 61}, {"weight": 1, **ALIAS}, {}]
    pairs = [pair for pair in combinations_with_replacement(kinds, 2) if any(pair)]
    for number, (first, second) in enumerate(pairs):
        one = member("a" if first else None, name=f"n{number}", **first)
        other = member("b" if second else None, name=f"n{number}", **second)
        try:
            await zone.send(one, other)
            refused = []
        except ServiceError as error:
            refused = [(each.set_identifier, each.conflict) for each in error.refusals]
        assert refused == ([(other.key.set_identifier, True)] if ROUTE53.clash(one, other) else []), (one, other)


async def test_a_deletion_repeats_the_policy(zone: GroupZone) -> None:
    blue, green = member("blue", weight=1), member("grün & <co>", weight=2)
    await zone.send(blue, green)

    error = await failure(zone.send(before=(blue, replace(green, routing=blue.routing))))
    assert [(each.set_identifier, each.cause) for each in error.refusals] == [("grün & <co>", Cause.STALE)]
    await zone.send(member(None), before=await zone.read())
    assert await zone.read() == (member(None),)


async def test_a_group_of_100_is_read_whole_across_pages_and_takes_no_more(zone: GroupZone) -> None:
    group = tuple(member(f"m{number:03} ü&", weight=number) for number in range(100))
    await zone.send(*group)

    assert await zone.read() == group
    error = await failure(zone.send(member("more", weight=1)))
    assert [(each.set_identifier, each.cause) for each in error.refusals] == [("more", Cause.OTHER)]


async def test_a_missing_health_check_is_named_and_blames_no_sibling(zone: GroupZone) -> None:
    error = await failure(zone.send(member("blue", weight=1), member("green", weight=1, healthCheckID=CHECK)))

    (refusal,) = error.refusals
    assert (error.failure, refusal.set_identifier, refusal.cause) == (Failure.BATCH_REFUSED, "green", Cause.OTHER)
    assert f"health check {CHECK} does not exist" in refusal.message
    assert await zone.read() == ()


async def test_with_several_health_checks_nobody_is_blamed(zone: GroupZone) -> None:
    checked = (member("blue", weight=1, healthCheckID="other"), member("green", weight=1, healthCheckID=CHECK))
    error = await failure(zone.send(*checked))

    assert [(each.name, each.about_one) for each in error.refusals] == [("", True)]
