"""Faults that are not mended yet. Each has a row in docs/reference/edge-cases.md."""

import pytest

from tests.simulation.challenges.simulation import ChallengeSimulation
from tests.simulation.followers.helpers import equal_pair
from tests.simulation.helpers import answers, publish
from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.simulation import Simulation
from tests.simulation.sources.simulation import SourcesSimulation
from tests.simulation.test_bridge_stories import WWW
from tests.simulation.test_challenge_stories import ONE, TWO, begin, tokens
from tests.simulation.test_restore_stories import restore_a_record_set_that_core_had_not_seen


@pytest.mark.xfail(strict=True, raises=AssertionError, reason="a deletion does not wait for the other kinds' watches")
def test_a_name_stays_for_a_route_that_replaces_an_ingress_while_its_watch_is_behind() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply("Ingress/team-a/web")
        s.time.wait(60)
        s.machine.delay_watch("sources", "HTTPRoute", 30)
        s.teams.move("Ingress/team-a/web", "HTTPRoute/team-a/web")
        s.time.wait(10)
        assert s.answer("www") == ["192.0.2.1"]


@pytest.mark.xfail(strict=True, raises=AssertionError, reason="the deletion of a zone has no stored intent")
def test_a_hidden_zone_goes_with_its_zone_object() -> None:
    with Simulation("cloudflare", deletes_zones=True) as s:
        s.time.wait(90)
        s.account.hide_zone(100)
        s.owner.delete_zone()


@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="nothing shows that this RecordSet is from a backup")
def test_an_old_record_set_that_had_no_item_publishes_nothing_without_a_review() -> None:
    restore_a_record_set_that_core_had_not_seen("velero-all")


@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="the delegation is not read again before a deletion")
def test_a_name_stays_in_the_parent_if_a_stranger_has_just_removed_the_delegation() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply("Ingress/team-a/web", hosts="www.sub")
        s.time.wait(60)
        s.stranger.create_child()
        s.stranger.delegate_child()
        s.machine.kill("engine")
        s.pipeline.add_zones()
        s.time.wait(280)
        s.stranger.write("delete", "sub", "NS")


@pytest.mark.xfail(strict=True, raises=AssertionError, reason="a put-back needs its item, and Retain removes that")
def test_a_record_comes_back_although_its_failed_takeover_is_abandoned_during_a_crash() -> None:
    with Simulation("bridge") as s:
        s.bridge.delete_first()
        s.time.wait(60)
        s.stranger.write("put", "www", "A")
        s.owner.allow_adoption(allowed=True)
        s.owner.ask_for_comparison()
        s.time.wait(30)
        s.provider.refuse("www", 200)
        s.machine.kill_at("write", after=True, down_for=20)
        s.tenants.take_over(WWW, series=2)
        s.time.wait(10)
        s.tenants.abandon(WWW)
        s.time.wait(400)
        assert answers(s) == ["192.0.9.1"]


@pytest.mark.xfail(strict=True, raises=AssertionError, reason="the sources forget the members that wait")
def test_a_standby_gets_no_ipv6_if_the_sources_restart_while_the_main_member_waits() -> None:
    with SourcesSimulation("route53", pipeline="cluster", protected=True) as s:
        s.teams.apply("Ingress/team-a/web", member="main", role="heavy")
        s.time.wait(60)
        s.teams.apply("Ingress/team-a/standby", member="standby", role="idle", balancer="dual")
        s.time.wait(60)
        s.teams.delete("Ingress/team-a/web")
        s.time.wait(30)
        s.machine.kill("sources")
        s.time.wait(30)
        s.teams.apply("Ingress/team-a/web", member="main", role="heavy")
        s.time.wait(400)
        assert s.answer("www", "AAAA") == []


