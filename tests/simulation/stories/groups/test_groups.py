"""Stories about routing groups. The judge checks each; the assertions add what a user sees."""

import pytest

from tests.simulation.helpers import WWW, by_hand_and_by_sources, publish, status
from tests.simulation.simulation import Simulation
from tests.simulation.stories.groups.members import BLUE, GREEN, members
from tests.simulation.world.records import MISSING_CHECK


def weigh(s: Simulation) -> None:
    s.tenants.join(BLUE, weight=90)
    s.tenants.join(GREEN, weight=10)
    s.time.wait(90)


@pytest.mark.parametrize("crash", [("engine", False), ("engine", True), ("write", True), ("core", True)])
def test_a_name_goes_from_simple_to_weighted_and_back_without_a_gap(crash: tuple[str, bool]) -> None:
    with Simulation("route53") as s:
        publish(s, "www")
        weigh(s)
        s.machine.kill_at(crash[0], after=crash[1])
        s.tenants.delete(WWW)
        s.time.wait(120)
        assert members(s) == {"blue": (300, 90), "green": (300, 10)}
        publish(s, "www")
        s.machine.kill_at(crash[0], after=crash[1])
        s.tenants.delete(BLUE, GREEN)
        s.time.wait(120)
        assert members(s) == {"": (300,)}


def test_a_group_changes_its_ttl_and_then_its_policy_and_swaps_roles() -> None:
    with Simulation("route53") as s:
        weigh(s)
        for blue, green in (({}, {}), *[({"failover": a}, {"failover": b}) for a, b in _ROLES]):
            s.tenants.route(BLUE, ttl=60, **blue)
            s.time.wait(30)
            assert status(s, BLUE).startswith("ProviderConflict")
            s.tenants.route(GREEN, ttl=60, **green)
            s.time.wait(60)
        assert members(s) == {"blue": (60, "Secondary"), "green": (60, "Primary", "main")}


_ROLES = ("Primary", "Secondary"), ("Secondary", "Primary")


def test_a_missing_health_check_delays_no_sibling() -> None:
    with Simulation("route53") as s:
        s.tenants.join(BLUE, weight=90, healthCheckID=MISSING_CHECK)
        s.tenants.join(GREEN, weight=10)
        s.time.wait(60)
        assert members(s) == {"green": (300, 10)}


def test_another_namespace_cannot_join_a_group() -> None:
    with Simulation("route53") as s:
        weigh(s)
        s.tenants.join("team-b/www-a-red", weight=255)
        s.time.wait(90)
        assert set(members(s)) == {"blue", "green"}


def test_no_member_joins_a_group_that_a_stranger_began_since_the_last_comparison() -> None:
    with Simulation("route53") as s:
        s.time.wait(60)
        s.stranger.write_member("put", "www", "A", "theirs")
        s.time.wait(60)
        weigh(s)
        assert set(members(s)) == {"theirs"}
        s.owner.share()
        s.time.wait(800)
        assert set(members(s)) == {"theirs", "blue", "green"}


def test_the_last_member_stays_each_time_its_replacement_is_refused() -> None:
    with Simulation("route53") as s:
        s.tenants.join(BLUE, weight=1)
        s.time.wait(90)
        s.tenants.join(GREEN, weight=1, healthCheckID=MISSING_CHECK)
        s.tenants.delete(BLUE)
        s.time.wait(800)
        assert set(members(s)) == {"blue"}


def test_a_primary_stays_each_time_its_replacement_is_refused() -> None:
    with Simulation("route53") as s:
        s.tenants.join(BLUE, failover="Primary")
        s.tenants.join(f"{WWW}-red", failover="Secondary")
        s.time.wait(90)
        s.tenants.join(GREEN, failover="Primary", healthCheckID=MISSING_CHECK)
        s.tenants.delete(BLUE)
        s.time.wait(200)
        assert set(members(s)) == {"blue", "red"}


def test_no_weight_changes_while_the_other_half_of_the_shift_is_refused() -> None:
    with Simulation("route53") as s:
        weigh(s)
        s.tenants.route(GREEN, weight=100, healthCheckID=MISSING_CHECK)
        s.time.wait(20)
        s.tenants.route(BLUE, weight=0)
        s.time.wait(200)
        assert members(s) == {"blue": (300, 90), "green": (300, 10)}


