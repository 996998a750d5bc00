"""Stories about a protected Zone that is deleted although admission would refuse that."""

import pytest

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from tests.simulation.helpers import WWW, answers, publish, status
from tests.simulation.simulation import Simulation
from tests.simulation.world.world import ZONE


def prune(s: Simulation, *, with_ledger: bool = False) -> None:
    """Delete a RecordSet and its Zone, and wait for longer than the delay."""
    publish(s, "www")
    s.tenants.delete(WWW)
    s.owner.delete_zone(with_ledger=with_ledger)
    s.time.wait(400)
    assert answers(s) == ["192.0.1.1"]


@pytest.mark.parametrize("with_ledger", [False, True])
@pytest.mark.parametrize("deletes_zones", [False, True])
def test_a_deleted_zone_holds_its_waiting_record_until_a_confirmation(deletes_zones: bool, with_ledger: bool) -> None:
    with Simulation("route53", protected=True, deletes_zones=deletes_zones) as s:
        prune(s, with_ledger=with_ledger)
        assert "kubectl dns confirm" in str(s.world.api.read(ZONES, ZONE)["status"]["conditions"])
        s.owner.confirm()
        s.time.wait(200)
        assert (answers(s), s.world.api.keys(ZONES), s.world.api.keys(ZONE_UNITS)) == ([], [], [])


@pytest.mark.parametrize(
    ("type_", "twin", "with_ledger"), [("A", "", False), ("A", "", True), ("A", "-b", False), ("CNAME", "", False)]
)
def test_a_deleted_zone_accepts_only_the_record_sets_that_come_back(type_: str, twin: str, with_ledger: bool) -> None:
    with Simulation("route53", protected=True, deletes_zones=True) as s:
        prune(s, with_ledger=with_ledger)
        s.tenants.create("team-a", "www", type_, twin=twin)
        s.tenants.create("team-a", "api", "A")
        s.tenants.create("team-b", "www", "TXT")
        s.time.wait(90)
        assert status(s, f"team-a/www-{type_.lower()}{twin}").startswith("Programmed")
        assert (answers(s, "api"), answers(s, "www", "TXT")) == ([], [])
        assert not {"heldDeletions", "waitingDeletions"} & s.world.api.read(ZONES, ZONE)["status"].keys()


def test_a_deleted_ledger_keeps_the_record_of_a_deleted_record_set_while_core_is_down() -> None:
    with Simulation("no-promises", protected=True, deletes_zones=True) as s:
        s.tenants.create("team-a", "www", "A")
        s.time.wait(60)
        s.machine.kill("core", down_for=60)
        s.tenants.delete(WWW)
        s.owner.delete_zone(with_ledger=True)
        s.time.wait(120)
        assert answers(s) == ["192.0.1.1"]


def test_a_ledger_that_is_deleted_without_protection_ends_no_delay() -> None:
    with Simulation("route53", protected=True) as s:
        publish(s, "www")
        s.tenants.delete(WWW)
        s.time.wait(10)
        s.owner.unprotect()
        s.time.wait(10)
        s.owner.delete_zone(with_ledger=True)
        s.time.wait(20)
        s.owner.confirm()  # ends only the hold
        s.time.wait(200)
        assert answers(s) == ["192.0.1.1"]


@pytest.mark.sample(1)
@pytest.mark.parametrize("is_replaced", [False, True])
@pytest.mark.parametrize("protected", [False, True])
def test_the_manuals_way_back_from_a_deleted_ledger_changes_no_record(protected: bool, is_replaced: bool) -> None:
    held = ("a", "b", "c")
    # Under zoneDeletionPolicy Delete, only a protected Zone holds anything.
    with Simulation("route53", protected=protected, deletes_zones=protected) as s:
        for name in ("www", *held):
            s.tenants.create("team-a", name, "A")
        s.time.wait(60)
        before = s.world.zone.id, dict(s.world.zone.records)
        s.tenants.delete(*(f"team-a/{name}-a" for name in held))
        s.time.wait(30)
        s.owner.delete_zone(with_ledger=True)
        s.time.wait(30)

        s.owner.retain_zone()
        if is_replaced:  # the steps for a ledger that stays were tried first
            s.world.patch(ZONES, ZONE, {"metadata": {"finalizers": None}})
            s.owner.create_zone()
            s.time.wait(30)
        s.tenants.retain(WWW)
        s.owner.keep()
        s.time.wait(30)
        s.tenants.delete(WWW)
        s.time.wait(10)
        if is_replaced:  # admission refuses to delete a protected Zone with kept records
            s.owner.unprotect()
        s.owner.delete_zone()
        s.time.wait(120)
        assert (s.claims, s.world.api.keys(ZONES), s.world.api.keys(ZONE_UNITS)) == ([], [], [])

        s.owner.create_zone()
        for name in ("www", *held):
            s.tenants.adopt("team-a", name, "A")
        s.time.wait(60)
        s.owner.list_takeovers()
        s.owner.confirm_takeovers()
        s.owner.end_confirmations()
        assert (s.world.zone.id, dict(s.world.zone.records)) == before
        assert all(status(s, f"team-a/{name}-a").startswith("Programmed") for name in ("www", *held))