@pytest.mark.xfail(strict=True, raises=AssertionError, reason="core lists only the record's own namespace")
def test_a_waiting_record_stays_for_another_namespace_while_the_watch_is_behind() -> None:
    with Simulation("rfc2136", protected=True) as s:
        publish(s, "www")
        s.tenants.delete(WWW)
        s.time.wait(200)
        s.machine.delay_watch("core", "RecordSet", 200)
        s.tenants.create("team-b", "www", "A")
        s.time.wait(150)
        assert answers(s) == ["192.0.1.1"]


@pytest.mark.xfail(strict=True, raises=AssertionError, reason="the remains of a broken repair count as ours")
def test_a_strangers_value_stays_in_a_waiting_record_whose_repair_broke_off() -> None:
    with Simulation("bridge", protected=True) as s:
        publish(s, "www", size=3)
        s.stranger.write("add", "www", "A")
        s.bridge.break_write(after=1)
        s.owner.ask_for_comparison()
        s.time.wait(10)
        s.tenants.delete(WWW)
        s.time.wait(400)
        assert "192.0.9.1" in answers(s)


@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="a stranger's deletion looks like our lost call")
def test_a_waiting_record_that_a_stranger_deletes_after_a_lost_replacement_is_not_put_back() -> None:
    with Simulation("no-promises", protected=True) as s:
        publish(s, "www")
        s.tenants.delete(WWW)
        s.time.wait(20)
        s.machine.kill_at("write", after=False)
        s.tenants.create("team-a", "www", "CNAME")
        s.time.wait(10)
        s.stranger.write("delete-one", "www", "A")
        s.tenants.delete("team-a/www-cname")
        s.time.wait(90)


@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="the engine gives up a deleted ledger by its cache")
def test_a_record_set_that_the_engine_has_not_seen_keeps_a_true_status_in_a_deleted_ledger() -> None:
    with Simulation("rfc2136") as s:
        s.time.wait(30)
        s.machine.delay_watch("engine", "RecordSet", 120)
        publish(s, "www")
        s.owner.delete_zone(with_ledger=True)
        s.time.wait(120)


@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="the stranger's deletion looks like half of our call")
def test_a_value_that_a_stranger_deletes_during_a_lost_edit_is_not_put_back_at_the_bridge() -> None:
    with Simulation("bridge") as s:
        s.tenants.create("team-a", "mail", "SRV", series=2, size=3)
        s.time.wait(60)
        s.stranger.write("edit", "mail", "SRV", series=9, new_version=True)
        s.stranger.write_at_call("delete-one", "write", after=False, type_="", series=1)
        s.tenants.edit("team-a/mail-srv", series=3, size=1, ttl=300)
        s.provider.lose_call("write")
        s.time.wait(40)


@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="the bridge does not report its unanswered put-back")
def test_a_late_put_back_of_the_bridge_leaves_no_token() -> None:
    with ChallengeSimulation("bridge") as s:
        s.cert_manager.begin(ONE, "acme")
        begin(s, TWO)
        s.bridge.break_write(after=1)
        s.cert_manager.begin("team-a/three", "acme")
        s.cert_manager.finish(ONE, TWO)
        while len(tokens(s)) == 2 and s.world.zone.now < 200:
            s.time.wait(0.02)
        s.provider.apply_late(10)
        s.cert_manager.begin("team-a/four", "acme")
        s.time.wait(60)


@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="the leader's ledger has only the refused content")
def test_a_follower_answers_if_an_override_is_taken_back_while_the_leaders_edit_conflicts() -> None:
    with equal_pair(follower="route53") as s:
        s.tenants.join("team-a/www-a-blue", weight=1)
        s.time.wait(90)
        s.follower.override("team-a", "www", "CNAME")
        s.stranger.write_member("put", "www", "A", "theirs")
        s.time.wait(60)
        s.tenants.route("team-a/www-a-blue", ttl=60)
        s.time.wait(30)
        s.follower.tenants.delete("team-a/www-cname-f")
        s.time.wait(400)
