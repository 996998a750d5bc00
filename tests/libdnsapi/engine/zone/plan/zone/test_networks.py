"""The VPCs of a private zone follow its class: add first, remove only ours, never the last, delay no record."""

from collections.abc import Awaitable, Callable
from contextlib import suppress
from datetime import timedelta
from itertools import count

import pytest

from libdnsapi.engine.adapter import Network
from libdnsapi.engine.errors import Failure
from tests.libdnsapi.engine.zone.interruptions import KilledError
from tests.libdnsapi.engine.zone.private import ONE, THEIRS, THREE, TWO, WRONG, PrivateWorld
from tests.libdnsapi.engine.zone.world import DOMAIN, a

HOUR = timedelta(hours=1)


async def settled(*vpcs: Network) -> PrivateWorld:
    world = PrivateWorld(*vpcs)
    await world.run()
    world.quiet()
    return world


async def test_replacing_the_only_vpc_adds_first() -> None:
    world = await settled(ONE)
    world.list_vpcs(TWO)
    await world.run()
    assert world.hosted.vpcs == [TWO]
    assert [action for action in world.route53.calls if "VPC" in action] == [
        "AssociateVPCWithHostedZone",
        "DisassociateVPCFromHostedZone",
    ]
    assert world.route53.calls["DisassociateVPCFromHostedZone"] == 1
    assert world.condition().is_true


async def test_an_old_vpc_stays_while_its_replacement_fails() -> None:
    world = await settled(ONE, TWO)
    world.list_vpcs(ONE, WRONG)
    await world.run()
    assert world.hosted.vpcs == [ONE, TWO]
    assert "Keeping VPC vpc-2 (eu-central-1) until the new ones are added." in world.said()
    world.list_vpcs(ONE, THREE)
    await world.step()
    assert (world.hosted.vpcs, world.condition().is_true) == ([ONE, THREE], True)


async def test_the_last_vpc_stays_until_there_is_another() -> None:
    world = await settled(ONE)
    world.list_vpcs(THEIRS, zoneCreationPolicy="Deny")
    await world.run()
    assert "DisassociateVPCFromHostedZone" not in world.writes()
    assert "Keeping VPC vpc-1 (eu-central-1) until the new ones are added." in world.said()
    world.hosted.vpcs.append(THEIRS)
    await world.pass_time(HOUR)
    assert (world.hosted.vpcs, world.condition().is_true) == ([THEIRS], True)


async def test_associations_of_others_stay_even_if_the_class_listed_them() -> None:
    world = PrivateWorld(ONE, TWO)
    zone = await world.adopt([ONE])
    await world.run()
    zone.vpcs.append(THREE)
    world.list_vpcs(ONE, TWO, THREE)
    await world.run()
    other = Network("vpc-4", "us-east-1")
    world.list_vpcs(other)
    await world.run()
    assert zone.vpcs == [ONE, THREE, other]


async def test_a_vpc_that_we_removed_is_no_longer_ours() -> None:
    world = await settled(ONE, TWO)
    world.list_vpcs(ONE)
    await world.run()
    world.hosted.vpcs.append(TWO)
    await world.pass_time(HOUR)
    assert world.hosted.vpcs == [ONE, TWO]


async def test_without_a_list_the_associations_stay_as_they_are() -> None:
    world = await settled(ONE, TWO)
    world.list_vpcs(zoneCreationPolicy="Deny")
    await world.pass_time(HOUR)
    assert (world.hosted.vpcs, world.writes(), world.condition().is_true) == ([ONE, TWO], set(), True)


async def test_a_vpc_that_somebody_removed_is_associated_again() -> None:
    world = await settled(ONE, TWO)
    world.hosted.vpcs.remove(TWO)
    await world.pass_time(HOUR)
    assert world.hosted.vpcs == [ONE, TWO]


async def test_a_wrong_vpc_delays_no_record_and_no_other_vpc() -> None:
    world = PrivateWorld(ONE, WRONG, TWO)
    await world.set_items(a("www"))
    await world.step()
    assert (world.values(f"www.{DOMAIN}"), world.hosted.vpcs) == (("192.0.2.1",), [ONE, TWO])
    await world.run()
    assert world.programmed("www") == "True Programmed"
    assert world.said().startswith(
        "False ProviderInvalidRequest: The VPC vpc-wrong (eu-west-1) could not be associated"
    )
    await world.set_items(a("www", "192.0.2.9", generation=2))
    await world.step()
    assert world.values(f"www.{DOMAIN}") == ("192.0.2.9",)


async def test_further_tries_with_a_wrong_vpc_write_no_status() -> None:
    world = await settled(ONE, WRONG)
    await world.pass_time(HOUR)
    assert world.route53.calls["AssociateVPCWithHostedZone"] == 1
    assert not world.kubernetes.requests


async def test_a_vpc_with_another_zone_of_the_name_is_a_conflict() -> None:
    world = await settled(ONE)
    world.route53.zones[world.route53.add_zone(DOMAIN, private=True).id].vpcs.append(TWO)
    world.list_vpcs(ONE, TWO)
    await world.run()
    assert world.condition().reason == "ProviderConflict"


