"""Where Route 53 takes 45 s for a change: a small change does not wait, and a bulk comes to its end in few calls."""

from statistics import median

import pytest

from tests.libdnsapi.engine.zone.plan.rush import Arrival, Rush

SLOW = 45.0
PRIME = 617


def bulk(a_second: int, count: int = 1000, *, step: float = 0.1, edit: bool = False) -> list[Arrival]:
    """Return changes that arrive evenly and in no order, in writes of the ledger every so many seconds."""
    each = max(1, round(a_second * step))
    return [Arrival(index // each * step, f"n{index * PRIME % count:05d}", edit=edit) for index in range(count)]


@pytest.mark.sample(1)
@pytest.mark.slow
@pytest.mark.spec("R53-WR-015")
@pytest.mark.parametrize("a_second", [20, 100, 250, 10_000])
def test_single_changes_beside_a_bulk_of_others_do_not_wait(a_second: int) -> None:
    probes = [Arrival(0.03 + 1.7 * number, f"lone-{number}", "other") for number in range(10)]
    rush = Rush(SLOW)
    rush.run([*bulk(a_second), *probes])
    assert rush.waits(probes)[0] <= 1


@pytest.mark.sample(2)
@pytest.mark.slow
@pytest.mark.spec("R53-WR-015")
@pytest.mark.parametrize("at", [0.03, 1.5, 4.5, 8.0, 25.0])
def test_a_change_of_the_namespace_that_has_a_bulk_goes_with_the_next_batch(at: float) -> None:
    probe = Arrival(at, "lone")
    rush = Rush(SLOW)
    rush.run([*bulk(50), probe])
    assert rush.waits([probe])[0] <= 5


@pytest.mark.sample(1)
@pytest.mark.slow
@pytest.mark.parametrize(("a_second", "calls"), [(65, 16), (85, 16), (170, 16), (10_000, 16)])
def test_a_bulk_of_a_thousand_goes_in_few_calls_right_after_its_end(a_second: int, calls: int) -> None:
    """Beside these calls it takes four lists to see all of them."""
    arrivals = bulk(a_second)
    rush = Rush(SLOW)
    rush.run(arrivals)
    assert len(rush.batches) + rush.asked <= calls
    assert max(rush.sent_at.values()) - arrivals[-1].at <= 1.5


@pytest.mark.slow
def test_a_hundred_edits_do_not_wait_for_the_turn_of_a_flood_that_has_used_up_the_budget() -> None:
    flood = bulk(10_000, 2500)
    edits = [Arrival(2.0, f"shop-{number}", "shop") for number in range(100)]
    rush = Rush(SLOW)
    rush.run([*flood, *edits])

    sent_at = max(rush.sent_at[edit.name] for edit in edits)
    assert (sent_at, len(edits)) in rush.batches
    assert not [at for at, _ in rush.batches if edits[0].at < at < sent_at]


def test_edits_one_after_the_other_do_not_wait_for_each_other() -> None:
    edits = [Arrival(0.2 * number, f"n{number}") for number in range(60)]
    rush = Rush(SLOW)
    rush.run(edits)
    waits = rush.waits(edits)
    assert median(waits) <= 0.5
    assert waits[0] <= 3


@pytest.mark.nightly("It needs half a minute of CPU.")
@pytest.mark.slow
def test_a_bulk_beyond_the_budget_comes_to_its_end_as_fast_as_that_allows() -> None:
    """5,000 edits are 10,000 changes, of which 1,350 may go at once and 90 a second."""
    edits, probes = bulk(10_000, 5000, edit=True), [Arrival(3.1 * n, f"lone-{n}", "other") for n in range(20)]
    rush = Rush(SLOW)
    rush.run([*edits, *probes])
    assert max(rush.sent_at.values()) <= 100
    assert rush.waits(probes)[0] <= 2


def test_a_change_alone_in_a_quiet_zone_leaves_at_once() -> None:
    probes = [Arrival(at, f"lone-{at}") for at in (0.0, 20.0, 21.0)]
    rush = Rush(SLOW)
    rush.run(probes)
    assert rush.waits(probes)[0] == 0
