"""The work for the grants of a Zone that has a rule for each team."""

from collections.abc import Callable

import pytest

from core_controller.grants.rule_index import RuleIndex
from libdnsapi.api.dns.zone import AllowedRecordSetsRule, Zone
from libdnsapi.api.meta import ObjectKey
from libdnsapi.rules.access.policy import select_rules
from libdnsapi.runtime.store import Change
from tests.apiserver.manifests import Document
from tests.core_controller.grants.ledgers import deleted, live, piece, unit
from tests.core_controller.grants.world import World, zone
from tests.growth import MOST_GROWTH, Work, count_lines, measure_growth

TEAMS = 30


def name_teams(count: int) -> list[str]:
    return [f"team-{number:03}" for number in range(count)]


def build_world(teams: list[str], pattern: str = r".+\.{namespace}") -> World:
    world = World()
    for team in teams:
        world.namespace(team, labels={"team": team})
    unit(world)
    world.zone(zone(**dict.fromkeys(teams, pattern)))
    return world


def work_off(world: World) -> int:
    """Return how many of the queued grants should exist."""
    keys, world.queued[:] = set(world.queued), []
    return sum(world.wanted.get(key) is not None for key in keys)


def kept(team: str, host: str) -> Document:
    return live("gone", team) | {"name": f"{host}.{team}", "kept": True}


def test_an_edit_of_the_rules_grows_only_with_their_number() -> None:
    def prepare(size: int) -> Work:
        teams = name_teams(size)
        world = build_world(teams)
        edited = Zone.model_validate(zone(**dict.fromkeys(teams, "www")))

        def edit() -> None:
            world.wanted.zone(Change(edited.key, lambda: None, edited, None, None))
            assert work_off(world) == size

        return edit

    assert measure_growth(prepare, TEAMS) < MOST_GROWTH


def test_one_grant_reads_nothing_of_other_teams() -> None:
    def count(size: int) -> int:
        teams = name_teams(size)
        world = build_world(teams)
        for number, team in enumerate(teams):
            piece(world, number, deleted(team, "www"), live(team, "lost") | {"orphaned": True})
        return count_lines(lambda: world.wanted.get(ObjectKey(teams[0], "dns.z")))

    count(1)  # fills the caches
    assert count(10 * TEAMS) == count(TEAMS)


@pytest.mark.parametrize(("pattern", "expected"), [(r".+\.{namespace}", lambda _: 1), (".*", lambda size: size)])
def test_a_team_does_not_count_the_kept_records_of_each_ledger_object(
    pattern: str, expected: Callable[[int], int]
) -> None:
    hosts = iter("abc")  # no run may find the counts of an earlier one

    def prepare(size: int) -> Work:
        teams = name_teams(size)
        world = build_world(teams, pattern)
        host = next(hosts)
        for number, team in enumerate(teams):
            piece(world, number, kept(team, host))

        def read_all() -> None:
            counts = {world.wanted.get(ObjectKey(team, "dns.z")).kept_record_sets for team in teams}
            assert counts == {expected(size)}

        return read_all

    # The search halves the ledger objects, which adds their logarithm.
    assert measure_growth(prepare, TEAMS) < 1.5 * MOST_GROWTH


@pytest.mark.parametrize("labels", [{}, {"team": "a"}, {"team": "a", "stage": "prod"}, {"team": "b", "stage": "prod"}])
def test_the_index_finds_the_rules_of_a_namespace_in_their_order(labels: dict[str, str]) -> None:
    selectors = [
        {"matchExpressions": [{"key": "team", "operator": "In", "values": ["a", "b", "a"]}]},
        {"matchLabels": {"stage": "prod", "team": "a"}},
        {"matchExpressions": [{"key": "team", "operator": "NotIn", "values": ["a"]}]},
        {"matchLabels": {"stage": "prod"}},
        {"matchExpressions": [{"key": "stage", "operator": "Exists"}]},
    ]
    records = [{"name": {"pattern": "www"}, "types": ["A"]}]
    rules = [AllowedRecordSetsRule(namespaces={"selector": selector}, records=records) for selector in selectors]

    assert select_rules(RuleIndex(rules).find_candidates(labels), labels) == select_rules(rules, labels) != []
