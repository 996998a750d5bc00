"""A team's record waits for a published one. Somebody deletes that at the provider, and dnsapi puts it back."""

from tests.simulation.helpers import OURS, answers, status
from tests.simulation.simulation import Simulation


def test_a_delegation_waits_for_a_host_that_is_being_repaired() -> None:
    with Simulation("route53", protected=True) as s:
        s.tenants.create("team-b", "api.lab", "A")
        s.time.wait(60)
        s.tenants.create("team-a", "lab", "NS")
        s.time.wait(60)
        assert "waits" in status(s, "team-a/lab-ns")
        s.stranger.write("delete", "api.lab", "A")
        s.time.wait(800)
        assert (answers(s, "api.lab"), answers(s, "lab", "NS")) == (OURS, [])


def test_a_target_waits_for_an_imported_record_that_is_being_repaired() -> None:
    with Simulation("route53", protected=True) as s:
        s.time.wait(30)
        s.owner.allow(".+")
        s.stranger.point("portal", "CNAME", "db")
        s.tenants.adopt("dns", "portal", "CNAME")
        s.time.wait(60)
        s.tenants.create("team-a", "db", "A")
        s.time.wait(60)
        assert "waits" in status(s, "team-a/db-a")

        s.stranger.write("delete", "portal", "CNAME")
        s.time.wait(800)
        assert (answers(s, "portal", "CNAME"), answers(s, "db")) == (["db.example.com"], [])

        s.stranger.point("portal", "CNAME", "other")
        s.machine.kill("engine")
        s.time.wait(120)
        assert (answers(s, "portal", "CNAME"), answers(s, "db")) == (["db.example.com"], [])
