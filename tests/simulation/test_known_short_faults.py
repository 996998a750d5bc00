"""Faults that short stories found, and that are not mended yet. Each has a row in docs/reference/edge-cases.md."""

import pytest

from tests.simulation.helpers import WWW, publish
from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.simulation import Simulation


@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="it waits for a place in the deleted ledger")
def test_a_new_type_beside_a_waiting_record_is_refused_in_a_deleted_ledger() -> None:
    with Simulation("route53", protected=True) as s:
        publish(s, "www", "api")
        s.owner.delete_zone(with_ledger=True)
        s.time.wait(15)
        s.tenants.replace(WWW, "AAAA")


@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="the stranger's deletion looks like half of our call")
def test_a_record_that_a_stranger_edits_and_deletes_while_reads_lag_is_not_put_back() -> None:
    with Simulation("ids-only") as s:
        publish(s, "www", "api")
        s.provider.lag(200)
        s.stranger.write("edit", "www", "A")
        s.tenants.edit("team-a/api-a", series=2)
        s.time.wait(45)
        s.stranger.write("delete", "www", "A")
        s.time.wait(45)
        s.machine.kill("engine")
        s.tenants.edit(WWW, size=2)
