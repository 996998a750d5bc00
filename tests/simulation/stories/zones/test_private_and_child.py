"""Stories about private zones and child Zones. The judge checks each; the assertions add what a user sees."""

import pytest

from tests.simulation.helpers import answers, status
from tests.simulation.simulation import Simulation
from tests.simulation.stories.zones.sharing import A, B, C, delegate
from tests.simulation.world.vpcs import FOREIGN_VPC, WRONG_VPC

crashes = pytest.mark.parametrize(
    ("route", "after", "skip"),
    [(route, after, skip) for route in ("engine", "write") for after in (False, True) for skip in (0, 1)],
)


@crashes
def test_the_only_vpc_is_replaced_and_that_of_a_stranger_stays(route: str, after: bool, skip: int) -> None:
    with Simulation("route53", vpcs=[A]) as s:
        s.time.wait(60)
        s.stranger.associate(C)
        s.machine.kill_at(route, after=after, skip=skip)
        s.owner.list_vpcs(B)
        s.time.wait(90)
        assert s.world.zone.vpcs == [C, B]


def test_an_association_of_a_stranger_stays() -> None:
    with Simulation("route53", vpcs=[A]) as s:
        s.time.wait(60)
        s.stranger.associate(B)
        s.time.wait(800)
        assert s.world.zone.vpcs == [A, B]


def test_a_vpc_stays_while_its_replacement_is_refused() -> None:
    with Simulation("route53", vpcs=[A, B]) as s:
        s.time.wait(60)
        s.owner.list_vpcs(B, WRONG_VPC)
        s.tenants.create("team-a", "www", "A")
        s.time.wait(10)
        assert (s.world.zone.vpcs, answers(s)) == ([A, B], ["192.0.1.1"])


def test_an_association_that_arrives_after_the_class_has_dropped_its_vpc_is_undone() -> None:
    drop_during_a_late_call(B, restarts=False)


@pytest.mark.parametrize(("vpc", "restarts"), [(B, True), (FOREIGN_VPC, False), (FOREIGN_VPC, True)])
def test_a_late_authorization_is_undone_too_and_a_restart_forgets_no_call(vpc: str, restarts: bool) -> None:
    drop_during_a_late_call(vpc, restarts=restarts)


def drop_during_a_late_call(vpc: str, *, restarts: bool) -> None:
    with Simulation("route53", vpcs=[A]) as s:
        s.time.wait(60)
        s.provider.apply_late(20)
        s.owner.list_vpcs(A, vpc)
        s.time.wait(0.5)
        s.owner.list_vpcs(A)
        if restarts:
            s.machine.kill("engine")
    assert (s.world.zone.vpcs, s.world.zone.authorized) == ([A], set())


def test_a_shared_zone_keeps_a_vpc_that_the_class_drops() -> None:
    with Simulation("route53", vpcs=[A, B]) as s:
        s.time.wait(60)
        s.owner.share()
        s.time.wait(800)
        s.owner.list_vpcs(B)
        s.time.wait(60)
        assert s.world.zone.vpcs == [A, B]


def test_the_parent_follows_a_recreated_hosted_zone() -> None:
    with Simulation("route53") as s:
        delegate(s)
        before = answers(s, "sub", "NS")
        s.child.lose_hosted_zone()
        s.child.recreate_hosted_zone()
        s.time.wait(90)
        assert before != answers(s, "sub", "NS") == [*s.world.child.name_servers]


def test_a_child_keeps_its_hosted_zone_while_a_paused_parent_delegates_to_it() -> None:
    with Simulation("route53", deletes_zones=True) as s:
        delegate(s)
        s.owner.pause()
        s.time.wait(15)
        s.child.delete()
        s.machine.kill_at("core", after=True)
        s.time.wait(90)
        assert s.world.child.id
        s.owner.resume()
        s.time.wait(120)
        assert (s.world.child.id, answers(s, "sub", "NS")) == ("", [])


def test_a_record_set_says_that_its_zone_was_paused_before_it_was_created() -> None:
    with Simulation("route53") as s:
        s.tenants.create("team-a", "www", "A")
        s.owner.pause()
        s.time.wait(60)
        assert status(s) == "ProviderChangeDeferred: The zone is paused: no hosted zone is created."
        s.owner.resume()
        s.time.wait(90)
        assert status(s).startswith("Programmed")


def test_a_zone_that_is_created_too_late_stays_when_a_later_zone_goes_at_once() -> None:
    with Simulation("route53", deletes_zones=True) as s:
        s.time.wait(800)
        s.provider.apply_late(90)
        s.child.create()
        s.time.wait(1)
        s.child.delete()
        s.time.wait(10)
        s.machine.delay_watch("engine", "ZoneUnit", 100)
        s.time.wait(69.3)
        s.child.create()
        s.time.wait(10)
        s.child.delete()
        s.time.wait(10)
        assert s.world.child.id
