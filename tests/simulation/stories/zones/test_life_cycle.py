"""Stories about a zone that is being created or deleted."""

import pytest

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.names import ZONEUNIT_FINALIZER
from tests.simulation.helpers import WWW, answers, publish, status
from tests.simulation.simulation import Simulation


def test_a_zone_that_cannot_be_deleted_is_silent() -> None:
    with Simulation("route53", deletes_zones=True) as s:
        s.time.wait(5)
        s.stranger.write("put", "api", "CNAME")
        s.owner.delete_zone()
        s.time.wait(60)
        before = s.world.judge.objects.zone
        s.time.wait(3600)
        assert s.world.judge.objects.zone is before


def test_a_zone_that_is_created_late_is_ours_although_the_second_try_is_refused() -> None:
    with Simulation("cloudflare") as s:
        s.provider.apply_late(2)
        publish(s, "www")
        s.time.wait(90)
        assert answers(s) == ["192.0.1.1"]


@pytest.mark.parametrize("provider", ["route53", "cloudflare"])
def test_a_zone_is_not_deleted_with_a_record_that_came_after_the_last_comparison(provider: str) -> None:
    with Simulation(provider, deletes_zones=True) as s:
        s.time.wait(90)
        s.stranger.write("put", "shop", "A")
        s.owner.delete_zone(with_ledger=False)
        s.time.wait(90)
        assert len(answers(s, "shop")) == 1


def test_core_keeps_a_deleted_ledger_for_a_record_set_that_the_engine_has_not_seen() -> None:
    with Simulation("rfc2136") as s:
        s.time.wait(30)
        s.machine.delay_watch("engine", "RecordSet", 120)
        publish(s, "www")
        s.owner.delete_zone(with_ledger=True)
        s.time.wait(120)
        s.tenants.delete(WWW)
        s.time.wait(120)
        assert (s.claims, answers(s)) == ([], [])


def test_a_cascading_deletion_of_the_zone_waits_for_an_engine_that_is_down() -> None:
    with Simulation("cloudflare", deletes_zones=True) as s:
        s.time.wait(60)
        s.machine.kill("engine", down_for=40)
        s.owner.delete_zone(with_ledger=True)
        s.time.wait(200)
        assert not s.world.zone.id


@pytest.mark.parametrize("provider", ["route53", "cloudflare"])
@pytest.mark.parametrize("earlier_writes", range(6))
def test_a_failed_ledger_write_does_not_delay_the_deletion_of_a_zone(provider: str, earlier_writes: int) -> None:
    with Simulation(provider, deletes_zones=True) as s:
        s.time.wait(90)
        s.machine.fail_write("engine", skip=earlier_writes, applied=False)
        s.owner.delete_zone()
        s.time.wait(90)
        assert not s.world.zone.id
        assert not s.world.judge.objects.zone


def test_core_keeps_a_deleted_ledger_that_has_lost_the_providers_finalizer() -> None:
    with Simulation("rfc2136") as s:
        publish(s, "www")
        s.owner.delete_zone(with_ledger=True)
        s.world.patch(ZONE_UNITS, s.world.key, {"metadata": {"finalizers": [ZONEUNIT_FINALIZER]}})
        s.time.wait(120)
        s.tenants.delete(WWW)
        s.time.wait(120)
        assert (s.claims, answers(s)) == ([], [])


@pytest.mark.parametrize("protected", [False, True])
def test_a_ledger_that_is_deleted_before_the_engine_has_seen_it_gets_no_zone(protected: bool) -> None:
    with Simulation("cloudflare", deletes_zones=True, protected=protected) as s:
        s.machine.kill("engine", down_for=40)
        s.tenants.create("team-a", "www", "A")
        s.time.wait(5)
        s.owner.delete_zone(with_ledger=True)
        s.time.wait(100)
        assert not s.world.zone.id


def test_a_late_creation_in_a_new_zone_gives_way_to_a_strangers_record() -> None:
    """The faults delay both creations of the record. The stranger writes while the second is on its way."""
    with Simulation("cloudflare", deletes_zones=True) as s:
        s.time.wait(40)
        s.provider.apply_late(20)
        s.machine.kill_at("write", after=False, skip=1, down_for=1)
        s.machine.kill_at("write", after=False, skip=0, down_for=40)
        s.provider.apply_late(20)
        s.tenants.create("dns", "api", "AAAA", series=2, size=2)
        s.time.wait(90)
        s.account.delete_zone(5, copies=False)
        s.time.wait(80)
        s.stranger.write("put", "api", "AAAA", series=1, new_version=False)
        s.time.wait(20)
        assert len(answers(s, "api", "AAAA")) == 3

        s.time.wait(60)
        assert answers(s, "api", "AAAA") == ["2001:db8::1:1"]
        assert status(s, "dns/api-aaaa").startswith("ProviderConflict")
