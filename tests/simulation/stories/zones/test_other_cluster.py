"""Two clusters want one name, or one asks for a certificate below the other's wildcard."""

from collections.abc import Iterator
from contextlib import contextmanager

import pytest

from e2e.repetitions import repeated
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject, ObjectKey
from sources_controller.acme.assembly import add_challenges
from tests.simulation.acme.answers import resolve
from tests.simulation.acme.judge import TokenJudge, token
from tests.simulation.acme.simulation import CertManager
from tests.simulation.helpers import WWW, answers, publish, status
from tests.simulation.simulation import Cluster, Simulation
from tests.simulation.stories.zones.sharing import join
from tests.simulation.world.network import Accident, Request
from tests.simulation.world.process import Process
from tests.simulation.world.providers import PROVIDERS
from tests.simulation.world.records import full_name
from tests.simulation.world.world import ZONE

BLUE, GREEN = ["192.0.1.1"], ["192.0.2.1"]
ONE, TWO, TOKEN = "dns/one", "dns/two", "_acme-challenge.pay.apps"


@contextmanager
def without_judge(provider: str = "route53") -> Iterator[Simulation]:
    """The judge knows neither Challenges in two clusters nor a fight, so these stories check the answers."""
    s = Simulation(provider, clusters=2)
    s.time.judges.clear()
    try:
        s.time.wait(60)
        yield s
    finally:
        s.time.close()


def pair(s: Simulation) -> None:
    for cluster in s.clusters:
        cluster.roles.join()
        s.time.wait(60)
        if cluster is s and s.roles.status["role"] == "Passive":  # it has not created a DNS server's zone
            s.roles.activate()
            s.time.wait(10)
    assert [cluster.roles.status["role"] for cluster in s.clusters] == ["Active", "Passive"]


def take_over(cluster: Cluster) -> None:
    cluster.owner.ask_for_comparison()
    cluster.time.wait(5)
    cluster.owner.list_takeovers()
    cluster.owner.confirm_takeovers()
    cluster.time.wait(90)


def status_of(cluster: Cluster, claim: str = WWW) -> JsonObject:
    return cluster.world.api.read(RECORD_SETS, ObjectKey.parse(claim))["status"]


def warnings(cluster: Cluster) -> list[str]:
    return [warning["reason"] for warning in status_of(cluster).get("warnings", ())]


def count_reads(cluster: Cluster, seconds: float) -> int:
    async def ignore(_: Request) -> None: ...

    counter = Accident("read", 1000, False, ignore)
    cluster.world.network.accidents.append(counter)
    cluster.time.wait(seconds)
    return 1000 - counter.skip


def start_cert_manager(cluster: Cluster) -> CertManager:
    world = cluster.world
    world.processes["sources"] = Process("sources", world.api, world.network, world.events, add_challenges)
    world.wait(30)
    return CertManager(world, TokenJudge(world.zone, world.provider.dialect.traits.guard))


def challenge_events(cluster: Cluster) -> str:
    return "".join(event.note for event in cluster.world.events if event.regarding.kind == "Challenge")


def watch_host(s: Simulation, seconds: int) -> None:
    for _ in range(seconds):
        s.time.wait(1)
        assert resolve(s.world.zone.records, full_name("pay.apps"), "A")


def test_a_name_that_the_other_cluster_frees_is_published_within_a_minute() -> None:
    with Simulation("route53", clusters=2) as s:
        publish(s, "www")
        join(s)
        s.green.tenants.create("team-a", "www", "A", series=2)
        s.time.wait(10)
        s.tenants.delete(WWW)
        s.time.wait(65)
        assert answers(s) == GREEN


@pytest.mark.parametrize("provider", repeated(PROVIDERS, first=["route53", "rfc2136", "bridge"]))
def test_conflicts_cost_at_most_one_list_a_minute_and_no_write(provider: str) -> None:
    with without_judge(provider) as s:
        names = ("www", "api", "mail", "shop")
        for name in names:
            s.stranger.write("put", name, "A")
        s.owner.ask_for_comparison()
        s.time.wait(5)
        idle = count_reads(s, 120)
        publish(s, *names)
        ledger = s.world.api.read(ZONE_UNITS, ZONE)
        has_versions = s.world.provider.dialect.traits.versions  # their reads come at random times
        assert count_reads(s, 120) - idle in ((-1, 0, 1) if has_versions else (2,))
        assert s.world.api.read(ZONE_UNITS, ZONE) == ledger
        s.stranger.write("delete", "www", "A")
        s.time.wait(65)
        assert answers(s) == BLUE


def test_a_conflict_that_waits_for_the_budget_delays_no_change() -> None:
    with without_judge() as s:
        s.stranger.write("put", "www", "A")
        publish(s, "www")
        s.world.network.budget.limit(1, 600)
        s.time.wait(200)
        assert s.world.network.counts["deferred reads"] in range(1, 5)
        s.tenants.create("team-a", "api", "A")
        s.time.wait(2)
        assert answers(s, "api") == BLUE


