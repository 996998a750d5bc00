"""A full zone costs few calls, holds up only what needs room, and says who can help."""

import pytest

from kubectl_dns.commands.check import findings
from kubectl_dns.commands.zones.listing import read_zones
from tests.simulation.helpers import WWW, answers, publish, status
from tests.simulation.simulation import Simulation
from tests.simulation.world.quota import FULL_ZONE
from tests.simulation.world.terminal import Terminal

FLOOD = [f"n{number}" for number in range(24)]
with_a_limit = pytest.mark.parametrize(
    "provider", [pytest.param(one, marks=[pytest.mark.repetition] * (one != "route53")) for one in FULL_ZONE]
)


def count_published(s: Simulation) -> int:
    return sum(bool(answers(s, name)) for name in FLOOD)


@with_a_limit
def test_a_flood_fills_the_zone_with_few_refused_calls_and_the_other_team_goes_on(provider: str) -> None:
    with Simulation(provider, most_deletions=100) as s:
        publish(s, "www", "api", "old")
        s.provider.leave_room(5, 200)
        for name in FLOOD:
            s.tenants.create("team-b", name, "A")
        s.time.wait(60)
        assert len(s.provider.quota.refused_at) <= 10
        assert count_published(s) == 5

        before = answers(s)
        s.tenants.create("team-a", "www", "TXT")
        s.tenants.edit(WWW, series=2)
        s.tenants.replace("team-a/api-a", "CNAME")
        s.time.wait(5)
        assert answers(s) != before
        assert answers(s, "api", "CNAME")

        s.time.wait(60)
        s.tenants.delete("team-a/old-a")
        s.time.wait(10)
        assert answers(s, "www", "TXT"), "the team with the fewest waiting records gets the room"

        s.time.wait(65 + 40)
        assert count_published(s) == len(FLOOD)
        times = s.provider.quota.refused_at
        assert all(late - early > 60 for early, late in zip(times, times[10:], strict=False))
        assert "waitsFor" not in s.world.judge.objects.zone["status"]


@with_a_limit
def test_only_the_zone_names_the_largest_users_and_trials_change_no_status(provider: str) -> None:
    with Simulation(provider) as s:
        publish(s, "www", "api")
        s.provider.leave_room(0, 300)
        s.tenants.create("team-b", "new", "A")
        s.time.wait(20)
        objects = s.world.judge.objects
        zone, claim = objects.zone, objects.claims["team-b", "new-a"].document
        assert zone["status"]["waitsFor"] == {"cause": "ZoneFull", "needsPerson": True}
        assert "team-a (2)" in str(zone["status"]["conditions"])
        assert claim["status"]["waitsFor"] == {"cause": "Room", "needsPerson": True}
        assert "team-a" not in status(s, "team-b/new-a")
        found = findings.zones(Terminal(s.world))
        assert found.result != "ok"
        assert "is full" in found.message
        assert "team-a (2)" in read_zones(Terminal(s.world), "")[0].notices[0]

        s.time.wait(100)
        assert (objects.zone, objects.claims["team-b", "new-a"].document) == (zone, claim)

        s.tenants.delete("team-b/new-a")
        s.time.wait(20)
        assert "is full" not in str(objects.zone["status"])


def test_a_record_set_with_many_values_does_not_keep_a_small_one_out() -> None:
    with Simulation("cloudflare") as s:
        publish(s, "www")
        s.provider.leave_room(1, 200)
        s.tenants.create("team-a", "api", "A", size=3)
        s.time.wait(5)
        s.tenants.create("team-b", "new", "A")
        s.time.wait(40)
        assert answers(s, "new")


def test_a_record_stays_while_its_larger_replacement_has_no_room() -> None:
    with Simulation("cloudflare") as s:
        s.tenants.create("team-a", "www", "CNAME")
        s.time.wait(60)
        s.provider.leave_room(0, 100)
        s.tenants.create("team-a", "www", "A", size=2)
        s.tenants.delete("team-a/www-cname")
        s.time.wait(90)
        assert answers(s, "www", "CNAME")
        s.time.wait(45)
        assert answers(s)
