"""Faults that short stories found, and that are not mended yet. Each has a row in docs/reference/edge-cases.md."""

import pytest

from tests.simulation.helpers import WWW, publish
from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.simulation import Simulation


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


@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="the entry mixes our value with the stranger's")
def test_the_history_is_true_if_a_stranger_copies_a_new_record_while_reads_lag() -> None:
    with Simulation("cloudflare") as s:
        s.owner.allow_adoption(allowed=True)
        s.tenants.create("team-a", "www", "A", size=2)
        s.time.wait(60)
        s.provider.lag(20)
        s.tenants.delete("team-a/www-a")
        s.tenants.take_over("team-b/mail-a", overwrite=True, size=1)
        s.time.wait(0.3)
        s.stranger.imitate("team-b/mail-a", comment="theirs")
        s.tenants.edit("team-b/mail-a", size=1, series=2)


@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="the stranger's deletion looks like half of our call")
def test_a_record_that_a_stranger_edits_and_then_deletes_during_its_repair_is_not_put_back() -> None:
    with Simulation("ids-only", protected=True) as s:
        s.tenants.create("team-a", "mail", "CNAME")
        s.time.wait(5)
        s.provider.lag(2)
        s.stranger.write_at_call("delete-one", "write", after=False, type_="", series=9)
        s.stranger.write_at_call("edit", "read", after=True, type_="", series=9)
        s.time.wait(800)
