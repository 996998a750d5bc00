"""A long run tells findings apart, and goes on after each."""

from concurrent.futures import ThreadPoolExecutor
from itertools import islice, product
from math import inf
from pathlib import Path

import pytest

from tests.simulation.authors.kinds import KINDS, SHORT
from tests.simulation.authors.short import OrdersAuthor
from tests.simulation.hunt import Tally, group_failures, play, schedule
from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.mutations import MUTATIONS
from tests.simulation.search import Failure, search
from tests.simulation.simulation import Simulation
from tests.simulation.story import TOO_LONG, Story, limited_cpu, step


def test_findings_that_differ_only_in_names_and_times_count_as_one() -> None:
    findings = (
        ("No orphan", "at 1.00 s, team-a/www-a is gone, and its record is not: www.example.com A 300 192.0.2.1"),
        ("No orphan", "at 9.50 s, dns/api-txt is gone, and its record is not: api.example.com TXT 60 text-1-1"),
        ("No orphan", "at 1.00 s, a second zone was created"),
    )
    failures = (Failure("", Story("route53", {}), BrokenPromiseError(*finding)) for finding in findings)
    assert [*map(len, group_failures(failures))] == [2, 1]


def test_findings_with_one_message_count_apart_if_their_stories_need_other_steps() -> None:
    gap = BrokenPromiseError("No gap", "a record was deleted")
    stories = (
        [step("tenants.delete", "team-a/www-a")],
        [step("time.wait", 5), step("tenants.delete", "dns/api-txt")],
        [step("provider.lose_answer"), step("tenants.delete", "team-a/www-a")],
    )
    assert [*map(len, group_failures(Failure("", Story("route53", {}, steps), gap) for steps in stories))] == [2, 1]


def test_a_run_goes_on_after_a_finding() -> None:
    mutation = next(each for each in MUTATIONS if each.rule == "A RecordSet gets a finalizer")
    with mutation.applied(), ThreadPoolExecutor(1) as pool:
        found = [*play(pool, iter([("rules", 0), ("rules", 1)]), 1, inf)]
    assert [each.failure.seed for each in found] == [0, 1]


def test_each_exception_in_the_table_has_a_rule_that_makes_it() -> None:
    source = "".join(path.read_text() for path in Path(__file__).parent.glob("*/*.py"))
    assert [each.name for each in Excuse if f"Excuse.{each.name}" not in source] == []


def test_a_run_plays_every_long_kind_with_consecutive_seeds() -> None:
    long_kinds = KINDS.keys() - SHORT.keys()
    stories = islice(schedule(7), 2 * len(long_kinds))
    assert sorted(stories) == sorted(product(long_kinds, (7, 8)))


def test_consecutive_seeds_play_all_orders_of_all_sets_of_moves() -> None:
    sets = len(OrdersAuthor.SETS)
    assert len({order for seed in range(sets) for order in OrdersAuthor(seed)._orders}) == 6 * sets


def test_a_run_names_the_transitions_that_its_stories_missed() -> None:
    tally = Tally()
    assert "  from none to Active, Delayed" in tally.coverage()
    tally.add(search("short", [0]))
    assert "  from none to Delayed" in tally.coverage()


def test_an_endless_loop_is_a_finding() -> None:
    async def spin() -> None:
        while True:
            pass

    with Simulation("route53") as s, pytest.raises(BrokenPromiseError, match=TOO_LONG), limited_cpu(0.1):
        s.time.run(spin())
