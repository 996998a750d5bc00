"""A protected Zone holds the accidents that the default limits let through."""

from functools import partial

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey
from tests.simulation.helpers import publish
from tests.simulation.simulation import Simulation
from tests.simulation.sources import simulation as sources
from tests.simulation.stories.protection.zones import DEFAULT_LIMIT, OVERDUE, SIX, guarded
from tests.simulation.world.world import ZONE


def held(s: Simulation) -> int:
    return s.world.judge.objects.zone["status"].get("heldDeletions", {}).get("count", 0)


def test_a_small_zone_is_held_at_once_and_its_last_record_may_come_back_late() -> None:
    with guarded("cloudflare") as s:
        publish(s, *SIX)
        records = dict(s.world.zone.records)
        for claim in s.claims:
            s.tenants.delete(claim)
            s.time.wait(30)
        early = held(s)
        s.time.wait(OVERDUE)
        publish(s, *SIX[1:])
        assert (early, held(s)) == (6, 1)
        publish(s, SIX[0])
        assert (held(s), s.world.zone.records) == (0, records)


def test_an_outdated_token_stays_outdated_when_the_same_records_are_held_again() -> None:
    with guarded("cloudflare") as s:
        publish(s, *SIX)
        records = dict(s.world.zone.records)
        for claim in s.claims:
            s.tenants.delete(claim)
            s.time.wait(30)
        token = s.world.judge.objects.zone["status"]["heldDeletions"]["token"]
        publish(s, *SIX[1:])
        s.world.annotate(ZONES, ZONE, "confirm-deletions", token)
        s.time.wait(30)
        s.tenants.delete(*s.claims)
        s.time.wait(OVERDUE)
        assert (held(s), s.world.zone.records) == (6, records)


def test_a_slow_loss_is_held_across_restarts() -> None:
    with guarded("rfc2136") as s:
        publish(s, *SIX)
        for _ in range(2):
            s.tenants.delete(*s.claims[:3])
            s.time.wait(1000)
            s.machine.kill_at("read", after=False)
            s.owner.ask_for_comparison()
            s.time.wait(60)
        assert held(s) == 3


def test_a_protected_zone_that_is_deleted_with_its_records_needs_one_confirmation() -> None:
    with guarded("route53", deletes_zones=True) as s:
        publish(s, "www", "api")
        s.owner.delete_zone(with_ledger=True)
        s.time.wait(5)
        s.tenants.delete(*s.claims)
        s.time.wait(OVERDUE)
        assert held(s) == 2
        s.owner.confirm()
        s.time.wait(OVERDUE)
        assert not s.world.zone.id


def test_a_hold_lasts_if_all_object_names_return_for_other_dns_names() -> None:
    with guarded("google") as s:
        publish(s, *SIX)
        s.tenants.delete(*s.claims)
        s.time.wait(30)
        for name in SIX:
            spec = s.tenants.spec(f"typo{name}", "A", {"ttl": 300, "a": {"addresses": ["192.0.2.1"]}})
            s.tenants.put(ObjectKey("team-a", f"{name}-a"), spec)
        s.time.wait(OVERDUE)
        assert (held(s), len(s.world.zone.records)) == (6, 12)


def test_a_mistyped_label_filter_deletes_nothing_in_a_small_zone(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sources, "Stage", partial(sources.Stage, most_deletions=DEFAULT_LIMIT))
    with sources.SourcesSimulation("route53", pipeline="managed", protected=True) as s:
        for name in SIX:
            s.teams.apply(f"Ingress/team-a/{name}", hosts=name)
        s.time.wait(90)
        records = dict(s.world.zone.records)
        s.pipeline.apply(labelFilter="tier=pubilc")
        s.time.wait(1200)
        assert (s.world.api.keys(RECORD_SETS), len(s.world.zone.records)) == ([], 6)
        s.pipeline.apply(labelFilter=None)
        s.time.wait(OVERDUE)
        assert s.world.zone.records == records


def test_in_an_old_zone_young_records_go_and_old_ones_are_held_even_after_a_takeover() -> None:
    with guarded("rfc2136") as s:
        publish(s, *SIX)
        for process in ("core", "engine"):  # a day of comparisons would take ten seconds
            s.machine.kill(process, down_for=26 * 3600)
        s.time.wait(26 * 3600 + 60)
        old, young = s.claims, [f"preview{number}" for number in range(7)]
        publish(s, *young)
        s.tenants.delete(*(each for each in s.claims if each not in old))
        s.time.wait(OVERDUE)
        assert (held(s), len(s.world.zone.records)) == (0, 6)
        s.tenants.delete(*old)
        s.time.wait(30)
        for name in SIX:
            s.tenants.create("team-a", name, "A", series=2, twin="-b")
        s.time.wait(90)
        assert held(s) == 0
        s.machine.kill("engine")
        s.tenants.delete(*s.claims)
        s.time.wait(OVERDUE)
        assert (held(s), len(s.world.zone.records)) == (6, 6)


def test_records_are_held_at_once_if_they_are_deleted_again_after_a_crash_during_their_first_deletion() -> None:
    with guarded("rfc2136", most_deletions=2) as s:
        publish(s, "www", "api", "mail")
        s.tenants.delete(*s.claims)
        s.time.wait(400)
        s.machine.kill_at("write", after=False, down_for=1)
        s.owner.confirm()
        s.time.wait(5)
        publish(s, "www", "api", "mail")
        s.tenants.delete(*s.claims)
        s.time.wait(10)
        assert held(s) == 3
