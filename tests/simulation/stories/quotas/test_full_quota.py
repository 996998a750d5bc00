"""What passes a full quota, and what does not. The provider's controller has a part in each of these."""

import pytest

from tests.simulation.helpers import answers, publish, status
from tests.simulation.simulation import Simulation
from tests.simulation.stories.quotas.records import list_refused


def test_only_the_adoption_of_an_existing_record_passes() -> None:
    with Simulation("route53") as s:
        s.owner.allow_adoption(allowed=True)
        s.quotas.limit(each=1)
        publish(s, "www")
        s.stranger.write("put", "api", "A", series=1)
        s.owner.ask_for_comparison()
        s.tenants.take_over("team-a/api-a", overwrite=False)
        s.tenants.take_over("team-a/shop-a", overwrite=False)
        s.tenants.take_over("team-a/mail-a", overwrite=False, preview=True)
        s.time.wait(60)
        s.tenants.end_preview("team-a/mail-a")
        s.time.wait(60)
        assert s.world.judge.objects.claims["team-a", "api-a"].was_programmed
        assert list_refused(s) == ["shop-a", "mail-a"]
        assert answers(s, "shop") == answers(s, "mail") == []
        assert "stays published" not in status(s, "team-a/shop-a")

        s.quotas.limit(each=4)
        s.time.wait(60)
        assert answers(s, "shop") == answers(s, "mail") != []


@pytest.mark.parametrize("protected", [False, True])
def test_all_successors_of_a_record_pass(protected: bool) -> None:
    with Simulation("route53", protected=protected) as s:
        s.quotas.limit(each=1)
        s.tenants.create("team-a", "www", "CNAME")
        s.time.wait(60)
        publish(s, "api", "www")
        s.tenants.replace("team-a/www-cname", "TXT")
        s.time.wait(60)
        assert answers(s)
        assert list_refused(s) == ["api-a"]


@pytest.mark.parametrize("protected", [False, True])
def test_a_member_can_be_renamed_at_the_limit(protected: bool) -> None:
    with Simulation("route53", protected=protected) as s:
        s.quotas.limit(each=1)
        for member in ("blue", "green"):
            s.tenants.join(f"team-a/www-a-{member}", weight=1)
            s.time.wait(60)
        assert list_refused(s) == ["www-a-green"]
        s.tenants.delete("team-a/www-a-blue")
        s.time.wait(60)
        assert s.world.judge.objects.claims["team-a", "www-a-green"].was_programmed


def test_waiting_records_count_without_their_namespace_and_may_return() -> None:
    with Simulation("route53", protected=True) as s:
        publish(s, "www")
        s.quotas.limit(total=1)
        s.tenants.delete_namespace("team-a")
        s.time.wait(30)
        s.machine.kill("core", down_for=1)
        s.tenants.create("team-b", "api", "A")
        s.time.wait(60)
        publish(s, "www")
        assert list_refused(s) == ["api-a"]

        s.quotas.limit(each=0)
        s.tenants.hand_over("team-a/www-a", "team-b")
        s.time.wait(60)
        assert s.world.judge.objects.claims["team-b", "www-a"].was_programmed
