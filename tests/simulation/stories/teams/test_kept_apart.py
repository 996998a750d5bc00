"""Teams are kept apart, and the manual's recipes give a team its record, with and without `spec.protection`."""

import pytest
import yaml

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from tests.simulation.helpers import WWW, answers, publish, status
from tests.simulation.simulation import Simulation
from tests.simulation.stories.commands import dns
from tests.simulation.world.records import DOMAIN
from tests.simulation.world.world import ZONE

in_every_zone = pytest.mark.parametrize("protected", [False, True], ids=["plain", "protected"])
THEIRS = "192.0.9.1"


def confirm_takeovers(s: Simulation) -> None:
    """Do what the Zone's owner does with `kubectl dns take-over`."""
    assert s.owner.list_takeovers()
    s.owner.confirm_takeovers()
    s.owner.end_confirmations()


def check_owned(s: Simulation, claim: str) -> None:
    """Check that a RecordSet owns `www`: its edit is published."""
    assert status(s, claim).startswith("Programmed")
    s.tenants.edit(claim, series=2)
    s.time.wait(60)
    assert answers(s) == ["192.0.2.1"]


def apply_undo(s: Simulation) -> None:
    (manifest,) = yaml.safe_load_all(dns(s, f"undo www.{DOMAIN}"))
    s.world.run(s.world.api.create(RECORD_SETS, "team-a", manifest))
    s.time.wait(60)


@in_every_zone
def test_a_team_reads_takes_and_diverts_nothing_of_others(protected: bool) -> None:
    with Simulation("route53", protected=protected) as s:
        s.tenants.create("team-b", "shop", "A")
        s.time.wait(30)
        for name in ("vpn", "pay", "ldap"):
            s.stranger.write("put", name, "A")
        s.owner.ask_for_comparison()
        s.time.wait(30)
        before = dict(s.world.zone.records)

        s.tenants.create("team-a", "vpn", "A")
        s.tenants.adopt("team-a", "pay", "A")
        s.tenants.create("team-a", "ldap", "AAAA")
        s.tenants.create("team-a", "shop", "AAAA")
        s.time.wait(60)
        for claim in ("team-a/vpn-a", "team-a/pay-a", "team-a/ldap-aaaa"):
            assert status(s, claim).startswith("ProviderConflict")
            assert THEIRS not in status(s, claim)
        assert (
            s.world.judge.objects.claims["team-a", "shop-aaaa"].condition("Accepted")["reason"] == "RecordSetConflict"
        )

        s.tenants.edit("team-a/pay-a", series=2)
        s.time.wait(60)
        s.tenants.delete_at_once("team-a/pay-a")
        s.time.wait(60)
        assert dict(s.world.zone.records) == before


@in_every_zone
def test_the_owner_gives_an_unmanaged_record_to_a_team(protected: bool) -> None:
    with Simulation("route53", protected=protected) as s:
        s.time.wait(30)
        s.stranger.write("put", "www", "A")
        s.tenants.adopt("team-a", "www", "A")
        s.time.wait(60)
        assert "kubectl dns take-over" in status(s)
        confirm_takeovers(s)
        check_owned(s, WWW)


@in_every_zone
@pytest.mark.parametrize("twin", ["", "-b"], ids=["same object name", "another object name"])
def test_a_team_gets_the_kept_records_of_its_deleted_namespace_back(protected: bool, twin: str) -> None:
    with Simulation("route53", protected=protected, most_deletions=1) as s:
        publish(s, "www", "api", "mail")
        before = dict(s.world.zone.records)
        s.tenants.delete_namespace("team-a")
        s.time.wait(60)
        s.owner.keep()
        s.time.wait(60)
        assert s.claims == []

        s.tenants.adopt("team-b", "www", "A")
        s.time.wait(60)
        s.tenants.adopt("team-a", "www", "A", twin=twin)
        s.time.wait(60)
        assert dict(s.world.zone.records) == before
        check_owned(s, WWW + twin)


def test_a_kept_record_outlives_a_zone_that_is_deleted_without_a_confirmation() -> None:
    s = Simulation("route53", deletes_zones=True, most_deletions=1)
    publish(s, "www", "api", "mail")
    s.tenants.delete_namespace("team-a")
    s.time.wait(60)
    s.owner.keep()
    s.time.wait(60)
    s.owner.delete_zone()
    s.time.wait(120)
    assert answers(s) == ["192.0.1.1"]

    s.owner.retain_zone()
    s.time.wait(120)
    assert (s.world.api.read(ZONES, ZONE), answers(s)) == (None, ["192.0.1.1"])
    s.time.close()


@in_every_zone
def test_a_record_moves_to_another_team_without_the_permission_to_adopt(protected: bool) -> None:
    with Simulation("route53", protected=protected) as s:
        publish(s, "www")
        before = dict(s.world.zone.records)
        s.tenants.hand_over(WWW, "team-b")
        s.time.wait(60)
        assert dict(s.world.zone.records) == before
        check_owned(s, "team-b/www-a")


@in_every_zone
def test_a_confirmation_gives_a_retained_record_back(protected: bool) -> None:
    with Simulation("route53", protected=protected) as s:
        publish(s, "www")
        before = dict(s.world.zone.records)
        s.tenants.abandon(WWW)
        s.time.wait(90)
        s.tenants.create("team-a", "www", "A")
        s.time.wait(60)
        confirm_takeovers(s)
        assert dict(s.world.zone.records) == before
        check_owned(s, WWW)


@in_every_zone
def test_undo_gives_a_deleted_record_back(protected: bool) -> None:
    with Simulation("route53", protected=protected) as s:
        publish(s, "www")
        s.tenants.delete(WWW)
        s.time.wait(90)
        apply_undo(s)
        check_owned(s, WWW)


@in_every_zone
def test_a_restored_ledger_gives_a_team_its_record_without_a_confirmation(protected: bool) -> None:
    with Simulation("route53", protected=protected) as s:
        publish(s, "www")
        s.backups.back_up()
        s.backups.restore("command")
        s.time.wait(60)
        s.backups.apply_manifests()
        s.time.wait(60)
        s.backups.finish()
        s.time.wait(60)
        assert status(s).startswith("Programmed")
    assert answers(s) == []  # the end of a story deletes its RecordSets, and with them the records that they own
