"""Stories about members that join a group while others wait for their deletion."""

import pytest

from tests.simulation.helpers import WWW, status
from tests.simulation.simulation import Simulation
from tests.simulation.stories.protection.zones import BLUE, GREEN, protected
from tests.simulation.world.records import MISSING_CHECK

RED = f"{WWW}-red"


def members_after(s: Simulation, seconds: float) -> set[str]:
    s.time.wait(seconds)
    return {each.key.member for each in s.world.zone.records.values()}


def delete_all(s: Simulation) -> None:
    s.time.wait(90)
    s.tenants.delete(*s.claims)
    s.time.wait(20)


@pytest.mark.parametrize(("weight", "series"), [(0, 1), (90, 2)])
def test_a_new_member_does_not_replace_a_waiting_one(weight: int, series: int) -> None:
    with protected("route53") as s:
        s.tenants.join(BLUE, weight=90)
        delete_all(s)
        s.tenants.join(GREEN, weight=weight, series=series)
        assert members_after(s, 270) == {"blue", "green"}
        assert members_after(s, 30) == {"green"}


def test_a_renamed_member_replaces_only_its_own_record() -> None:
    with protected("route53") as s:
        s.tenants.join(BLUE, weight=90)
        s.tenants.join(GREEN, weight=0)
        delete_all(s)
        s.tenants.join(RED, weight=0)
        assert members_after(s, 70) == {"blue", "red"}


def test_a_new_secondary_replaces_only_the_waiting_secondary() -> None:
    with protected("route53") as s:
        s.tenants.join(BLUE, failover="Primary")
        s.tenants.join(GREEN, failover="Secondary", series=2)
        delete_all(s)
        s.tenants.join(RED, failover="Secondary", series=3)
        assert members_after(s, 10) == {"blue", "red"}
        assert members_after(s, 200) == {"blue", "red"}


def test_a_member_with_another_policy_replaces_the_waiting_group() -> None:
    with protected("route53") as s:
        s.tenants.join(BLUE, weight=90)
        s.tenants.join(GREEN, weight=0)
        delete_all(s)
        s.tenants.join(RED, failover="Primary")
        assert members_after(s, 10) == {"red"}


@pytest.mark.parametrize("routing", [{"weight": 1, "healthCheckID": MISSING_CHECK}, {"weight": 999}])
def test_the_delay_of_a_member_starts_again_when_a_refused_one_goes(routing: dict[str, int | str]) -> None:
    with protected("route53") as s:
        s.tenants.join(BLUE, weight=90)
        delete_all(s)
        s.tenants.join(GREEN, **routing)
        s.time.wait(400)
        s.tenants.delete(GREEN)
        assert members_after(s, 280) == {"blue"}
        assert members_after(s, 100) == set()


@pytest.mark.parametrize("main", [{"weight": 90}, {"failover": "Primary"}, None])
@pytest.mark.parametrize("standby", [{"weight": 0, "ttl": 60}, {"failover": "Secondary"}])
def test_a_standby_waits_until_the_main_record_is_due(main: dict | None, standby: dict) -> None:
    with protected("route53") as s:
        if main:
            s.tenants.join(BLUE, **main)
        else:
            s.tenants.create("team-a", "www", "A")
        delete_all(s)
        s.tenants.join(GREEN, **standby)
        assert ("blue" if main else "") in members_after(s, 270)
        assert members_after(s, 30) == {"green"}


def test_a_standby_replaces_a_waiting_main_member_together_with_a_new_one() -> None:
    with protected("route53") as s:
        s.tenants.join(BLUE, weight=90)
        delete_all(s)
        s.tenants.join(GREEN, weight=0, ttl=60)
        assert members_after(s, 30) == {"blue"}
        assert "When that record goes, this one gets its clients" in status(s, GREEN)
        s.tenants.join(RED, weight=50, ttl=60)
        assert members_after(s, 10) == {"green", "red"}


def test_a_secondary_with_another_ttl_leaves_the_waiting_primary() -> None:
    with protected("route53") as s:
        s.tenants.join(BLUE, failover="Primary")
        s.tenants.join(GREEN, failover="Secondary", series=2)
        delete_all(s)
        s.tenants.join(RED, failover="Secondary", series=3, ttl=60)
        assert members_after(s, 30) == {"blue", "red"}
