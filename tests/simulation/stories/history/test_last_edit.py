"""A team undoes an edit from what the real core leaves in the status."""

from collections import Counter

import pytest
import yaml

from core_controller.zoneunit.plan.status import writes
from libdnsapi.api.dns.recordset import RECORD_SETS
from tests.simulation.helpers import WWW, answers, publish
from tests.simulation.simulation import Simulation
from tests.simulation.stories.commands import KEY, undo


def count_writes_of_edit(s: Simulation, series: int) -> Counter:
    before = s.world.api.writes()
    s.tenants.edit(WWW, series=series)
    s.time.wait(90)
    return s.world.api.writes() - before


def test_the_way_back_costs_no_write_outlives_core_and_is_never_an_older_value() -> None:
    with Simulation("route53") as s:
        publish(s, "www")
        with pytest.MonkeyPatch.context() as monkeypatch:
            monkeypatch.setattr(writes, "find_last_edit", lambda *_: None)
            without = count_writes_of_edit(s, 2)
        good = answers(s)
        assert count_writes_of_edit(s, 3) == without != Counter()

        s.machine.kill("core")
        s.time.wait(60)
        s.world.patch(RECORD_SETS, KEY, {"spec": yaml.safe_load(undo(s).out)["spec"]})
        s.time.wait(90)
        assert answers(s) == good

        s.machine.kill_at("core", after=True)  # the ledger has the edit, and the status is lost
        count_writes_of_edit(s, 4)
        ended = undo(s)
        assert (ended.status, ended.out) == (1, "")
