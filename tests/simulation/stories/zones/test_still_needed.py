"""Stories in which a VPC or a delegation is still needed, although this cluster no longer asks for it."""

import pytest

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.names import SHARED_TAG
from tests.simulation.actors.child import CHILD
from tests.simulation.helpers import answers
from tests.simulation.simulation import Simulation
from tests.simulation.stories.zones.sharing import A, B, delegate
from tests.simulation.world.vpcs import FOREIGN_VPC


def test_a_vpc_stays_until_the_other_account_has_associated_its_replacement() -> None:
    with Simulation("route53", vpcs=[A, B]) as s:
        s.time.wait(60)
        s.owner.list_vpcs(A, FOREIGN_VPC)
        s.time.wait(60)
        assert s.world.zone.vpcs == [A, B]
        s.stranger.associate(FOREIGN_VPC)
        s.time.wait(200)
        assert s.world.zone.vpcs == [A, FOREIGN_VPC]


def test_a_child_that_was_just_shared_keeps_its_delegation() -> None:
    delete_a_shared_child(deletes_zones=True, after=0)


@pytest.mark.parametrize("after", [0, 800])
def test_a_shared_child_keeps_its_delegation_under_retain(after: int) -> None:
    delete_a_shared_child(deletes_zones=False, after=after)


def delete_a_shared_child(*, deletes_zones: bool, after: int) -> None:
    with Simulation("route53", deletes_zones=deletes_zones) as s:
        delegate(s)
        s.child.share()
        s.time.wait(after)
        s.machine.delay_watch("engine", "ZoneUnit", 5)
        s.child.delete()
        s.time.wait(90)
        assert (s.world.api.read(ZONES, CHILD), answers(s, "sub", "NS")) == (None, [*s.world.child.name_servers])


@pytest.mark.parametrize("lost", ["tag", "hosted zone"])
def test_a_child_that_is_no_longer_shared_loses_its_delegation(lost: str) -> None:
    with Simulation("route53", deletes_zones=True) as s:
        delegate(s)
        s.world.child.tags[SHARED_TAG] = "true"  # past the judge, which forbids the removal of this tag
        s.time.wait(800)
        s.world.child.tags.pop(SHARED_TAG) if lost == "tag" else s.child.lose_hosted_zone()
        s.child.delete()
        s.time.wait(120)
        assert (s.world.child.id, answers(s, "sub", "NS")) == ("", [])
