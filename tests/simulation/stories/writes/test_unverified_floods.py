"""A flood is in DNS, and its results wait for its end."""

import pytest

from libdnsapi.engine.zone.memory.floods import Floods
from tests.simulation.helpers import answers, status
from tests.simulation.simulation import Simulation

NAMES = [f"n{number}" for number in range(6)]


@pytest.mark.parametrize("provider", ["rfc2136", "cloudflare"])
def test_records_of_an_unverified_flood_stay_ours_after_a_crash(provider: str, monkeypatch: pytest.MonkeyPatch) -> None:
    find_due = Floods.find_due
    unverified: list[str] = []

    def note_names(floods: Floods, ref: str) -> object:
        unverified.extend(name.partition(".")[0] for name in floods.batches[ref].names)
        return find_due(floods, ref)

    monkeypatch.setattr(Floods, "find_due", note_names)

    with Simulation(provider, bulks=True) as s:
        s.time.wait(60)
        for name in NAMES:
            s.tenants.create("team-a", name, "A")
        for _ in range(50):
            if unverified:
                break
            s.time.wait(0.2)
        deleted = min(unverified)
        assert answers(s, deleted)

        s.machine.kill("engine", down_for=5)
        s.tenants.delete(f"team-a/{deleted}-a")
        s.time.wait(120)
        staying = [name for name in NAMES if name != deleted]
        assert [name for name in NAMES if answers(s, name)] == staying
        assert {status(s, f"team-a/{name}-a").partition(":")[0] for name in staying} == {"Programmed"}
