"""Single changes overtake a bulk, and the bulk still ends."""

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
