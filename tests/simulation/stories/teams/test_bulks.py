"""Single changes overtake a bulk, and the bulk still ends."""

import pytest

from libdnsapi.engine.zone.memory.ledger_cache import LedgerCache
from tests.simulation.helpers import answers
from tests.simulation.simulation import Simulation

NAMES = [f"n{number}" for number in range(10)]


def test_all_records_of_a_bulk_are_published_although_another_team_interrupts_it() -> None:
    with Simulation("rfc2136", bulks=True) as s:
        s.time.wait(60)
        for name in NAMES:
            s.tenants.create("team-a", name, "A")
        s.time.wait(0.01)  # the first finalizers are being written
        s.tenants.create("team-b", "www", "A")
        s.time.wait(30)
        published = [name for name in NAMES if answers(s, name)]
    assert published == NAMES


def test_a_bulk_that_gives_way_to_an_edit_is_published_too(monkeypatch: pytest.MonkeyPatch) -> None:
    give_way = LedgerCache.give_way
    gave_way = []

    def note_answer(cache: LedgerCache) -> bool:
        gave_way.append(give_way(cache))
        return gave_way[-1]

    monkeypatch.setattr(LedgerCache, "give_way", note_answer)

    # The bulk's slices are prepared for only some milliseconds, about half a second after its RecordSets appear.
    for delay in (0.51, 0.52, 0.53):
        with Simulation("route53", bulks=True) as s:
            s.tenants.create("team-b", "www", "A")
            s.time.wait(120)
            before = answers(s)
            for name in NAMES:
                s.tenants.create("team-a", name, "A")
            s.time.wait(delay)
            s.tenants.edit("team-b/www-a", series=2)
            s.time.wait(30)
            assert answers(s) not in ([], before)
            assert [name for name in NAMES if answers(s, name)] == NAMES
    assert any(gave_way)