def test_a_passive_record_becomes_equal_a_minute_after_the_active_cluster_has_the_commit() -> None:
    with without_judge() as s:
        pair(s)
        idle = count_reads(s.green, 120)
        publish(s.green, "www")
        assert status_of(s.green)["waitsFor"]["cause"] == "PassiveMissing"
        publish(s, "www")
        assert status_of(s.green)["waitsFor"]["cause"] == "PassiveEqual"
        assert count_reads(s.green, 120) <= idle


def test_two_owners_are_warned_until_an_hour_after_their_fight() -> None:
    with without_judge("rfc2136") as s:
        publish(s, "www")
        s.green.owner.create_zone()
        s.green.tenants.create("team-a", "www", "A", series=2)
        s.time.wait(30)
        take_over(s.green)
        s.time.wait(110)
        assert warnings(s) == warnings(s.green) == ["RepeatedDrift"]
        s.green.owner.pause()
        s.time.wait(4400)
        assert (answers(s), warnings(s)) == (BLUE, [])


@pytest.mark.parametrize(("second", "pause", "expected"), [(8, 60, ["RepeatedDrift"]), (9, 60, []), (8, 4400, [])])
def test_only_the_same_drift_within_an_hour_is_a_fight(second: int, pause: int, expected: list[str]) -> None:
    with Simulation("route53") as s:
        publish(s, "www")
        for series in (8, second):
            s.time.wait(pause)
            s.stranger.write("put", "www", "A", series=series)
            s.owner.ask_for_comparison()
            s.time.wait(90)
        assert warnings(s) == expected


def test_each_takeover_in_a_shared_zone_needs_a_new_confirmation() -> None:
    with Simulation("route53", clusters=2) as s:
        publish(s, "www")
        join(s)
        s.green.tenants.create("team-a", "www", "A", series=2)
        for winner, loser, expected in [(s.green, s, GREEN), (s, s.green, BLUE)] * 2:
            winner.owner.allow_adoption(allowed=True)
            take_over(winner)
            loser.owner.ask_for_comparison()
            s.time.wait(90)
            assert answers(s) == expected
        assert "kubectl dns take-over" in status(s.green)
        assert "allow-adoption" not in status(s.green)


def test_a_token_below_another_clusters_new_wildcard_is_published_with_a_warning() -> None:
    with without_judge() as s:
        join(s)
        publish(s, "*.apps")
        start_cert_manager(s.green).begin(ONE, TOKEN)
        s.time.wait(90)
        assert answers(s, TOKEN, "TXT") == [token(ONE)]
        assert "the wildcard *.apps.example.com does not answer" in challenge_events(s.green)


@pytest.mark.parametrize(
    ("provider", "names", "waits"),
    [
        ("route53", ["*.apps"], True),
        ("rfc2136", ["any"], True),
        ("cloudflare", ["*.apps"], False),
        ("route53", ["*.apps", "pay.apps"], False),
        ("route53", ["*.apps", "*.pay.apps"], False),
        ("rfc2136", ["any", "other.apps"], False),
    ],
)
def test_a_passive_token_waits_only_if_it_ends_an_answer(provider: str, names: list[str], waits: bool) -> None:
    with without_judge(provider) as s:
        pair(s)
        s.time.wait(30)
        publish(s, *names)
        start_cert_manager(s.green).begin(ONE, TOKEN)
        s.time.wait(30)
        if waits:
            assert (answers(s, TOKEN, "TXT"), status_of(s.green, *s.green.claims)["waitsFor"]["cause"]) == (
                [],
                "Wildcard",
            )
            publish(s, "pay.apps")
        assert answers(s, TOKEN, "TXT") == [token(ONE)]


@pytest.mark.parametrize("provider", repeated(["route53", "rfc2136"], first=["route53"]))
@pytest.mark.parametrize("switches_first", repeated([False, True]))
def test_a_host_keeps_its_answer_while_both_clusters_solve_it_and_switch(provider: str, switches_first: bool) -> None:
    with without_judge(provider) as s:
        pair(s)
        for cluster in s.clusters:
            publish(cluster, "*.apps")
        blue, green = map(start_cert_manager, s.clusters)
        blue.begin(ONE, TOKEN)
        watch_host(s, 90)
        green.begin(TWO, TOKEN)
        watch_host(s, 30)
        if switches_first:
            s.green.roles.activate()
            watch_host(s, 70)
        assert answers(s, TOKEN, "TXT") == [token(ONE)]
        blue.finish(ONE)
        watch_host(s, 150)
        if not switches_first:
            assert (answers(s, TOKEN, "TXT"), challenge_events(s.green)) == ([], "")
            s.green.roles.activate()
        watch_host(s, 180)
        assert answers(s, TOKEN, "TXT") == [token(TWO)]
        green.finish(TWO)
        watch_host(s, 150)
        assert (answers(s, "pay.apps"), len(s.claims), len(s.green.claims)) == ([], 1, 1)


def test_a_token_without_copies_follows_five_minutes_after_an_activation() -> None:
    with without_judge() as s:
        pair(s)
        publish(s, "*.apps")
        start_cert_manager(s.green).begin(ONE, TOKEN)
        s.green.roles.activate()
        watch_host(s, 290)
        s.time.wait(30)
        assert answers(s, TOKEN, "TXT") == [token(ONE)]
