"""A long run tells findings apart, and goes on after each."""

from concurrent.futures import ThreadPoolExecutor
from math import inf
from pathlib import Path

from tests.simulation.hunt import Tally, play
from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.mutations import MUTATIONS
from tests.simulation.search import Failure, Search
from tests.simulation.story import Story


def test_findings_that_differ_only_in_names_and_times_count_as_one() -> None:
    tally = Tally()
    for finding in (
        ("No orphan", "at 1.00 s, team-a/www-a is gone, and its record is not: www.example.com A 300 192.0.2.1"),
        ("No orphan", "at 9.50 s, dns/api-txt is gone, and its record is not: api.example.com TXT 60 text-1-1"),
        ("No orphan", "at 1.00 s, a second zone was created"),
    ):
        tally.add(Search(failure=Failure("route53", 0, Story("route53", {}), BrokenPromiseError(*finding))))
    assert [*map(len, tally.findings.values())] == [2, 1]


def test_a_run_goes_on_after_a_finding() -> None:
    mutation = next(each for each in MUTATIONS if each.rule == "A RecordSet gets a finalizer")
    with mutation.applied(), ThreadPoolExecutor(1) as pool:
        found = [*play(pool, iter([("rules", 0), ("rules", 1)]), 1, inf)]
    assert [each.failure.seed for each in found] == [0, 1]


def test_each_exception_in_the_table_has_a_rule_that_makes_it() -> None:
    source = "".join(path.read_text() for path in Path(__file__).parent.glob("*/*.py"))
    assert [each.name for each in Excuse if f"Excuse.{each.name}" not in source] == []
