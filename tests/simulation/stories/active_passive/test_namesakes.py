"""A cluster that was replaced keeps following Git. Each Zone has a namespace of its own."""

import pytest

from e2e.repetitions import repeated
from libdnsapi.api.dns.zone import ZONES
from tests.simulation.active_passive.simulation import RebuildSimulation
from tests.simulation.judge.objects import condition
from tests.simulation.stories.active_passive.rebuilds import (
    FIRST,
    SECOND,
    answers,
    apply_git,
    build_namesake,
    rebuild_once,
    replace_cluster,
    settle,
)

DOCS, WIKI = {"name": "docs", "zone": "org"}, {"name": "wiki", "zone": "net"}
DAY = 24 * 3600


def displace(s: RebuildSimulation) -> None:
    build_namesake(s)
    s.time.wait(90)


def apply_in(s: RebuildSimulation, cluster: int, *zones: str) -> None:
    s.clusters.use(cluster)
    apply_git(s, zones=zones)
    s.time.wait(90)


def remove_from_first(s: RebuildSimulation, *zones: str) -> None:
    for ending in zones:
        s.clusters.use(1, ending)
        s.owner.remove_replaced_zone()
    s.clusters.use(1)


def test_a_replaced_cluster_takes_no_zone_that_git_adds_or_creates_again() -> None:
    add_and_recreate_zones("route53")


@pytest.mark.parametrize("provider", repeated(["cloudflare", "google", "azure", "rfc2136"]))
def test_a_replaced_cluster_takes_no_zone_at_the_other_providers(provider: str) -> None:
    add_and_recreate_zones(provider)


def add_and_recreate_zones(provider: str) -> None:
    with RebuildSimulation(provider, zones=2, apart=True) as s:
        displace(s)
        apply_in(s, 2, "org")
        apply_in(s, 1, "org")
        assert answers(s, **DOCS) == SECOND

        remove_from_first(s, "com", "org")
        s.machine.kill("engine", down_for=1)
        apply_in(s, 1, "com", "org")
        assert answers(s) == answers(s, **DOCS) == SECOND


def test_a_replaced_cluster_that_gets_a_new_zone_first_leaves_it_to_its_successor_and_says_so() -> None:
    with RebuildSimulation("rfc2136", zones=2, apart=True) as s:
        displace(s)
        apply_in(s, 1, "org")
        s.clusters.use(1, "org")
        message = condition(s.world.api.read(ZONES, s.world.key)["status"], "Programmed")["message"]
        assert answers(s, **DOCS) == []
        assert "because another one has replaced it. Apply this Zone in that cluster." in message

        apply_in(s, 2, "org")
        assert answers(s, **DOCS) == SECOND


def test_an_activation_lets_the_cluster_take_new_zones_again() -> None:
    with RebuildSimulation("rfc2136", zones=2, apart=True) as s:
        displace(s)
        remove_from_first(s, "com")
        apply_in(s, 1, "com")
        s.owner.activate()
        s.time.wait(30)
        apply_in(s, 1, "org")
        assert answers(s) == answers(s, **DOCS) == FIRST


def test_the_activation_of_one_zone_does_not_speak_for_another_that_is_still_replaced() -> None:
    with RebuildSimulation("rfc2136", zones=2, apart=True) as s:
        build_namesake(s, zones=("com", "org"))
        s.time.wait(90)
        s.owner.activate()
        s.time.wait(5)
        remove_from_first(s, "org")
        apply_in(s, 1, "org")
        assert (answers(s), answers(s, **DOCS)) == (FIRST, SECOND)


def test_a_cluster_that_returns_asks_its_zones_in_other_namespaces_first() -> None:
    with RebuildSimulation("rfc2136", zones=2, apart=True) as s:
        rebuild_once(s)
        apply_in(s, 2, "org")
        s.clusters.use(1)
        apply_git(s, zones=("org",))
        s.provider.hang(30)
        s.clusters.bring_back()
        s.time.wait(120)
        assert answers(s, **DOCS) == SECOND


def test_a_zone_of_another_namespace_that_cannot_be_read_only_delays_a_rebuild() -> None:
    with RebuildSimulation("rfc2136", zones=2, apart=True) as s:
        apply_git(s, zones=("com", "org"))
        settle(s)
        replace_cluster(s)
        apply_in(s, 2, "com")
        s.provider.hang(600)
        apply_in(s, 2, "org")
        s.time.wait(120)
        assert answers(s, **DOCS) == SECOND


def test_a_rebuilt_cluster_gets_the_zones_of_all_namespaces_back_without_a_wait() -> None:
    with RebuildSimulation("rfc2136", zones=3, apart=True) as s:
        apply_git(s, zones=tuple(s.zones))
        settle(s)
        replace_cluster(s)
        for ending in s.zones:
            apply_git(s, zones=(ending,))
            s.time.wait(10)
        assert answers(s) == answers(s, **DOCS) == answers(s, **WIKI) == SECOND


def test_a_cluster_that_got_the_field_only_at_its_return_knows_that_it_was_replaced() -> None:
    with RebuildSimulation("rfc2136", zones=1) as s:
        rebuild_once(s, "")
        s.owner.restore()
        s.time.wait(30)
        s.clusters.use(1)
        s.owner.apply()
        s.clusters.bring_back()
        s.time.wait(30)
        remove_from_first(s, "com")
        apply_in(s, 1, "com")
        assert answers(s) == SECOND
