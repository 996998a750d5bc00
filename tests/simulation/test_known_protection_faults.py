"""Faults of protected Zones that are not mended yet. Each has a row in docs/reference/edge-cases.md."""

import pytest

from tests.simulation.helpers import WWW, publish
from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.simulation import Simulation


@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="reads still show the deleted record")
def test_a_record_set_that_comes_back_after_an_unanswered_deletion_is_not_programmed_without_a_record() -> None:
    with Simulation("cloudflare", protected=True) as s:
        publish(s, "www")
        s.tenants.delete(WWW)
        s.time.wait(280)
        s.provider.lag(200)
        s.provider.lose_answer()
        s.time.wait(95)
        s.tenants.apply_again(WWW)
        s.time.wait(5)


@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="a record is handed over to only one namespace")
def test_another_namespace_gets_its_address_without_a_gap_when_a_txt_replaces_a_waiting_cname() -> None:
    with Simulation("route53", protected=True) as s:
        s.tenants.create("team-b", "www", "CNAME")
        s.time.wait(60)
        publish(s, "www")
        s.tenants.replace("team-b/www-cname", "TXT")
        s.time.wait(5)


@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="a repeated deletion does not notice the edit")
def test_a_record_that_a_stranger_edits_after_a_lost_deletion_stays() -> None:
    with Simulation("cloudflare", protected=True) as s:
        s.owner.protect("0s")
        s.tenants.create("team-a", "www", "A", size=2)
        s.time.wait(120)
        s.machine.kill_at("write", after=False, skip=0, down_for=1)
        s.tenants.delete(WWW)
        s.time.wait(0.3)
        s.stranger.write("edit", "www", "A", series=9, new_version=True)
        s.time.wait(15)