@by_hand_and_by_sources
def test_a_member_that_stays_and_blocks_a_cname_keeps_the_text_that_the_cname_would_replace() -> None:
    with Simulation("route53") as s:
        s.tenants.join(BLUE, weight=1)
        s.time.wait(90)
        s.tenants.join(GREEN, weight=1, healthCheckID=MISSING_CHECK)
        s.tenants.delete(BLUE)
        s.time.wait(10)
        s.tenants.create("team-a", "www", "TXT")  # it shares a slice with the CNAME, so it leaves before green does
        s.time.wait(60)
        s.tenants.create("team-a", "www", "CNAME")
        s.tenants.delete("team-a/www-txt")
        s.time.wait(20)
        s.tenants.delete(GREEN)
        s.time.wait(90)
        assert [each.key.type for each in s.world.zone.records.values()] == ["CNAME"]


def test_the_last_member_stays_for_a_simple_record_set_when_a_refused_member_is_retained() -> None:
    with Simulation("route53") as s:
        s.tenants.join(BLUE, weight=1)
        s.tenants.join(GREEN, weight=1, healthCheckID=MISSING_CHECK)
        s.time.wait(60)
        s.tenants.replace(BLUE, "A", pause=1)
        s.time.wait(15)
        s.tenants.abandon(GREEN)
        s.time.wait(60)
        assert members(s) == {"": (300,)}


def test_a_member_whose_record_set_is_gone_stays_for_a_successor_when_a_refused_member_is_retained() -> None:
    with Simulation("route53") as s:
        s.time.wait(60)
        s.tenants.join(BLUE, weight=1)
        s.time.wait(1)
        s.tenants.join(GREEN, weight=1, healthCheckID=MISSING_CHECK)
        s.tenants.retain(GREEN)
        s.time.wait(1)
        s.tenants.create("team-a", "www", "A")
        s.tenants.delete_later(GREEN, 75)
        s.tenants.delete_while_admitted(BLUE, lasts=45)  # without the RecordSet, core takes no deletion back
        assert members(s) == {"": (300,)}


def test_a_record_stays_for_a_second_successor_that_only_the_live_ledger_shows() -> None:
    with Simulation("route53") as s:
        s.time.wait(60)
        s.machine.delay_watch("engine", "ZoneUnitSlice", 100)
        s.provider.lose_answer()
        s.tenants.create("team-a", "www", "A")
        s.time.wait(5)
        s.tenants.create("team-a", "www", "CNAME")
        s.tenants.create("team-a", "www", "CNAME", twin="-b")
        s.time.wait(1)
        s.tenants.delete(WWW)
        s.time.wait(1)
        s.tenants.delete("team-a/www-cname")
        s.time.wait(200)
        assert s.claims == ["team-a/www-cname-b"]


def test_a_member_stays_ours_when_neither_its_creation_nor_its_edit_had_an_answer() -> None:
    with Simulation("route53") as s:
        s.tenants.create("team-a", "www", "A", series=1)
        s.tenants.create("team-a", "api", "A", series=1)
        s.time.wait(5)
        s.machine.replace_leader("write", skip=1, frozen_for=25)
        s.tenants.delete("team-a/api-a")
        s.time.wait(40)
        s.tenants.join("team-a/www-a-blue", series=2, ttl=300, latencyRegion="eu-west-1")
        s.tenants.join("team-a/www-a-green", series=1, ttl=300, latencyRegion="us-east-1")
        s.tenants.delete("team-a/www-a")
        s.time.wait(5)
        s.machine.kill_at("engine", after=True, skip=2, down_for=1)
        s.tenants.route("team-a/www-a-green", latencyRegion="eu-central-1")
        s.time.wait(90)
        s.tenants.delete("team-a/www-a-green")
        s.time.wait(60)
        assert set(members(s)) == {"blue"}


def test_members_that_exclude_each_other_are_told_so_during_a_pause() -> None:
    with Simulation("route53") as s:
        s.time.wait(60)
        s.owner.pause()
        for member in ("green", "red"):
            s.tenants.join(f"team-a/www-a-{member}", latencyRegion="us-east-1")
        s.time.wait(60)
        assert status(s, "team-a/www-a-red").startswith("ProviderConflict: Another RecordSet asks for")


def test_a_primary_that_waits_for_a_refused_one_comes_back_under_a_new_object_name() -> None:
    with Simulation("route53") as s:
        s.tenants.join("team-a/www-a-main", failover="Primary")
        s.tenants.join("team-a/www-a-standby", series=2, failover="Secondary")
        s.time.wait(60)
        published = s.world.zone.records
        s.tenants.join("team-a/www-a-next", series=3, failover="Primary", healthCheckID=MISSING_CHECK)
        s.tenants.delete("team-a/www-a-main")
        s.time.wait(60)
        s.tenants.join("team-a/www-a-main-b", failover="Primary")
        s.tenants.delete("team-a/www-a-next")
        s.time.wait(60)
        assert s.claims == ["team-a/www-a-main-b", "team-a/www-a-standby"]
        assert (len(published), s.world.zone.records) == (2, published)
