"""No deletion rests on what a cache lacks, and nothing else waits for that proof."""

from tests.simulation.helpers import answers, publish
from tests.simulation.simulation import Simulation
from tests.simulation.sources.simulation import SourcesSimulation

WWW = "team-a/www-a"


def test_an_unprotected_name_stays_for_a_route_whose_watch_is_behind() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply("Ingress/team-a/web")
        s.time.wait(60)
        s.machine.delay_watch("sources", "HTTPRoute", 30)
        s.teams.move("Ingress/team-a/web", "HTTPRoute/team-a/web")
        s.time.wait(10)
        assert s.answer("www") == ["192.0.2.1"]


def test_only_deletions_wait_for_a_watch_that_hangs_and_not_for_ever() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply("Ingress/team-a/web")
        s.teams.apply("Ingress/team-a/api", hosts="api")
        s.time.wait(60)
        s.machine.delay_watch("sources", "HTTPRoute", 300)
        s.teams.apply("HTTPRoute/team-b/shop", hosts="shop")
        s.teams.delete("Ingress/team-a/web")
        s.time.wait(5)
        s.teams.apply("Ingress/team-a/api", balancer="host")
        s.time.wait(20)
        assert s.answer("www") == ["192.0.2.1"]
        assert s.answer("api", "CNAME") != []
        s.time.wait(60)
        assert s.answer("www") == []


def test_a_waiting_record_stays_for_another_namespace_while_the_watch_is_behind() -> None:
    with Simulation("rfc2136", protected=True) as s:
        publish(s, "www")
        s.tenants.delete(WWW)
        s.time.wait(200)
        s.machine.delay_watch("core", "RecordSet", 200)
        s.tenants.create("team-b", "www", "A")
        s.time.wait(150)
        assert answers(s) == ["192.0.1.1"]


def test_a_record_set_that_the_engine_has_not_seen_keeps_a_true_status_in_a_deleted_ledger() -> None:
    with Simulation("rfc2136") as s:
        s.time.wait(30)
        s.machine.delay_watch("engine", "RecordSet", 120)
        publish(s, "www")
        s.owner.delete_zone(with_ledger=True)
        s.time.wait(120)
        assert answers(s) == ["192.0.1.1"]


def test_a_deleted_ledger_waits_until_core_has_retained_its_last_record() -> None:
    with Simulation("route53", deletes_zones=True) as s:
        publish(s, "www")
        s.machine.kill("core", down_for=60)
        s.tenants.abandon(WWW)
        s.owner.delete_zone(with_ledger=True)
        s.time.wait(200)
        assert answers(s) == ["192.0.1.1"]
