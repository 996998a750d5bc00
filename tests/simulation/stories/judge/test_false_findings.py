"""In these stories dnsapi does what the manual says, so the judge must not object."""

from tests.simulation.active_passive.simulation import RebuildSimulation
from tests.simulation.helpers import answers, status
from tests.simulation.simulation import Simulation
from tests.simulation.sources.simulation import SourcesSimulation


def test_the_old_content_is_put_back_for_a_record_set_that_was_applied_again() -> None:
    with Simulation("azure") as s:
        s.tenants.create("team-a", "www", "TXT", series=1)
        s.time.wait(60)
        s.provider.lag(200)
        s.azure.refuse_successor()
        s.tenants.replace("team-a/www-txt", "CNAME")
        s.time.wait(20)
        s.tenants.delete("team-a/www-cname")
        s.time.wait(2)
        s.tenants.create("team-a", "www", "TXT", series=2)
        s.time.wait(300)
        assert answers(s, "www", "TXT") == ["text-1-1"]


def test_the_owner_publishes_and_retains_the_value_for_which_a_team_waits() -> None:
    with Simulation("route53") as s:
        s.time.wait(30)
        s.stranger.point("portal", "CNAME", "db")
        s.owner.ask_for_comparison()
        s.time.wait(30)
        s.tenants.create("team-b", "db", "AAAA")
        s.time.wait(60)
        s.tenants.create("dns", "db", "AAAA")
        s.time.wait(40)
        s.tenants.abandon("dns/db-aaaa")
        s.time.wait(60)
        assert status(s, "team-b/db-aaaa").startswith("ProviderConflict")


def test_a_marker_goes_with_the_record_that_a_migration_took_over() -> None:
    with SourcesSimulation("route53", pipeline="cluster", policy="sync") as s:
        s.stranger.write_as_external_dns("www", "blue")
        s.pipeline.take_over("blue")
        s.teams.apply("Ingress/team-a/web", hosts="www")
        s.time.wait(120)
        s.teams.delete("Ingress/team-a/web")
        s.time.wait(600)
        assert s.answer("a-www", "TXT") == []


def test_the_first_receipts_are_written_at_once_also_the_second_time() -> None:
    with RebuildSimulation("azure", zones=2, protected=True, creates_zones=True) as s:
        s.tenants.create("team-a", "shop", "A", series=2, size=2)
        s.tenants.create("team-a", "www", "A", series=2)
        s.tenants.create("team-a", "www", "TXT")
        s.tenants.create("team-b", "api", "CNAME", series=2)
        s.owner.apply()
        s.time.wait(240)
        s.tenants.edit("team-a/www-a", series=4)
        s.time.wait(30)
        s.owner.apply("Manual")
        s.time.wait(90)
        s.owner.apply()