async def test_an_association_without_an_answer_is_not_repeated() -> None:
    world = await settled(ONE)
    world.route53.fail("AssociateVPCWithHostedZone", Failure.UNKNOWN_OUTCOME, applied=True)
    world.list_vpcs(ONE, TWO)
    await world.run()
    assert (world.route53.calls["AssociateVPCWithHostedZone"], world.condition().is_true) == (1, True)


async def test_another_account_associates_after_the_authorization_and_goes_with_its_entry() -> None:
    world = await settled(ONE, THEIRS)
    assert world.hosted.authorized == [THEIRS]
    assert world.said() == (
        "False ProviderChangePending: Waiting for another account to associate VPC vpc-theirs (eu-west-1). Its owner "
        f"runs: aws route53 associate-vpc-with-hosted-zone --hosted-zone-id {world.zone_id} "
        "--vpc VPCRegion=eu-west-1,VPCId=vpc-theirs"
    )
    world.hosted.vpcs.append(THEIRS)
    await world.pass_time(timedelta(minutes=2))
    assert (world.condition().is_true, world.writes()) == (True, set())
    world.list_vpcs(ONE)
    await world.run()
    assert (world.hosted.vpcs, world.hosted.authorized, world.condition().is_true) == ([ONE], [], True)


async def test_an_association_that_we_have_not_seen_yet_goes_with_its_entry() -> None:
    world = await settled(ONE, THEIRS)
    world.route53.fail("DeleteVPCAssociationAuthorization", Failure.THROTTLED)
    world.list_vpcs(ONE)
    await world.step()
    world.hosted.vpcs.append(THEIRS)
    await world.run()
    assert (world.hosted.vpcs, world.hosted.authorized) == ([ONE], [])


async def test_a_missing_right_for_authorizations_delays_no_record() -> None:
    world = PrivateWorld(ONE, THEIRS)
    world.route53.fail("ListVPCAssociationAuthorizations", Failure.ACCESS_DENIED, "AWS denied it", times=99)
    await world.set_items(a("www"))
    await world.run()
    assert world.programmed("www") == "True Programmed"
    assert world.said().startswith("False ProviderAccessDenied: The VPCs could not be read: AWS denied it")


async def test_a_missing_right_for_authorizations_delays_no_vpc_of_the_own_account() -> None:
    world = PrivateWorld(ONE, THEIRS, TWO)
    world.route53.fail("ListVPCAssociationAuthorizations", Failure.ACCESS_DENIED, "AWS denied it", times=99)
    await world.run()
    assert (world.hosted.vpcs, world.hosted.authorized) == ([ONE, TWO], [])


@pytest.mark.parametrize(("annotation", "programmed"), [("paused", False), ("preview", True)])
async def test_a_paused_or_previewed_zone_changes_no_vpc(annotation: str, programmed: bool) -> None:
    world = await settled(ONE)
    await world.annotate(**{annotation: "true"})
    world.list_vpcs(TWO)
    await world.run()
    assert (world.writes(), world.condition().is_true) == (set(), programmed)


@pytest.mark.slow
async def test_three_hundred_vpcs_let_the_records_go_first() -> None:
    vpcs = [Network(f"vpc-{number}", "eu-west-1") for number in range(300)]
    world = PrivateWorld(*vpcs)
    await world.set_items(a("www"))
    await world.step()
    assert world.values(f"www.{DOMAIN}") == ("192.0.2.1",)
    assert len(world.hosted.vpcs) < len(vpcs)
    await world.run()
    assert (world.hosted.vpcs, world.condition().is_true) == (vpcs, True)


async def test_a_settled_private_zone_only_reads_after_a_restart() -> None:
    world = await settled(ONE, TWO, THEIRS)
    world.start()
    await world.run()
    assert (world.writes(), list(world.kubernetes.requests)) == (set(), [])


def kill_at(world: PrivateWorld, step: int) -> Callable[[], bool]:
    """End the process before or after one write at Route 53. The result says whether that has happened."""
    steps, killed = count(), []

    def mortal(call: Callable[..., Awaitable[object]]) -> Callable[..., Awaitable[object]]:
        def pass_step() -> None:
            if next(steps) == step:
                killed.append(step)
                raise KilledError

        async def called(*arguments: object) -> object:
            pass_step()
            answer = await call(*arguments)
            pass_step()
            return answer

        return called

    for name in ("create_hosted_zone", "change_tags", "change_vpc"):
        setattr(world.route53, name, mortal(getattr(world.route53, name)))
    return lambda: bool(killed)


@pytest.mark.slow
@pytest.mark.parametrize("step", range(18))
async def test_a_crash_at_each_step_leaves_one_hosted_zone_with_the_listed_vpcs(step: int) -> None:
    world = PrivateWorld()
    was_killed = kill_at(world, step)
    for vpcs in ((ONE, TWO, THEIRS), (THREE,)):
        world.list_vpcs(*vpcs)
        with suppress(KilledError):
            await world.run()
        world.sync()
        world.start()
        await world.run()
        world.hosted.vpcs += world.hosted.authorized
        assert [set(zone.vpcs) for zone in world.route53.zones.values()] == [set(vpcs)]
    assert (was_killed(), world.hosted.authorized, world.condition().is_true) == (True, [], True)
