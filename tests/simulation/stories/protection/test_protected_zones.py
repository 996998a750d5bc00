"""Stories about protected Zones. The judge checks each; the assertions add what a user sees."""

import pytest

from e2e.repetitions import repeated
from tests.simulation.helpers import WWW, answers, publish, status
from tests.simulation.simulation import Simulation
from tests.simulation.sources.simulation import SourcesSimulation


def writes(s: Simulation) -> int:
    return s.time.counts["writes of ours"]


@pytest.mark.parametrize("provider", repeated(["route53", "cloudflare", "bridge"]))
def test_a_reinstall_and_a_move_in_one_commit_cost_no_write(provider: str) -> None:
    with Simulation(provider, protected=True) as s:
        s.gitops.commit({WWW: ("www", "A", 1)})
        s.gitops.sync(pause=60)
        s.gitops.uninstall()
        s.time.wait(200)
        assert (s.claims, s.waiting) == ([], [WWW])
        s.gitops.sync(pause=400)
        s.gitops.commit({WWW: None, "team-b/www": ("www", "A", 1)})
        s.gitops.sync(prunes_first=True, pause=15)
        s.time.wait(400)
        assert status(s, "team-b/www").startswith("Programmed")
        assert (s.waiting, writes(s)) == ([], 1)


def test_the_revert_of_a_blocked_change_finds_its_record_long_after_the_delay() -> None:
    with Simulation("route53", protected=True) as s:
        s.gitops.commit({WWW: ("www", "A", 1)})
        s.gitops.sync(pause=60)
        s.stranger.write("put", "www", "TXT")
        s.gitops.commit({WWW: None, "team-a/www-cname": ("www", "CNAME", 1)})
        s.gitops.sync()
        s.time.wait(800)
        s.gitops.revert()
        s.gitops.sync(prunes_first=True, pause=100)
        s.time.wait(400)
        assert (answers(s), writes(s)) == (["192.0.1.1"], 1)


def test_of_two_due_records_the_one_that_a_stranger_replaced_stays() -> None:
    with Simulation("rfc2136", protected=True) as s:
        publish(s, "www", "api")
        s.tenants.delete(*s.claims)
        s.time.wait(60)
        s.stranger.write("put", "www", "A")
        s.owner.unprotect()
        s.time.wait(300)
        assert (answers(s), answers(s, "api"), s.waiting) == (["192.0.9.1"], [], [])


def test_a_name_stays_for_a_route_that_replaces_an_ingress_while_its_watch_is_behind() -> None:
    with SourcesSimulation("route53", pipeline="managed", protected=True) as s:
        s.teams.apply("Ingress/team-a/web")
        s.time.wait(60)
        s.machine.delay_watch("sources", "HTTPRoute", 30)
        s.teams.move("Ingress/team-a/web", "HTTPRoute/team-a/web")
        s.time.wait(400)
        assert (s.answer("www"), writes(s)) == (["192.0.2.1"], 1)


def test_a_delay_that_starts_again_without_protection_ends_no_sooner() -> None:
    with Simulation("rfc2136") as s:
        s.owner.protect("1h")
        publish(s, "www")
        s.stranger.write("put", "www", "TXT")
        s.tenants.replace(WWW, "CNAME")
        s.time.wait(30)
        s.owner.unprotect()
        s.time.wait(30)
        s.tenants.delete("team-a/www-cname")
        s.time.wait(450)
        assert answers(s) == ["192.0.1.1"]


def test_a_move_has_no_gap_although_an_older_record_set_of_a_third_namespace_is_refused() -> None:
    with Simulation("rfc2136", protected=True) as s:
        s.tenants.create("team-a", "www", "TXT")
        publish(s, "www")
        s.tenants.create("team-c", "www", "CNAME")
        s.time.wait(5)
        before = writes(s)
        s.tenants.delete(WWW)
        s.tenants.create("team-b", "www", "A")
        s.time.wait(450)
        assert (answers(s), s.waiting, writes(s)) == (["192.0.1.1"], [], before)


def test_a_member_of_another_namespace_replaces_a_due_record_in_one_write() -> None:
    with Simulation("route53", protected=True) as s:
        publish(s, "www")
        s.tenants.join("team-b/www-a-blue", weight=1)
        s.tenants.delete(WWW)
        s.time.wait(400)
        assert ([each.key.member for each in s.world.zone.records.values()], writes(s)) == (["blue"], 2)


def test_no_values_are_left_over_when_a_stranger_deletes_one_during_a_takeover() -> None:
    with Simulation("cloudflare", protected=True) as s:
        s.tenants.create("team-a", "www", "TXT", series=3, size=12)
        s.time.wait(120)
        s.machine.kill_at("read", after=False, skip=1, down_for=1)
        s.stranger.write_at_call("delete-one", "read", after=False, type_="TXT", series=1)
        s.tenants.replace("team-a/www-txt", "TXT", series=2, pause=1)
        s.time.wait(130)
