"""A group begins an address family by itself only if every member has it."""

import pytest

from tests.libdnsapi.sources.records.contents import members, weighted
from tests.sources_controller.objects.sources import heir
from tests.sources_controller.services import ELB
from tests.sources_controller.world import SERVICES, World

CDN, V4, V6 = "d111111abcdef8.cloudfront.net", "192.0.2.1", "2001:db8::1"
DUAL = f"{V4} {V6}"


def put(world: World, member: str, targets: str, **annotations: str) -> None:
    made = heir(member, **weighted(member, "100" if member == "blue" else "0"), **annotations)
    addresses = [{"ip" if one[-1].isdigit() else "hostname": one} for one in targets.split()]
    world.put(SERVICES, made | {"status": {"loadBalancer": {"ingress": addresses}}})


async def group(world: World, blue: str, green: str, **of_green: str) -> None:
    world.cluster_provider("main", "example-com")
    put(world, "green", green, **of_green)
    put(world, "blue", blue)
    await world.start()


async def published(world: World) -> tuple[str, bool]:
    await world.settle(11)
    return ", ".join(sorted(members(world))), "UnevenAddressFamilies" in {reason for _, reason in world.events()}


@pytest.mark.parametrize(
    ("blue", "green", "of_green", "result"),
    [
        (ELB, CDN, {}, ("A blue, A green", True)),
        (V4, DUAL, {}, ("A blue, A green", True)),
        (V6, DUAL, {}, ("AAAA blue, AAAA green", True)),
        (V4, V6, {}, ("A blue", True)),
        ("", CDN, {}, ("A green", True)),
        (DUAL, CDN, {}, ("A blue, A green, AAAA blue, AAAA green", False)),
        (ELB, CDN, {"dualstack": "true"}, ("A blue, A green, AAAA green", True)),
        (V4, "", {"target": f"{V4},{V6}"}, ("A blue, A green, AAAA green", True)),
    ],
)
async def test_a_family_begins_if_all_members_have_it_or_somebody_asks_for_it(
    world: World, blue: str, green: str, of_green: dict[str, str], result: tuple[str, bool]
) -> None:
    await group(world, blue, green, **of_green)

    assert await published(world) == result


async def test_a_published_family_stays_with_a_warning(world: World) -> None:
    await group(world, CDN, CDN)

    put(world, "green", ELB)

    assert await published(world) == ("A blue, A green, AAAA blue", True)


async def test_a_member_that_is_held_still_counts_after_a_restart(world: World) -> None:
    await group(world, ELB, CDN)
    await world.stop()

    put(world, "blue", ELB, hostname="not a name")
    await world.start()

    assert await published(world) == ("A blue, A green", True)
