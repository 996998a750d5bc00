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


@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="the returned item still has the stored refusal")
def test_a_refused_record_set_is_tried_again_if_it_is_recreated_while_the_controller_is_down() -> None:
    with Simulation("cloudflare", protected=True) as s:
        s.provider.refuse("www", 100)
        s.tenants.create("team-a", "www", "A")
        s.time.wait(60)
        s.machine.kill("engine", down_for=700)
        s.tenants.delete(WWW)
        s.time.wait(60)
        s.tenants.apply_again(WWW)


@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="what follows an edit that no read showed seems ours")
def test_a_strangers_value_stays_in_a_replaced_record_whose_last_edit_was_never_seen() -> None:
    with Simulation("cloudflare", protected=True) as s:
        publish(s, "www")
        s.stranger.write_at_call("delete-one", "write", after=True, type_="", series=9)
        s.tenants.edit(WWW, series=1, size=12, ttl=300)
        s.time.wait(40)
        s.stranger.write("edit", "www", "A", series=9, new_version=True)
        s.tenants.replace(WWW, "CNAME", series=1, pause=1)


@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="the remaining values match neither version")
def test_a_record_goes_although_a_stranger_removed_a_value_while_its_edit_was_paused() -> None:
    with Simulation("ids-only", protected=True) as s:
        publish(s, "www", size=3)
        s.owner.pause()
        s.tenants.edit(WWW, series=3, size=2, ttl=300)
        s.stranger.write("delete-one", "www", "A", series=9, new_version=True)
